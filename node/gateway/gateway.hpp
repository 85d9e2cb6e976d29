// Decides what becomes of each frame that a client sends to a node. The Front (common/hosting/front.hpp) implements the
// protocol, and this class adds what only an auction node has: many groups, access control (guard.hpp), redirects
// (balancer.hpp), forwarding to other nodes (passing.hpp) and operators' requests (operations.hpp). A client can harm
// only itself, because whatever it sends is refused or bounded.
//
// Each job has a source file gateway_*.cpp: frames, routes, responses, forwarding, watches and balancing.
#pragma once

#include <functional>
#include <string>

#include "common/hosting/front.hpp"
#include "node/gateway/accounts_watch.hpp"
#include "node/gateway/balancer.hpp"
#include "node/gateway/clients.hpp"
#include "node/gateway/desk.hpp"
#include "node/gateway/guard.hpp"
#include "node/gateway/house/archiver.hpp"
#include "node/gateway/house/file_requests.hpp"
#include "node/gateway/house/ledger_relay.hpp"
#include "node/gateway/house/sale_lists.hpp"
#include "node/gateway/house/site_reports.hpp"
#include "node/gateway/operations.hpp"
#include "node/gateway/passing.hpp"
#include "node/gateway/password_requests.hpp"
#include "node/gateway/staff_log.hpp"
#include "node/host/counters.hpp"
#include "node/host/mesh.hpp"
#include "node/host/placement.hpp"
#include "node/host/unavailability.hpp"

namespace gavel::gateway {

/// Who gets a call's response first. It then passes through the values before that one.
enum class Consumer : std::uint8_t { client, staff_log, ledger_relay };

class Gateway {
 public:
  using Report = std::function<wire::StatusReport(Now now)>;

  Gateway(const host::NodeSetup& setup, host::Replicas& replicas, host::Placement& placement, const host::Mesh& mesh,
          host::Counters& counters, host::Faults& faults, host::BackupExport& backup_export,
          host::GroupRestore& group_restore, host::GroupRecovery& group_recovery, Report report);

  void on_frame(Now now, BytesView routing_id, BytesView frame, host::NodeEffects& effects);
  void on_unreachable(BytesView routing_id);
  /// A replica answered a submission of this gateway.
  void on_answer(Now now, order::Answered answer);
  /// Another node passes on what its clients ask, or answers what this one passed on.
  void on_passed(Now now, const wire::Member& from, wire::Passed& message, host::NodeEffects& effects);
  /// The transport's hint that a node is dead.
  void on_peer_lost(Uid peer) { passing_.on_peer_lost(peer); }
  /// A password was hashed, or compared.
  void on_hashed(Now now, host::Hashed hashed, host::NodeEffects& effects);
  void on_file_result(Now now, host::FileResult result, host::NodeEffects& effects);
  /// The group's replica went, with whatever was submitted to it.
  void on_group_gone(Now now, GroupId group);
  /// The group's state changed.
  void on_group_changed(Now now, GroupId group, host::NodeEffects& effects);
  // Calls gather until the loop's turn ends, and so do answers.
  bool anything_gathered() const { return front_.gathered.any() || passing_.anything_waits() || ledger_.is_due(); }
  /// A sole voter serves a read as it is submitted, and a sale's response can refer to the ledger.
  bool has_reads_to_forward() const { return ledger_.is_due(); }
  void submit_gathered(Now now, host::NodeEffects& effects);
  void send_gathered(host::NodeEffects& effects);
  /// Goes on with watchers that are behind, or that were not to be told yet; due at next_push().
  void push(Now now, host::NodeEffects& effects);
  TimePoint next_push() const { return front_.next_push(); }
  /// Brings observed groups back for watchers, forgets idle clients, and sends those who stay away, a few at a time,
  /// while the directory wants this node drained or others have fewer.
  void run(Now now, host::NodeEffects& effects);
  /// Sends Welcome again if the node has learned its cluster's identity, or the address of another node.
  void greet_again(Now now, host::NodeEffects& effects);
  /// The node is about to end: sends all who stay to other gateways.
  void leave(Now now, host::NodeEffects& effects);

  /// Lets operators correct this clock.
  void attach(host::ClusterClock& clock) { operations_.attach(clock); }

  std::string missing_font(TimePoint now) const { return operations_.missing_font(now); }

  TimePoint web_server_heard() const { return site_reports_.web_server_heard(); }

  Guard& guard() { return guard_; }
  /// Empty if the client is unknown or has set none.
  std::string_view label_of(BytesView routing_id) const;
  /// Whom it serves.
  wire::ClientList list(Now now) const;
  /// The directory wants this node drained.
  bool leaving() const;
  std::uint32_t clients() const { return static_cast<std::uint32_t>(front_.clients.size()); }
  std::size_t calls_under_way() const { return front_.calls.size(); }
  std::map<GroupId, TimePoint> waited_for() const { return front_.calls.waited_for(is_here_); }
  std::size_t watches() const { return front_.watches.size(); }
  bool uses(GroupId group) const { return front_.watches.any_of(group) || front_.calls.any_to(group, is_here_); }

