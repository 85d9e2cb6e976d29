// restore: an auction whose group has lost its majority for good goes on from a backup, in the cluster that runs; and
// without an auction, what a backup holds and how a cluster is founded from it.
#include <algorithm>

#include "client/cli/archive_file.hpp"
#include "client/cli/commands.hpp"
#include "client/cli/unpacked_group.hpp"
#include "client/print/rows.hpp"
#include "client/remote/group_view.hpp"
#include "common/base/digest.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

constexpr Duration kHandOverAgain = 100ms;

struct RestoreOptions {
  std::string file, to;
  std::vector<std::string> auctions;
  bool force = false;
};

// ---- what there is to do --------------------------------------------------------------------------------------------

void explain(Context& context, const std::string& file) {
  const auto archive = read_archive(file);
  Section section = unpacked_section();
  std::vector<UnpackedGroup> all;
  for (const auto& group : archive.groups) {
    const auto parts = take_apart(group);
    if (!parts) fail_with(Exit::internal, file + ": " + parts.error().message);
    section.rows.push_back(row(*parts));
    all.push_back(*parts);
  }
  context.output().text(file + ": of cluster " + harmless(archive.cluster) + ", made " + moment(archive.made));
  context.output().list(section);
  const auto holds = [&](const auto& what) { return std::any_of(all.begin(), all.end(), what); };
  if (holds([](const UnpackedGroup& one) { return one.sale || (one.auction && !one.auction->outcome); }))
    context.output().text(
        "\nAn auction or a sale whose nodes are lost for good goes on from it, in the cluster that runs:\n\n"
        "  gavel restore " +
        file + " AUCTION");
  if (holds([](const UnpackedGroup& one) { return one.auction.has_value(); }))
    context.output().text("\nThe bids of its auctions are shown by gavel history AUCTION --file " + file);
  if (!holds([](const UnpackedGroup& one) { return one.directory.has_value(); }))
    return context.output().text("\nNo cluster can be founded from it: it holds no directory.");
  context.output().text(
      "\nA cluster is founded from it by its first node, on an empty data directory, while no other node of the old\n"
      "cluster runs; others then join with empty data directories and take their seats. Nodes of the old cluster say\n"
      "how they come in, and keep an archive of what they hold:\n\n"
      "  gavel-node --bootstrap --restore " +
      file + " --cluster " + harmless(archive.cluster) +
      " --data-dir DIRECTORY --name n1\n"
      "  gavel-node --cluster " +
      harmless(archive.cluster) +
      " --data-dir DIRECTORY --name n2\n\n"
      "With the packages' service: /usr/share/doc/gavel/tools/package/README.md, \"Restoring\".\n"
      "What was acknowledged after the backup is not in it. Auctions that run in it go on, and those that it does not\n"
      "hold go back on offer.");
}

// ---- one auction ----------------------------------------------------------------------------------------------------

/// What the directory has of an auction and of a sale alike.
struct Listed {
  std::string id;
  GroupId group;
  std::vector<Uid> genesis;
  std::vector<Uid> members;
};

Listed listed_now(Cluster& cluster, const UnpackedGroup& filed) {
  const auto seats = [](const auto& one) { return Listed{one.id, one.group, one.genesis, one.members}; };
  if (!filed.sale) return seats(need(cluster.auction(filed.title())));
  const auto found = need(cluster.sales(filed.title()));
  if (found.empty()) fail_with(Exit::not_found, "this cluster has no sale " + harmless(filed.title()));
  if (found.front().archived) fail_with(Exit::rejected, filed.title() + " is archived; that is final");
  return seats(found.front());
}

/// A group of the file, and as the directory has it.
struct Task {
  wire::ArchivedGroup state;
  UnpackedGroup unpacked;
  Listed listed;
};

