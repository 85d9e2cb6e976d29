#include "node/process/disk/data_directory.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstring>
#include <filesystem>
#include <optional>
#include <sstream>
#include <utility>

#include "common/base/digest.hpp"
#include "common/base/numbers.hpp"
#include "common/base/print.hpp"
#include "common/order/options.hpp"
#include "common/store/committed.hpp"
#include "common/store/durable_store.hpp"
#include "common/store/memory_store.hpp"
#include "common/store/node_id.hpp"
#include "common/wire/archive.hpp"
#include "node/process/disk/disk_watch.hpp"
#include "node/process/disk/whole_file.hpp"
#include "node/process/settings/settings.hpp"
#include "node/survivor/held_group.hpp"

namespace gavel::node {
namespace {

namespace fs = std::filesystem;

/// Former uids, a line each.
constexpr const char* kRetired = "/retired";
/// The identity of the cluster, and a checksum.
constexpr const char* kCluster = "/cluster";
/// In which lives the node took part last.
constexpr const char* kLife = "/life";
/// The node's present uid kept nothing on the disk (--durability memory).
constexpr const char* kVolatile = "/volatile";

// The file of former uids: a line each, and a checksum line, for a uid that is read wrongly would be another node's.
constexpr const char* kRetiredTitle = "gavel retired 1\n";

std::string retired_text(const std::vector<Uid>& uids) {
  std::string text = kRetiredTitle;
  for (const Uid uid : uids) text += hex(uid.value) + "\n";
  return text + "checksum " + hex(digest_of(text).value) + "\n";
}

/// Nothing if the file is damaged.
std::optional<std::vector<Uid>> parse_retired(const std::string& text) {
  std::vector<Uid> uids;
  std::istringstream in(text);
  std::string line;
  for (std::getline(in, line); std::getline(in, line) && !line.starts_with("checksum ");) {
    const auto value = number_in(line, 16);
    if (!value) return {};
    uids.push_back({*value});
  }
  if (text != retired_text(uids)) return {};
  return uids;
}

/// Why a small file is of no use. One that cannot be read may well be intact.
std::string why_unusable(const std::string& path, const Result<Bytes>& bytes) {
  return bytes ? path + " is corrupt" : bytes.error().message;
}

Result<void> read_retired(DataDirectory& directory) {
  const auto path = directory.path + kRetired;
  if (!fs::exists(path)) return {};
  const auto bytes = read_whole_file(path);
  auto uids = parse_retired(bytes.value_or(Bytes()));
  if (uids) {
    directory.retired = *std::move(uids);
    return {};
  }
  const auto aside = store::set_aside(path);
  if (!aside) return tl::unexpected<Error>(aside.error());
  directory.notes.push_back(why_unusable(path, bytes) + "; it was moved to " + *aside +
                            ". This node's earlier uids stay listed as lost until you run `gavel cluster remove`");
  return {};
}

std::string cluster_text(ClusterId id) {
  const std::string text = "gavel cluster 1\n" + hex(id.value) + "\n";
  return text + "checksum " + hex(digest_of(text).value) + "\n";
}

/// A damaged file says nothing: the node learns it anew from its cluster.
void read_cluster(DataDirectory& directory) {
  const auto path = directory.path + kCluster;
  if (!fs::exists(path)) return;
  const auto bytes = read_whole_file(path);
  std::istringstream in(bytes.value_or(Bytes()));
  std::string title, number;
  std::getline(in, title);
  std::getline(in, number);
  ClusterId id;
  std::from_chars(number.data(), number.data() + number.size(), id.value, 16);
  if (in.str() == cluster_text(id))
    directory.cluster = id;
  else
    directory.notes.push_back(why_unusable(path, bytes) + "; the node rewrites it when it reaches its cluster");
}

/// A damaged file says nothing, nor does one beside which a program ran that knows of none: the others are asked all
/// the same, and know less of what to look for.
void read_life(DataDirectory& directory) {
  const auto path = directory.path + kLife;
  if (!fs::exists(path)) return;
  const auto bytes = read_whole_file(path);
  const auto record = hosting::parse_life(bytes.value_or(Bytes()));
  if (!record)
    directory.notes.push_back(why_unusable(path, bytes) + "; the node rewrites it");
  else if (record->node == directory.identity.uid())
    directory.life = *record;
  if (directory.life.starts + 1 != directory.identity.starts()) directory.life.took_part = {};
}

Result<void> write_life(DataDirectory& directory) {
  directory.life.node = directory.identity.uid();
  directory.life.starts = directory.identity.starts();
  return write_whole_file(directory.path + kLife, hosting::text_of(directory.life));
}

/// From now on this directory's node is another one; the cluster will be told that the former is gone.
Result<void> give_up_uid(DataDirectory& directory) {
  directory.retired.push_back(directory.identity.uid());
  if (auto written = write_whole_file(directory.path + kRetired, retired_text(directory.retired)); !written)
    return written;
  const Uid former = directory.identity.uid();
  if (auto renewed = directory.identity.renew(); !renewed) return renewed;
  directory.notes.push_back("this node's new uid is " + hex(directory.identity.uid().value) + " (was " +
                            hex(former.value) + ")");
  return {};
}

Result<void> open_volatile(DataDirectory& directory) {
  if (fs::exists(directory.identity.log_directory()))
    return fail(directory.path +
                ": contains a durable log; start the node with --durability fsync, or use another directory");
  if (directory.identity.starts() > 1)
    if (auto renewed = give_up_uid(directory); !renewed) return renewed;
  if (auto marked = write_whole_file(directory.path + kVolatile, ""); !marked) return marked;
  directory.store = std::make_unique<store::MemoryStore>();
  if (auto kept = directory.store->recover(); !kept) return tl::unexpected<Error>(kept.error());
  return {};
}

Result<void> recover_into(DataDirectory& directory, bool must_exist) {
  store::DurableOptions options;
  options.ready_bytes = order::Options().compact_bytes + 3 * options.segment_bytes;  // one busy group's log
  options.must_exist = must_exist;
  directory.store = std::make_unique<store::DurableStore>(directory.identity.log_directory(), options);
  auto kept = directory.store->recover();
  if (!kept) return tl::unexpected<Error>(kept.error());
  directory.kept = *std::move(kept);
  return {};
}

/// The damaged log makes way for an empty one.
Result<void> set_log_aside(DataDirectory& directory, const std::string& why) {
  directory.store.reset();
  if (!fs::exists(directory.identity.log_directory())) {
    directory.notes.push_back(why);
    return {};
  }
  const auto aside = store::set_aside(directory.identity.log_directory());
  if (!aside) return tl::unexpected<Error>(aside.error());
  directory.notes.push_back(why + "; the log was moved to " + *aside);
  return {};
}

tl::unexpected<Error> not_a_founder(const std::string& damage) {
  return fail(damage +
              "\nA node with corrupt or stale data cannot bootstrap a cluster. Start it without --bootstrap to join "
              "its cluster.");
}

Result<void> open_durable(DataDirectory& directory, const Settings& settings, bool after_disk_error) {
  if (const auto& replaced = directory.identity.was_replaced(); !replaced.empty()) {
    directory.notes.push_back(replaced + ": this node's new uid is " + hex(directory.identity.uid().value) +
                              ". Its old uid stays listed as lost until you run `gavel cluster remove`");
    if (auto aside = set_log_aside(directory, "the existing log belongs to the old uid"); !aside) return aside;
    fs::remove(directory.path + kVolatile);
    return recover_into(directory, false);
  }
  if (fs::exists(directory.path + kVolatile)) {
    if (auto renewed = give_up_uid(directory); !renewed) return renewed;
    fs::remove(directory.path + kVolatile);
    fs::remove(directory.path + kCardFile);
  }
  const bool had_log = fs::exists(directory.path + kCardFile) || directory.identity.starts() > 1;
  auto recovered = recover_into(directory, had_log);
  if (recovered || directory.store->condition() != store::Condition::damaged) return recovered;
  if (after_disk_error && recovered.error().code == ErrorCode::io) return recovered;
  const std::string damage = recovered.error().message;
  if (settings.bootstrap) return not_a_founder(damage);
  if (!settings.rejoin_if_damaged)
    return fail(
        ErrorCode::corrupt,
        damage +
            "\nThe node cannot safely continue under its uid. If it is the only node, restore a backup with `gavel "
            "serve "
            "DIR --restore` or `gavel-node --bootstrap --restore FILE`. If other nodes have the data, start it with "
            "--if-damaged rejoin, which moves the log aside and joins as a new node.");
  if (auto aside = set_log_aside(directory, damage); !aside) return aside;
  directory.log_was_corrupt = true;
  if (auto renewed = give_up_uid(directory); !renewed) return renewed;
  return recover_into(directory, false);
}

/// What a node held of a cluster that it leaves, kept as an archive of all its groups but those whose state is a
/// database: `gavel history --file` reads it, `gavel verify --file` checks it, and a cluster could be founded from it.
/// Writes `directory`/archive/former-UID.gavel, durably; returns its path. Error: names the group that cannot be read,
/// or the file that cannot be written.
Result<std::string> archive_former(const std::string& directory, const std::string& cluster, Uid uid,
                                   const store::Image& kept, WallTime now) {
  wire::Archive archive{cluster, now, {}};
  for (const auto& [group, records] : kept) {
    if (survivor::is_database(records)) continue;
    auto held = survivor::held_group(group, records);
    if (!held) return fail("group " + print(group) + " cannot be read: " + held.error().message);
    if (*held) archive.groups.push_back(std::move((*held)->state));
  }
  const std::string place = directory + "/archive";
  std::error_code error;
  std::filesystem::create_directories(place, error);
  if (error) return fail(place + ": cannot be created: " + error.message());
  std::string path = place + "/former-" + hex(uid.value) + ".gavel";
  if (auto written = write_whole_file(path, wire::pack(archive)); !written)
    return tl::unexpected<Error>(written.error());
  return path;
}

/// Files that were moved, from and to.
using Moved = std::vector<std::pair<std::string, std::string>>;

void move_back(const Moved& moved) {
  std::error_code ignored;
  for (const auto& [from, to] : moved) fs::rename(to, from, ignored);
}

/// The databases of the former cluster's groups, which node/host/database_machine.hpp names, go to where its archive
/// is: all of them or none.
Result<Moved> keep_databases(const DataDirectory& directory, const std::string& archive) {
  const std::string beside = archive.substr(0, archive.rfind('.')) + ".";
  std::vector<fs::path> files;
  Moved moved;
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(directory.path, error))
    if (entry.path().filename().string().starts_with("group-")) files.push_back(entry.path());
  for (const auto& file : files) {
    const std::string kept = beside + file.filename().string();
    fs::rename(file, kept, error);
    if (error) {
      move_back(moved);
      return fail(file.string() + ": cannot be moved to " + kept + ": " + error.message());
    }
    moved.emplace_back(file.string(), kept);
  }
  return moved;
}

/// Nothing of it is lost: the log goes when its archive is on the disk.
Result<void> leave_cluster(DataDirectory& directory, WallTime now) {
  const auto archive =
      archive_former(directory.path, directory.identity.cluster(), directory.identity.uid(), directory.kept, now);
  if (!archive) return fail(directory.path + ": cannot leave the cluster: " + archive.error().message);
  directory.kept.clear();
  directory.store.reset();
  const auto moved = keep_databases(directory, *archive);
  if (!moved) return fail(directory.path + ": cannot leave the cluster: " + moved.error().message);
  const auto aside = store::set_aside(directory.identity.log_directory());
  if (!aside) {
    move_back(*moved);
    return tl::unexpected<Error>(aside.error());
  }
  for (const auto& [from, to] : *moved)
    if (to.ends_with(".db"))
      directory.notes.push_back("a database of the previous cluster was moved next to the archive: " + to);
  if (auto renewed = give_up_uid(directory); !renewed) return renewed;
  fs::remove_all(*aside);
  fs::remove(directory.path + kCluster);
  directory.cluster = {};
  directory.notes.push_back(
      "this node has left its previous cluster and joins as a new node. Its data is archived in " + *archive +
      "; read it with `gavel auction history --file " + *archive + "`");
  return recover_into(directory, false);
}

/// The directory that went on has the uid: the cluster is not told that its node is gone.
Result<void> leave_to_the_other(DataDirectory& directory, const Settings& settings) {
  const std::string found = directory.path + " was rejected at an earlier start: " + directory.life.overtaken;
  if (settings.bootstrap) return not_a_founder(found);
  if (!settings.rejoin_if_damaged)
    return fail(found +
                "\nThe node cannot safely continue under its uid. Start it on its latest data directory, or with "
                "--if-damaged rejoin: it then moves the stale log aside and joins as a new node.");
  if (auto aside = set_log_aside(directory, found); !aside) return aside;
  const Uid former = directory.identity.uid();
  if (auto renewed = directory.identity.renew(); !renewed) return renewed;
  directory.life = {};
  directory.notes.push_back("this node's new uid is " + hex(directory.identity.uid().value) + ". Uid " +
                            hex(former.value) +
                            " belongs to the newer data directory; if that is gone, the uid stays listed as lost until "
                            "you run `gavel cluster remove`");
  return recover_into(directory, false);
}

}  // namespace