 private:
  using Front = gateway::Front<Client>;
  /// Where an admitted call goes. The last four decline it.
  enum class Route : std::uint8_t {
    here,
    here_for_node,
    elsewhere,
    files,
    archive,
    staff_entry,
    sale_list,
    unknown_group,
    no_replica,
    not_yet,
    no_room
  };

  /// Where the Front puts its frames.
  struct ClientOutlet {
    host::NodeEffects& effects;
    host::Counters& counters;

    void operator()(BytesView routing_id, Bytes&& frame) const {
      effects.clients.push_back({Bytes(routing_id), std::move(frame)});
      counters.count_out(effects.clients.back().frame);
    }
  };

  void greet(Now now, BytesView routing_id, const wire::Hello& hello, Level level, host::NodeEffects& effects);
  wire::Welcome welcome(Now now) const;
  void on(Now now, BytesView routing_id, const wire::Credential& credential, host::NodeEffects& effects);
  void on(Now now, BytesView routing_id, const wire::Label& label, host::NodeEffects& effects);
  void on(Now now, BytesView routing_id, wire::Call& call, host::NodeEffects& effects);
  void on(Now now, BytesView routing_id, wire::VisitorCall& visit, host::NodeEffects& effects);
  void on(Now now, BytesView routing_id, wire::VisitorCalls& gathered, host::NodeEffects& effects);
  void on(Now now, BytesView routing_id, wire::Calls& gathered, host::NodeEffects& effects);
  void on(Now now, BytesView routing_id, const wire::Watch& watch, host::NodeEffects& effects);
  void on(Now now, BytesView routing_id, const wire::Unwatch& unwatch, host::NodeEffects& effects);
  void on(Now now, BytesView routing_id, const wire::ReportSiteDown& report, host::NodeEffects& effects);
  void on(Now now, BytesView routing_id, const wire::Ping& ping, host::NodeEffects& effects);
  void on(Now now, BytesView routing_id, const wire::StatusQuery& query, host::NodeEffects& effects);

  void on(Now now, BytesView routing_id, const wire::Bye& bye, host::NodeEffects& effects);
  void on(Now now, BytesView routing_id, const wire::ClientsQuery& query, host::NodeEffects& effects);

  /// As the directory's replica here has it.
  Balancer::Own own() const;
  std::vector<Neighbour> neighbours(Now now) const;
  /// Those who watch a group that was given up are told, and watch it no longer.
  void end_watches(host::NodeEffects& effects);
  void send_away(Now now, std::size_t most, host::NodeEffects& effects);
  void even_out(Now now, host::NodeEffects& effects);
  /// Sends up to so many who stay where `elsewhere` says, until it says nothing; only those who were sent on less often
  /// than that before they came.
  void send_on(std::size_t most, const std::function<std::optional<wire::Redirect>(const Client& client)>& elsewhere,
               host::NodeEffects& effects, std::uint32_t redirected_less = UINT32_MAX);

  /// Carries out an operator's request to this node, and logs it.
  template <class Message>
  wire::Operated operate(Now now, BytesView routing_id, ClientId client, const Message& request,
                         host::NodeEffects& effects);

  // A call is admitted, routed once, and dispatched.
  void take(Now now, BytesView routing_id, Client& client, wire::Call& call, host::NodeEffects& effects);
  void take_passed(Now now, BytesView name, Client& node, wire::Call& call, host::NodeEffects& effects);
  /// These two may rewrite the call. If they return false, they have responded.
  bool admit(Now now, BytesView routing_id, const Client& client, wire::Call& call);
  bool authorize(Now now, BytesView routing_id, Client& client, wire::Call& call, host::NodeEffects& effects);
  /// These three can start to observe the group, so only an authorized call may reach them.
  Route route_of(Now now, const wire::Call& call, host::NodeEffects& effects);
  Route route_of_passed(Now now, const wire::Call& call, host::NodeEffects& effects);
  Route route_to_group(Now now, const wire::Call& call, host::NodeEffects& effects);
  void dispatch(Now now, Route route, BytesView routing_id, Client& client, wire::Call& call,
                host::NodeEffects& effects);
  void serve(Now now, Desk::Place place, BytesView routing_id, Client& client, wire::Call& call,
             host::NodeEffects& effects);
  /// `request` is the decoded call, if it has a password. Without a `replica`, the call is passed to another node.
  void submit(Now now, BytesView routing_id, Client& client, wire::Call& call, desk::Request* request,
              const order::Replica* replica, host::NodeEffects& effects);
  /// Makes the call pending, and chooses its Consumer.
  order::SubmitId begin_call(Now now, Client& client, Waiter&& waiter, const wire::Call& call,
                             host::NodeEffects& effects);

