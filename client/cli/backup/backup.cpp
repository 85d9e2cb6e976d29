// backup: group states into a file.
#include <algorithm>
#include <filesystem>
#include <optional>
#include <utility>

#include "client/cli/backup/archive_file.hpp"
#include "client/cli/backup/disk_room.hpp"
#include "client/cli/backup/house/archived_sales.hpp"
#include "client/cli/backup/house/stored_files.hpp"
#include "client/cli/backup/live_backup.hpp"
#include "client/cli/backup/low_priority.hpp"
#include "client/cli/backup/survivor.hpp"
#include "client/cli/backup/unpacked_group.hpp"
#include "client/cli/commands.hpp"
#include "common/bus/clock.hpp"
#include "node/survivor/linked_files.hpp"

namespace gavel::cli {
namespace {

struct BackupOptions {
  std::vector<std::string> groups, previous;
  std::string file, data_dir;
  bool leave_room = false;
  bool low_priority = false;
  bool separate_files = false;
  bool verify_files = false;
};

/// The standard output may carry the backup itself.
Output output_beside(const Context& context, const std::string& file) {
  return file == kStandardStream ? Output(std::cerr, context.settings.format) : context.output();
}

std::string backup_written(const std::string& file) {
  if (file == kStandardStream) return "backup written to the standard output";
  return "backup written to " + file + "; for restore instructions, run: gavel cluster restore " + file;
}

void sync_and_read_back(const std::string& file, const std::vector<files::Hash>& new_files) {
  if (const auto synced = survivor::sync_linked_files(file); !synced) fail_with(Exit::internal, synced.error().message);
  for (const files::Hash& hash : new_files) {
    if (interrupted())
      fail_with(Exit::interrupted, "interrupted before the backup was complete; run the command again");
    if (hash_of_file(survivor::read_linked_file(file, hash).value_or(Bytes())) != hash)
      fail_with(Exit::internal,
                survivor::linked_path(file, hash) + " does not match its hash; check the disk, then retry");
  }
}

/// Returns false if the backup got another name. See ArchiveFile::finish.
bool write_backup(const std::string& file, wire::Archive& archive, const DatabaseCopies& databases, FileSource files,
                  const BackupOptions& options) {
  const auto check_room = [&](std::uint64_t bytes) {
    if (options.leave_room) require_room(scratch_place_for(file), bytes);
  };
  std::uint64_t group_bytes = 0;
  for (const auto& group : archive.groups) group_bytes += group.state->size() + group.database;
  check_room(group_bytes);
  const auto has_database = [](const auto& group) { return group.database > 0; };
  const bool extended = !archive.warnings.empty() || !files.empty();
  // Use the oldest format that can hold the backup, so that older programs read it too.
  if (!extended && std::ranges::none_of(archive.groups, has_database)) {
    write_archive(file, archive);
    return true;
  }
  ArchiveFile out(file);
  out.begin(archive.cluster, archive.made, extended);
  for (const auto& group : archive.groups)
    out.add(group, has_database(group) ? databases.at(group.group).get() : nullptr);
  bool must_yield = options.low_priority;
  PreviousBackups& previous = files.reader.previous();
  const auto add_file = [&](const Bytes& hash, BytesView contents) {
    if (archive.file_bytes > kBytesAtFullPriority && std::exchange(must_yield, false)) lower_own_priority();
    check_room(contents.size());
    out.add_file(hash, options.separate_files ? BytesView() : contents);
  };
  const auto link = [&](const Bytes& hash) {
    const bool is_linked = previous.link_unchanged(file, hash);
    if (is_linked) add_file(hash, {});
    return is_linked;
  };
  std::vector<Bytes> new_files;
  write_files(files, archive, link, [&](const Bytes& hash, BytesView contents) {
    // An unchanged file gets here if the disk has no hard links. Its other copies wait for its turn.
    const auto copy = files.reader.size_if_unchanged(hash) ? std::nullopt : previous.repair_copies(hash, contents);
    if (copy && survivor::link_file(file, hash, *copy)) return add_file(hash, {});
    add_file(hash, contents);
    if (!options.separate_files) return;
    if (const auto written = survivor::write_linked_file(file, hash, contents); !written)
      fail_with(Exit::internal, written.error().message);
    new_files.push_back(hash);
  });
  if (options.separate_files && archive.files > 0) {
    previous.record_check(file, !files.reader.outage());
    sync_and_read_back(file, new_files);
  }
  return out.finish(archive.warnings);
}

/// Reads the backup back before it reports success. Separate files were verified when they were written.
void verify_and_report(Output& output, const std::string& file, const wire::Archive& archive, bool separate_files) {
  if (file != kStandardStream) read_archive(file, {}, separate_files ? wire::TakeFile() : BackupFileCheck());
  if (archive.files > 0) output.text(files_in(archive) + " from the file store");
  output.text((archive.warnings.empty() ? "" : "partial ") + backup_written(file));
  if (archive.warnings.empty()) return;
  fail_with(Exit::no_quorum, "the backup is partial:\n  " + joined(archive.warnings, "\n  ") +
                                 "\nKeep your last complete backup, and back up again when the cluster is healthy");
}

/// Tells the cluster about a complete backup, for its metrics. The backup is good even if this fails.
void record_backup(Cluster& cluster, const LiveBackup& backup) {
  if (backup.metadata_level < directory::RecordBackup::kSince) return;
  const auto outcome =
      cluster.connection().command(kDirectoryGroup, wire::encode_as<directory::Command>(directory::RecordBackup{}));
  if (const auto done = expect<directory::Done, directory::Reply>(outcome); !done)
    std::cerr << "gavel: the backup is complete, but the metric of its age was not updated: " << done.error().message
              << '\n';
}

void backup(Context& context, const BackupOptions& options) {
  const std::string file = place_for_archive(options.file);
  StoreReader reader(context.settings, options.previous);
  if (options.verify_files) reader.previous().check_all();
  LiveBackup backup =
      copy_cluster(context.cluster(), options.groups, scratch_place_for(file), reader, options.leave_room);
  auto stored = files_of_cluster(context.settings, std::move(reader), backup.groups, !backup.archive.warnings.empty());
  const bool as_named = write_backup(file, backup.archive, backup.databases, std::move(stored), options);

  Section section = unpacked_section();
  for (const UnpackedGroup& one : backup.groups) {
    section.rows.push_back(row(one));
    section.rows.back()["uncertain"] = backup.uncertain.contains(one.group);
  }
  Output output = output_beside(context, file);
  output.list(section);
  verify_and_report(output, as_named ? options.file : file + kPartialSuffix, backup.archive, options.separate_files);
  if (options.groups.empty()) record_backup(context.cluster(), backup);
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

void backup_survivor(Context& context, const BackupOptions& options) {
  const std::string file = place_for_archive(options.file);
  auto survivor = read_survivor(options.data_dir, scratch_place_for(file));
  if (survivor.archive.cluster.empty()) survivor.archive.cluster = context.settings.cluster;
  const auto missing = survivor.missing_auctions();
  const auto* known = survivor.directory_group();
  const auto metadata = known != nullptr ? known->directory : std::nullopt;
  choose(survivor, options);
  const bool as_named =
      write_backup(file, survivor.archive, survivor.databases,
                   files_of_stopped_node(metadata ? &*metadata : nullptr, survivor.groups, options.previous), options);
  Output output = output_beside(context, file);
  output.list(section_of(survivor));
  output.text(doubt());
  if (options.groups.empty()) {
    for (const directory::Sale& sale : unstored_sales(metadata.value_or(UnpackedDirectory{})))
      std::cerr << "gavel: the archived sale " << sale.id << " is not in the file store yet, so a restore omits it. "
                << (survivor.archive.find(sale.group) != nullptr ? "Back it up by name to " : "Copy it to ")
                << "archive/" << sale.id << ".gavel in the restored node's data directory\n";
    for (const auto& [id, why] : missing)
      std::cerr << "gavel: " << harmless(id)
                << " is NOT in the backup, so a restored cluster will have none of its bids: " << why << '\n';
    for (const auto& service : survivor.directory_group()->directory->standing)
      if (survivor.archive.find(service.group) == nullptr)
        std::cerr << "gavel: " << harmless(service.name)
                  << " is NOT in the backup: " << survivor.why_missing(service.group) << '\n';
  }
  verify_and_report(output, as_named ? options.file : file + kPartialSuffix, survivor.archive, options.separate_files);
}

}  // namespace

void add_backup_commands(args::Command& cluster, Context& context) {
  auto* make =
      cluster.add_subcommand("backup",
                             "Back up the cluster, or selected groups, to a file\n\n"
                             "Examples:\n"
                             "  gavel cluster backup --to backup.gavel\n"
                             "  gavel cluster backup lot-7 winter --to two-groups.gavel\n"
                             "  gavel cluster backup --to - | gzip > backup.gavel.gz\n"
                             "  gavel cluster backup --data-dir /var/lib/gavel --to rescued.gavel\n\n"
                             "A backup contains every request that was acknowledged before it started.\n"
                             "A full backup covers the cluster's metadata, running auctions, sales, chat,\n"
                             "likes, accounts, people, the ledger, the shop, photographs and archived sales.\n"
                             "Each database copy is verified.\n"
                             "A group without a quorum is copied from its best running replica. If no node\n"
                             "runs, use --data-dir to back up what one stopped node has.\n"
                             "Exit code 5: the backup of a running cluster is partial or was not written. The\n"
                             "message names each group that is uncertain or missing. A partial backup never\n"
                             "replaces a file: if FILE exists, the backup is written to FILE.partial.");
  auto* options = cluster.keep<BackupOptions>();
  make->add_option("GROUP", options->groups,
                   "Back up only these: auction or sale IDs, directory, lobby, likes, shop/products, shop/customers, "
                   "house/people, house/ledger");
  make->add_option("--to", options->file, "Write to this file, replacing it if it exists, or to stdout with -")
      ->required()
      ->type_name("FILE");
  make->add_option("--data-dir", options->data_dir, "Read a stopped node's data instead of the cluster")
      ->type_name("DIRECTORY");
  make->add_flag("--separate-files", options->separate_files,
                 "Write photographs and other files to the folder FILE.files");
  make->add_option(
          "--previous", options->previous,
          "With --separate-files, link unchanged files from this backup, and repair corrupt copies; repeatable")
      ->allow_extra_args(false)
      ->type_name("FILE");
  make->add_flag("--verify-files", options->verify_files,
                 "With --previous, also verify and repair all unchanged files");
  make->add_flag("--low-priority", options->low_priority,
                 "Let other programs go first while copying a large file store");
  make->add_flag("--leave-room", options->leave_room,
                 "Stop before the disk has less than 1 GiB or a tenth free, whichever is smaller");
  make->callback(context.deferred([&context, options] {
    if (!options->previous.empty() && !options->separate_files)
      fail_with(Exit::usage, "--previous requires --separate-files");
    if (std::error_code error;
        options->separate_files && (options->file == kStandardStream || std::filesystem::exists(options->file, error)))
      fail_with(Exit::usage, "with --separate-files, --to must name a file that does not exist yet");
    options->data_dir.empty() ? backup(context, *options) : backup_survivor(context, *options);
  }));
}

}  // namespace gavel::cli
