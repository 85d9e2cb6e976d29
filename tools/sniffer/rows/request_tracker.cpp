#include "tools/sniffer/rows/request_tracker.hpp"

#include <algorithm>
#include <cstdlib>
#include <ranges>

#include "common/requests/row.hpp"
#include "common/wire/services/auction.hpp"
#include "common/wire/services/directory.hpp"
#include "tools/sniffer/message/contents.hpp"
#include "tools/sniffer/rows/row_text.hpp"

namespace gavel::sniffer {
namespace {

constexpr Duration kRowIsSlowAfter = 1s;
constexpr Duration kCheckRowsEvery = 100ms;
/// A client that was told to try again does so within a second, unless it has given up.
constexpr Duration kDeclinedRowPatience = 3s;
/// A cluster that was restored from a backup gives out the same session IDs again.
constexpr Duration kLatestRetry = 2min;
constexpr std::size_t kTrackedAttempts = 8;
constexpr std::size_t kLongestKeptCommand = 256;
constexpr std::size_t kLongestKeptRefusal = 160;

/// These are the services whose replies refusal_in() reads in node/process/network/tap_identity.hpp.
bool tap_has_verdict_for(std::uint64_t type) {
  switch (requests::row_of(type).group) {
    case requests::Group::auction:
      return type != auction::Close::kKind;
    case requests::Group::directory:
    case requests::Group::room:
    case requests::Group::likes:
    case requests::Group::sale:
      return true;
    default:
      return false;
  }
}

bool invites_retry(std::optional<wire::AnswerStatus> status) {
  return status == wire::AnswerStatus::busy || status == wire::AnswerStatus::lost ||
         status == wire::AnswerStatus::unknown_group;
}

bool row_is_overdue(const RequestRow& row, WallTime now) {
  return std::chrono::abs(now - row.last_at) >= (row.status ? kDeclinedRowPatience : kRowPatience);
}

bool has_begun(const RequestRow& row) { return row.place.second != 0; }

}  // namespace

void RequestTracker::take(const Seen& seen) {
  has_tap_ = has_tap_ || seen.as<wire::TapMark>() != nullptr || seen.as<wire::TappedClient>() != nullptr;
  if (!has_tap_) commits_.take(seen);
  if (const auto* frame = seen.as<wire::TappedClient>()) {
    if (frame->incoming && !frame->refusal.empty()) return on_malformed_frame(seen, *frame);
    if (frame->incoming && frame->kind == wire::Call::kKind) on_call(seen, *frame);
    if (frame->kind == wire::Refused::kKind && !frame->refusal.empty()) on_refused_frame(seen, *frame);
    if (!frame->incoming && frame->status) on_response(seen, *frame);
    return;
  }
  for (const wire::Batch& batch : batches_in(seen))
    for (wire::Request& request : requests_of(batch)) {
      if (request.kind == wire::RequestKind::command) on_command(seen, request, is_new(seen, batch.ref));
      if (request.kind == wire::RequestKind::command && !has_tap_) follow_log(seen, batch.ref, request);
      if (request.kind == wire::RequestKind::proposal) on_proposal(seen, request.body);
      if (request.kind == wire::RequestKind::mark) on_mark(seen.group);
    }
}

void RequestTracker::tick(WallTime now) {
  if (std::chrono::abs(now - checked_at_) < kCheckRowsEvery) return;
  checked_at_ = now;
  for (auto next = waiting_.begin(); next != waiting_.end();) {
    const SharedRow row = (next++)->second;
    const bool became_slow = !row->is_slow && !row->status && now - row->at >= kRowIsSlowAfter;
    const bool is_overdue = row_is_overdue(*row, now);
    if (became_slow) row->is_slow = true;
    if (is_overdue) stop_waiting(row, RequestRow::State::timed_out);
    if (became_slow || is_overdue) consumer_(row);
  }
}

void RequestTracker::on_call(const Seen& seen, const wire::TappedClient& call) {
  const bool is_command = call.session && call.number;
  const SharedRow row =
      is_command ? command_row({call.group, call.session, call.number}, seen.at) : read_row(seen, call);
  if (call.request != 0) {
    tap_names_requests_ = true;
    row->type = call.request;
    row->has_verdict = is_command && tap_has_verdict_for(call.request);
  }
  row->follows_log = false;
  if (row->client != call.client) forget_calls(*row);
  row->client = call.client;
  row->via = seen.from;
  row->last_at = seen.at;
  if (is_command && row->attempts > 0 && (!row->status || row->status == wire::AnswerStatus::lost))
    row->is_in_doubt = true;
  ++row->attempts;
  // The group's decision is final, even if its response did not reach the client.
  if (row->status != wire::AnswerStatus::ok) start_waiting(row, seen);
  forget_calls(*row, kTrackedAttempts - 1);
  row->call_ids.push_back(call.id);
  calls_[{call.client, call.id}] = row;
  consumer_(row);
}

void RequestTracker::on_response(const Seen& seen, const wire::TappedClient& response) {
  const auto found = calls_.find({response.client, response.id});
  if (found == calls_.end()) return;
  const SharedRow row = found->second;
  // As in the client, a decision counts whichever attempt it answers. Any other response concerns only its attempt.
  const bool is_latest = response.id == row->call_ids.back() && seen.from == row->via;
  if (response.status != wire::AnswerStatus::ok && (!is_latest || row->status == wire::AnswerStatus::ok)) return;
  row->status = response.status;
  row->last_at = seen.at;
  row->is_slow = row->is_slow || seen.at - row->at >= kRowIsSlowAfter;
  if (!invites_retry(response.status)) {
    row->refusal = response.refusal.substr(0, kLongestKeptRefusal);
    if (row->is_malformed() && row->kind == RequestRow::Kind::session) row->kind = RequestRow::Kind::read;
    if (!row->index) row->index = response.slot;
    row->took = std::max(seen.at - row->at, Duration{});
    forget_calls(*row);
    stop_waiting(row, RequestRow::State::settled);
  }
  consumer_(row);
}

/// A gateway refuses such a frame as a whole, and its response names no call.
void RequestTracker::on_malformed_frame(const Seen& seen, const wire::TappedClient& frame) {
  const auto row = std::make_shared<RequestRow>();
  row->kind = RequestRow::Kind::frame;
  row->state = RequestRow::State::settled;
  row->status = wire::AnswerStatus::malformed;
  row->refusal = frame.refusal.substr(0, kLongestKeptRefusal);
  row->place = {seen.number, ++serial_};
  row->at = row->last_at = seen.at;
  row->client = frame.client;
  row->via = seen.from;
  row->attempts = 1;
  row->summary = std::make_unique<CommandSummary>(CommandSummary{.text = frame.kind == 0 ? "frame" : seen.type});
  consumer_(row);
}

/// The refusal concerns the client's latest call. That row keeps waiting, because most clients then retry.
void RequestTracker::on_refused_frame(const Seen& seen, const wire::TappedClient& refusal) {
  const auto after = calls_.upper_bound({refusal.client, UINT64_MAX});
  if (after == calls_.begin()) return;
  const SharedRow row = std::prev(after)->second;
  if (row->client != refusal.client || row->via != seen.from || row->status) return;
  row->status = wire::AnswerStatus::malformed;
  row->refusal = refusal.refusal.substr(0, kLongestKeptRefusal);
}

/// Entries and repairs also carry old commands to a replica that is catching up. But under the raft policy, a leader's
/// own batch appears only in its uncommitted entry, and in a library's group no call reveals it.
bool RequestTracker::is_new(const Seen& seen, const wire::BatchRef& batch) const {
  const auto* sent = has_tap_ ? nullptr : seen.as<wire::Entries>();
  if (sent == nullptr || sent->recovery) return seen.kind == wire::Batch::kKind;
  const auto committed = static_cast<std::ptrdiff_t>(sent->commit.since(sent->previous));
  return std::ranges::any_of(std::views::drop(sent->entries, committed), [&batch](const wire::FullEntry& full) {
    return std::ranges::contains(full.entry.batches, batch);
  });
}

void RequestTracker::on_command(const Seen& seen, wire::Request& command, bool may_begin) {
  const SharedRow row = command_row({seen.group, command.session, command.number}, seen.at);
  if (row->summary || !row->command.empty()) return;
  const std::uint64_t type = wire::claimed_kind(command.body).value_or(0);
  if (row->type == 0) row->type = type;
  // A gateway replaces some requests, such as a login. The row keeps the name of what the client sent.
  if (row->type != type) return;
  if (command.body.size() <= kLongestKeptCommand)
    row->command = std::move(command.body);
  else
    row->summary = std::make_unique<CommandSummary>(summarize_command(command.body, names_));
  if (!has_begun(*row)) {
    if (!may_begin) return remember(row);
    start_waiting(row, seen);
  }
  consumer_(row);
}

/// No client asks for an auction's close. Once it is committed, a node reports it to the metadata group.
void RequestTracker::on_proposal(const Seen& seen, const Bytes& proposal) {
  if (seen.kind != wire::Batch::kKind || wire::claimed_kind(proposal) != directory::AuctionClosed::kKind) return;
  const auto number_at = [&proposal](std::string_view path) {
    return std::strtoull(value_at(proposal, path).c_str(), nullptr, 10);
  };
  const auto row = std::make_shared<RequestRow>();
  row->group = GroupId{number_at("group")};
  row->index = Slot{number_at("outcome.slot")};
  if (!closes_.emplace(row->group, row->index).second) return;
  if (closes_.size() > kCapacity) closes_.erase(closes_.begin());
  row->kind = RequestRow::Kind::close;
  row->state = RequestRow::State::settled;
  row->type = directory::AuctionClosed::kKind;
  row->place = {seen.number, ++serial_};
  row->at = row->last_at = seen.at;
  row->summary = std::make_unique<CommandSummary>(summarize_command(proposal, names_));
  consumer_(row);
}

/// A retry is in another batch, and the first commit counts.
void RequestTracker::follow_log(const Seen& seen, const wire::BatchRef& batch, const wire::Request& command) {
  const SharedRow row = command_row({seen.group, command.session, command.number}, seen.at);
  if (!has_begun(*row) || row->state == RequestRow::State::settled) return;
  row->follows_log = true;
  row->via = batch.publisher;
  row->last_at = seen.at;
  start_waiting(row, seen);
  consumer_(row);
  commits_.await(seen, batch, row);
}

void RequestTracker::on_commit(const SharedRow& row, Slot index, WallTime at) {
  if (!row->follows_log || row->state == RequestRow::State::settled) return;
  row->index = index;
  row->last_at = at;
  row->took = std::max(at - row->at, Duration{});
  stop_waiting(row, RequestRow::State::settled);
  consumer_(row);
}

/// On the tap, a request to compare the replicas' digests looks like a new session. Only its batch differs.
void RequestTracker::on_mark(GroupId group) {
  for (const auto& [serial, row] : waiting_) {
    if (row->group != group || row->kind != RequestRow::Kind::session) continue;
    row->kind = RequestRow::Kind::read;
    return consumer_(row);
  }
}

SharedRow RequestTracker::command_row(const CommandKey& key, WallTime now) {
  SharedRow& row = commands_[key];
  if (!row || now - row->last_at > kLatestRetry) {
    row = std::make_shared<RequestRow>();
    row->group = key.group;
    row->session = key.session;
    row->number = key.number;
    row->last_at = now;
  }
  return row;
}

/// A read has no number. Its retry repeats an unanswered request under one of the client's next IDs.
SharedRow RequestTracker::read_row(const Seen& seen, const wire::TappedClient& call) const {
  constexpr Duration kShortestAttempt = 300ms;
  if (const auto after = calls_.upper_bound({call.client, call.id}); after != calls_.begin()) {
    const auto& [key, earlier] = *std::prev(after);
    const bool repeats = key.first == call.client && call.id - key.second <= kTrackedAttempts && !earlier->session &&
                         earlier->group == call.group && earlier->type == call.request;
    const bool has_failed = earlier->status || earlier->via != seen.from || seen.at - earlier->at >= kShortestAttempt;
    if (repeats && has_failed && !row_is_overdue(*earlier, seen.at)) return earlier;
  }
  auto row = std::make_shared<RequestRow>();
  row->kind = call.request == 0 && tap_names_requests_ ? RequestRow::Kind::session : RequestRow::Kind::read;
  row->group = call.group;
  return row;
}

void RequestTracker::start_waiting(const SharedRow& row, const Seen& seen) {
  if (!has_begun(*row)) {
    row->place = {seen.number, ++serial_};
    row->at = row->last_at = seen.at;
  }
  row->state = RequestRow::State::waiting;
  row->status.reset();
  row->refusal.clear();
  row->took.reset();
  waiting_.emplace_hint(waiting_.end(), row->place.second, row);
  if (waiting_.size() <= kCapacity) return;
  const SharedRow oldest = waiting_.begin()->second;
  stop_waiting(oldest, RequestRow::State::timed_out);
  consumer_(oldest);
}

void RequestTracker::stop_waiting(const SharedRow& row, RequestRow::State state) {
  row->state = state;
  const bool can_change = row->session || state == RequestRow::State::timed_out;
  if (waiting_.erase(row->place.second) != 0 && can_change) remember(row);
}

void RequestTracker::remember(const SharedRow& row) {
  remembered_.push_back(row);
  if (remembered_.size() <= kCapacity) return;
  const SharedRow oldest = std::move(remembered_.front());
  remembered_.pop_front();
  if (waiting_.contains(oldest->place.second)) return;
  forget_calls(*oldest);
  const auto indexed = commands_.find({oldest->group, oldest->session, oldest->number});
  if (indexed != commands_.end() && indexed->second == oldest) commands_.erase(indexed);
}

void RequestTracker::forget_calls(RequestRow& row, std::size_t keep) {
  for (; row.call_ids.size() > keep; row.call_ids.erase(row.call_ids.begin())) {
    const auto indexed = calls_.find({row.client, row.call_ids.front()});
    if (indexed != calls_.end() && indexed->second.get() == &row) calls_.erase(indexed);
  }
}

}  // namespace gavel::sniffer
