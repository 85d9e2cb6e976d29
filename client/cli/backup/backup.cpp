// backup: group states into a file.
#include <algorithm>
#include <array>
#include <deque>
#include <filesystem>
#include <optional>

#include "client/cli/backup/archive_file.hpp"
#include "client/cli/backup/survivor.hpp"
#include "client/cli/backup/unpacked_group.hpp"
#include "client/cli/commands.hpp"
#include "client/print/rows.hpp"
#include "client/remote/group_view.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

constexpr Duration kAskAgain = 50ms;
constexpr Duration kTellAgain = 3s;

/// A group's state, and its database if it has one, from one node, piece by piece. Throws if that node does not hand it
/// out.
class Fetch {
 public:
  Fetch(const Settings& settings, const directory::NodeRecord& node, const Cluster::Group& group)
      : settings_(settings),
        group_(group),
        is_database_(is_database(group.title)),
        connection_(settings_for_one_node(settings), node.endpoints.client) {}

  /// As it is when the node has applied the slot.
  wire::ArchivedGroup state(Slot at_least) {
    const TimePoint deadline = bus::steady_now() + settings_.timeout;
    Bytes whole;
    wire::BackupPiece first;
    while (whole.empty() || whole.size() < first.size) {
      auto piece = ask(whole.size());
      if (whole.empty() && piece.slot < at_least) {
        if (bus::steady_now() > deadline)
          fail_with(Exit::no_quorum, "its replica is behind, at log index " + std::to_string(piece.slot.value));
        connection_.turn(bus::steady_now() + 20ms);
        continue;
      }
      if (whole.empty()) first = piece;
      const bool fits = piece.slot == first.slot && piece.size == first.size;
      if (!fits || !piece.bytes || piece.bytes->empty())
        fail_with(Exit::internal, "it sent inconsistent parts of the snapshot");
      whole += *piece.bytes;
    }
    if (whole.size() != first.size || digest_of(whole) != first.digest)
      fail_with(Exit::internal, "the snapshot that it sent does not match its checksum");
    return {group_.id, first.slot, std::make_shared<const Bytes>(std::move(whole))};
  }

  /// The database that this state names. It goes into the file after it, and is never in memory as a whole.
  void database(wire::ArchivedGroup& state, ArchiveFile& out) {
    const auto first = first_piece(state);
    state.database = first.database;
    out.add(state);
    Digest digest;
    TimePoint told = bus::steady_now();
    for (std::uint64_t at = 0; at < first.database;) {
      const auto piece = at == 0 ? first : ask(state.state->size() + at);
      const auto length = std::min<std::uint64_t>(wire::kDatabasePiece, first.database - at);
      if (piece.database != first.database || !piece.bytes || piece.bytes->size() != length)
        fail_with(Exit::internal, "it sent inconsistent parts of the database");
      digest = digest_of(digest, *piece.bytes);
      out.add_piece(*piece.bytes);
      at += length;
      if (bus::steady_now() - told < kTellAgain) continue;
      told = bus::steady_now();
      std::cerr << "gavel: " << group_.title << ": " << in_megabytes(at) << " of " << in_megabytes(first.database)
                << '\n';
    }
    if (digest != first.database_digest)
      fail_with(Exit::internal, "the database that it sent does not match its checksum");
  }

 private:
  wire::BackupPiece ask(std::uint64_t offset) {
    const auto outcome = need(checked(connection_.backup(group_.id, offset, is_database_)));
    auto piece = wire::decode<wire::BackupPiece>(outcome.body);
    if (!piece) fail_with(Exit::internal, "cannot decode its response: " + piece.error().message);
    if (!piece->message.empty()) fail_with(Exit::no_quorum, harmless(piece->message));
    if (piece->offset != offset) fail_with(Exit::internal, "it sent inconsistent parts of the snapshot");
    return *std::move(piece);
  }
  /// The node makes a copy first, while it goes on.
  wire::BackupPiece first_piece(const wire::ArchivedGroup& state) {
    TimePoint told = bus::steady_now();
    for (;;) {
      auto piece = ask(state.state->size());
      if (piece.database > 0) return piece;
      connection_.turn(bus::steady_now() + kAskAgain);
      if (bus::steady_now() - told < kTellAgain) continue;
      told = bus::steady_now();
      std::cerr << "gavel: " << group_.title << ": waiting for the node to copy its database\n";
    }
  }

