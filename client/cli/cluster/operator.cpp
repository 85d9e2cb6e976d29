// drain, undrain, remove, transfer-leader: what an operator does to nodes. Each says on stderr how it gets on.
#include <algorithm>
#include <map>

#include "client/cli/commands.hpp"
#include "client/print/rows.hpp"
#include "client/remote/group_view.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

constexpr Duration kLookAgain = 200ms;

/// Lets time pass, and pushed events come in. Throws on Ctrl-C.
void rest(Cluster& cluster, Duration duration) {
  const TimePoint until = bus::steady_now() + duration;
  while (bus::steady_now() < until) {
    if (interrupted()) fail_with(Exit::interrupted, "interrupted; the operation continues in the cluster");
    cluster.connection().turn(until);
  }
}

// ---- drain ----------------------------------------------------------------------------------------------------------

/// Where a node still sits: in auctions that it is on its way out of, and in those that want it for lack of another.
struct Seats {
  std::vector<std::string> moving;
  std::vector<std::string> staying;
  /// Some of `staying` have a member that they can do without.
  bool can_shrink = false;
  bool operator==(const Seats&) const = default;
};

bool is_listed(const std::vector<NodeAnswer>& nodes, GroupId group, Uid node) {
  const auto* word = leaders_word(nodes, group);
  if (word != nullptr) return word->config.is_member(node);
  return std::any_of(nodes.begin(), nodes.end(), [&](const NodeAnswer& one) {
    const auto* own = serving(one, group);
    return own != nullptr && own->config.is_member(node);
  });
}

Seats seats_of(Cluster& cluster, Uid node) {
  const auto running = need(cluster.auctions(directory::Which::running));
  const auto nodes = need(ask_nodes(cluster));
  std::vector<directory::NodeRecord> records;
  for (const NodeAnswer& one : nodes) records.push_back(one.node);
  Seats seats;
  const auto look_at = [&](const std::string& id, GroupId group, const std::vector<Uid>& members) {
    if (std::binary_search(members.begin(), members.end(), node)) {
      seats.staying.push_back(id);
      seats.can_shrink = seats.can_shrink || members.size() == directory::kMaxMembers;
    } else if (is_listed(nodes, group, node)) {
      const auto* word = leaders_word(nodes, group);  // none while the lead is handed over
      const auto steps = word ? healing(members, word, records) : std::vector<std::string>{"electing its next leader"};
      seats.moving.push_back(id + (steps.empty() ? "" : ": " + joined(steps)));
    }
  };
  for (const auto& auction : running) look_at(auction.id, auction.group, auction.members);
  for (const auto& sale : need(cluster.sales()))
    if (!sale.archived) look_at(sale.id, sale.group, sale.members);
  return seats;
}

void drain(Context& context, const std::string& text, bool wait) {
  constexpr Duration kStalled = 60s;
  Cluster& cluster = context.cluster();
  const auto node = find_node(need(cluster.nodes_now()), text);
  const std::string name = harmless(node.name);
  const bool changed = need(cluster.drain(node.uid, true));
  Row all{{"node", node.name}, {"uid", gavel::print(node.uid)}, {"changed", changed}, {"draining", true}};
  if (!wait)
    return context.output().record(all, name + " is draining; to check its progress, run: gavel cluster nodes");
  Seats told;
  for (TimePoint since = bus::steady_now();;) {
    const Seats seats = seats_of(cluster, node.uid);
    if (seats.moving.empty()) {
      told = seats;
      break;
    }
    if (!(seats == told)) {
      for (const std::string& line : seats.moving) std::cerr << "gavel: " << line << '\n';
      told = seats;
      since = bus::steady_now();
    }
    if (bus::steady_now() - since > kStalled)
      fail_with(Exit::no_quorum, "draining " + name + " has made no progress for " + print(kStalled) + " (" +
                                     joined(seats.moving) + "); run `gavel health` to see why");
    rest(cluster, kLookAgain);
  }
  all["stays_in"] = told.staying;
  context.output().record(all,
                          told.staying.empty() ? name + " is drained: it hosts no auction or sale" : std::string());
  if (!told.staying.empty())
    fail_with(
        Exit::rejected,
        name + " still hosts " + joined(told.staying) +
            ", because every other node already has a replica or has no free capacity. The node keeps draining. " +
            (told.can_shrink ? "To continue with three replicas instead of four, run `gavel cluster settings "
                               "--replicas 3`, and drain it again. Otherwise add a node"
                             : "Add a node, or wait until the auction closes or the sale is archived"));
}

