// restore: an auction whose group has lost its majority for good goes on from a backup, in the cluster that runs; and
// without an auction, what a backup holds and how a cluster is founded from it.
#include <algorithm>
#include <set>

#include "client/cli/backup/archive_file.hpp"
#include "client/cli/backup/house/archived_sales.hpp"
#include "client/cli/backup/house/stored_files.hpp"
#include "client/cli/backup/unpacked_group.hpp"
#include "client/cli/commands.hpp"
#include "client/house/serve/backups.hpp"
#include "client/print/rows.hpp"
#include "client/remote/auction_ids.hpp"
#include "client/remote/group_view.hpp"
#include "common/base/digest.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "node/survivor/stored_level.hpp"

namespace gavel::cli {
namespace {

constexpr Duration kHandOverAgain = 100ms;

struct RestoreOptions {
  std::string file, to;
  std::vector<std::string> auctions;
  bool force = false;
  bool files = false;
};

wire::Archive read_restorable(const std::string& file) {
  auto archive = read_archive(file);
  if (const auto known = survivor::require_known_level(survivor::stored_level(archive), file); !known)
    fail_with(Exit::internal, known.error().message);
  return archive;
}

// ---- what there is to do --------------------------------------------------------------------------------------------

void explain(Context& context, const std::string& source) {
  const auto archive = read_restorable(source);
  Section section = unpacked_section();
  std::vector<UnpackedGroup> all;
  for (const auto& group : archive.groups) {
    const auto parts = take_apart(group);
    if (!parts) fail_with(Exit::internal, source + ": " + parts.error().message);
    section.rows.push_back(row(*parts));
    all.push_back(*parts);
  }
  const bool piped = source == kStandardStream;
  context.output().text((piped ? "standard input" : source) + ": backup of cluster " + harmless(archive.cluster) +
                        ", created " + moment(archive.made));
  context.output().list(section);
  warn_if_partial(source, archive);
  const std::string file = piped ? "backup.gavel" : source;
  if (piped) context.output().text("\nSave the stream to a file first. The commands below call it " + file + ".");
  if (archive.files > 0)
    context.output().text("\nThe backup contains " + files_in(archive) +
                          " from the file store. To restore only those, run:\n\n  gavel cluster restore " + file +
                          " --files");
  const auto holds = [&](const auto& what) { return std::any_of(all.begin(), all.end(), what); };
  if (holds([](const UnpackedGroup& one) { return one.sale || (one.auction && !one.auction->outcome); }))
    context.output().text(
        "\nTo restore one auction or sale into the running cluster, run:\n\n"
        "  gavel cluster restore " +
        file + " AUCTION");
  if (holds([](const UnpackedGroup& one) { return one.auction.has_value(); }))
    context.output().text("\nTo list an auction's bids, run:\n\n  gavel auction history AUCTION --file " + file);
  if (!holds([](const UnpackedGroup& one) { return one.directory.has_value(); }))
    return context.output().text(
        "\nThis file cannot restore a whole cluster: it lacks the metadata group, 'directory'.");
  context.output().text(
      "\nTo restore the whole cluster:\n\n"
      "1. Stop every node of the old cluster.\n"
      "2. Start the first node with an empty data directory:\n\n"
      "  gavel-node --bootstrap --restore " +
      file + " --cluster " + harmless(archive.cluster) +
      " --data-dir DIRECTORY --name n1\n\n"
      "3. Start each other node with an empty data directory:\n\n"
      "  gavel-node --cluster " +
      harmless(archive.cluster) +
      " --data-dir DIRECTORY --name n2\n\n"
      "A node that starts with its old data is refused, and logs how to rejoin.\n"
      "For the systemd service, see \"Back up and restore\" in the manual (/usr/share/doc/gavel).\n"
      "Requests that were acknowledged after the backup are lost. Auctions in the backup resume.\n"
      "If a running auction is missing from the backup, its item can be auctioned again.");
}

// ---- one auction ----------------------------------------------------------------------------------------------------

/// What the directory has of an auction and of a sale alike.
struct Listed {
  std::string id;
  GroupId group;
  std::vector<Uid> genesis;
  std::vector<Uid> members;
  bool archived = false;
};

Listed listed_now(Cluster& cluster, const UnpackedGroup& filed) {
  const auto seats = [](const auto& one) { return Listed{one.id, one.group, one.genesis, one.members}; };
  if (!filed.sale) return seats(need(cluster.auction(filed.title())));
  const auto found = need(cluster.sales(filed.title()));
  if (found.empty())
    fail_with(Exit::not_found, "cannot restore " + harmless(filed.title()) +
                                   ": this cluster has no such sale; check --cluster, or restore the whole cluster");
  Listed listed = seats(found.front());
  listed.archived = found.front().archived.has_value();
  return listed;
}

/// A group of the file, and as the directory has it.
struct Task {
  wire::ArchivedGroup state;
  UnpackedGroup unpacked;
  Listed listed;
};

Task task_for(Cluster& cluster, const wire::Archive& archive, const RestoreOptions& options, const std::string& id) {
  if (standing_service(id))
    fail_with(Exit::rejected, "cannot restore " + id +
                                  " by itself: it is not an auction or a sale. For the steps to restore the whole "
                                  "cluster, run: gavel cluster restore " +
                                  options.file);
  const auto meant = cluster.auction(id);
  const std::string title = meant ? meant->id : id;
  std::set<std::string> ids;
  std::optional<directory::StoredArchive> stored;
  for (const auto& group : archive.groups) {
    auto parts = take_apart(group);
    if (!parts) fail_with(Exit::internal, options.file + ": " + parts.error().message);
    if (parts->directory)
      for (const auto& [number, one] : parts->directory->archives)
        if (one.sale == title && !one.pieces.empty()) stored = one;
    if (!parts->auction && !parts->sale) continue;
    ids.insert(harmless(parts->title()));
    if (parts->title() != title) continue;
    if (parts->sale) return {group, *parts, listed_now(cluster, *parts)};
    auto now = need(meant);
    if (now.outcome)
      fail_with(Exit::rejected, "cannot restore " + now.id + ": the auction closed at " +
                                    moment(now.outcome->closed_at) + ", and its result is final");
    if (wire::encode(now.terms) != wire::encode(parts->auction->terms))
      fail_with(Exit::rejected, "cannot restore " + now.id + ": " + options.file +
                                    " contains a different auction with that ID, started at " +
                                    exact_moment(parts->auction->terms.start) + "; the running auction started at " +
                                    exact_moment(now.terms.start));
    return {group, *parts, listed_now(cluster, *parts)};
  }
  if (stored) {
    const CheckedSaleArchive found = archived_sale_in(options.file, *stored);
    return {found.state, found.parts, listed_now(cluster, found.parts)};
  }
  // Only the cluster knows which of an item's auctions its ID means.
  if (!meant && auction_meant(id, ids)) fail_with(meant.error());
  fail_with(Exit::not_found, options.file + " contains no auction or sale '" + harmless(title.substr(0, 64)) + "'" +
                                 (ids.empty() ? "" : "; it contains " + joined({ids.begin(), ids.end()})));
}

/// Whoever leads the group, or hears somebody lead it, is named: then it is not lost.
void require_lost(const std::vector<NodeAnswer>& nodes, const Listed& listed, const Names& names) {
  for (const NodeAnswer& one : nodes) {
    const auto* word = own_word(one, listed.group);
    if (word == nullptr || !word->leader) continue;
    fail_with(Exit::rejected,
              "cannot restore " + listed.id + ": it is still running (" + harmless(one.node.name) + " reports that " +
                  harmless(names.of(word->leader)) +
                  " is its leader). To restore it anyway and discard every bid since the backup, add --force");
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
  if (fit.empty())
    fail_with(Exit::no_quorum,
              "cannot restore " + listed.id + ": no running node has free capacity; add or undrain a node, then retry");
  return *std::min_element(fit.begin(), fit.end(), [&](const auto& a, const auto& b) {
    return std::tuple(!is_seated(a), a.used, b.uid) < std::tuple(!is_seated(b), b.used, a.uid);
  });
}

wire::Operated hand_over(Connection& connection, const wire::RestorePiece& piece) {
  const auto outcome = need(checked(connection.restore(piece)));
  auto operated = wire::decode<wire::Operated>(outcome.body);
  if (!operated) fail_with(Exit::internal, undecodable_response(outcome.gateway_name, operated.error()));
  if (!operated->done)
    fail_with(with_code(
        "restore_refused"_code,
        ClusterError{ErrorKind::rejected, harmless(outcome.gateway_name) + ": " + harmless(operated->message)}));
  return *std::move(operated);
}

/// The state to that node, and the last piece again until the auction has its new group.
Listed restore_on(Cluster& cluster, const Task& task, const directory::NodeRecord& node, bool force) {
  constexpr std::size_t kPieceBytes = wire::kMaxRequestBytes;  // a node hangs up on a client's frame of twice as much
  Connection connection(cluster.settings(), node.endpoints.client, Connection::ForTransfers{});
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
      fail_with(Exit::unknown, "outcome unknown: the cluster did not confirm the restore of " + task.listed.id +
                                   " in time\nto find out: gavel status");
    cluster.connection().turn(bus::steady_now() + kHandOverAgain);
  }
}

void restore_one(Context& context, const Task& task, const RestoreOptions& options) {
  Cluster& cluster = context.cluster();
  const auto nodes = need(ask_nodes(cluster));
  const Names names = need(cluster.names());
  if (!options.force && !task.listed.archived) require_lost(nodes, task.listed, names);
  const auto node = target_for(nodes, task.listed, options.to, !task.unpacked.sale);
  const std::string id = harmless(task.listed.id);
  std::cerr << "gavel: " << id << ": sending " << task.state.state->size() << " bytes to " << harmless(node.name)
            << '\n';
  const auto now = restore_on(cluster, task, node, options.force);
  if (task.unpacked.sale)
    return context.output().record(
        {{"sale", now.id},
         {"node", node.name},
         {"group", now.group.value},
         {"former", task.listed.group.value},
         {"time", iso(task.unpacked.stamp)}},
        "restored " + id + " on " + harmless(node.name) + " as of " + exact_moment(task.unpacked.stamp) +
            (task.listed.archived && !options.force
                 ? "; after your correction, archive it again with gavel sale archive " + id
                 : "; later bids are lost, and so are later invoices and payments that are not in the ledger"
                   "\nBefore anyone bills, repeat later cancellations and changed results. Check with: gavel sale "
                   "bill " +
                       id + " --preview"));
  const WallTime end = end_of(need(cluster.show(need(cluster.auction(now.id)))).value);
  const auto& unpacked = *task.unpacked.auction;
  const bool over = need(context.cluster().now()) >= end;
  Row all{{"auction", now.id},
          {"node", node.name},
          {"uid", gavel::print(node.uid)},
          {"group", now.group.value},
          {"former", task.listed.group.value},
          {"slot", task.unpacked.slot.value},
          {"time", iso(task.unpacked.stamp)},
          {"bids", unpacked.bids.size()},
          {"price", unpacked.bids.empty() ? Row() : Row(format(unpacked.bids.back().amount))},
          {"ends", iso(end)},
          {"over", over}};
  std::string text = "restored " + id + " on " + harmless(node.name) + " with " + plural(unpacked.bids.size(), "bid") +
                     ", as of " + exact_moment(task.unpacked.stamp) + " (log index " +
                     std::to_string(task.unpacked.slot.value) + "); later bids are lost";
  if (over)
    text +=
        "\nits closing time has passed, so it closes now with these bids; to see the winner, run: gavel auction "
        "result " +
        id;
  else
    text += "\nit runs until " + until(end, need(context.cluster().now())) +
            "; to see its new replicas, run: gavel cluster members " + id;
  context.output().record(all, text);
}

/// The store may have removed photographs that only the restored sales refer to.
void restore_files_of(Context& context, const std::vector<Task>& tasks, const std::string& file) {
  std::set<files::Hash> wanted;
  for (const Task& task : tasks) wanted.insert(task.unpacked.files.begin(), task.unpacked.files.end());
  if (wanted.empty()) return;
  try {
    const auto restored = restore_files(context.settings, file, wanted);
    context.output().text("restored " + std::to_string(restored) + " of " + plural(wanted.size(), "file"));
  } catch (const Failure& failure) {
    fail_with(failure.code,
              "the sale is restored, but not all its photographs: " + failure.message +
                  "\nTo finish, run: gavel cluster restore " + file + " --files",
              failure.refusal);
  }
}

void restore(Context& context, RestoreOptions options) {
  options.file = serve::cluster_backup_in(options.file);
  if (options.files) {
    if (!options.auctions.empty() || options.force || !options.to.empty())
      fail_with(Exit::usage, "--files restores only the files of the file store; omit the other arguments");
    const auto restored = restore_files(context.settings, options.file);
    return context.output().record({{"files", restored}}, "restored " + plural(restored, "file"));
  }
  if (options.file == kStandardStream && !options.auctions.empty())
    fail_with(Exit::usage, "cannot restore an auction or a sale from stdin; save the backup to a file first");
  if (options.auctions.empty()) {
    if (options.force || !options.to.empty())
      fail_with(Exit::usage,
                "--to and --force require an auction or a sale: gavel cluster restore " + options.file + " AUCTION");
    return explain(context, options.file);
  }
  const auto archive = read_restorable(options.file);
  warn_if_partial(options.file, archive);
  std::vector<Task> tasks;
  for (const std::string& id : options.auctions)
    if (std::none_of(tasks.begin(), tasks.end(), [&](const Task& task) { return task.listed.id == id; }))
      tasks.push_back(task_for(context.cluster(), archive, options, id));
  for (const Task& task : tasks) restore_one(context, task, options);
  restore_files_of(context, tasks, options.file);
}

}  // namespace

void add_restore_command(args::Command& cluster, Context& context) {
  auto* use = cluster.add_subcommand("restore",
                                     "Restore an auction or a sale from a backup\n\n"
                                     "Examples:\n"
                                     "  gavel cluster restore backup.gavel         show contents and instructions\n"
                                     "  gavel cluster restore backup.gavel lot-7   restore lot-7 into the cluster\n"
                                     "  gavel cluster restore backup.gavel lot-7 --to n3\n"
                                     "  gavel cluster restore backup.gavel --files restore the photographs\n\n"
                                     "Use this command when no replica of an auction or a sale has survived. If one\n"
                                     "has, `gavel cluster recover` loses less. Restoring an archived sale reopens it\n"
                                     "for a correction.\n"
                                     "The target node must run with --allow-restore. Bids that were acknowledged\n"
                                     "after the backup are lost.\n"
                                     "Exit code 1: the file is corrupt.\n"
                                     "Exit code 3: the auction still has a leader, or has closed.");
  auto* options = cluster.keep<RestoreOptions>();
  use->add_option("FILE", options->file, "Read this backup file, or a backup folder of gavel serve")->required();
  use->add_option("AUCTION", options->auctions, "Restore these auctions or sales (default: none)");
  use->add_option("--to", options->to, "Restore onto this node (default: a surviving member, or the least busy node)")
      ->type_name("NODE");
  use->add_flag("--force", options->force,
                "Restore even if the group still has a leader, or the sale has a later archive");
  use->add_flag("--files", options->files, "Restore only the files of the file store, such as photographs");
  use->callback(context.deferred([&context, options] { restore(context, *options); }));
}

}  // namespace gavel::cli