Result<DataDirectory> DataDirectory::open(const Settings& settings, WallTime now, bool leaves_cluster,
                                          bool after_disk_error) {
  if (after_disk_error && settings.durable)
    if (const auto missing = DiskWatch::missing_path(settings.data_directory, {}); !missing.empty())
      return fail(ErrorCode::io, missing + " is missing");
  using IfDamaged = store::NodeIdentity::IfDamaged;
  const bool may_replace = settings.rejoin_if_damaged && !settings.bootstrap;
  auto identity = store::NodeIdentity::open(settings.data_directory, settings.cluster, settings.priority,
                                            may_replace ? IfDamaged::replace : IfDamaged::stop);
  if (!identity) return tl::unexpected<Error>(identity.error());
  DataDirectory out{*std::move(identity), nullptr, {}, {}, {}, {}, {}, settings.data_directory};
  out.is_new = out.identity.starts() == 1 && out.identity.was_replaced().empty();
  if (struct stat place{}; ::geteuid() == 0 && ::stat(out.path.c_str(), &place) == 0 && place.st_uid != 0)
    out.notes.push_back(out.path +
                        " belongs to another user, who will be unable to read the files that root creates; run the "
                        "node as that user (runuser -u NAME), or chown -R the directory afterwards");
  if (auto read = read_retired(out); !read) return tl::unexpected<Error>(read.error());
  read_cluster(out);
  read_life(out);
  if (!out.life.took_part.empty())  // at once: a start that fails is no gap in the record
    if (auto written = write_life(out); !written) return tl::unexpected<Error>(written.error());
  auto opened = !settings.durable            ? open_volatile(out)
                : out.life.overtaken.empty() ? open_durable(out, settings, after_disk_error)
                                             : leave_to_the_other(out, settings);
  const bool leaves = leaves_cluster || (settings.leave_cluster && out.cluster == settings.leave_cluster);
  if (opened && leaves && !out.kept.empty()) opened = leave_cluster(out, now);
  if (opened && out.life.node != out.identity.uid()) out.life = {};
  if (opened) opened = write_life(out);
  if (!opened) {
    out.take_back();
    return tl::unexpected<Error>(opened.error());
  }
  return out;
}