Task task_for(Cluster& cluster, const wire::Archive& archive, const RestoreOptions& options, const std::string& id) {
  if (standing_service(id))
    fail_with(Exit::rejected,
              id + " is no auction: it goes on in a cluster that is founded from the file; gavel restore " +
                  options.file + " says how");
  const auto meant = cluster.auction(id);
  const std::string title = meant ? meant->id : id;
  std::string ids;
  for (const auto& group : archive.groups) {
    auto parts = take_apart(group);
    if (!parts) fail_with(Exit::internal, options.file + ": " + parts.error().message);
    if (!parts->auction && !parts->sale) continue;
    ids += (ids.empty() ? "" : ", ") + harmless(parts->title());
    if (parts->title() != title) continue;
    if (parts->sale) return {group, *parts, listed_now(cluster, *parts)};
    auto now = need(meant);
    if (now.outcome)
      fail_with(Exit::rejected, now.id + " ended at " + moment(now.outcome->closed_at) + "; that is final");
    if (wire::encode(now.terms) != wire::encode(parts->auction->terms))
      fail_with(Exit::rejected, options.file + " is of another auction " + now.id + ": started " +
                                    exact_moment(parts->auction->terms.start) + ", this one " +
                                    exact_moment(now.terms.start));
    return {group, *parts, listed_now(cluster, *parts)};
  }
  fail_with(Exit::not_found, options.file + " holds no auction '" + harmless(title.substr(0, 64)) + "'" +
                                 (ids.empty() ? "" : "; there are " + ids));
}

/// Whoever leads the group, or hears somebody lead it, is named: then it is not lost.
void require_lost(const std::vector<NodeAnswer>& nodes, const Listed& listed, const Names& names) {
  for (const NodeAnswer& one : nodes) {
    const auto* word = own_word(one, listed.group);
    if (word == nullptr || !word->leader) continue;
    fail_with(Exit::rejected, listed.id + " is not lost: " + harmless(names.of(word->leader)) + " leads it, says " +
                                  harmless(one.node.name) +
                                  ". --force gives up what it has accepted since the backup all the same");
  }
}

/// The one that is wanted; else a member of the auction that is up, else the fit node with the fewest auctions.
directory::NodeRecord target_for(const std::vector<NodeAnswer>& nodes, const Listed& listed, const std::string& wanted,
                                 bool takes_slot) {
  const auto is_seated = [&](const directory::NodeRecord& node) {
    return std::binary_search(listed.members.begin(), listed.members.end(), node.uid);
  };
  std::vector<directory::NodeRecord> all, fit;
  for (const NodeAnswer& one : nodes) {
    all.push_back(one.node);
    if (one.report && one.node.is_fit() && (!takes_slot || is_seated(one.node) || one.node.used < one.node.slots))
      fit.push_back(one.node);
  }
  if (!wanted.empty()) return find_node(all, wanted);
  if (fit.empty()) fail_with(Exit::no_quorum, "no node that is up has a slot free for " + listed.id);
  return *std::min_element(fit.begin(), fit.end(), [&](const auto& a, const auto& b) {
    return std::tuple(!is_seated(a), a.used, b.uid) < std::tuple(!is_seated(b), b.used, a.uid);
  });
}

wire::Operated hand_over(Connection& connection, const wire::RestorePiece& piece) {
  const auto outcome = need(checked(connection.restore(piece)));
  auto operated = wire::decode<wire::Operated>(outcome.body);
  if (!operated) fail_with(Exit::internal, "the answer of " + outcome.gateway_name + " is not understood");
  if (!operated->done) fail_with(Exit::rejected, harmless(outcome.gateway_name) + ": " + harmless(operated->message));
  return *std::move(operated);
}

/// The state to that node, and the last piece again until the auction has its new group.
Listed restore_on(Cluster& cluster, const Task& task, const directory::NodeRecord& node, bool force) {
  constexpr std::size_t kPieceBytes = wire::kMaxRequestBytes;  // a node hangs up on a client's frame of twice as much
  Connection connection(cluster.settings(), node.endpoints.client);
  const Bytes& state = *task.state.state;
  wire::RestorePiece piece;
  piece.group = task.listed.group;
  piece.force = force;
  piece.size = state.size();
  piece.digest = digest_of(state);
  for (std::size_t at = 0; at < state.size(); at += kPieceBytes) {
    piece.offset = at;
    piece.bytes = share(state.substr(at, kPieceBytes));
    hand_over(connection, piece);
  }
  const TimePoint deadline = bus::steady_now() + std::max<Duration>(cluster.settings().timeout, 6s);
  for (;;) {
    auto now = listed_now(cluster, task.unpacked);
    if (now.group != task.listed.group && now.genesis == std::vector<Uid>{node.uid}) return now;
    hand_over(connection, piece);
    if (bus::steady_now() > deadline)
      fail_with(Exit::unknown, "outcome unknown: the directory has not taken it in time\nto find out: gavel status");
    cluster.connection().turn(bus::steady_now() + kHandOverAgain);
  }
}

