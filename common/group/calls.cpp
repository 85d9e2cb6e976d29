#include "common/group/calls.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "common/wire/limits.hpp"

namespace gavel::group {
namespace {

/// Calls are numbered from 1.
constexpr order::SubmitId kOpening{0};
constexpr std::size_t kMostCalls = 65'536;
constexpr std::size_t kMostCallBytes = std::size_t{64} << 20U;
constexpr std::size_t kMostBytesInFlight = std::size_t{4} << 20U;
constexpr std::size_t kMostSessions = 16;
constexpr RefusalCode kOutcomeUnknown = "outcome_unknown"_code;

/// Such a call is always safe to repeat.
bool only_reads(wire::RequestKind kind) { return kind == wire::RequestKind::query || kind == wire::RequestKind::mark; }

}  // namespace

CallFailure failure_of(const Error& error) {
  return error.refusal == kOutcomeUnknown.name ? CallFailure::outcome_unknown : CallFailure::not_run;
}

Calls Calls::for_host(const order::Options& options) {
  Calls calls(std::clamp<std::uint64_t>(options.reply_window, 1, kSessionWindow));
  // A member takes only a small share of the group's sessions, so that members do not evict each other's.
  calls.most_sessions_ = std::clamp<std::size_t>(options.sessions / 64, 1, kMostSessions);
  // Members with a longer session_ttl would run a command that this one sees as expired.
  calls.longest_idle_ = options.session_ttl / 2;
  return calls;
}

void Calls::call(wire::RequestKind kind, Bytes body, Then then, TimePoint deadline) {
  if (!then) then = [](const Result<Bytes>&) {};
  Call added{.kind = kind,
             .body = std::move(body),
             .then = std::move(then),
             .deadline = deadline,
             .awaited = awaiting_ || deadline != kNever};
  const std::uint64_t id = ++last_;
  const std::size_t size = added.body.size();
  const std::size_t count = waiting_.size() + in_flight_.size();
  const std::size_t bytes = waiting_bytes_ + bytes_in_flight_;
  if (size > wire::kMaxRequestBytes)
    return end(id, added,
               fail("a command of " + std::to_string(size) + " bytes exceeds the limit of " +
                    std::to_string(wire::kMaxRequestBytes) + ": nothing was done"));
  if (count >= kMostCalls || bytes + size > kMostCallBytes)
    return end(id, added,
               fail("busy"_code, "busy: " + std::to_string(count) + " requests with " + std::to_string(bytes) +
                                     " bytes are already queued: nothing was done"));
  waiting_bytes_ += size;
  if (deadline != kNever) deadlines_.emplace(deadline, id);
  waiting_.emplace_hint(waiting_.end(), id, std::move(added));
}

// ---- submitting -------------------------------------------------------------------------------------------------

std::vector<order::Submission> Calls::take() {
  std::vector<order::Submission> out;
  while (!draining_ && !waiting_.empty() && in_flight_.size() < window_ * most_sessions_) {
    auto& [id, next] = *waiting_.begin();
    if (bytes_in_flight_ + next.body.size() > kMostBytesInFlight) break;
    if (next.kind == wire::RequestKind::command) {
      const auto ticket = sessions_.acquire(now_);
      if (!ticket) {
        open_sessions(out);
        break;
      }
      next.ticket = *ticket;
    }
    waiting_bytes_ -= next.body.size();
    bytes_in_flight_ += next.body.size();
    out.push_back({order::SubmitId{id}, {next.kind, next.ticket.session, next.ticket.number, next.body}});
    in_flight_.insert(in_flight_.end(), waiting_.extract(waiting_.begin()));
  }
  return out;
}

void Calls::open_sessions(std::vector<order::Submission>& out) {
  const auto needed = (waiting_.size() + window_ - 1) / window_;
  for (; opening_ < needed && sessions_.size() + opening_ < most_sessions_; ++opening_)
    out.push_back({kOpening, {wire::RequestKind::open, {}, {}, {}}});
}

void Calls::covered() {
  for (auto& [id, each] : in_flight_) each.covered = each.covered || !each.status;
}

// ---- ending -----------------------------------------------------------------------------------------------------

void Calls::record(order::Answered answer) {
  if (answer.id == kOpening) {
    if (opening_ > 0) --opening_;
    if (answer.session) sessions_.opened(answer.session);
    return;
  }
  const auto found = in_flight_.find(answer.id.value);
  if (found == in_flight_.end()) return;
  Call& answered = found->second;
  answered.status = answer.status;
  answered.reply = std::move(answer.body);
  if (answer.status == wire::AnswerStatus::ok)
    sessions_.applied(answered.ticket);
  else
    draining_ = true;
  const bool is_lost = answer.status == wire::AnswerStatus::lost;
  answered.covered = answered.covered || is_lost;
  if (is_lost || answer.status == wire::AnswerStatus::expired || answer.status == wire::AnswerStatus::stale)
    sessions_.expired(answered.ticket.session);
  // After a snapshot, the answers can come out of order.
  while (!in_flight_.empty() && in_flight_.begin()->second.status) retire(in_flight_.extract(in_flight_.begin()));
  if (in_flight_.empty()) draining_ = false;
}

void Calls::answered(order::Answered answer) {
  const std::size_t before = due_.size();
  record(std::move(answer));
  std::rotate(due_.begin(), due_.begin() + static_cast<std::ptrdiff_t>(before), due_.end());
  deliver_first(due_.size() - before);
}

void Calls::retire(ById::node_type node) {
  Call& done = node.mapped();
  sessions_.release(done.ticket);
  bytes_in_flight_ -= done.body.size();
  if (!done.then) {
    --given_up_;
    return;
  }
  const bool is_read = only_reads(done.kind);
  const bool read_too_early = is_read && !waiting_.empty() && waiting_.begin()->first < node.key();
  if (done.status == wire::AnswerStatus::ok && !read_too_early) return end(node.key(), done, std::move(done.reply));
  if (done.covered && !is_read && done.status != wire::AnswerStatus::busy)
    return end(node.key(), done,
               fail(kOutcomeUnknown,
                    "outcome unknown: this member was disconnected from the group for so long that its session "
                    "expired, or the members differ in session_ttl or sessions"));
  done.status.reset();
  done.covered = false;
  waiting_bytes_ += done.body.size();
  waiting_.insert(std::move(node));
}

void Calls::on_time(TimePoint now) {
  now_ = now;
  sessions_.drop_idle(now, longest_idle_);
  while (next_deadline() <= now) give_up(deadlines_.begin()->second, "the call timed out");
}

bool Calls::abandon(const std::string& why) {
  std::set<std::uint64_t> ids;
  for (const ById* calls : {&in_flight_, &waiting_})
    for (const auto& [id, each] : *calls)
      if (each.awaited && each.then) ids.insert(id);
  for (const auto id : ids) give_up(id, why);
  const auto others = std::stable_partition(due_.begin(), due_.end(), [](const Due& due) { return due.awaited; });
  const auto count = static_cast<std::size_t>(others - due_.begin());
  deliver_first(count);
  return count > 0;
}

// A call in flight keeps its place in its session, because the replica still has it.
void Calls::give_up(std::uint64_t id, const std::string& why) {
  auto unsent = waiting_.extract(id);
  Call& lost = unsent ? unsent.mapped() : in_flight_.at(id);
  if (unsent)
    waiting_bytes_ -= lost.body.size();
  else
    ++given_up_;
  if (unsent || only_reads(lost.kind))
    return end(id, lost, fail("unavailable"_code, why + ": nothing was done, so you can repeat it"));
  end(id, lost, fail(kOutcomeUnknown, "outcome unknown: " + why + "; read the state before you repeat the command"));
}

void Calls::end(std::uint64_t id, Call& call, Result<Bytes> reply) {
  deadlines_.erase({call.deadline, id});
  due_.push_back({.then = std::exchange(call.then, {}), .reply = std::move(reply), .awaited = call.awaited});
}

// A callback that is refused again waits for the next round, so that this returns.
void Calls::deliver() { deliver_first(due_.size()); }

void Calls::deliver_first(std::size_t count) {
  for (; count > 0 && !due_.empty(); --count) {
    Due due = std::move(due_.front());
    due_.pop_front();
    const auto run = [&due] { due.then(std::move(due.reply)); };
    due.awaited ? run_awaited(run) : run();
  }
}

void Calls::run_awaited(const std::function<void()>& function) {
  awaiting_ = true;
  try {
    function();
  } catch (...) {
    awaiting_ = false;
    throw;
  }
  awaiting_ = false;
}

}  // namespace gavel::group