void undrain(Context& context, const std::string& text) {
  Cluster& cluster = context.cluster();
  const auto node = find_node(need(cluster.nodes_now()), text);
  const bool changed = need(cluster.drain(node.uid, false));
  context.output().record(
      {{"node", node.name}, {"uid", gavel::print(node.uid)}, {"changed", changed}, {"draining", false}},
      harmless(node.name) + (changed ? " is back in service" : " was not draining"));
}

// ---- remove ---------------------------------------------------------------------------------------------------------

/// The number of groups in which `node` votes, and in which only one other voter responds.
std::size_t groups_left_with_one_voter(const std::vector<NodeAnswer>& nodes, Uid node) {
  std::map<GroupId, std::size_t> voters;
  for (const NodeAnswer& one : nodes) {
    if (!one.report) continue;
    for (const wire::GroupStatus& group : one.report->groups)
      if (!group.observer && group.config.is_voter(node) && group.config.is_voter(one.node.uid)) ++voters[group.group];
  }
  return static_cast<std::size_t>(std::ranges::count_if(voters, [](const auto& group) { return group.second == 1; }));
}

void remove(Context& context, const std::string& text, bool shrink) {
  Cluster& cluster = context.cluster();
  const auto nodes = need(cluster.nodes_now());
  std::vector<std::string> candidates;
  for (const auto& one : nodes)
    if (one.name == text) candidates.push_back(gavel::print(one.uid) + " (" + state_of(one) + ")");
  if (candidates.size() > 1)
    fail_with(Exit::not_found, std::to_string(candidates.size()) + " nodes are named '" + harmless(text) +
                                   "'; specify one by its uid: " + joined(candidates));
  const auto node = find_node(nodes, text);
  const std::size_t endangered = groups_left_with_one_voter(ask_nodes(cluster, nodes), node.uid);
  need(cluster.remove(node.uid, shrink));
  if (endangered > 0)
    std::cerr << "gavel: warning: without " << harmless(node.name) << ", only one running replica remains of "
              << plural(endangered, "group")
              << ". Remove no other node. Start the nodes that are stopped, or add nodes, and then run: gavel health\n";
  const bool shares_name = std::ranges::count(nodes, node.name, &directory::NodeRecord::name) > 1;
  const std::string id = shares_name ? " (ID " + gavel::print(node.uid) + ")" : "";
  context.output().record({{"node", node.name}, {"uid", gavel::print(node.uid)}, {"removed", true}},
                          harmless(node.name) + id + " was removed from the cluster");
}

// ---- transfer-leader ------------------------------------------------------------------------------------------------

const NodeAnswer* leading(const std::vector<NodeAnswer>& nodes, GroupId group) {
  Uid leader;
  if (leaders_word(nodes, group, &leader) == nullptr) return nullptr;
  const auto at =
      std::find_if(nodes.begin(), nodes.end(), [&](const NodeAnswer& one) { return one.node.uid == leader; });
  return at == nodes.end() ? nullptr : &*at;
}

