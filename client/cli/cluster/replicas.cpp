// replicas: asks every node that serves an auction for its own history of accepted bids, checks each one's audit chain,
// and compares them. It is how an audit, the demonstration and the cluster tests know that nothing was lost or doubled.
#include "client/cli/commands.hpp"
#include "client/print/rows.hpp"
#include "client/remote/group_view.hpp"
#include "client/remote/replica_history.hpp"
#include "common/base/print.hpp"
#include "common/wire/services/auction_chain.hpp"

namespace gavel::cli {
namespace {

struct Replica {
  const NodeAnswer* node = nullptr;
  ReplicaHistory history;
};

void replicas(Context& context, const std::string& id) {
  Cluster& cluster = context.cluster();
  const auto auction = need(cluster.auction(id));
  const Slot now = need(cluster.show(auction)).outcome.slot;
  const auto nodes = need(ask_nodes(cluster));
  std::vector<Replica> all;
  Row silent = Row::array();
  for (const NodeAnswer& one : nodes) {
    if (serving(one, auction.group) != nullptr) {
      all.emplace_back();
      all.back().node = &one;
    } else if (!one.report) {
      silent.push_back(one.node.name);
    }
  }
  at_once(all.size(), [&](std::size_t i) {
    auto& history = all[i].history;
    history = ask_history(context.settings, all[i].node->node, auction, now);
    // What was accepted since may have reached one node and not yet the other.
    std::erase_if(history.bids, [&](const auction::BidRecord& bid) { return bid.slot > now; });
  });

  Section section{"replicas",
                  {{"node", "NODE"},
                   {"role", "ROLE"},
                   {"applied", "APPLIED"},
                   {"count", "BIDS"},
                   {"digest", "DIGEST OF BIDS"},
                   {"trouble", "TROUBLE"}},
                  {},
                  "no reachable node has a replica of " + auction.id};
  bool differ = false;
  std::optional<Row> first_history;
  std::vector<std::string> unchecked;
  for (const Replica& replica : all) {
    Section bids = history_section();
    for (const auto& bid : replica.history.bids) bids.rows.push_back(row(bid));
    const Digest digest =
        replica.history.bids.empty() ? auction::chain_start(auction.terms) : replica.history.bids.back().chain;
    const auto* status = serving(*replica.node, auction.group);
    section.rows.push_back({{"auction", auction.id},
                            {"node", replica.node->node.name},
                            {"uid", gavel::print(replica.node->node.uid)},
                            {"role", role_of(*status, replica.node->node.uid)},
                            {"applied", replica.history.applied.value},
                            {"count", replica.history.bids.size()},
                            {"digest", gavel::print(digest)},
                            {"trouble", replica.history.trouble ? Row(with_advice(*replica.history.trouble)) : Row()},
                            {"outcome", replica.history.outcome ? row(*replica.history.outcome) : Row()},
                            {"bids", bids.rows}});
    if (replica.history.trouble && !replica.history.corrupt) {
      unchecked.push_back(harmless(replica.node->node.name));
      continue;
    }
    if (!first_history) first_history = section.rows.back()["bids"];
    differ = differ || replica.history.corrupt || section.rows.back()["bids"] != *first_history;
  }
  Output output = context.output();
  output.list(section);
  if (!silent.empty()) std::cerr << "gavel: no response from " << cell(silent) << '\n';
  if (differ)
    fail_with(Exit::internal, "the replicas of " + auction.id +
                                  " do not agree; copy the nodes' data directories before you restart any node, then "
                                  "run: gavel cluster verify " +
                                  auction.id);
  if (all.empty() || !unchecked.empty())
    fail_with(Exit::internal,
              "cannot compare the replicas of " + auction.id + ": " +
                  (all.empty() ? "none is reachable" : "no complete history came from " + joined(unchecked)) +
                  "; run `gavel health`, then retry");
  output.text("all " + std::to_string(all.size()) + " replicas agree at log index " + std::to_string(now.value));
}

}  // namespace

void add_replicas_command(args::Command& cluster, Context& context) {
  auto* command = cluster.add_subcommand("replicas",
                                         "Compare an auction's bid history across its replicas\n\n"
                                         "Examples:\n"
                                         "  gavel cluster replicas lot-7\n"
                                         "  gavel cluster replicas lot-7 -o json   include every bid");
  auto* id = cluster.keep<std::string>();
  command->add_option("AUCTION", *id, "Compare this auction, e.g. lot-7")->required();
  command->callback(context.deferred([&context, id] { replicas(context, *id); }));
}

}  // namespace gavel::cli
