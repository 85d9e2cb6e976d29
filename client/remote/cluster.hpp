// The cluster as a program sees it: typed questions and commands to the directory and to auctions. Whatever goes wrong
// is a value (client/print/cluster_error.hpp); so is an interrupt, which ends every call that waits.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "client/print/cluster_error.hpp"
#include "client/print/names.hpp"
#include "client/remote/call.hpp"
#include "client/remote/connection.hpp"
#include "client/remote/expected_answer.hpp"
#include "common/wire/services/auction.hpp"
#include "common/wire/services/directory.hpp"
#include "common/wire/services/kinds.hpp"

namespace gavel::cli {

/// The state of that standing service is a database beside the log of each replica: no snapshot holds it.
inline bool is_database(std::string_view standing) {
  const auto kind = standing_service(standing);
  return kind == ServiceKind::products || kind == ServiceKind::customers || kind == ServiceKind::people ||
         kind == ServiceKind::ledger;
}

/// An answer, and how it came about.
template <class T>
struct Told {
  T value;
  client::Outcome outcome;
};

/// How a user answers doubts (common/wire/services/doubts.hpp).
struct DoubtAnswers {
  wire::Despite despite = {};
  /// If set, it gets the doubts that `despite` leaves open, and returns further answers.
  std::function<wire::Despite(const wire::Doubts&)> ask = {};
};

class Cluster {
 public:
  /// Error: a node that the settings name cannot be understood. Nobody is asked yet.
  static ClusterResult<Cluster> at(const Settings& settings);

  Connection& connection() { return *connection_; }
  /// The cluster's time, as the gateway knows it; that of this machine if nobody says.
  ClusterResult<WallTime> now();
  const Settings& settings() const { return settings_; }
  /// Later requests are made under this name, in place of Settings::as.
  void set_name(std::string name) { settings_.as = std::move(name); }
  /// Calls from now on are by that caller; an empty one: by nobody.
  void set_log_in(const shop::Caller& caller);

  /// Sends a request to the group that its row in common/requests names, and returns the row's reply. A refusal is an
  /// error. `shows_in` says where the user can check a command whose outcome stays unknown.
  /// A query does not create the ledger or the people group. Until they exist, its reply is empty.
  template <class Request>
  ClusterResult<requests::ReplyTo<Request>> call(const Request& request, const Help& shows_in = {}) {
    static_assert(is_built_in(requests::Declared<Request>::kGroup),
                  "this request is not for a built-in group. For a sale, use RemoteSale::call()");
    return call(RequestFor<requests::ReplyTo<Request>>(request), shows_in);
  }
  template <class Reply>
  ClusterResult<Reply> call(RequestFor<Reply> request, const Help& shows_in = {}) {
    ClusterResult<Reply> reply;
    if (const auto sent = send(request, shows_in, &*reply); !sent) return fail(sent.error());
    return reply;
  }
  /// call() and resolve() use these answers. Replace them for each command of a user.
  DoubtAnswers& answers() { return answers_; }
  /// Returns the answer to each doubt, or fails with all of them. A task calls it for the doubts that span groups.
  ClusterResult<wire::Despite> resolve(const wire::Doubts& doubts);
  /// Calls `send`. If the request is refused for doubts that have answers, it calls `send` again with those, and with a
  /// new idempotency key if the request has none.
  ClusterResult<void> send_with_answers(Bytes request, const std::function<ClusterResult<void>(const Bytes&)>& send);
  /// The raw response to the last call().
  const client::Outcome& last_outcome() const { return outcome_; }

  /// The feature level at which the cluster runs. During an upgrade it is below client().level(), which only says
  /// what the gateway's program supports.
  ClusterResult<Level> level();
  /// Fails with upgrade_required() below this level. call() needs no such check.
  ClusterResult<void> require_level(Level needed);
  /// Returns upgrade_required() if the cluster is too old for the encoded request, and `error` otherwise.
  Failed explain_refusal(BytesView request, const ClusterError& error);