void transfer(Context& context, const std::string& title, const std::string& text) {
  Cluster& cluster = context.cluster();
  const auto group = need(cluster.group(title));
  const auto to = find_node(need(cluster.nodes()), text);
  // It connects to the nodes three times: to find the leader, to request the transfer, and to confirm it.
  const Duration network = 3 * (client::kRoundTripsToConnect + client::kRoundTripsToRequest) * measured_round_trip();
  const TimePoint deadline = bus::steady_now() + context.settings.timeout + network;
  const auto done = [&](const std::string& words) {
    context.output().record(
        {{"group", group.title}, {"leader", to.name}, {"uid", gavel::print(to.uid)}, {"message", words}}, words);
  };
  Uid asked;
  std::string refusal;
  for (;; rest(cluster, kLookAgain)) {
    const auto nodes = need(ask_nodes(cluster));
    const NodeAnswer* leader = leading(nodes, group.id);
    if (leader != nullptr && leader->node.uid == to.uid)
      return done(harmless(to.name) + (asked ? " is now" : " is already") + " the leader of " + group.title);
    // The lead may have changed hands since: then the refusal was about something else.
    if (!refusal.empty() && (leader == nullptr || leader->node.uid == asked)) fail_with(Exit::rejected, refusal);
    if (bus::steady_now() > deadline)
      fail_with(Exit::no_quorum,
                leader == nullptr
                    ? "cannot transfer leadership: " + group.title + " has no leader; run `gavel health` to see why"
                    : harmless(to.name) + " did not become the leader of " + group.title + " in time; " +
                          harmless(leader->node.name) + " is still the leader. If " + harmless(to.name) +
                          " catches up within 30 s, the transfer can still take effect. Check with `gavel status`, or "
                          "retry with a longer --timeout");
    if (leader == nullptr || leader->node.uid == asked) continue;
    asked = leader->node.uid;
    Connection connection(settings_for_one_node(context.settings), leader->node.endpoints.client);
    const auto outcome = need(checked(connection.transfer(group.id, to.uid)));
    const auto operated = wire::decode<wire::Operated>(outcome.body);
    if (!operated) fail_with(Exit::internal, undecodable_response(outcome.gateway_name, operated.error()));
    refusal = operated->done ? std::string() : harmless(operated->message);
    if (operated->done)
      std::cerr << "gavel: " << harmless(leader->node.name) << ": " << harmless(operated->message) << '\n';
  }
}

}  // namespace

void add_operator_commands(args::Command& cluster, Context& context) {
  auto* node = cluster.keep<std::string>();
  auto* flag = cluster.keep<bool>(false);
  auto* away = cluster.add_subcommand("drain",
                                      "Move a node's replicas and clients to other nodes\n\n"
                                      "Examples:\n"
                                      "  gavel cluster drain n3             wait until the node is drained\n"
                                      "  gavel cluster drain n3 --no-wait\n\n"
                                      "Exit code 3: some replicas stay, because no other node can take them over.");
  away->add_option("NODE", *node, "Drain this node (name or uid)")->required();
  away->add_flag("--no-wait", *flag, "Return as soon as draining has started");
  away->callback(context.deferred([&context, node, flag] { drain(context, *node, !*flag); }));

  auto* back = cluster.add_subcommand("undrain",
                                      "Return a drained node to service\n\n"
                                      "Examples:\n"
                                      "  gavel cluster undrain n3");
  back->add_option("NODE", *node, "Undrain this node (name or uid)")->required();
  back->callback(context.deferred([&context, node] { undrain(context, *node); }));

  auto* gone = cluster.add_subcommand("remove",
                                      "Remove a stopped node from the cluster permanently\n\n"
                                      "Examples:\n"
                                      "  gavel cluster remove n3\n"
                                      "  gavel cluster remove n3 --shrink\n\n"
                                      "To remove a running node, drain it and stop it first.");
  gone->add_option("NODE", *node, "Remove this node (name or uid)")->required();
  gone->add_flag("--shrink", *flag,
                 "Remove it even if no node can take over its replicas. Its groups then tolerate fewer failures");
  gone->callback(context.deferred([&context, node, flag] { remove(context, *node, *flag); }));

  auto* lead = cluster.add_subcommand("transfer-leader",
                                      "Transfer a group's leadership to another node\n\n"
                                      "Examples:\n"
                                      "  gavel cluster transfer-leader lot-7 n3\n"
                                      "  gavel cluster transfer-leader directory n2");
  auto* group = cluster.keep<std::string>();
  lead->add_option("GROUP", *group, kNamesOfGroup)->required();
  lead->add_option("NODE", *node, "Make this node the leader (name or uid)")->required();
  lead->callback(context.deferred([&context, group, node] { transfer(context, *group, *node); }));
}

}  // namespace gavel::cli
