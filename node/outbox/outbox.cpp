#include "node/outbox/outbox.hpp"

#include <utility>

#include "node/outbox/payment_calls.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::outbox {

Outbox::Outbox(std::unique_ptr<Source> source) : source_(std::move(source)) {}
Outbox::Outbox(Outbox&&) noexcept = default;
Outbox::~Outbox() = default;

void Outbox::run(Turn& turn) {
  if (turn.now < list_at_) return;
  list_at_ = turn.now + traits().interval;
  Jobs due;
  const bool complete = source_->list(turn.view, due);
  add(turn, due);
  if (!complete) return;
  for (auto it = jobs_.begin(); it != jobs_.end();) {
    if (std::exchange(it->second.listed, false)) {
      ++it;
    } else {
      drop_routes(it->second);
      it = jobs_.erase(it);
    }
  }
}

void Outbox::on_changed(Turn& turn) {
  Jobs due;
  source_->list_new(turn.view, due);
  add(turn, due);
}

void Outbox::on_payment(Turn& turn, const payment::Outcome& outcome) {
  const auto route = by_payment_key_.find(key_of(outcome));
  if (route == by_payment_key_.end() || !is_final(outcome)) return;
  const std::string key = route->second;
  const auto& step = std::get<Payment>(jobs_.at(key).job.step);
  // A refund waits for its own response, whatever became of a charge that was still in flight.
  if (!responds_to(outcome, step.call)) return;
  Jobs next;
  step.then(turn.view, outcome, next);
  if (next.empty() && std::holds_alternative<payment::Pending>(outcome)) return;
  advance(turn, key, next);
}

void Outbox::on_reply(Turn& turn, std::uint64_t ticket, BytesView reply) {
  const auto route = by_ticket_.find(ticket);
  if (route == by_ticket_.end()) return;
  const std::string key = route->second;
  const auto& step = std::get<Command>(jobs_.at(key).job.step);
  Jobs next;
  if (step.then) step.then(turn.view, reply, next);
  advance(turn, key, next);
}

std::string Outbox::subject_of_payment(const std::string& key) const {
  const auto route = by_payment_key_.find(key);
  if (route == by_payment_key_.end()) return {};
  const auto& step = std::get<Payment>(jobs_.at(route->second).job.step);
  return step.subject ? step.subject() : std::string();
}

void Outbox::advance(Turn& turn, const std::string& key, Jobs& next) {
  drop_routes(jobs_.at(key));
  jobs_.erase(key);
  add(turn, next, key);
}

void Outbox::add(Turn& turn, Jobs& jobs, const std::string& advancing) {
  for (Job& job : jobs) {
    Pending& pending = jobs_[job.key];
    if (pending.ticket == 0) {
      pending.ticket = ++turn.last_ticket;
      pending.advanced = job.key == advancing;
      pending.job = std::move(job);
    } else if (!pending.advanced && std::holds_alternative<Command>(pending.job.step)) {
      std::get<Command>(pending.job.step) = std::get<Command>(std::move(job.step));  // Its body may depend on the time.
    }
    pending.listed = true;
    deliver(turn, pending);
  }
}

void Outbox::deliver(Turn& turn, Pending& pending) {
  if (const auto* command = std::get_if<Command>(&pending.job.step)) {
    by_ticket_[pending.ticket] = pending.job.key;
    turn.proposals.push_back(
        {command->to, pending.ticket, command->body, command->group, command->question, command->paced});
    return;
  }
  if (turn.now < pending.resend_at) return;
  const bool is_retry = std::exchange(pending.resend_at, turn.now + kResendPayment) != kLongAgo;
  const payment::Call& call = std::get<Payment>(pending.job.step).call;
  by_payment_key_[key_of(call)] = pending.job.key;
  auto* charge = std::get_if<payment::Charge>(&turn.payments.emplace_back(call));
  if (cluster::broken(cluster::Mistake::charges_under_new_keys) && charge && is_retry) charge->key += "-again";
}

void Outbox::drop_routes(const Pending& pending) {
  by_ticket_.erase(pending.ticket);
  const auto* step = std::get_if<Payment>(&pending.job.step);
  const auto route = step ? by_payment_key_.find(key_of(step->call)) : by_payment_key_.end();
  // A refund may have taken over the payment key of this charge.
  if (route != by_payment_key_.end() && route->second == pending.job.key) by_payment_key_.erase(route);
}

}  // namespace gavel::outbox
