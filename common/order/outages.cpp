#include "common/order/outages.hpp"

#include <algorithm>
#include <utility>

#include "common/base/features.hpp"
#include "common/order/core.hpp"
#include "common/order/mistakes.hpp"

namespace gavel::order {
namespace {

/// A jump of the cluster's time reaches all nodes within this time.
constexpr Duration kJumpSpreads = 5s;

}  // namespace

Duration Outages::shortest() const { return std::max(kShortestOutage, core_.options.suspicion); }

WallTime Outages::start() const { return std::max(core_.served, declared_); }

bool Outages::undeclared() const {
  // Only the leader's host decides whether the group is available, also if followers order entries in turn.
  if (!available_ && !core_.leads()) return false;
  return enabled_ && start() != WallTime{} && core_.time(core_.now) - start() >= shortest();
}

bool Outages::idle() const {
  const auto& view = core_.log.derived().view;
  if (!available_ || !view.slot || view.term != core_.promised || core_.commit < view.slot) return false;
  if (broken(Mistake::stalls_unnoticed)) return true;
  // An entry without requests keeps no one waiting. On a slow disk, each declaration would otherwise cause the next.
  if (core_.has_uncommitted_requests()) return false;
  return core_.publisher.waiting() == 0 && core_.streams.orderable(core_.last_ordered()).batches == 0;
}

// A vote must not report the time after a declaration that may still be discarded.
void Outages::accounted_to(WallTime time) { (core_.commit < declared_in_ ? declared_ : core_.served) = time; }

void Outages::advance() {
  if (undeclared()) return;
  accounted_to(core_.time(core_.now));
  began_ = {};
}

void Outages::begin_step(Duration paused) {
  enabled_ = core_.applier.machine().handles_outages() && has(core_.applier.level(), Feature::stall_outages);
  if (!enabled_) return;
  const TimePoint now = core_.now.at;
  const Duration elapsed = now - previous_.at;
  if (previous_.sure && core_.time(core_.now) - previous_.wall - elapsed >= shortest())
    distrust_until_ = now + kJumpSpreads;
  if (paused >= shortest()) {
    distrust_until_ = std::max(distrust_until_, now + 2 * core_.options.suspicion);
    return;
  }
  // A resting leader counts as heard in advance, because the host reports it if its node falls silent.
  if (!was_idle_ || !(core_.leads() ? followed_ : core_.leader_heard >= now)) return;
  accounted_to(start() + elapsed);
  advance();
}

void Outages::end_step() {
  if (!enabled_) return;
  was_idle_ = idle() && !undeclared();
  previous_ = {core_.now.at, core_.time(core_.now), core_.now.sure};
}

void Outages::on_commit() {
  if (!enabled_ || !available_) return;
  if (core_.leads()) {
    followed_ = true;
    return advance();
  }
  // The leader may fail before it declares how long this entry took.
  core_.served = std::max(core_.served, core_.log.stamp_at(core_.commit));
  began_ = {};
}

void Outages::on_append(const wire::Entry& entry) {
  if (declared_in_ > core_.log.last()) {  // The declaration was discarded.
    began_ = declared_ = {};
    declared_in_ = {};
  }
  if (!enabled_ || entry.outage <= Duration{}) return;
  declared_ = entry.stamp;
  declared_in_ = core_.log.last().next();
  const bool continues = !available_ || (core_.leads() && core_.commit < core_.log.last());
  began_ = continues && entry.kind != wire::EntryKind::view ? entry.stamp + -entry.outage : WallTime{};
}

void Outages::on_leader_beat(const wire::Beat& beat) {
  const bool settled = beat.last == core_.commit && beat.commit == beat.last && !beat.wanted;
  if (!enabled_ || !settled || core_.now.at < distrust_until_ || !idle()) return;
  core_.served = core_.time(core_.now);
  began_ = {};
}

void Outages::on_elected(WallTime served) {
  // Leaders that replaced each other before their views were committed have served no one.
  Slot slot = core_.log.last();
  for (; slot > core_.commit; slot = slot.prev()) {
    const auto& entry = core_.log.at(slot).entry;
    if (entry.kind != wire::EntryKind::view || entry.outage != Duration{}) break;
  }
  core_.served = std::max(served, core_.log.stamp_at(slot));
  began_ = declared_ = {};
}

void Outages::set_available(bool available) {
  available_ = available;
  if (!available) return;
  began_ = {};
  if (!core_.leads()) on_commit();
}

void Outages::retract(Duration time) {
  if (enabled_ && core_.config().voters == std::vector{core_.self()}) retracted_ += time;
}

void Outages::skip(Duration time) {
  if (!enabled_) return;
  accounted_to(start() + time);
  previous_.wall = previous_.wall + time;
}

bool Outages::stalled() const { return core_.commit < core_.log.last() && undeclared(); }

bool Outages::entry_due() const {
  return core_.leads() && (retracted_ > Duration{} || (core_.commit == core_.log.last() && undeclared()));
}

Duration Outages::declare(const wire::Entry& entry) {
  if (undeclared()) return entry.stamp - (began_ != WallTime{} ? began_ : start());
  return entry.kind == wire::EntryKind::view ? Duration{} : -std::exchange(retracted_, {});
}

}  // namespace gavel::order