Result<void> DataDirectory::keep_cluster(ClusterId id) const {
  return write_whole_file(path + kCluster, cluster_text(id));
}

Result<void> DataDirectory::keep_life() {
  add_life(life.took_part, identity.incarnation());
  return write_life(*this);
}

Result<void> DataDirectory::keep_verdict(const std::string& why) {
  life.overtaken = why;
  return write_life(*this);
}

Result<void> DataDirectory::keep_committed(std::map<GroupId, Slot> upto) const {
  const auto file = path + "/" + store::kCommittedFile;
  const auto former = store::parse_committed(read_whole_file(file).value_or(Bytes()));
  if (former.node == identity.uid())  // a life that heard no leader knows less
    for (auto& [group, slot] : upto)
      if (const auto known = former.upto.find(group); known != former.upto.end()) slot = std::max(slot, known->second);
  return write_whole_file(file, store::text_of({identity.uid(), std::move(upto)}));
}

void DataDirectory::take_back() {
  if (!is_new) return;
  store.reset();
  std::error_code ignored;
  fs::remove_all(identity.log_directory(), ignored);
  for (const char* file : {kLife, kVolatile, kCluster, kCardFile, "/time"}) fs::remove(path + file, ignored);
  fs::remove(path + "/" + store::kNodeIdFile, ignored);
}

Result<void> DataDirectory::publish(const std::string& json) const { return write_whole_file(card_file(), json); }
std::string DataDirectory::card_file() const { return path + kCardFile; }

}  // namespace gavel::node
