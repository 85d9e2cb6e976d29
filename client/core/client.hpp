// A client of the cluster, without I/O. It finds a gateway and moves to another when that one dies, falls silent or
// does not get its calls answered; it opens a session in each group that it commands, numbers its commands, and sends
// what is unanswered again under the same number, so that each counts once (PROTOCOL.md §7). It decides nothing about
// services: calls and replies are bytes. What it wants done stands in effects() after each call; calls that were made
// since effects() was last asked for leave in one frame, and so do those that are made while others are under way. Time
// and randomness are handed in. It delegates: gateways.hpp chooses, calls.hpp tracks calls, sessions.hpp numbers,
// watches.hpp keeps events in order, round_trip.hpp measures the distance. Every timeout, including a call's, is
// extended by the round trips that the network needs.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/core/calls.hpp"
#include "client/core/effects.hpp"
#include "client/core/gateways.hpp"
#include "client/core/options.hpp"
#include "client/core/round_trip.hpp"
#include "client/core/sessions.hpp"
#include "client/core/watches.hpp"
#include "common/base/random.hpp"
#include "common/wire/envelope.hpp"

namespace gavel::client {

class Client {
 public:
  Client(Options options, Random random);

  // -- what the user asks for; each returns at once, and completes by one Completed effect ---------------------------

  /// Executed at most once, whatever happens; the outcome is unknown if no answer came within `timeout`.
  CallId command(TimePoint now, GroupId group, Bytes body, Duration timeout);
  /// A linearizable read.
  CallId query(TimePoint now, GroupId group, Bytes body, Duration timeout);
  /// The gateway's own state, which may be behind.
  CallId local(TimePoint now, GroupId group, Bytes body, Duration timeout);
  /// The outcome's slot is one at which every replica of the group keeps its digest (wire::GroupStatus::marks); it
  /// comes after everything that was acknowledged before the call.
  CallId mark(TimePoint now, GroupId group, Duration timeout);
  /// For a visitor, who keeps sessions and numbers, so that a command can be sent again through another client. The
  /// outcome of CallKind::open has the session. It takes Options::for_visitors.
  CallId call_for(TimePoint now, wire::VisitorCall visit, Duration timeout);

  // Of the gateway itself; each may be done any number of times, so each is repeated until it is answered. The body of
  // the outcome is the encoded answer, which may be a refusal.
  CallId status(TimePoint now, Duration timeout);   ///< wire::StatusReport
  CallId clients(TimePoint now, Duration timeout);  ///< wire::ClientList
  /// wire::Operated; the gateway has to be the node that leads the group.
  CallId transfer(TimePoint now, GroupId group, Uid to, Duration timeout);
  CallId set_faults(TimePoint now, wire::SetFaults faults, Duration timeout);  ///< wire::Operated

  CallId backup(TimePoint now, const wire::BackupQuery& query, Duration timeout);               ///< wire::BackupPiece
  CallId recover(TimePoint now, const wire::RecoverGroup& request, Duration timeout);           ///< wire::Operated
  CallId restore(TimePoint now, wire::RestorePiece piece, Duration timeout);                    ///< wire::Operated
  CallId sync_time(TimePoint now, Duration timeout);                                            ///< wire::Operated
  CallId report_site_down(TimePoint now, Uid node, Duration timeout);                           ///< wire::Operated
  CallId set_log_level(TimePoint now, const std::string& level, Duration timeout);              ///< wire::Operated
  CallId report_missing_font(TimePoint now, wire::ReportMissingFont report, Duration timeout);  ///< wire::Operated

  /// Completes the call as cancelled if it is still open.
  void cancel(TimePoint now, CallId call);

  /// Calls from now on are by who holds that log-in (wire::Credential), at every gateway; both empty: by nobody. It
  /// takes Options::secret.
  void set_log_in(std::string account, Bytes id);

  /// Events after (`slot`, `index`), each once and in order. {0, 0}: from now on, where "now" is when the gateway hears
  /// of it. To miss nothing, read the state first and watch from that outcome's `slot` and `index`. If it has no index,
  /// use 0, and skip the events that the state includes. A second watch of a topic replaces the first.
  /// A group's topics are the service's to name; the main one is empty.
  void watch(TimePoint now, GroupId group, Slot slot = {}, std::uint32_t index = 0, Bytes topic = {});
  void unwatch(GroupId group, const Bytes& topic = {});

  /// The user goes: takes leave of the gateway, which then need not wait for anything. What is open stays open, and
  /// goes on if the client is used again.
  void close(TimePoint now);

  // -- what happens ---------------------------------------------------------------------------------------------------