  const Settings& settings_;
  const Cluster::Group& group_;
  bool is_database_;
  Connection connection_;
};

/// From the leader if there is one, otherwise from whoever serves the group. A database goes into `out`.
wire::ArchivedGroup fetch(Cluster& cluster, const Cluster::Group& group, ArchiveFile* out) {
  const Slot slot = need(cluster.mark(group));
  const auto nodes = need(ask_nodes(cluster));
  Uid leader;
  leaders_word(nodes, group.id, &leader);
  std::vector<const NodeAnswer*> holders;
  for (const NodeAnswer& one : nodes)
    if (serving(one, group.id) != nullptr) holders.push_back(&one);
  std::stable_partition(holders.begin(), holders.end(), [&](const auto* one) { return one->node.uid == leader; });
  std::string refusals;
  for (const NodeAnswer* one : holders) {
    const auto before = out ? std::optional(out->mark()) : std::nullopt;
    try {
      Fetch from(cluster.settings(), one->node, group);
      auto state = from.state(slot);
      if (out) from.database(state, *out);
      return state;
    } catch (const Failure& failure) {
      if (failure.code == Exit::interrupted || failure.code == Exit::not_authorised) throw;
      if (out && out->has_failed()) throw;
      if (out) out->go_back(*before);
      refusals += "\n" + harmless(one->node.name) + ": " + failure.message;
    }
  }
  fail_with(Exit::no_quorum, "cannot back up " + group.title +
                                 ": no node provided a snapshot; run `gavel health`, then retry" + refusals);
}

/// Customers before products, and both before the directory and its auctions: so whatever is begun in one of them and
/// goes on in the next is found there, and taken up again (node/shop/rejoined.hpp).
constexpr std::array<std::string_view, 2> kDatabases{"shop/customers", "shop/products"};

struct BackupOptions {
  std::vector<std::string> groups;
  std::string file, data_dir;
};

/// What is gathered for a file.
class Backup {
 public:
  Backup(Context& context, std::string file) : context_(context), file_(std::move(file)) {
    archive_.cluster = context.settings.cluster;
    archive_.made = bus::now().wall;
  }

  const UnpackedGroup& take(const Cluster::Group& group) {
    const auto known = std::find_if(unpacked_.begin(), unpacked_.end(),
                                    [&group](const UnpackedGroup& one) { return one.group == group.id; });
    if (known != unpacked_.end()) return *known;
    if (is_database(group.title) && !stream_) {
      stream_.emplace(file_);
      stream_->begin(archive_.cluster, archive_.made);
    }
    auto one = fetch(context_.cluster(), group, is_database(group.title) ? &*stream_ : nullptr);
    auto parts = take_apart(one);
    if (!parts)
      fail_with(Exit::internal,
                "cannot back up " + group.title + ": its snapshot cannot be read: " + parts.error().message);
    std::cerr << "gavel: " << group.title << " up to log index " << one.slot.value << ", "
              << one.state->size() + one.database << " bytes\n";
    if (one.database == 0) archive_.groups.push_back(std::move(one));
    return unpacked_.emplace_back(*std::move(parts));
  }

