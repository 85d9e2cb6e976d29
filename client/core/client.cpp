#include "client/core/client.hpp"

#include <algorithm>
#include <utility>

#include "common/wire/archive.hpp"
#include "common/wire/kind_ranges.hpp"
#include "common/wire/limits.hpp"
#include "common/wire/msgpack.hpp"
#include "common/wire/recovery.hpp"
#include "common/wire/unavailable.hpp"

namespace gavel::client {
namespace {

/// Requests with a password (WIRE.md, "Kinds"), which a gateway hashes one after the other, on purpose slowly.
bool has_password(BytesView body) {
  constexpr wire::ServiceKinds kDesk = *std::ranges::find(wire::kServiceKinds, "desk", &wire::ServiceKinds::service);
  const auto kind = wire::claimed_kind(body);
  return kind && kDesk.contains(*kind);
}

std::string address_of(const std::string& endpoint) {
  constexpr std::string_view kScheme = "tcp://";
  return endpoint.starts_with(kScheme) ? endpoint.substr(kScheme.size()) : endpoint;
}

}  // namespace

Client::Client(Options options, Random random)
    : options_(std::move(options)),
      envelope_{options_.cluster, {}, Uid{options_.id.value}, Incarnation{kLevel}},
      credential_{options_.secret},
      gateways_(options_.avoid, options_.avoid_max, options_.max_gateways, random),
      sessions_(options_.window),
      round_trip_(options_.round_trip, options_.round_trip_max) {
  calls_.set_round_trip(round_trip());
  for (const std::string& endpoint : options_.gateways) gateways_.add(endpoint, true);
}

// ---- what the user asks for -----------------------------------------------------------------------------------------

CallId Client::command(TimePoint now, GroupId group, Bytes body, Duration timeout) {
  return begin(now, wire::CallKind::command, group, std::move(body), timeout);
}
CallId Client::query(TimePoint now, GroupId group, Bytes body, Duration timeout) {
  return begin(now, wire::CallKind::query, group, std::move(body), timeout);
}
CallId Client::local(TimePoint now, GroupId group, Bytes body, Duration timeout) {
  return begin(now, wire::CallKind::local, group, std::move(body), timeout);
}
CallId Client::mark(TimePoint now, GroupId group, Duration timeout) {
  return begin(now, wire::CallKind::mark, group, {}, timeout);
}
CallId Client::call_for(TimePoint now, wire::VisitorCall visit, Duration timeout) {
  Call call;
  call.kind = visit.call.kind;
  call.visitor = std::make_shared<const wire::Visitor>(std::move(visit.who));
  call.group = visit.call.group;
  call.body = std::move(visit.call.body);
  call.session = visit.call.session;
  call.number = visit.call.number;
  call.deadline = now + timeout;
  return add(now, std::move(call));
}
CallId Client::status(TimePoint now, Duration timeout) { return operate(now, wire::StatusQuery{}, timeout); }
CallId Client::clients(TimePoint now, Duration timeout) { return operate(now, wire::ClientsQuery{}, timeout); }
CallId Client::transfer(TimePoint now, GroupId group, Uid to, Duration timeout) {
  return operate(now, wire::TransferLead{0, group, to}, timeout);
}
CallId Client::set_faults(TimePoint now, wire::SetFaults faults, Duration timeout) {
  return operate(now, std::move(faults), timeout);
}

CallId Client::backup(TimePoint now, const wire::BackupQuery& query, Duration timeout) {
  return operate(now, query, timeout);
}

CallId Client::recover(TimePoint now, const wire::RecoverGroup& request, Duration timeout) {
  return operate(now, request, timeout);
}

CallId Client::restore(TimePoint now, wire::RestorePiece piece, Duration timeout) {
  return operate(now, std::move(piece), timeout);
}

CallId Client::set_log_level(TimePoint now, const std::string& level, Duration timeout) {
  return operate(now, wire::SetLogLevel{0, level}, timeout);
}

CallId Client::report_site_down(TimePoint now, Uid node, Duration timeout) {
  return operate(now, wire::ReportSiteDown{0, node}, timeout);
}

CallId Client::report_missing_font(TimePoint now, wire::ReportMissingFont report, Duration timeout) {
  return operate(now, std::move(report), timeout);
}

CallId Client::sync_time(TimePoint now, Duration timeout) { return operate(now, wire::SyncTime{}, timeout); }

CallId Client::begin(TimePoint now, wire::CallKind kind, GroupId group, Bytes body, Duration timeout) {
  Call call;
  call.kind = kind;
  call.group = group;
  call.body = std::move(body);
  call.deadline = now + timeout;
  return add(now, std::move(call));
}

CallId Client::operate(TimePoint now, wire::FromClient operation, Duration timeout) {
  Call call;
  call.kind = wire::CallKind::local;
  call.operation = std::make_shared<wire::FromClient>(std::move(operation));
  call.deadline = now + timeout;
  return add(now, std::move(call));
}

CallId Client::add(TimePoint now, Call&& call) {
  const bool too_large = call.body.size() > wire::kMaxRequestBytes;
  // A web server reserves a quarter of its requests for commands, and for the metadata that it needs to route them.
  const bool is_read = call.kind == wire::CallKind::query || call.kind == wire::CallKind::local;
  const bool yields = options_.for_visitors && is_read && (call.visitor || call.group != kDirectoryGroup);
  const std::size_t limit = yields ? options_.max_calls / 4 * 3 : options_.max_calls;
  if (too_large || calls_.size() >= limit) {
    call.id = calls_.draw_id();
    if (too_large)
      fail_with(call, OutcomeKind::too_large,
                "the request is too large: it has " + std::to_string(call.body.size()) + " bytes, and the limit is " +
                    std::to_string(wire::kMaxRequestBytes));
    else
      fail_with(call, OutcomeKind::busy, "this client already has " + std::to_string(limit) + " pending requests");
    return call.id;
  }
  now_ = now;
  if (link_ == Link::connecting) count_connection(call);
  const CallId id = calls_.add(std::move(call)).id;
  connect_if_wanted(now);
  pump(now);
  return id;
}

void Client::cancel(TimePoint now, CallId id) {
  now_ = now;
  const Call* call = calls_.find(id);
  if (call != nullptr) fail_with(*call, OutcomeKind::cancelled, "cancelled");
  pump(now);
}

void Client::set_log_in(std::string account, Bytes id) {
  send_gathered();
  // Everybody sees under which session a bid was made, and would know two names for one.
  for (const auto& open : sessions_.open()) sessions_.over(open.group, open.session);
  credential_ = {options_.secret, std::move(account), std::move(id)};
  send_credential();
}

void Client::watch(TimePoint now, GroupId group, Slot slot, std::uint32_t index, Bytes topic) {
  if (watches_.size() == 0) served_at_ = now;
  if (watches_.contains({group, topic})) unwatch(group, topic);
  watches_.add({group, std::move(topic)}, slot, index);
  tick(now);
}

void Client::unwatch(GroupId group, const Bytes& topic) {
  watches_.remove({group, topic});
  if (!welcomed()) return;
  send(wire::Unwatch{group, topic});
  send(wire::Ping{++ping_id_});
  watches_.drain({group, topic}, ping_id_);
}

void Client::refresh_watches(TimePoint now) {
  // A rate limit may have dropped the Ping that a watch waits for, and a busy client sends no other.
  if (watches_.refresh(now, options_.watch_refresh, [this](const wire::Watch& watch) { send(watch); }))
    send(wire::Ping{++ping_id_});
}

void Client::close(TimePoint /*now*/) {
  if (link_ == Link::none) return;
  send_gathered();
  if (welcomed()) send(wire::Bye{});
  end_link();
  effects_.emplace_back(Disconnect{});
}

// ---- time -----------------------------------------------------------------------------------------------------------

void Client::tick(TimePoint now) {
  now_ = now;
  const bool lapse = calls_.next_lapse() <= now;
  if (lapse) expire_calls(now);
  check_link(now);
  if (lapse) calls_.find_next_lapse();
  connect_if_wanted(now);
  if (!welcomed()) return;
  refresh_watches(now);
  pump(now);
  ping_if_due(now);
}

TimePoint Client::next_deadline() const {
  TimePoint at = calls_.next_lapse();
  if (welcomed()) at = std::min(at, calls_.resend_at());
  if (!gathered_.calls.empty()) at = std::min(at, frame_left_ + options_.gather);
  if (link_ == Link::connecting) {
    at = std::min(at, waits_longer_ ? linked_since_ + options_.connect_timeout_max : connect_deadline());
    if (waits_longer_ && !options_.only_given) at = std::min(at, probed_ + options_.probe_interval);
  }
  if (link_ == Link::none && anything_wanted()) {
    at = std::min(at, sent_on_to_.empty() ? gateways_.next_choice() : kLongAgo);
    if (!options_.only_given) at = std::min(at, probed_ + options_.probe_interval);
  }
  if (welcomed()) {
    at = std::min({at, watches_.next_refresh(options_.watch_refresh), next_ping()});
    at = std::min(at, silence_deadline());
  }
  return at;
}

// ---- the link -------------------------------------------------------------------------------------------------------

void Client::connect_if_wanted(TimePoint now) {
  if (link_ != Link::none || !anything_wanted()) return;
  const auto endpoint = next_gateway(now);
  if (!endpoint) return probe_if_due(now);
  // Slow attempts outlast the time for which a failed gateway is avoided, so stale addresses would never run out.
  if (now >= patient_from_ && !gateways_.has_untried({}, now)) probe_if_due(now);
  link_ = Link::connecting;
  endpoint_ = *endpoint;
  linked_since_ = now;
  reached_ = waits_longer_ = false;
  if (patient_from_ == kNever) patient_from_ = now + options_.connect_timeout_max;
  for (auto& [id, call] : calls_) count_connection(call);
  effects_.emplace_back(Connect{endpoint_});
  note(NoteKind::connecting, endpoint_);
  send(wire::Hello{options_.id, options_.name, options_.stays, redirected_, options_.for_visitors});
}

void Client::probe_if_due(TimePoint now) {
  if (options_.only_given || now - probed_ < options_.probe_interval) return;
  probed_ = now;
  effects_.emplace_back(Probe{wire::seal(envelope_, wire::Probe{})});
}

std::optional<std::string> Client::next_gateway(TimePoint now) {
  if (sent_on_to_.empty()) return gateways_.choose(now);
  std::string endpoint = std::move(sent_on_to_.front());
  sent_on_to_.erase(sent_on_to_.begin());
  return endpoint;
}

void Client::leave(TimePoint now, NoteKind why, const std::string& text) {
  note(why, text);
  if (welcomed()) served_at_ = heard_;
  end_link();
  connect_if_wanted(now);
  if (link_ == Link::none) effects_.emplace_back(Disconnect{});
}

void Client::note(NoteKind kind, std::string text) { effects_.emplace_back(Note{kind, std::move(text)}); }

void Client::send_credential() {
  if (welcomed() && !credential_.secret.empty()) send(credential_);
}

void Client::end_link() {
  forget_gathered();
  link_ = Link::none;
  unanswered_since_ = kNever;
  timed_ping_ = 0;
  calls_.send_all_again();
  watches_.forget_link();
}

void Client::on_gateway_reached(TimePoint now) {
  now_ = now;
  if (link_ != Link::connecting) return;
  reached_ = true;
  round_trip_.at_least(now - linked_since_);
  calls_.set_round_trip(round_trip());
}

void Client::on_progress(TimePoint now, Duration timeout) {
  // Repeating a request also moves data, and must not keep it pending for ever.
  constexpr std::uint32_t kMostExtendedSends = 4;
  if (!welcomed()) return;
  unanswered_since_ = kNever;
  timed_ping_ = 0;  // It waits behind the data, so it does not measure the distance.
  const Duration patience = std::max(options_.attempt_timeout, options_.transfer_patience);
  for (auto& [id, call] : calls_) {
    if (!call.in_flight) continue;
    call.attempt_deadline = std::max(call.attempt_deadline, now + patience);
    if (call.sends <= kMostExtendedSends) call.deadline = std::max(call.deadline, now + timeout);
  }
}

void Client::on_gateway_lost(TimePoint now) {
  now_ = now;
  if (link_ == Link::none) return;
  if (link_ == Link::connecting && reached_ && patient_from_ == kLongAgo) {
    // A gateway hangs up on a wrong key after three round trips. A later request for its key needs the distance.
    round_trip_.at_least((now - linked_since_) / 3);
    calls_.set_round_trip(round_trip());
  }
  last_failure_ = address_of(endpoint_) + (welcomed() ? ": connection lost"
                                           : reached_ ? ": connection closed during the handshake"
                                                      : ": connection refused or host unreachable");
  gateways_.failed(endpoint_, now);
  leave(now, NoteKind::gateway_lost, last_failure_);
}

/// Behind a tunnel, the handshake without a key is the shortest: more than two round trips. The estimate is therefore
/// too high at first, and the next response corrects it.
void Client::on_first_frame(TimePoint now) {
  round_trip_.reset((now - linked_since_) / 2);
  patient_from_ = kNever;
  silent_attempts_ = 0;
  last_failure_.clear();
}

TimePoint Client::connect_deadline() const {
  return linked_since_ + options_.connect_timeout + kRoundTripsToConnect * round_trip();
}

TimePoint Client::silence_deadline() const {
  if (unanswered_since_ == kNever) return kNever;
  return unanswered_since_ + std::max(options_.silence_timeout, options_.transfer_patience) +
         kRoundTripsToRespond * round_trip();
}

/// A silent gateway may be dead or distant. A client that knows its distance assumes the first and fails over at once.
/// One that has never had a response, or none for a long time, tries a few gateways briefly and then waits.
bool Client::may_wait_longer(TimePoint now) const {
  constexpr std::uint32_t kMostBriefAttempts = 3;
  if (linked_since_ < patient_from_ || now >= linked_since_ + options_.connect_timeout_max) return false;
  return silent_attempts_ >= kMostBriefAttempts || !gateways_.has_untried(endpoint_, now);
}

void Client::check_connecting(TimePoint now) {
  const bool waited_longer = std::exchange(waits_longer_, false);
  if (now < connect_deadline()) return;
  waits_longer_ = may_wait_longer(now);
  if (waits_longer_) return probe_if_due(now);
  // Brief attempts alternate with long ones, so that a cluster which returns from an outage is found quickly.
  if (waited_longer && patient_from_ != kLongAgo) patient_from_ = now + options_.connect_timeout_max;
  ++silent_attempts_;
  last_failure_ = address_of(endpoint_) + ": no response";
  gateways_.failed(endpoint_, now);
  leave(now, NoteKind::gateway_silent, last_failure_);
}

std::string Client::why_unreachable(TimePoint now) const {
  const std::size_t known = gateways_.endpoints().size();
  if (known == 0) return "no node was found";
  const bool waiting =
      link_ == Link::connecting && (last_failure_.empty() || now - linked_since_ >= options_.connect_timeout);
  const std::string cause = waiting ? address_of(endpoint_) + ": no response before the timeout" : last_failure_;
  if (known == 1 && !cause.empty()) return "cannot connect to " + cause;
  return "cannot connect to " + (known == 1 ? "the node" : "any of " + std::to_string(known) + " known nodes") +
         (cause.empty() ? "" : " (" + cause + ")");
}

std::string Client::outage(TimePoint now) const {
  if (watches_.size() == 0) return {};
  if (welcomed() || now < served_at_ + options_.outage_after + kRoundTripsToConnect * round_trip())
    return watches_.why_stalled(now);
  return all_full_.empty() ? gateways_.all_refused().value_or(why_unreachable(now)) : all_full_;
}

void Client::check_link(TimePoint now) {
  if (link_ == Link::connecting) check_connecting(now);
  if (!welcomed()) return;
  if (now >= silence_deadline()) {
    last_failure_ = address_of(endpoint_) + ": stopped responding";
    gateways_.failed(endpoint_, now);
    leave(now, NoteKind::gateway_silent, last_failure_);
    return;
  }
  if (calls_.next_lapse() > now) return;
  bool slow = false;
  for (auto& [id, call] : calls_) {
    if (!call.in_flight || calls_.attempt_deadline(call) > now) continue;
    calls_.send_again(call);
    call.not_before = now;
    // Its own state is all that a local read is about: another gateway's would be another answer.
    slow = slow || call.kind != wire::CallKind::local;
  }
  if (!slow || options_.only_given || !gateways_.has_other(endpoint_, now)) return;
  // If two gateways were slow, the group probably is. Each move discards the pending responses, so the client stays
  // longer each time.
  std::uint32_t moves = 0;
  for (auto& [id, call] : calls_) moves = std::max(moves, call.slow_gateways);
  if (moves >= 2 && now - linked_since_ < options_.attempt_timeout_max * (1U << std::min(moves - 1, 3U))) return;
  for (auto& [id, call] : calls_) ++call.slow_gateways;
  gateways_.failed(endpoint_, now);
  leave(now, NoteKind::gateway_slow, address_of(endpoint_) + ": request timed out, trying another node");
}

TimePoint Client::next_ping() const {
  const Duration quiet = watches_.size() > 0 ? options_.ping_watching : options_.ping_idle;
  const TimePoint at = std::max(pinged_, heard_) + (calls_.size() > 0 ? options_.ping_busy : quiet);
  // A silent web server counts as an outage, so a web server also pings while it receives events.
  return options_.for_visitors ? std::min(at, pinged_ + options_.ping_watching) : at;
}

void Client::ping_if_due(TimePoint now) {
  if (!welcomed() || now < next_ping()) return;
  pinged_ = now;
  if (unanswered_since_ == kNever) unanswered_since_ = now;
  send(wire::Ping{++ping_id_});
  if (timed_ping_ != 0) return;
  timed_ping_ = ping_id_;
  timed_ping_at_ = now;
}

// ---- calls ----------------------------------------------------------------------------------------------------------

void Client::expire_calls(TimePoint now) {
  std::vector<CallId> due;
  for (const auto& [id, call] : calls_)
    if (calls_.deadline(call) <= now) due.push_back(id);
  for (const CallId id : due) {
    const Call& call = *calls_.find(id);
    const Call* opening = calls_.find(sessions_.opening(call.group));
    const Call& last_word = call.sends == 0 && opening != nullptr ? *opening : call;
    if (call.once() && call.uncertain > 0)
      fail_with(call, OutcomeKind::unknown,
                last_word.is_delayed ? last_word.last_message + "; it may or may not have been executed"
                                     : "the request was sent but timed out, so it may or may not have been executed");
    else if (!welcomed() && !all_full_.empty())
      fail_with(call, OutcomeKind::busy, all_full_);
    else if (!last_word.was_busy && !last_word.last_message.empty())  // A gateway has named the cause.
      fail_with(call, OutcomeKind::no_answer, last_word.last_message);
    else if (last_word.was_busy)
      fail_with(call, OutcomeKind::busy, "the cluster is busy: " + last_word.last_message);
    else if (!welcomed())
      fail_with(call, last_word.sends == 0 ? OutcomeKind::unreachable : OutcomeKind::no_answer, why_unreachable(now));
    else if (call.kind == wire::CallKind::local || last_word.sends == 0)
      fail_with(call, OutcomeKind::no_answer, "the node did not respond before the timeout");
    else
      fail_with(call, OutcomeKind::no_answer, "the request timed out: the group may have no leader or no quorum");
  }
}

/// The allowance is bounded: it covers the first connection, and one redirect or failover.
void Client::count_connection(Call& call) const {
  call.connections = std::min(call.connections + 1, options_.only_given ? 1 : 2);
}

void Client::time_response(TimePoint now, const Call& call, std::uint64_t wire_id) {
  if (call.in_flight && call.is_latest(wire_id)) round_trip_.on_response(now - call.sent_at);
}

void Client::pump(TimePoint now) {
  if (!welcomed()) return;
  // A session's opening is added at the end, and is reached by the same round.
  calls_.send([&](Call& call) {
    if (call.not_before > now) return false;
    if (call.lacks_number() && !number(call)) return false;
    transmit(now, call);
    return true;
  });
}

/// False: it has to wait for a session, or for its window.
bool Client::number(Call& call) {
  const auto ticket = sessions_.draw(call.group);
  if (ticket) {
    call.session = ticket->session;
    call.number = ticket->number;
  } else if (!sessions_.session(call.group)) {
    ensure_session(call);
  }
  return ticket.has_value();
}

void Client::ensure_session(const Call& waiting) {
  if (Call* opening = calls_.find(sessions_.opening(waiting.group))) {
    opening->deadline = std::max(opening->deadline, waiting.deadline);
    opening->connections = std::max(opening->connections, waiting.connections);
    return;
  }
  Call open;
  open.kind = wire::CallKind::open;
  open.is_own = true;
  open.group = waiting.group;
  open.deadline = waiting.deadline;
  open.connections = waiting.connections;
  sessions_.open_with(waiting.group, calls_.add(std::move(open)).id);
}

void Client::transmit(TimePoint now, Call& call) {
  Duration patience = options_.attempt_timeout;
  for (std::uint32_t i = 0; i < call.sends && patience < options_.attempt_timeout_max; ++i) patience += patience / 2;
  ++call.sends;
  ++call.uncertain;
  call.not_before = kLongAgo;
  call.sent_at = now;
  patience = std::min(patience, options_.attempt_timeout_max);
  if (call.kind == wire::CallKind::local) patience = std::max(patience, options_.transfer_patience);
  call.attempt_deadline = now + (has_password(call.body) ? std::max(patience, options_.password_timeout) : patience);
  if (call.operation)
    std::visit(
        [&](auto& operation) {
          if constexpr (requires { operation.id = call.wire_id(); }) operation.id = call.wire_id();
          send(operation);
        },
        *call.operation);
  else if (call.visitor)
    gather_visit({*call.visitor, {call.wire_id(), call.group, call.kind, call.session, call.number, call.body}});
  else
    gather({call.wire_id(), call.group, call.kind, call.session, call.number, call.body});
}

void Client::gather(wire::Call&& call) {
  gathered_bytes_ += wire::gathered_bytes(call);
  gathered_.calls.push_back(std::move(call));
  if (gathered_bytes_ >= wire::kGatheredBytes || gathered_.calls.size() == wire::kMostGathered) send_gathered();
}

void Client::gather_visit(wire::VisitorCall&& visit) {
  visit_bytes_ += wire::gathered_bytes(visit);
  visits_.calls.push_back(std::move(visit));
  if (visit_bytes_ >= wire::kGatheredBytes || visits_.calls.size() == wire::kMostGathered) send_visits();
}

void Client::send_visits() {
  if (visits_.calls.empty()) return;
  visits_.calls.size() == 1 ? send(visits_.calls.front()) : send(visits_);
  visits_.calls.clear();
  visit_bytes_ = 0;
}

bool Client::may_send_gathered() const {
  return calls_.in_flight() <= gathered_.calls.size() || now_ >= frame_left_ + options_.gather;
}

void Client::send_gathered() {
  send_visits();
  if (gathered_.calls.empty()) return;
  frame_left_ = now_;
  if (gathered_.calls.size() == 1)
    effects_.emplace_back(Send{wire::seal(envelope_, gathered_.calls.front())});
  else
    effects_.emplace_back(Send{wire::seal(envelope_, gathered_)});
  gathered_.calls.clear();
  gathered_bytes_ = 0;
}

/// The link is gone, and they never left.
void Client::forget_gathered() {
  const auto forget = [this](const wire::Call& unsent) {
    Call* call = calls_.find_wire(unsent.id);
    if (call == nullptr || !call->is_latest(unsent.id)) return;
    --call->sends;
    --call->uncertain;
  };
  std::ranges::for_each(gathered_.calls, forget);
  std::ranges::for_each(visits_.calls, forget, &wire::VisitorCall::call);
  gathered_.calls.clear();
  visits_.calls.clear();
  gathered_bytes_ = visit_bytes_ = 0;
}

void Client::complete(CallId id, Outcome&& outcome) {
  const Call* call = calls_.find(id);
  if (call != nullptr) {
    if (call->number && !call->visitor) sessions_.settled(call->group, {call->session, call->number});
    if (call->kind == wire::CallKind::open && sessions_.opening(call->group) == id)
      sessions_.opening_failed(call->group);
    const bool is_own = call->is_own;
    calls_.erase(id);
    if (is_own) return;
  }
  effects_.emplace_back(Completed{id, std::move(outcome)});
}

void Client::fail_with(const Call& call, OutcomeKind kind, std::string message, bool needs_log_in, std::string code) {
  Outcome outcome;
  outcome.code = std::move(code);
  outcome.needs_log_in = needs_log_in;
  outcome.kind = kind;
  outcome.session = call.session;
  outcome.number = call.number;
  outcome.sends = call.sends;
  outcome.gateway = gateway_uid_;
  outcome.gateway_name = gateway_name_;
  outcome.message = std::move(message);
  complete(call.id, std::move(outcome));
}

// ---- frames of the gateway
// ----------------------------------------------------------------------------------------------

void Client::on_frame(TimePoint now, BytesView frame) {
  now_ = now;
  if (link_ == Link::none) return;
  const auto opened = wire::open(frame, options_.cluster);
  if (!opened) {
    const auto kind = opened.error().kind;
    if (link_ == Link::connecting && (kind == wire::RefusalKind::cluster || kind == wire::RefusalKind::version))
      on_refusal(now, opened.error().message + " (the receiver is this client)");
    else
      ++malformed_frames_;
    return;
  }
  auto message = opened->body<wire::ToClient>();
  if (!message) {
    ++malformed_frames_;
    return;
  }
  heard_ = now;
  unanswered_since_ = kNever;
  if (link_ == Link::connecting) on_first_frame(now);
  std::visit([&](auto& m) { on(now, m); }, *message);
  calls_.set_round_trip(round_trip());
  pump(now);
}

void Client::on_datagram(TimePoint now, BytesView datagram) {
  if (options_.only_given) return;
  const auto opened = wire::open(datagram, options_.cluster);
  if (!opened) return;
  const auto message = opened->body<wire::Discovery>();
  const auto* beacon = message ? std::get_if<wire::Beacon>(&*message) : nullptr;
  if (beacon == nullptr || !beacon->member) return;
  gateways_.add(beacon->client, false);
  if (link_ == Link::connecting && waits_longer_) check_connecting(now);
  connect_if_wanted(now);
}

void Client::set_gateways(TimePoint now, const std::vector<std::string>& endpoints) {
  now_ = now;
  const bool was_given = gateways_.is_given(endpoint_);
  gateways_.set_given(endpoints);
  if (link_ == Link::connecting && was_given && !gateways_.is_given(endpoint_))
    leave(now, NoteKind::gateway_lost, address_of(endpoint_) + ": the host name no longer has this address");
  if (link_ == Link::connecting && waits_longer_) check_connecting(now);
  connect_if_wanted(now);
}

void Client::on(TimePoint now, const wire::Welcome& welcome) {
  // These are no final refusals, because the cluster or an upgraded node may be discovered at another address.
  const auto try_another = [&](const std::string& why) {
    last_failure_ = address_of(endpoint_) + ": " + why;
    gateways_.failed(endpoint_, now);
    leave(now, NoteKind::refused, last_failure_);
  };
  if (welcome.level < kOldestServedLevel)
    return try_another("runs a release before 1.7.0; upgrade the node, or use the programs of its release");
  if (options_.only_cluster && welcome.cluster != options_.only_cluster)
    return try_another(welcome.cluster ? "belongs to another cluster of the same name" : "has not joined the cluster");
  const bool is_former = welcome.cluster != cluster_ && former_clusters_.contains(welcome.cluster);
  if (is_former && !replacement_is_gone(now))
    return on_refusal(now, welcome.name + " belongs to the old cluster, which was replaced by a restore from a backup");
  only_former_since_ = kNever;
  const ClusterId previous = cluster_;
  learn_cluster(welcome.cluster);
  // The replacement may only be restarting, so the client accepts it whenever it meets it again.
  if (is_former) former_clusters_.erase(previous);
  if (!options_.only_given) gateways_.set_members(welcome.gateways);
  if (link_ != Link::connecting) return;
  link_ = Link::welcomed;
  gateway_uid_ = welcome.node;
  gateway_name_ = welcome.name;
  gateway_level_ = welcome.level;
  gateways_.worked(endpoint_);
  sent_on_to_.clear();
  redirected_ = 0;
  all_full_.clear();
  note(NoteKind::welcomed, gateway_name_ + " at " + endpoint_);
  pinged_ = now;
  if (has(level(), Feature::client_labels) && !options_.label.empty()) send(wire::Label{options_.label});
  send_credential();
  refresh_watches(now);
}

/// An operator undoes a mistaken restore by stopping the restored node. The client tries every address meanwhile.
bool Client::replacement_is_gone(TimePoint now) {
  constexpr Duration kGoneAfter = 10s;
  only_former_since_ = std::min(only_former_since_, now);
  return now - only_former_since_ >= kGoneAfter;
}

/// The first one that it hears of is the cluster; another one is the cluster restored.
void Client::learn_cluster(ClusterId cluster) {
  if (!cluster || cluster == cluster_) return;
  if (leave_cluster())
    watches_.begin_anew([this](const Watches::Topic& topic) {
      effects_.emplace_back(Resync{topic.group, {}, topic.name, true});
    });
  cluster_ = cluster;
}

/// False: it knew of none.
bool Client::leave_cluster() {
  constexpr std::size_t kMostFormer = 64;
  const ClusterId former = std::exchange(cluster_, ClusterId{});
  if (former && former_clusters_.size() < kMostFormer) former_clusters_.insert(former);
  return bool(former);
}

void Client::on(TimePoint now, const wire::Refused& refused) {
  if (!welcomed()) return on_refusal(now, refused.reason);
  // It took this client before, and has forgotten it: hello again, there or elsewhere.
  gateways_.failed(endpoint_, now);
  leave(now, NoteKind::refused, endpoint_ + ": " + refused.reason);
}

void Client::on(TimePoint now, const wire::Redirect& redirect) {
  constexpr std::size_t kMostNamed = 8;
  constexpr std::uint32_t kMostInARow = 8;
  send_gathered();
  if (welcomed()) send(wire::Bye{});
  const bool nowhere = redirect.gateways.empty() || options_.only_given || ++redirected_ > kMostInARow;
  if (nowhere) {
    // Another one at once, if one is known; this one again after a while, and to whom no other will do it says so.
    gateways_.full(endpoint_, now + std::clamp(redirect.retry_after, Duration(50ms), Duration(5s)));
    if (redirect.gateways.empty()) all_full_ = redirect.reason;
    redirected_ = options_.only_given ? redirected_ + 1 : 0;
    return leave(now, NoteKind::sent_on, endpoint_ + ": " + redirect.reason);
  }
  sent_on_to_.clear();
  for (const std::string& endpoint : redirect.gateways) {
    gateways_.add(endpoint, false);
    if (endpoint != endpoint_ && sent_on_to_.size() < kMostNamed) sent_on_to_.push_back(endpoint);
  }
  leave(now, NoteKind::sent_on, endpoint_ + ": " + redirect.reason);
}

void Client::on_refusal(TimePoint now, const std::string& reason) {
  gateways_.refused(endpoint_, now, reason);
  leave(now, NoteKind::refused, endpoint_ + ": " + reason);
  const auto all = gateways_.all_refused();
  if (!all) return;
  std::vector<CallId> certain;
  for (const auto& [id, call] : calls_)
    if (!call.once() || call.uncertain == 0) certain.push_back(id);
  for (const CallId id : certain) fail_with(*calls_.find(id), OutcomeKind::refused, *all);
}

void Client::on(TimePoint now, wire::Answer& answer) {
  Call* call = calls_.find_wire(answer.id);
  if (call == nullptr) return;
  time_response(now, *call, answer.id);
  // What is asked of the gateway itself has an answer of its own, unless it is not taken.
  if (call->operation && answer.status != wire::AnswerStatus::busy && answer.status != wire::AnswerStatus::forbidden)
    return;
  const bool latest = call->is_latest(answer.id) && call->in_flight;
  // What was decided is decided, whichever attempt it answers; anything else is about that attempt alone.
  if (answer.status == wire::AnswerStatus::ok) return on_ok(*call, answer);
  if (!latest) return;
  calls_.send_again(*call);
  const bool busy = answer.status == wire::AnswerStatus::busy;
  const bool unavailable = wire::is_unavailable(answer);
  call->was_busy = busy && !unavailable;
  call->is_delayed = false;
  call->last_message = busy ? answer.message : std::string();
  const auto again_after = [&](Duration pause) {
    call->not_before = now + std::clamp(pause, Duration(1ms), Duration(1s));
  };
  switch (answer.status) {
    case wire::AnswerStatus::ok:
      return;
    case wire::AnswerStatus::expired:
      --call->uncertain;
      return on_session_over(*call, "the client session expired");
    case wire::AnswerStatus::stale:
      // Its number is far below the highest of the session. That is never so of a client's own making
      // (Options::window).
      --call->uncertain;
      return on_session_over(*call, "the client session has already used higher request numbers");
    case wire::AnswerStatus::busy:
      --call->uncertain;
      again_after(answer.retry_after);
      // A local read is about this gateway's own state, so no other gateway can answer it.
      // Every gateway reports a group that has lost its quorum. The client therefore stays long enough for its other
      // requests and watches to make progress, and gives up its place when it goes.
      if (unavailable && call->kind != wire::CallKind::local && !options_.only_given &&
          now - linked_since_ >=
              options_.attempt_timeout + (kRoundTripsToConnect + kRoundTripsToRespond) * round_trip() &&
          gateways_.has_other(endpoint_, now)) {
        send_gathered();
        send(wire::Bye{});
        gateways_.failed(endpoint_, now);
        leave(now, NoteKind::gateway_slow, answer.message + "; trying another node");
      }
      return;
    case wire::AnswerStatus::unknown_group:
      --call->uncertain;
      return on_unknown_group(now, *call, answer);
    case wire::AnswerStatus::malformed:
      --call->uncertain;
      if (call->is_own) fail_waiting(call->group, OutcomeKind::malformed, answer.message);
      return fail_with(*call, call->once() && call->uncertain > 0 ? OutcomeKind::unknown : OutcomeKind::malformed,
                       answer.message);
    case wire::AnswerStatus::forbidden:
    case wire::AnswerStatus::needs_log_in:
      --call->uncertain;
      if (call->once() && call->uncertain > 0) return fail_with(*call, OutcomeKind::unknown, answer.message);
      return fail_with(*call, OutcomeKind::forbidden, answer.message, answer.status == wire::AnswerStatus::needs_log_in,
                       answer.code);
    case wire::AnswerStatus::lost:
      return again_after(options_.retry_pause);
  }
}

void Client::on_ok(const Call& call, wire::Answer& answer) {
  if (call.is_own) {
    const GroupId group = call.group;
    complete(call.id, {});
    if (!sessions_.session(group)) sessions_.opened(group, answer.session);
    note(NoteKind::session,
         "session " + std::to_string(answer.session.value) + " in group " + std::to_string(group.value));
    return;
  }
  Outcome outcome;
  outcome.kind = OutcomeKind::ok;
  outcome.slot = answer.slot;
  outcome.body = std::move(answer.body);
  outcome.message = std::move(answer.message);
  outcome.code = std::move(answer.code);
  outcome.index = answer.index;
  outcome.session = call.kind == wire::CallKind::open ? answer.session : call.session;
  outcome.number = call.number;
  outcome.sends = call.sends;
  outcome.gateway = gateway_uid_;
  outcome.gateway_name = gateway_name_;
  complete(call.id, std::move(outcome));
}

void Client::on_session_over(Call& call, const std::string& why) {
  if (call.visitor) {
    Outcome outcome;
    outcome.kind = call.uncertain > 0 ? OutcomeKind::unknown : OutcomeKind::refused;
    outcome.message = why;
    outcome.session_over = true;
    return complete(call.id, std::move(outcome));
  }
  sessions_.over(call.group, call.session);
  if (call.uncertain > 0)
    return fail_with(call, OutcomeKind::unknown, why + ", and an earlier attempt may or may not have been executed");
  // It was certainly never executed: the next session gives it a new number.
  call.session = {};
  call.number = {};
}

void Client::on_unknown_group(TimePoint now, Call& call, const wire::Answer& answer) {
  call.not_before = now + options_.retry_pause;
  if (call.unknown_since == kNever) call.unknown_since = now;
  // A gateway that gives a code knows the group, so there is no reason to wait for it.
  if (answer.code.empty() && now - call.unknown_since < options_.unknown_group_patience) return;
  const std::string message =
      answer.code.empty() ? "group " + std::to_string(call.group.value) + " was not found on any node" : answer.message;
  if (call.is_own) fail_waiting(call.group, OutcomeKind::unknown_group, message, answer.code);
  if (call.once() && call.uncertain > 0) return fail_with(call, OutcomeKind::unknown, message);
  fail_with(call, OutcomeKind::unknown_group, message, false, answer.code);
}

void Client::fail_waiting(GroupId group, OutcomeKind kind, const std::string& message, const std::string& code) {
  std::vector<CallId> waiting;
  for (const auto& [id, call] : calls_)
    if (call.group == group && call.once() && !call.number) waiting.push_back(id);
  for (const CallId id : waiting) fail_with(*calls_.find(id), kind, message, false, code);
}

void Client::on(TimePoint now, wire::Pushed& pushed) {
  if (!watches_.accept(now, pushed)) return;
  effects_.emplace_back(
      Event{pushed.group, pushed.slot, pushed.index, std::move(pushed.body), std::move(pushed.topic)});
}

void Client::on(TimePoint now, const wire::PushedGap& gap) {
  const Slot seen = watches_.seen({gap.group, gap.topic});
  if (!watches_.accept(gap)) return;
  const bool restored = seen && gap.slot != wire::kNoMoreEvents && wire::went_on_from_backup(seen, gap.slot);
  if (restored) leave_cluster();  // the gateway does not know its identity yet, or the former cluster had none
  // A recovery skips one to two times kRecoverySlots. A longer gap that is no restore comes from a long absence.
  const bool recovered =
      seen && wire::recovered_since(seen, gap.slot) && gap.slot.value - seen.value < 3 * wire::kRecoverySlots;
  effects_.emplace_back(Resync{gap.group, gap.slot, gap.topic, restored || recovered, recovered});
  refresh_watches(now);
}

/// Another gateway may be on the right side of a partition. A client stays while any of its watches works.
void Client::on(TimePoint now, const wire::WatchStalled& stalled) {
  const Duration patience = options_.outage_after + kRoundTripsToConnect * round_trip();
  if (!watches_.stall(now, now + patience, stalled) || now - linked_since_ < patience) return;
  if (options_.only_given || !gateways_.has_other(endpoint_, now)) return;
  send_gathered();
  send(wire::Bye{});
  gateways_.failed(endpoint_, now);
  leave(now, NoteKind::gateway_slow, stalled.cause + "; trying another node");
}

void Client::on(TimePoint now, const wire::WatchRefused& refused) {
  const bool is_unknown = refused.status == wire::AnswerStatus::unknown_group;
  // Progress to the very beginning only forgets the earlier refusals, so that each `forbidden` is reported.
  if (!is_unknown) watches_.accept(wire::WatchProgress{refused.group, {}, 0, refused.topic});
  if (!watches_.accept(now, refused, is_unknown ? options_.unknown_group_patience : Duration{})) return;
  effects_.emplace_back(Resync{.group = refused.group,
                               .slot = watches_.seen({refused.group, refused.topic}).next(),
                               .topic = refused.topic,
                               .refusal = refused});
}

void Client::on(TimePoint now, const wire::Pong& pong) {
  if (watches_.on_pong(pong.id)) refresh_watches(now);
  if (timed_ping_ == 0 || pong.id < timed_ping_) return;
  if (pong.id == timed_ping_) round_trip_.on_pong(now - timed_ping_at_);
  timed_ping_ = 0;
}

/// A web server's visitors cannot choose a timeout. On slow disks, each of their retries would time out before its
/// session opens, and the lot would close without their bid.
static void wait_for_slow_disks(Call& call, TimePoint now) {
  constexpr Duration kExtraTime = 6s;
  constexpr Duration kLongestWait = 11s;  // A browser gives up after 12 s.
  // A gateway's refusal clears the message, so a refused request could otherwise get extra time repeatedly.
  if (call.last_message.empty() && call.uncertain == call.sends)
    call.deadline = std::max(call.deadline, std::min(call.deadline + kExtraTime, now + kLongestWait));
}

/// After two other gateways were slow too, a further move would only discard the pending responses. `moves` is the
/// highest Call::slow_gateways, which a web server's new requests inherit.
static void stay_with_gateway(Call& call, std::uint32_t moves, bool for_visitors) {
  // A request can wait for three entries, and each needs up to two syncs of 2 s. A web server must move before its
  // requests time out, or it would never leave a faulty gateway.
  const Duration stay = for_visitors ? 10s : 15s;
  if (for_visitors && moves >= 2) call.slow_gateways = std::max(moves, 3U);
  if (call.in_flight && call.slow_gateways >= 2)
    call.attempt_deadline = std::max(call.attempt_deadline, call.sent_at + stay);
}

/// The gateway explains a delay once for all requests to a group. They stay pending, and report it if they time out.
static void note_delay(Calls& calls, TimePoint now, GroupId group, const std::string& cause, bool for_visitors) {
  std::uint32_t moves = 0;
  for (auto& [id, call] : calls) moves = std::max(moves, call.slow_gateways);
  for (auto& [id, call] : calls) {
    if (call.group != group || call.operation || call.kind == wire::CallKind::local) continue;
    if (for_visitors) wait_for_slow_disks(call, now);
    stay_with_gateway(call, moves, for_visitors);
    call.was_busy = false;
    call.is_delayed = true;
    call.last_message = "the request timed out: " + cause;
  }
}

template <class... Operation, class Message>
void Client::on_operated(const Message& message) {
  const Call* call = calls_.find_wire(message.id);
  if constexpr (std::same_as<Message, wire::Operated>)
    if (call != nullptr && !call->operation) {
      if (call->kind != wire::CallKind::local && !call->is_delayed)
        note(call->once() ? NoteKind::waiting_for_disks : NoteKind::repeatable_waiting_for_disks,
             "waiting for the log: " + message.message);
      return note_delay(calls_, now_, call->group, message.message, options_.for_visitors);
    }
  if (call == nullptr || !call->operation || !(std::holds_alternative<Operation>(*call->operation) || ...)) return;
  time_response(now_, *call, message.id);
  Outcome outcome;
  outcome.kind = OutcomeKind::ok;
  outcome.sends = call->sends;
  outcome.gateway = gateway_uid_;
  outcome.gateway_name = gateway_name_;
  outcome.body = wire::encode(message);
  complete(call->id, std::move(outcome));
}

}  // namespace gavel::client