  // Directory.
  ClusterResult<directory::HouseRules> house_rules();
  /// As the gateway has them, and applies them.
  ClusterResult<directory::HouseRules> house_rules_near();
  ClusterResult<directory::HouseRules> set(const directory::SetHouseRules& rules);
  /// As the gateway has them.
  ClusterResult<std::vector<directory::NodeRecord>> nodes();
  ClusterResult<Told<std::vector<directory::NodeRecord>>> nodes_told();
  /// As the directory has them now.
  ClusterResult<std::vector<directory::NodeRecord>> nodes_now();
  /// What the nodes are called; none if nobody says.
  ClusterResult<Names> names();
  ClusterResult<std::vector<directory::Item>> items();
  ClusterResult<bool> has_item(const std::string& id);
  ClusterResult<std::vector<directory::Auction>> auctions(directory::Which which);
  /// By group, as the gateway has them; none if nobody says.
  ClusterResult<std::map<GroupId, directory::Auction>> auctions_near();
  /// What the groups of the directory, of auctions and of sales are called.
  ClusterResult<std::map<GroupId, std::string>> titles_near();
  /// As the directory has it now.
  ClusterResult<directory::Auction> auction(const std::string& id);
  /// Good enough to command a running auction, and had without waiting for the directory's leader where possible.
  ClusterResult<directory::Auction> running(const std::string& id);
  ClusterResult<directory::ItemAdded> add(const directory::AddItem& item);
  ClusterResult<directory::AuctionStarted> start(const directory::StartAuction& start);
  /// True: it changed something.
  ClusterResult<bool> drain(Uid node, bool draining);
  ClusterResult<bool> remove(Uid node, bool shrink);

  /// All, or the one of that id if there is one; none in a cluster that knows no sales yet.
  ClusterResult<std::vector<directory::Sale>> sales(const std::string& id = {});
  /// As the gateway has them; none if nobody says.
  ClusterResult<std::vector<directory::Sale>> sales_near(const std::string& id = {});
  /// All sales except those that AskArchives lists. `near` reads the gateway's own copy, which needs no quorum.
  ClusterResult<std::vector<directory::Sale>> current_sales(bool near = false);
  ClusterResult<directory::Sale> add(const directory::AddSale& sale);

  /// The standing services that are open, as the gateway has them.
  ClusterResult<std::vector<directory::StandingGroup>> standing_near();
  /// Nothing if it is not open.
  ClusterResult<std::optional<directory::StandingGroup>> standing(const std::string& name);
  /// Opens it if it is not open yet.
  ClusterResult<directory::StandingGroup> open_standing(const std::string& name);

  /// "directory", "lobby", "likes", a sale, or an auction.
  struct Group {
    GroupId id;
    std::string title;
    std::optional<directory::Auction> auction;
  };
  ClusterResult<Group> group(const std::string& title);
  /// A slot of the group after everything that was acknowledged, at which every replica keeps its digest.
  ClusterResult<Slot> mark(const Group& group);

  /// The outcome of a call to the auction's group, which `ask` makes. The log of one that has ended may not be there
  /// any more: then the error says at once where it can be read.
  template <class Ask>
  ClusterResult<client::Outcome> ask_group_of(const directory::Auction& auction, Ask&& ask) {
    if (!auction.outcome) return ask();
    if (auto gone = log_gone(auction)) return fail(*gone);
    auto outcome = ask();
    if (outcome.kind == client::OutcomeKind::unknown_group) return fail(archived(auction));
    return outcome;
  }

  // One auction.
  ClusterResult<Told<auction::BidReply>> bid(const directory::Auction& in, const auction::Bid& bid);
  ClusterResult<auction::Presence> join(const directory::Auction& in);
  ClusterResult<auction::Presence> leave(const directory::Auction& in);
  ClusterResult<Told<auction::Summary>> show(const directory::Auction& in);
  /// Accepted bids from that ordinal on.
  ClusterResult<Told<std::vector<auction::BidRecord>>> history(const directory::Auction& in, std::uint64_t from = 1);

 private:
  Cluster(const Settings& settings, std::unique_ptr<Connection> connection)
      : settings_(settings), connection_(std::move(connection)) {}

  /// The outcome of a call to the auction's group; to the one that it goes on in, if that one was given up.
  template <class Ask>
  ClusterResult<client::Outcome> in_its_group(const directory::Auction& in, Ask&& ask);
  ClusterResult<auction::Presence> presence(const directory::Auction& in, wire::MessageRef<auction::Command> command);
  /// Nothing if a node that served the ended auction still belongs to the cluster. None does after a restoration, and
  /// whoever asked for the log would wait in vain.
  std::optional<ClusterError> log_gone(const directory::Auction& auction);
  ClusterError archived(const directory::Auction& auction);

  ClusterResult<void> send(AnyRequest request, const Help& shows_in, void* reply);

  Settings settings_;
  std::unique_ptr<Connection> connection_;
  client::Outcome outcome_;
  Level known_level_ = kFirstLevel;
  DoubtAnswers answers_;
};

/// The node's own history of accepted bids, page by page; the outcome's slot is that of the last page.
ClusterResult<Told<std::vector<auction::BidRecord>>> local_history(Connection& connection, GroupId group);

}  // namespace gavel::cli