  /// Writes the file. A row for each group.
  Section finish() {
    const auto by_group = [](const auto& a, const auto& b) { return a.group < b.group; };
    std::sort(archive_.groups.begin(), archive_.groups.end(), by_group);
    if (stream_) {
      for (const auto& one : archive_.groups) stream_->add(one);
      stream_->finish();
    } else {
      write_archive(file_, archive_);  // which programs of the first release read too
    }
    std::sort(unpacked_.begin(), unpacked_.end(), by_group);
    Section section = unpacked_section();
    for (const UnpackedGroup& one : unpacked_) section.rows.push_back(row(one));
    return section;
  }

 private:
  Context& context_;
  std::string file_;
  wire::Archive archive_;  ///< without the groups that are in the file already
  std::optional<ArchiveFile> stream_;
  std::deque<UnpackedGroup> unpacked_;
};

std::string backup_written(const std::string& file) {
  return "backup written to " + file + "; for restore instructions, run: gavel cluster restore " + file;
}

void take_all(Cluster& cluster, Backup& backup) {
  for (const auto name : kDatabases)
    if (const auto open = need(cluster.standing(std::string(name)))) backup.take({open->group, open->name, {}});
  const auto& directory = *backup.take(need(cluster.group("directory"))).directory;
  // What the directory's state says, so that the file fits together.
  for (const auto& auction : directory.auctions)
    if (!auction.outcome) backup.take({auction.group, auction.id, auction});
  for (const auto& one : directory.sales)
    if (!one.archived) backup.take({one.group, one.id, {}});
  for (const auto& open : directory.standing) backup.take({open.group, open.name, {}});
}

void backup(Context& context, const BackupOptions& options) {
  Backup backup(context, place_for_archive(options.file));
  Cluster& cluster = context.cluster();
  std::vector<Cluster::Group> groups;
  for (const std::string& title : options.groups) groups.push_back(need(cluster.group(title)));
  for (const auto name : kDatabases)
    for (const auto& group : groups)
      if (group.title == name) backup.take(group);
  for (const auto& group : groups) backup.take(group);
  if (groups.empty()) take_all(cluster, backup);
  context.output().list(backup.finish());
  context.output().text(backup_written(options.file));
}

/// Keeps the named groups, or all of them: then a cluster can be founded from it.
void choose(Survivor& survivor, const BackupOptions& options) {
  const auto is_known = [&](const std::string& title) {
    return std::any_of(survivor.groups.begin(), survivor.groups.end(),
                       [&](const UnpackedGroup& one) { return one.title() == title; });
  };
  const auto missing = survivor.missing_auctions();
  const bool wants_database =
      options.groups.empty() ||
      std::ranges::any_of(options.groups, [](const std::string& title) { return is_database(title); });
  if (wants_database && !survivor.copy_failure.empty())
    fail_with(Exit::internal,
              "cannot back up " + options.data_dir + ": " + survivor.copy_failure +
                  ". The backup needs free space next to " + options.file +
                  " for two copies of the databases. To leave the databases out, name the other groups");
  std::vector<std::string> wanted;
  for (const std::string& typed : options.groups) {
    const std::string title = wanted.emplace_back(survivor.auction_called(typed));
    const auto why = missing.find(title);
    if (why != missing.end() || !is_known(title))
      fail_with(
          Exit::not_found,
          options.data_dir + " does not contain " + harmless(title) +
              (why == missing.end() ? "; to list its groups, run: gavel cluster verify --data-dir " + options.data_dir
                                    : ": " + why->second));
  }
  if (options.groups.empty()) {
    if (survivor.corrupt.contains(kDirectoryGroup))
      fail_with(Exit::internal, "cannot back up the whole cluster: the group 'directory' in " + options.data_dir + " " +
                                    survivor.unread.at(kDirectoryGroup) +
                                    ". Use another node's data, or name the auctions and sales to back up");
    if (survivor.directory_group() == nullptr)
      fail_with(Exit::rejected,
                "cannot back up the whole cluster: " + options.data_dir +
                    " does not contain the cluster's metadata (the group 'directory'). Use another node's data, or "
                    "name the auctions and sales to back up. To list them, run: gavel cluster verify --data-dir " +
                    options.data_dir);
    return;
  }
  const auto is_left = [&](const UnpackedGroup& one) {
    return std::find(wanted.begin(), wanted.end(), one.title()) == wanted.end();
  };
  for (const UnpackedGroup& one : survivor.groups)
    if (is_left(one)) std::erase_if(survivor.archive.groups, [&](const auto& each) { return each.group == one.group; });
  std::erase_if(survivor.groups, is_left);
}