  /// A frame from the gateway last connected to. Frames that are not understood are counted and dropped.
  void on_frame(TimePoint now, BytesView frame);
  /// Optional: the TCP connection to that gateway is established, which took one round trip. A host that reports this
  /// lets a distant client connect sooner.
  void on_gateway_reached(TimePoint now);
  /// Optional: part of a large frame has arrived or was delivered. Each request in flight gets at least `timeout` from
  /// now, so that a transfer fails only when it stops progressing.
  void on_progress(TimePoint now, Duration timeout);
  /// The connection to the gateway last connected to broke or was refused.
  void on_gateway_lost(TimePoint now);
  /// A datagram from the beacon's address; anything but a beacon of this cluster is ignored.
  void on_datagram(TimePoint now, BytesView datagram);
  /// Replaces Options::gateways, because a host name has other addresses now. An established connection stays.
  void set_gateways(TimePoint now, const std::vector<std::string>& endpoints);
  void tick(TimePoint now);
  /// When tick() has something to do, at the latest; kNever while nothing is wanted.
  TimePoint next_deadline() const;

  /// In order; the owner carries them out and clears the vector. Whoever makes many calls asks for them once.
  Effects& effects() {
    send_visits();
    if (may_send_gathered()) send_gathered();
    return effects_;
  }

  // -- what can be seen -----------------------------------------------------------------------------------------------

  ClusterId cluster_id() const { return cluster_; }
  bool welcomed() const { return link_ == Link::welcomed; }
  /// Why the watches get no events, so that what the user sees may be out of date. Empty while they do, and during a
  /// failover of normal length.
  std::string outage(TimePoint now) const;
  Uid gateway() const { return welcomed() ? gateway_uid_ : Uid{}; }
  const std::string& gateway_name() const { return gateway_name_; }
  /// What may be said to the gateway, and answered by it; the first release's while there is none.
  Level level() const { return welcomed() ? std::min(kLevel, gateway_level_) : kFirstLevel; }
  const std::string& gateway_endpoint() const { return endpoint_; }
  /// Client endpoints of all gateways that are known, given ones first.
  std::vector<std::string> known_gateways() const { return gateways_.endpoints(); }
  std::vector<Sessions::Open> sessions() const { return sessions_.open(); }
  /// The measured round trip to the gateway. Zero on a LAN.
  Duration round_trip() const { return round_trip_.value(); }
  std::size_t open_calls() const { return calls_.size(); }
  std::uint64_t malformed_frames() const { return malformed_frames_; }

 private:
  enum class Link : std::uint8_t { none, connecting, welcomed };

  CallId begin(TimePoint now, wire::CallKind kind, GroupId group, Bytes body, Duration timeout);
  CallId operate(TimePoint now, wire::FromClient operation, Duration timeout);
  CallId add(TimePoint now, Call&& call);

  // Frames.
  void on(TimePoint now, const wire::Welcome& welcome);
  bool replacement_is_gone(TimePoint now);
  void learn_cluster(ClusterId cluster);
  bool leave_cluster();
  void on(TimePoint now, const wire::Refused& refused);
  void on(TimePoint now, wire::Answer& answer);
  void on(TimePoint now, wire::Answers& gathered) {
    for (auto& answer : gathered.answers) on(now, answer);
  }
  void on(TimePoint now, wire::Pushed& pushed);
  void on(TimePoint now, const wire::PushedGap& gap);
  void on(TimePoint now, const wire::WatchStalled& stalled);
  void on(TimePoint, const wire::WatchProgress& progress) { watches_.accept(progress); }
  void on(TimePoint now, const wire::WatchRefused& refused);
  void on(TimePoint now, const wire::Pong& pong);
  void on(TimePoint now, const wire::Redirect& redirect);
  void on(TimePoint, const wire::StatusReport& report) { on_operated<wire::StatusQuery>(report); }
  void on(TimePoint, const wire::ClientList& list) { on_operated<wire::ClientsQuery>(list); }
  void on(TimePoint, const wire::BackupPiece& piece) { on_operated<wire::BackupQuery>(piece); }
  void on(TimePoint, const wire::Operated& operated) {
    on_operated<wire::TransferLead, wire::SetFaults, wire::RestorePiece, wire::SetLogLevel, wire::RecoverGroup,
                wire::SyncTime, wire::ReportSiteDown, wire::ReportMissingFont>(operated);
  }
  /// An answer of the gateway itself, if it is to one of these.
  template <class... Operation, class Message>
  void on_operated(const Message& message);
  void on_refusal(TimePoint now, const std::string& reason);
  void on_ok(const Call& call, wire::Answer& answer);
  /// The call's session takes no new commands: this attempt did nothing.
  void on_session_over(Call& call, const std::string& why);
  void on_unknown_group(TimePoint now, Call& call, const wire::Answer& answer);

