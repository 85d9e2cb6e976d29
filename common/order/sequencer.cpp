#include "common/order/sequencer.hpp"

#include <algorithm>
#include <utility>

#include "common/order/carrier.hpp"
#include "common/order/mistakes.hpp"

namespace gavel::order {

bool Sequencer::owns(Slot slot) const {
  const auto* owner = core_.log.derived().view.owner(slot);
  if (!owner) return false;
  if (broken(Mistake::any_owner)) return core_.is_voter();
  if (broken(Mistake::former_owner)) return owner->uid == core_.self();
  return *owner == core_.setup.self;
}

bool Sequencer::may_fill() const {
  if (core_.observer() || core_.log.blank() || core_.journal.failed() || core_.diverged) return false;
  if (core_.barred == core_.promised || (core_.leads() && core_.reign()->hand_over)) return false;
  // Only while the promise is the view's term, and with a log that is known to be the leader's.
  const auto& view = core_.log.derived().view;
  if (view.term != core_.promised || core_.match != core_.log.last()) return false;
  if (view.term.uid == core_.self() && !core_.leads()) return false;
  if (core_.log.last().since(core_.commit) >= core_.options.slots_in_flight) return false;
  return owns(core_.log.last().next());
}

/// Of one publisher alone nobody is waited for; nor in a rotation, where others fill the slots between.
void Sequencer::see_commit(std::size_t orderable) {
  const auto count = core_.log.derived().view.rotation.size() == 1 ? last_batches_ : 0;
  gathering_.served(core_.now.at, count, orderable, core_.now.at - left_);
  last_batches_ = 0;
}

bool Sequencer::gathers(const Streams::Orderable& orderable) {
  const auto& options = core_.options;
  if (orderable.batches >= options.batches_per_entry || orderable.bytes >= options.bytes_per_entry) return false;
  // The next membership change starts as soon as this one commits, so a request would wait for the whole series.
  const bool only_a_change = core_.log.derived().config_slot > core_.commit && !core_.has_uncommitted_requests();
  const auto under_way = only_a_change && !broken(Mistake::changes_go_first) ? 0 : core_.log.last().since(core_.commit);
  const auto usual = options.slots_before_gathering * core_.log.derived().view.rotation.size();
  if (under_way >= usual) return under_way > usual || orderable.bytes < options.bytes_worth_a_round;
  const bool waits = under_way == 0 && gathering_.expects_more(core_.now.at, orderable.batches);
  if (waits) gathered_.set(gathering_.until());
  return waits;
}

bool Sequencer::makes_way() const {
  if (core_.leads()) return false;
  const auto* leader = core_.peers.find(core_.promised.uid);
  return leader != nullptr && leader->beat.promised == core_.promised && leader->beat.wanted > core_.log.last().next();
}

bool Sequencer::fill() {
  gathered_.clear();
  const bool served = last_batches_ != 0 && core_.commit >= last_slot_;
  const bool may = may_fill();
  if (!served && !may) return false;
  const auto orderable = core_.streams.orderable(core_.last_ordered());
  if (served) see_commit(orderable.batches);
  // Requests wait for the end of a stall, so that one entry declares its whole length.
  if (!may || core_.outages.stalled()) return false;
  wire::Entry entry;
  if (orderable.batches == 0) {
    if (!makes_way()) return false;
    put(std::move(entry));
    return true;
  }
  if (gathers(orderable)) return false;
  entry.kind = wire::EntryKind::batches;
  entry.batches =
      core_.streams.next(core_.last_ordered(), core_.options.batches_per_entry, core_.options.bytes_per_entry);
  last_batches_ = entry.batches.size();
  left_ = core_.now.at;
  put(std::move(entry));
  last_slot_ = core_.log.last();
  return true;
}

void Sequencer::put(wire::Entry entry) {
  entry.term = core_.promised;
  entry.owner = core_.self();
  entry.stamp = broken(Mistake::clock_back) ? core_.now.wall : core_.time(core_.now);
  if (core_.outages.enabled()) entry.outage = core_.outages.declare(entry);
  wire::FullEntry full{entry, {}};
  GAVEL_CHECK(entry.stamp >= core_.log.last_stamp() || has_injected_bug(), "I8: time never decreases along the log");
  for (const auto& ref : entry.batches) {
    const auto last = core_.last_ordered().find(ref.publisher);
    const wire::StreamMark mark{ref.publisher, ref.incarnation, ref.number};
    GAVEL_CHECK(last == core_.last_ordered().end() || last->second < mark || has_injected_bug(),
                "I5: a batch is ordered once, after the earlier batches of its stream");
    full.payloads.push_back(core_.streams.payload(ref));
  }
  if (core_.narrates_slots)
    core_.say(NoteKind::ordered, "orders " + std::to_string(entry.batches.size()) + " batches at log index " +
                                     print(core_.log.last().next()));
  if (pending_.previous + pending_.entries.size() != core_.log.last()) flush();  // another's came in between
  if (pending_.entries.empty()) {
    pending_.previous = core_.log.last();
    pending_.previous_term = core_.log.last_term();
  }
  core_.append(std::move(full));
  core_.match = core_.log.last();
  pending_.entries.push_back(std::move(entry));
}

void Sequencer::flush() {
  if (pending_.entries.empty()) return;
  pending_.term = pending_.entries.back().term;
  pending_.commit = core_.commit;
  if (pending_.term == core_.promised) core_.carrier->order(std::move(pending_));
  pending_ = {};
}

}  // namespace gavel::order