void write_survivor(const Survivor& survivor, const std::string& file) {
  const auto has_database = [](const auto& group) { return group.database > 0; };
  const auto& groups = survivor.archive.groups;
  if (std::none_of(groups.begin(), groups.end(), has_database)) return write_archive(file, survivor.archive);
  ArchiveFile out(file);
  out.begin(survivor.archive.cluster, survivor.archive.made);
  for (const auto& group : groups) {
    out.add(group);
    for (std::uint64_t at = 0; at < group.database; at += wire::kDatabasePiece) {
      const auto piece = survivor.databases.at(group.group)->read(at, wire::kDatabasePiece);
      if (piece.size() != std::min<std::uint64_t>(wire::kDatabasePiece, group.database - at))
        fail_with(Exit::internal, "cannot write " + file +
                                      ": the temporary copy of a database cannot be read; check the disk, then retry");
      out.add_piece(piece);
    }
  }
  out.finish();
}

void backup_survivor(Context& context, const BackupOptions& options) {
  const std::string file = place_for_archive(options.file);
  const auto beside = std::filesystem::path(file).parent_path().string();
  auto survivor = read_survivor(options.data_dir, beside.empty() ? "." : beside);
  if (survivor.archive.cluster.empty()) survivor.archive.cluster = context.settings.cluster;
  const auto missing = survivor.missing_auctions();
  choose(survivor, options);
  write_survivor(survivor, file);
  context.output().list(section_of(survivor));
  context.output().text(doubt());
  if (options.groups.empty()) {
    for (const auto& [id, why] : missing)
      std::cerr << "gavel: " << harmless(id)
                << " is NOT in the backup, so a restored cluster will have none of its bids: " << why << '\n';
    for (const auto& service : survivor.directory_group()->directory->standing)
      if (survivor.archive.find(service.group) == nullptr)
        std::cerr << "gavel: " << harmless(service.name)
                  << " is NOT in the backup: " << survivor.why_missing(service.group) << '\n';
  }
  context.output().text(backup_written(options.file));
}

}  // namespace

void add_backup_commands(args::Command& app, Context& context) {
  auto* make = app.add_subcommand("backup",
                                  "Back up the cluster, or selected groups, to a file\n\n"
                                  "Examples:\n"
                                  "  gavel cluster backup --to backup.gavel\n"
                                  "  gavel cluster backup lot-7 winter --to two-groups.gavel\n"
                                  "  gavel cluster backup --data-dir /var/lib/gavel --to rescued.gavel\n\n"
                                  "A backup contains every request that was acknowledged before it started.\n"
                                  "A full backup covers the cluster's metadata, running auctions, sales, chat,\n"
                                  "likes, accounts and the shop. If the cluster has permanently lost its quorum,\n"
                                  "use --data-dir to back up what one stopped node has.");
  auto* options = app.keep<BackupOptions>();
  make->add_option("GROUP", options->groups,
                   "Back up only these: auction or sale IDs, directory, lobby, likes, shop/products, shop/customers");
  make->add_option("--to", options->file, "Write to this file, replacing it if it exists")
      ->required()
      ->type_name("FILE");
  make->add_option("--data-dir", options->data_dir, "Read a stopped node's data instead of the cluster")
      ->type_name("DIRECTORY");
  make->callback(context.deferred([&context, options] {
    options->data_dir.empty() ? backup(context, *options) : backup_survivor(context, *options);
  }));
}

}  // namespace gavel::cli