  // The link.
  bool anything_wanted() const { return calls_.size() > 0 || watches_.size() > 0 || options_.for_visitors; }
  void connect_if_wanted(TimePoint now);
  void leave(TimePoint now, NoteKind why, const std::string& text);
  void end_link();
  void send_credential();
  void refresh_watches(TimePoint now);
  std::optional<std::string> next_gateway(TimePoint now);
  void probe_if_due(TimePoint now);
  void check_link(TimePoint now);
  void check_connecting(TimePoint now);
  bool may_wait_longer(TimePoint now) const;
  void on_first_frame(TimePoint now);
  TimePoint connect_deadline() const;
  TimePoint silence_deadline() const;
  std::string why_unreachable(TimePoint now) const;
  void ping_if_due(TimePoint now);
  TimePoint next_ping() const;

  // Calls.
  void expire_calls(TimePoint now);
  void count_connection(Call& call) const;
  void time_response(TimePoint now, const Call& call, std::uint64_t wire_id);
  void pump(TimePoint now);
  bool number(Call& call);
  void ensure_session(const Call& waiting);
  void transmit(TimePoint now, Call& call);
  void gather(wire::Call&& call);
  void gather_visit(wire::VisitorCall&& visit);
  void send_visits();
  bool may_send_gathered() const;
  void send_gathered();
  void forget_gathered();
  void complete(CallId id, Outcome&& outcome);
  void fail_with(const Call& call, OutcomeKind kind, std::string message, bool needs_log_in = false,
                 std::string code = {});
  /// Completes the commands that wait for a session in the group.
  void fail_waiting(GroupId group, OutcomeKind kind, const std::string& message, const std::string& code = {});

  template <class Message>
  void send(const Message& message) {
    effects_.emplace_back(Send{wire::seal(envelope_, message)});
  }
  void note(NoteKind kind, std::string text);

  Options options_;
  wire::Envelope envelope_;
  wire::Credential credential_;
  Gateways gateways_;
  Calls calls_;
  Sessions sessions_;
  Watches watches_;
  RoundTrip round_trip_;
  Effects effects_;
  wire::Calls gathered_;  ///< leave with the next effects
  std::size_t gathered_bytes_ = 0;
  wire::VisitorCalls visits_;  ///< These never wait for calls that are in flight.
  std::size_t visit_bytes_ = 0;
  TimePoint frame_left_ = kLongAgo;  ///< the last one with calls
  TimePoint now_ = kLongAgo;         ///< of the last call or event

  Link link_ = Link::none;
  std::string endpoint_;
  Uid gateway_uid_;
  ClusterId cluster_;  ///< of the gateways, as far as they have said; 0: none has yet
  std::set<ClusterId> former_clusters_;
  TimePoint only_former_since_ = kNever;  ///< Since then, only former clusters have welcomed the client.
  std::string gateway_name_;
  Level gateway_level_ = kFirstLevel;
  /// Where the last Redirect sends, the best first; and how many there were since the last Welcome.
  std::vector<std::string> sent_on_to_;
  std::uint32_t redirected_ = 0;
  /// Why no gateway takes this client, since one said that all are full; empty once one does.
  std::string all_full_;
  TimePoint linked_since_ = kLongAgo;
  TimePoint served_at_ = kLongAgo;  ///< When the client last had a gateway, or began to need one for a watch.
  bool reached_ = false;            ///< TCP has connected in the current attempt
  bool waits_longer_ = false;       ///< the current attempt continues beyond connect_deadline()
  /// Attempts that begin from then on may wait longer. kNever: a gateway has responded since the last attempt began.
  TimePoint patient_from_ = kLongAgo;
  std::uint32_t silent_attempts_ = 0;  ///< since a gateway last responded
  std::string last_failure_;           ///< the endpoint and the cause, for people
  TimePoint heard_ = kLongAgo;
  /// Since when a ping is unanswered by any frame; kNever if none is.
  TimePoint unanswered_since_ = kNever;
  TimePoint pinged_ = kLongAgo;
  std::uint64_t ping_id_ = 0;
  /// One ping at a time is timed. Zero: none is.
  std::uint64_t timed_ping_ = 0;
  TimePoint timed_ping_at_ = kLongAgo;
  TimePoint probed_ = kLongAgo;
  std::uint64_t malformed_frames_ = 0;
};

}  // namespace gavel::client
