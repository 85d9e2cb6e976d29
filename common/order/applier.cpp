#include "common/order/applier.hpp"

#include <algorithm>
#include <format>

#include "common/base/digest.hpp"
#include "common/order/mistakes.hpp"
#include "common/order/reads.hpp"

namespace gavel::order {
namespace {

constexpr std::size_t kMarksKept = 8;
/// How many requests ahead the state machine prefetches.
constexpr std::size_t kLookAhead = 4;
/// Of the word for a session's owner; a longer one is cut.
constexpr std::size_t kMostOfOwner = 32;

}  // namespace

Result<void> check_version(ServiceVersions implemented, ServiceVersion version) {
  if (version > implemented.newest)
    return fail(
        std::format("this program is too old: the group has version {} of the service, and the program "
                    "implements at most version {}; use a newer release",
                    version, implemented.newest));
  if (version < implemented.oldest)
    return fail(
        std::format("this program is too new: the data has version {} of the service, and the program needs at "
                    "least version {}; first upgrade the group with a release that implements both",
                    version, implemented.oldest));
  return {};
}

Result<void> restore_machine(StateMachine& machine, const AppliedState& state) {
  if (auto known = check_version(machine.service_versions(), state.version); !known) return known;
  machine.on_service_version(state.version);
  return machine.restore(*state.machine.joined());
}

Applier::Applier(const Options& options, std::unique_ptr<StateMachine> machine, Stopwatch stopwatch)
    : options_(options),
      sessions_(options),
      machine_(std::move(machine)),
      digest_timer_(options, std::move(stopwatch)) {}

std::vector<Applier::OwnBatch> Applier::apply(Slot slot, const wire::FullEntry& entry, const wire::Member& stream,
                                              const GroupView* view, std::vector<Happened>& events) {
  std::vector<OwnBatch> own;
  happened_ = &events;
  event_index_ = 0;
  mark_asked_ = false;
  std::size_t index = 0;
  sessions_.expire(entry.entry.stamp);
  if (entry.entry.outage != Duration{} && entry.entry.kind != wire::EntryKind::view) {
    events_.clear();
    machine_->on_outage({slot, entry.entry.stamp, {}, {}, level_, version_}, entry.entry.outage, events_);
    tell(slot);
  }
  if (view != nullptr) {
    events_.clear();
    machine_->on_view({slot, entry.entry.stamp, {}, {}, level_, version_}, *view, events_);
    tell(slot);
  }
  for (std::size_t i = 0; i < entry.entry.batches.size(); ++i) {
    const auto& ref = entry.entry.batches[i];
    const bool mine = ref.publisher == stream.uid && ref.incarnation == stream.incarnation;
    std::vector<Outcome> outcomes;
    apply_batch(slot, entry.entry.stamp, *entry.payloads[i], mine, index, outcomes);
    if (mine) own.push_back({ref.number, std::move(outcomes)});
  }
  if (requested_version_ > version_) upgrade();
  if (slot.value % options_.digest_interval == 0 && !digest_timer_.is_slow()) keep(marks_, slot);
  if (mark_asked_) keep(asked_marks_, slot);
  return own;
}

void Applier::upgrade() {
  version_ = requested_version_;
  // Gavel 2.0.0 skips the request. If it applies this entry, its digest must differ from then on.
  chain_ = digest_of(chain_, "upgrade");
  if (!is_too_old()) machine_->on_service_version(version_);
}

/// Hands on what came of the request at hand.
void Applier::tell(Slot slot) {
  for (auto& event : events_) happened_->push_back({slot, ++event_index_, std::move(event)});
}

void Applier::keep(std::map<Slot, Digest>& marks, Slot slot) {
  // Without a timer the digest is computed again, which finds corruption in an idle replica's memory.
  const auto& known = marks_.contains(slot) ? marks_ : asked_marks_;
  const bool reuses = digest_timer_.enabled() && known.contains(slot);
  const auto measure = [this] { return digest_timer_.measure([this] { return digest(); }); };
  const Duration plausible = marks_.empty() ? Duration::max() : 4 * digest_timer_.pause() + options_.suspicion;
  marks[slot] = reuses ? known.at(slot) : measure();
  // The machine may have been paused during the digest, and that must not slow down later failovers.
  if (digest_timer_.pause() > plausible) measure();
  if (marks.size() > kMarksKept) marks.erase(marks.begin());
}

void Applier::apply_batch(Slot slot, WallTime time, BytesView payload, bool own, std::size_t& index,
                          std::vector<Outcome>& outcomes) {
  chain_ = digest_of(chain_, payload);
  // A payload that cannot be read is the same nothing on every replica.
  const auto list = wire::decode<wire::RequestViews>(payload);
  if (!list) return;
  if (own) outcomes.reserve(list->requests.size());
  std::size_t ahead = kLookAhead;
  std::size_t served = 0;
  for (const auto& request : list->requests) {
    if (ahead < list->requests.size()) machine_->prefetch(list->requests[ahead++].body);
    const bool is_query = request.kind == wire::RequestKind::query;
    const bool is_refused = is_query && served >= kMaxQueryResponseBytes;
    auto outcome = apply_request(slot, time, request, own && !is_refused, index++);
    if (is_query) served += outcome.body.size();
    if (is_refused) outcome.status = wire::AnswerStatus::busy;
    if (own) outcomes.push_back(std::move(outcome));
  }
}

Outcome Applier::apply_request(Slot slot, WallTime time, const wire::RequestView& request, bool own,
                               std::size_t index) {
  Outcome outcome{wire::AnswerStatus::ok, slot, {}, {}};
  const auto execute = [&] {
    events_.clear();
    const auto version = broken(Mistake::applies_newest_rules) ? implemented_.newest : version_;
    outcome.body =
        machine_->apply({slot, time, request.session, request.number, level_, version}, request.body, events_);
    tell(slot);
    chain_ = digest_of(chain_, outcome.body);
  };
  switch (request.kind) {
    case wire::RequestKind::open:
      outcome.session = Sessions::id_at(slot, index);
      sessions_.open(outcome.session, time, level_ < 2 ? BytesView() : request.body.substr(0, kMostOfOwner));
      break;
    case wire::RequestKind::query:
      outcome.index = event_index_;
      if (own) outcome.body = machine_->query(request.body);
      if (broken(Mistake::query_chained)) chain_ = digest_of(chain_, outcome.body);
      break;
    case wire::RequestKind::mark:
      mark_asked_ = true;
      break;
    case wire::RequestKind::raise:
      level_ = std::max(level_, static_cast<Level>(std::min<std::uint64_t>(request.number.value, UINT32_MAX)));
      break;
    case wire::RequestKind::upgrade:
      requested_version_ = std::max(
          requested_version_, static_cast<ServiceVersion>(std::min<std::uint64_t>(request.number.value, UINT32_MAX)));
      if (broken(Mistake::upgrades_within_entry) && requested_version_ > version_) upgrade();
      break;
    case wire::RequestKind::proposal:
      execute();
      break;
    case wire::RequestKind::command: {
      const auto found = sessions_.find(request.session, request.number, time);
      if (found.standing == Sessions::Standing::expired) outcome.status = wire::AnswerStatus::expired;
      if (found.standing == Sessions::Standing::stale) outcome.status = wire::AnswerStatus::stale;
      if (found.standing == Sessions::Standing::repeated) {
        outcome.slot = found.kept->slot;
        outcome.body = found.kept->body;
      }
      if (found.standing == Sessions::Standing::fresh) {
        execute();
        sessions_.keep(*found.session, request.number, slot, outcome.body);
      }
      break;
    }
  }
  return outcome;
}

Digest digest_of_applied(Digest chain, Digest machine) {
  return digest_of(chain, BytesView(reinterpret_cast<const char*>(&machine.value), sizeof machine.value));
}

Digest Applier::digest() const { return digest_of_applied(chain_, machine_->digest()); }

Rope Applier::snapshot() const {
  AppliedState state{chain_, sessions_.snapshot(), machine_->snapshot(), level_, version_};
  if (broken(Mistake::snapshot_without_version)) state.version = 1;
  if (broken(Mistake::snapshot_without_sessions)) state.sessions = {};
  return wire::encode_shared(state);
}

Rope Applier::genesis(const StateMachine& initial, Level level, ServiceVersion version) {
  return wire::encode_shared(AppliedState{Digest{1}, {}, initial.snapshot(), level, version});
}

Result<void> Applier::restore(const Rope& snapshot) {
  auto state = wire::decode<AppliedState>(*snapshot.joined());
  if (!state) return tl::unexpected<Error>(state.error());
  version_ = requested_version_ = state->version;  // Also after a failure, so that is_too_old() reports it.
  if (auto restored = restore_machine(*machine_, *state); !restored) return restored;
  level_ = state->level;
  chain_ = state->chain;
  sessions_.restore(std::move(state->sessions));
  marks_.clear();
  asked_marks_.clear();
  return {};
}

}  // namespace gavel::order