void restore_one(Context& context, const Task& task, const RestoreOptions& options) {
  Cluster& cluster = context.cluster();
  const auto nodes = need(ask_nodes(cluster));
  const Names names = need(cluster.names());
  if (!options.force) require_lost(nodes, task.listed, names);
  const auto node = target_for(nodes, task.listed, options.to, !task.unpacked.sale);
  const std::string id = harmless(task.listed.id);
  std::cerr << "gavel: " << id << ": " << task.state.state->size() << " bytes to " << harmless(node.name) << '\n';
  const auto now = restore_on(cluster, task, node, options.force);
  if (task.unpacked.sale)
    return context.output().record({{"sale", now.id},
                                    {"node", node.name},
                                    {"group", now.group.value},
                                    {"former", task.listed.group.value},
                                    {"time", iso(task.unpacked.stamp)}},
                                   id + " goes on, on " + harmless(node.name) + ", as it was at " +
                                       exact_moment(task.unpacked.stamp) +
                                       "; bids, invoices and payments after that are gone");
  need(cluster.show(need(cluster.auction(now.id))));
  const auto& unpacked = *task.unpacked.auction;
  const bool over = need(context.cluster().now()) >= unpacked.terms.end;
  Row all{{"auction", now.id},
          {"node", node.name},
          {"uid", gavel::print(node.uid)},
          {"group", now.group.value},
          {"former", task.listed.group.value},
          {"slot", task.unpacked.slot.value},
          {"time", iso(task.unpacked.stamp)},
          {"bids", unpacked.bids.size()},
          {"price", unpacked.bids.empty() ? Row() : Row(format(unpacked.bids.back().amount))},
          {"ends", iso(unpacked.terms.end)},
          {"over", over}};
  std::string text = id + " goes on, on " + harmless(node.name) + ", with " + std::to_string(unpacked.bids.size()) +
                     (unpacked.bids.size() == 1 ? " bid" : " bids") + ", up to slot " +
                     std::to_string(task.unpacked.slot.value) + " of " + exact_moment(task.unpacked.stamp) +
                     "; bids that were acknowledged after that are gone";
  if (over)
    text += "\nits end has passed: it closes at once, with these bids; gavel result " + id + " tells how";
  else
    text += "\nit runs until " + until(unpacked.terms.end, need(context.cluster().now())) +
            ", and other nodes take their seats (gavel members " + id + ")";
  context.output().record(all, text);
}

void restore(Context& context, const RestoreOptions& options) {
  if (options.auctions.empty()) {
    if (options.force || !options.to.empty())
      fail_with(Exit::usage, "which auction? gavel restore " + options.file + " AUCTION restores it");
    return explain(context, options.file);
  }
  const auto archive = read_archive(options.file);
  std::vector<Task> tasks;
  for (const std::string& id : options.auctions)
    if (std::none_of(tasks.begin(), tasks.end(), [&](const Task& task) { return task.listed.id == id; }))
      tasks.push_back(task_for(context.cluster(), archive, options, id));
  for (const Task& task : tasks) restore_one(context, task, options);
}

}  // namespace

void add_restore_command(CLI::App& app, Context& context) {
  auto* use = app.add_subcommand(
      "restore",
      "Bring an auction or a sale back from a backup, when the nodes that served it are lost for good\n\n"
      "Examples:\n"
      "  gavel restore house.gavel                  what it holds, and how a cluster is founded from it\n"
      "  gavel restore house.gavel lot-7            lot-7 goes on, in the cluster that runs\n"
      "  gavel restore house.gavel lot-7 --to n3\n"
      "Bids that were acknowledged after the backup are gone.\n"
      "Exit code 1: the file is damaged. 3: the auction is led, or has ended.");
  auto options = std::make_shared<RestoreOptions>();
  use->add_option("FILE", options->file, "What gavel backup wrote")->required();
  use->add_option("AUCTION", options->auctions, "Ids of auctions or sales (default: change nothing)");
  use->add_option("--to", options->to, "The node that founds it anew (default: a member that is left, or an idle one)")
      ->type_name("NODE");
  use->add_flag("--force", options->force, "Even if somebody leads it: what it has accepted since the backup is lost");
  use->callback([&context, options] { context.action = [&context, options] { restore(context, *options); }; });
}

}  // namespace gavel::cli