  /// A client with such a routing ID could receive the responses to another node's calls.
  static bool is_reserved_for_nodes(BytesView routing_id);
  void on(Now now, const wire::Member& from, wire::PassedCalls& passed, host::NodeEffects& effects);
  void on(Now now, const wire::Member& from, wire::PassedAnswers& passed, host::NodeEffects& effects);
  /// What became of a call that was passed on.
  void on_passed_answer(Now now, wire::Answer answer, host::NodeEffects& effects);
  void on_hash_failed(Now now, const host::Hashed& hashed, host::NodeEffects& effects);
  /// Ends a client's call.
  void finish(Now now, order::SubmitId id, wire::Answer&& message);
  /// Gives a response to the part of the gateway that sent the request.
  void finish_own_request(order::SubmitId id, const wire::Answer& response);
  void send_to_node(const wire::Member& node, const wire::ToClient& answers, host::NodeEffects& effects);
  Client* find(BytesView routing_id);
  wire::Answer busy(const wire::Call& call);
  /// Sends a response to a request that goes no further. A `busy` response gets the root cause, if there is one.
  void decline(Now now, BytesView routing_id, const Client& client, GroupId group, wire::Answer response);
  /// The same after the access checks, which also wait for the groups that hold the accounts and the settings.
  void decline_access(Now now, BytesView routing_id, const Client& client, GroupId group, wire::Answer response);
  std::string not_joined(Now now) const;
  /// It has not applied anything of the directory yet.
  bool is_only_learning(Now now) const;
  /// Why the directory, as this node has it, tells a client nothing that is so, or only what was so.
  struct Doubt {
    std::string objection;
    std::string caution;
  };
  Doubt doubt_about_directory(Now now) const;
  void answer_locally(Now now, BytesView routing_id, const Client& client, const wire::Call& call);
  /// Fits the response to the client's feature level, and queues it for the end of the turn. Its body gets
  /// `reply_level`, which defaults to that of the frame that is being handled.
  void answer(BytesView routing_id, const Client& client, wire::Answer&& response, Level reply_level = {});
  void answer_waiter(const Waiter& waiter, wire::Answer&& message);
  void finish_lists(std::vector<SaleLists::Finished> finished);
  Watches::Push pusher(Now now, host::NodeEffects& effects);
  /// `level`: as it announced, if the client is not known.
  void refuse(BytesView routing_id, wire::Refused refusal, host::NodeEffects& effects, Level level = kFirstLevel);
  /// `level`: of the client; what came later than the first release is sent to whom is known to understand it.
  void send(BytesView routing_id, const wire::ToClient& message, host::NodeEffects& effects, Level level = kFirstLevel);
  /// Tells a watcher if no events of the group can arrive now.
  void report_stall(Now now, BytesView routing_id, GroupId group, host::NodeEffects& effects);
  /// Tells the clients whose requests are waiting what delays them.
  void report_delays(Now now, host::NodeEffects& effects);
  /// Responds with `lost` where this node has found that it cannot serve the group, so that the clients go elsewhere.
  void release_waiting_clients(Now now);
  /// Names the slow disks to the clients whose requests are waiting, so that they can explain a timeout.
  void report_slow_disks(Now now, host::NodeEffects& effects);
  /// The same for the end of a `busy` message. Empty if no disk is slow.
  std::string slow_disk_suffix(Now now, GroupId group) const;

  // Archived sales (gateway_archives.cpp).
  void take_for_archive(Now now, BytesView routing_id, Client& client, wire::Call& call, host::NodeEffects& effects);
  void finish_archive_read(Now now, ArchiveCache::Finished finished);
  void serve_archives(Now now, host::NodeEffects& effects);

  static constexpr std::size_t kSentAwayAtOnce = 8;

  const host::NodeSetup& setup_;
  host::Replicas& replicas_;
  host::Placement& placement_;
  const host::Mesh& mesh_;
  host::Counters& counters_;
  host::Unavailability unavailability_;
  Operations operations_;
  Report report_;
  Front front_;
  Clients nodes_;  ///< that pass on what their clients ask, under names that no client's connection has
  Balancer balancer_;
  Passing passing_;
  LogIns log_ins_;
  SiteReports site_reports_{setup_, mesh_};
  AccountsWatch accounts_watch_{replicas_, placement_, passing_};
  PartyLookups parties_{replicas_, placement_, passing_, front_.gathered};
  Guard guard_;
  Desk desk_;
  PasswordRequests passwords_{replicas_, placement_, passing_, front_.gathered};
  StaffLog staff_log_{placement_, passing_, front_.gathered, log_ins_};
  ArchiveCache archives_{setup_, placement_};
  FileRequests files_{setup_, replicas_, placement_, guard_, front_.gathered, staff_log_, archives_};
  Archiver archiver_{setup_, replicas_, placement_, front_.gathered, files_.default_store()};
  LedgerRelay ledger_{replicas_, placement_, passing_, front_.gathered};
  SaleLists sale_lists_{replicas_, placement_, log_ins_, guard_, front_.gathered};
  bool hashing_fails_ = false;  ///< The last password failed, and the log says so already.
  bool ends_ = false;           ///< the node does
  TimePoint led_ = kLongAgo;    ///< when it last heard the directory's leader
  TimePoint next_report_ = kLongAgo;
  /// A call counts as waited for as long as one who made it is here.
  Calls::IsHere is_here_ = [this](const Bytes& routing_id) { return find(routing_id) != nullptr; };
};

}  // namespace gavel::gateway
