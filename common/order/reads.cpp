#include "common/order/reads.hpp"

#include <algorithm>
#include <utility>

#include "common/base/features.hpp"
#include "common/order/core.hpp"
#include "common/order/mistakes.hpp"

namespace gavel::order {
namespace {

/// In election timeouts. A replica that reaches its leader but no quorum must not make every read wait for a timeout.
constexpr int kReadSuspension = 10;

}  // namespace

Reads::Reads(Core& core) : core_(core), round_timeout_(core.alarms) {}

bool Reads::full() const { return core_.publisher.full_with(waiting_.size(), bytes_); }

void Reads::submit(Submission submission) {
  if (full() && !broken(Mistake::unbounded_queue)) return refuse(submission.id);
  // Health checks and backups send an empty query to test that the group commits.
  const bool is_read = submission.request.kind == wire::RequestKind::query && !submission.request.body.empty();
  if (!is_read || !can_bypass_log()) {
    move_into_log();
    return publish(std::move(submission));
  }
  if (waiting_.empty()) basis_ = {core_.promised, core_.log.derived().config_slot, core_.config().voters};
  bytes_ += submission.request.body.size();
  waiting_.push_back({std::move(submission), {}});
}

// A committed view means that this replica has applied everything that earlier terms committed.
bool Reads::can_bypass_log() const {
  if (!has(core_.applier.level(), Feature::quorum_reads) || core_.held || core_.diverged) return false;
  if (core_.now.at < suspended_until_) return false;
  const Derived& derived = core_.log.derived();
  return core_.hears_leader() && derived.view.term == core_.promised && derived.view.slot <= core_.commit &&
         derived.config_slot <= core_.commit;
}

bool Reads::basis_holds() const {
  return basis_.promised == core_.promised && basis_.config_slot == core_.log.derived().config_slot &&
         basis_.voters == core_.config().voters;
}

// The last index covers all that this replica has ever acknowledged in the term. Its match index and its commit index
// do not, because a restart lowers them.
std::optional<Slot> Reads::own_index() const {
  if (core_.observer() || core_.log.blank() || core_.journal.promising() || core_.journal.failed()) return {};
  return core_.log.last_term() == core_.promised ? core_.log.last() : Slot{};
}

void Reads::on_request(const wire::Member& from, const wire::ReadIndex& request) {
  if (const auto last = own_index())
    core_.send(from.uid, wire::ReadIndexReply{from.incarnation, request.round, core_.promised, *last});
}

void Reads::on_reply(Uid from, const wire::ReadIndexReply& reply) {
  const bool is_current = reply.incarnation == core_.setup.self.incarnation && reply.round == round_.number;
  if (round_.reads > 0 && is_current && reply.promised == basis_.promised) count(from, reply.last);
}

void Reads::advance() {
  if (waiting_.empty()) return;
  if (round_timeout_.due(core_.now.at)) suspended_until_ = core_.now.at + kReadSuspension * core_.options.suspicion;
  if (!can_bypass_log() || !basis_holds()) return move_into_log();
  if (round_.reads == 0 && indexed_ < waiting_.size() && core_.publisher.idle()) start_round();
  serve();
  if (waits_for_empty_entries()) move_into_log();
}

void Reads::start_round() {
  ++round_.number;
  round_.reads = waiting_.size() - indexed_;
  round_.replied.clear();
  round_.highest = {};
  round_timeout_.set(core_.now.at + core_.options.suspicion);
  for (const Uid voter : basis_.voters)
    if (voter != core_.self()) core_.send(voter, wire::ReadIndex{round_.number});
  if (const auto last = own_index()) count(core_.self(), *last);
}

void Reads::count(Uid voter, Slot last) {
  if (!core_.config().is_voter(voter) || std::ranges::count(round_.replied, voter) != 0) return;
  round_.replied.push_back(voter);
  const bool ignores_index = broken(Mistake::read_trusts_leader) && core_.leads() && voter != core_.self();
  if (!ignores_index) round_.highest = std::max(round_.highest, last);
  const bool skips_quorum = broken(Mistake::read_without_quorum) && core_.leads();
  if (!is_majority(round_.replied.size(), core_.config()) && !skips_quorum) return;
  for (; round_.reads > 0; --round_.reads) waiting_[indexed_++].index = round_.highest;
  round_timeout_.clear();
}

void Reads::serve() {
  const bool skips_wait = broken(Mistake::read_before_applying) && !core_.leads();
  std::size_t served = 0;
  for (; indexed_ > 0 && (waiting_.front().index <= core_.commit || skips_wait); --indexed_) {
    const auto& [id, request] = waiting_.front().submission;
    const bool has_room = served < kMaxQueryResponseBytes;
    Bytes response = has_room ? core_.applier.machine().query(request.body) : Bytes();
    served += response.size();
    // The database can fail during the query.
    if (const auto* file = core_.applier.file(); !has_room || (file != nullptr && file->failed()))
      refuse(id);
    else
      core_.out->answers.push_back(
          {id, wire::AnswerStatus::ok, core_.commit, {}, std::move(response), wire::kWholeSlot});
    bytes_ -= request.body.size();
    waiting_.pop_front();
  }
}

// The leader assumes that such entries keep no client waiting, so it would not count their stall as an outage.
bool Reads::waits_for_empty_entries() const {
  return indexed_ > 0 && core_.commit < core_.log.last() && !core_.has_uncommitted_requests();
}

void Reads::move_into_log() {
  if (waiting_.empty()) return;
  for (Read& read : waiting_) publish(std::move(read.submission));
  waiting_.clear();
  indexed_ = bytes_ = round_.reads = 0;
  round_timeout_.clear();
}

void Reads::publish(Submission submission) {
  const SubmitId id = submission.id;
  if (core_.diverged || !core_.publisher.submit(std::move(submission))) refuse(id);
}

void Reads::refuse(SubmitId id) { core_.out->answers.push_back({id, wire::AnswerStatus::busy, {}, {}, {}}); }

}  // namespace gavel::order
