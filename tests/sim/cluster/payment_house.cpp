#include "tests/sim/cluster/payment_house.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace gavel::sim {
namespace {

using payment::Outage;
using payment::Verdict;

/// As patient as a run is long: in production each is ten times as much.
outbox::PaymentOptions options_of(Random& random) {
  outbox::PaymentOptions out;
  out.most = random.chance(0.3) ? 2 : 64;
  out.first_repeat = 100ms;
  out.last_repeat = 1s;
  return out;
}

std::string reason_for(Verdict verdict) { return verdict == Verdict::declined ? "insufficient funds" : ""; }

}  // namespace

PaymentHouse::PaymentHouse(ClusterWorld& world, Random random)
    : world_(world),
      random_(random),
      declines_(random_.chance(0.5) ? 0.1 : 0.4),
      loses_(random_.chance(0.5) ? 0 : 0.3),
      slowest_(random_.chance(0.5) ? Duration(5ms) : Duration(300ms)),
      refund_random_(Random(random_).fork()),
      fails_refunds_(refund_random_.chance(0.5) ? 0 : 0.6) {
  world.on_payments = [this](ClusterNode& node, const std::vector<Call>& calls) { ask(node, calls); };
}

void PaymentHouse::ask(ClusterNode& node, const std::vector<Call>& calls) {
  auto& way = ways_[node.index];
  if (way.starts != node.starts) {
    way.starts = node.starts;
    way.next = kNever;
    way.calls.emplace(options_of(random_), random_.fork());
  }
  for (const auto& call : calls)
    if (!way.calls->ask(call, world_.timeline.now())) break;  // it is wanted again soon
  send(node);
}

void PaymentHouse::send(ClusterNode& node) {
  auto& way = ways_.at(node.index);
  way.calls->send_due(world_.timeline.now(), [&](const Call& call) {
    for (int times = random_.chance(0.05) ? 2 : 1; times > 0; --times)
      if (const auto time = this->way())
        world_.timeline.after(*time, [this, &node, starts = node.starts, call] { take(node, starts, call); });
    return true;
  });
  if (way.next = way.calls->next(); way.next == kNever) return;
  world_.timeline.at(way.next, [this, &node, starts = node.starts, next = way.next] {
    const auto& mine = ways_.at(node.index);
    if (node.node && node.starts == starts && mine.starts == starts && mine.next == next) send(node);
  });
}

std::optional<Duration> PaymentHouse::way() {
  if (!world_.healed() && random_.chance(loses_)) return {};
  const auto slowest = world_.healed() || random_.chance(0.7) ? Duration(2ms) : slowest_;
  return random_.between(Duration(100us), slowest);
}

void PaymentHouse::take(ClusterNode& node, std::uint64_t starts, const Call& call) {
  if (outage_ == Outage::silent) return;
  if (outage_ == Outage::refusing) {
    const auto refuse = [](const auto& one) -> Outcome {
      if constexpr (std::same_as<std::remove_cvref_t<decltype(one)>, payment::Charge>)
        return payment::Charged{one.key, Verdict::unavailable, {}, {}};
      else
        return payment::Refunded{one.key, Verdict::unavailable, {}, {}};
    };
    return answer(node, starts, std::visit(refuse, call));
  }
  if (const auto* refund = std::get_if<payment::Refund>(&call);
      refund && !world_.healed() && refund_random_.chance(fails_refunds_)) {
    // The journal stays as it is. The checkers of the books fire if a node takes this answer for a refund.
    constexpr std::array kFailures = {Verdict::approved, Verdict::declined, Verdict::other_charge,
                                      Verdict::bad_request};
    const auto verdict = kFailures[static_cast<std::size_t>(refund_random_.between(0, 3))];
    world_.narrator.say("the refund of " + refund->key + " fails: " + std::string(words_for(verdict)));
    if (outage_ != Outage::mute) answer(node, starts, payment::Refunded{refund->key, verdict, {}, "it failed"});
    return;
  }
  const auto failures = failures_;
  const auto outcome = carry_out(call);
  if (on_done) on_done(call);
  if (failures == failures_ && outage_ != Outage::mute) answer(node, starts, outcome);
}

PaymentHouse::Outcome PaymentHouse::carry_out(const Call& call) {
  if (const auto* refund = std::get_if<payment::Refund>(&call)) {
    auto& entry = journal_[refund->key];
    if (entry.verdict != Verdict::declined) entry.verdict = Verdict::undone;
    return payment::Refunded{refund->key, Verdict::undone, {}, {}};
  }
  const auto& charge = std::get<payment::Charge>(call);
  const auto known = journal_.find(charge.key);
  if (known == journal_.end()) {
    const auto verdict = random_.chance(declines_) ? Verdict::declined : Verdict::approved;
    journal_.emplace(charge.key, Entry{verdict, charge.payer, charge.amount});
    return payment::Charged{charge.key, verdict, charge.amount, reason_for(verdict)};
  }
  const auto& entry = known->second;
  const bool other = !entry.payer.empty() && (entry.payer != charge.payer || entry.amount != charge.amount);
  return payment::Charged{charge.key, other ? Verdict::other_charge : entry.verdict, entry.amount,
                          reason_for(entry.verdict)};
}

void PaymentHouse::answer(ClusterNode& node, std::uint64_t starts, const Outcome& outcome) {
  const auto time = way();
  if (!time) return;
  world_.timeline.after(*time, [this, &node, starts, outcome, failures = failures_] {
    if (failures != failures_ || !node.node || node.starts != starts) return;
    if (!ways_.at(node.index).calls->take(outcome)) return;
    if (on_answer) on_answer(node);
    if (node.node && node.starts == starts) world_.hear_payment(node, outcome);
  });
}

void PaymentHouse::fail(Duration time) {
  constexpr std::array kOutages = {Outage::silent, Outage::mute, Outage::refusing};
  outage_ = kOutages[static_cast<std::size_t>(random_.between(0, 2))];
  world_.narrator.say("the payment service is " +
                      std::string(payment::kOutageNames[static_cast<std::size_t>(outage_)]) + " for " +
                      std::to_string(time.count() / 1000) + " ms");
  world_.timeline.after(time, [this, failures = ++failures_] {
    if (failures == failures_) outage_ = Outage::none;
  });
}

void PaymentHouse::heal() { outage_ = Outage::none; }

}  // namespace gavel::sim
