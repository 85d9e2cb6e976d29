// gavel files: shows, moves, verifies and cleans the file store.
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <map>
#include <mutex>

#include "client/cli/backup/house/archived_sales.hpp"
#include "client/cli/backup/survey.hpp"
#include "client/cli/commands.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/files/file_client.hpp"
#include "client/house/files/file_link.hpp"
#include "client/house/files/in_flight.hpp"
#include "client/remote/node_answers.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

struct StoreChoice {
  std::string address;
  std::string region;
  std::string node;
  bool take_over = false;
};

std::string files_and_size(std::size_t count, std::uint64_t bytes) {
  const std::uint64_t tenths = (bytes + 50'000) / 100'000;
  return plural(count, "file") + " (" + std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " MB)";
}

std::uint64_t bytes_of_all(const std::vector<files::Entry>& entries) {
  std::uint64_t bytes = 0;
  for (const files::Entry& entry : entries) bytes += entry.size;
  return bytes;
}

/// Runs `work` for each index, on several threads, and shows progress. Stops at the first error.
void for_each_stored(Context& context, const std::string& verb, std::size_t count,
                     const std::function<ClusterResult<void>(FileClient&, std::size_t)>& work) {
  const bool shows_progress = ::isatty(STDERR_FILENO) != 0 && count > 0;
  std::atomic<std::size_t> next = 0;
  std::mutex mutex;
  std::size_t done = 0;
  std::optional<ClusterError> failure;
  at_once(std::min(count, kFilesInFlight), [&](std::size_t /*thread*/) {
    FileClient client(context.settings);
    for (std::size_t i = next++; i < count; i = next++) {
      const auto result = work(client, i);
      const std::lock_guard lock(mutex);
      if (!result && !failure) failure = result.error();
      if (failure) return;
      if (shows_progress) std::cerr << '\r' << verb << ' ' << ++done << " of " << count << std::flush;
    }
  });
  if (shows_progress) std::cerr << "\r\033[K";
  if (failure) fail_with(*failure);
}

files::Setting store_setting(const client::Outcome& outcome) {
  return need(expect<directory::FileStoreNow, directory::Answer>(outcome)).setting;
}

files::Setting store_setting(Context& context) {
  const Bytes question = wire::encode_as<directory::Question>(directory::AskFileStore{});
  return store_setting(context.cluster().connection().query(kDirectoryGroup, question));
}

files::Setting set_store(Context& context, const directory::SetFileStore& command) {
  return store_setting(
      context.cluster().connection().command(kDirectoryGroup, wire::encode_as<directory::Command>(command)));
}

void show_store(Context& context) {
  const files::Setting setting = store_setting(context);
  Row summary{{"location", nullptr}, {"region", nullptr}, {"moving_from", nullptr},
              {"files", 0},          {"bytes", 0},        {"nodes", Row::array()}};
  if (!setting.current)
    return context.output().record(summary,
                                   "the cluster has no files yet. The first upload creates a directory beside "
                                   "the first node's data");
  auto nodes = need(context.cluster().nodes());
  std::ranges::sort(nodes, [](const auto& a, const auto& b) { return counts_before(a.name, b.name); });
  Section table{"nodes", {{"node", "NODE"}, {"readable", "READABLE"}, {"problem", "PROBLEM"}}, {}, ""};
  table.rows.resize(nodes.size());
  at_once(nodes.size(), [&](std::size_t i) {
    std::string problem = "the node is not up";
    if (nodes[i].life == directory::Life::up) {
      const auto reply = FileLink(context.settings, nodes[i].endpoints.client).ask_any_node(files::CheckStore{});
      problem = reply.error ? reply.error->message : "";
      if (const std::string name = "node " + nodes[i].name + ": "; problem.starts_with(name))
        problem.erase(0, name.size());
    }
    table.rows[i] = {{"node", nodes[i].name}, {"readable", problem.empty()}, {"problem", problem}};
  });
  if (interrupted()) fail_with(Exit::interrupted, "");

  summary["location"] = setting.current->address;
  summary["nodes"] = table.rows;
  std::string text = "location: " + harmless(setting.current->address);
  if (setting.current->is_s3()) summary["region"] = setting.current->region;
  if (setting.former) {
    summary["moving_from"] = setting.former->address;
    text += "\nmoving from: " + harmless(setting.former->address) + ". If no move is running, repeat gavel files move";
  }
  const bool readable = std::ranges::any_of(table.rows, [](const Row& row) { return row["readable"] == true; });
  summary["files"] = summary["bytes"] = nullptr;
  if (readable) {
    const auto stored = need(FileClient(context.settings).list());
    summary["files"] = stored.size();
    summary["bytes"] = bytes_of_all(stored);
    text += "\ncontents: " + files_and_size(stored.size(), bytes_of_all(stored));
  }
  context.output().record(summary, text);
  if (context.output().for_people()) context.output().list(table);
  if (!readable) fail_with(Exit::no_quorum, "no node can read the file store. Bids are not affected");
}

files::Location location_of(const StoreChoice& choice) {
  files::Location location{choice.address, choice.region};
  while (location.address.size() > 1 && location.address.ends_with('/')) location.address.pop_back();
  if (location.is_s3() && location.region.empty()) location.region = files::kDefaultRegion;
  if (const auto problem = problem_with(location); !problem.empty()) fail_with(Exit::usage, problem);
  return location;
}

/// Any node can set up a bucket. A directory is set up by one particular node, because each may have its own disk.
files::Location prepare_store(Context& context, const StoreChoice& choice, const files::Location& location) {
  const files::PrepareStore request{location, choice.take_over};
  if (location.is_s3() && choice.node.empty())
    return need(FileLink(context.settings).ask_any_node(request).as<files::Prepared>()).location;
  const auto nodes = need(context.cluster().nodes());
  const auto first =
      std::ranges::min_element(nodes, {}, [](const auto& one) { return std::pair(one.life, one.joined); });
  const auto node = find_node(nodes, choice.node.empty() && first != nodes.end() ? print(first->uid) : choice.node);
  return need(FileLink(context.settings, node.endpoints.client).ask_any_node(request).as<files::Prepared>()).location;
}

void use_store(Context& context, const StoreChoice& choice) {
  const files::Location wanted = location_of(choice);
  const files::Setting before = store_setting(context);
  const files::Location location = prepare_store(context, choice, wanted);
  // A new secret invalidates the receipts for files that are only in the old store.
  set_store(context, {before.revision, location, {}, bus::random_bytes(files::kSecretBytes)});
  context.output().record({{"location", location.address}}, "the file store is now at " + harmless(location.address) +
                                                                ". Check its contents with: gavel files verify");
}

/// The files of the former store that the current one lacks, or of which a clean-up would think that they are older.
std::vector<files::Entry> files_to_copy(FileClient& client) {
  std::map<files::Hash, files::Entry> present;
  for (auto& entry : need(client.list())) present[entry.hash] = entry;
  auto wanted = need(client.list(FileClient::Store::former));
  std::erase_if(wanted, [&](const files::Entry& entry) {
    const auto copy = present.find(entry.hash);
    return copy != present.end() && copy->second.size == entry.size &&
           (entry.age >= files::kMinAgeToRemove || copy->second.age <= entry.age);
  });
  return wanted;
}

void move_store(Context& context, const StoreChoice& choice) {
  const files::Location wanted = location_of(choice);
  files::Setting setting = store_setting(context);
  if (setting.former && setting.current && setting.current->address != wanted.address)
    fail_with(Exit::rejected, "the files are still moving to " + harmless(setting.current->address) +
                                  ". Repeat that move first, or abandon it with gavel files use");
  FileClient client(context.settings);
  if (!setting.former) {
    // This also waits for a restored cluster to adopt its files.
    if (const auto listed = client.list(); !listed && listed.error().kind == ErrorKind::unavailable)
      fail_with(Exit::no_quorum, listed.error().message + ". If the files are lost, switch with gavel files use");
    setting = store_setting(context);
    directory::SetFileStore command{setting.revision, prepare_store(context, choice, wanted)};
    if (!setting.current)
      command.secret = bus::random_bytes(files::kSecretBytes);
    else if (setting.current->id != command.current.id)
      command.former = setting.current;
    else if (setting.current->address != wanted.address)
      fail_with(Exit::rejected,
                harmless(wanted.address) +
                    " is the current store under another address, or a copy of it. If it has all the files, run gavel "
                    "files use. Otherwise, delete its file gavel-store and repeat the move");
    setting = set_store(context, command);
  }

  std::vector<files::Entry> entries;
  std::string text = "the file store is now at " + harmless(wanted.address);
  if (setting.former && setting.current) {
    const bool is_closed = need(client.close_former());
    entries = files_to_copy(client);
    std::atomic<std::size_t> bad = 0;
    for_each_stored(context, "copied", entries.size(), [&](FileClient& worker, std::size_t i) -> ClusterResult<void> {
      Bytes contents;
      const auto append = [&](BytesView piece, std::uint64_t /*size*/) { return contents += piece, true; };
      const auto got = worker.get_any(entries[i].hash, append, FileClient::Store::former);
      if (got) return worker.restore(contents);
      if (!is_bad_file(got.error())) return got;
      const char* problem = got.error().kind == ErrorKind::not_found ? "missing" : "corrupt";
      std::cerr << "gavel: cannot copy file " + files::to_hex(entries[i].hash) + ": it is " + problem + "\n";
      ++bad;
      return {};
    });
    if (bad > 0)
      fail_with(Exit::rejected, plural(bad, "file") +
                                    " could not be copied. To finish the move without them, run: "
                                    "gavel files use " +
                                    harmless(wanted.address));
    set_store(context, {setting.revision, *setting.current});
    text = "copied " + files_and_size(entries.size(), bytes_of_all(entries)) + "; " + text;
    if (is_closed && !(wanted.address + "/").starts_with(setting.former->address + "/"))
      text += "\nIf gavel files verify succeeds, you can delete " + harmless(setting.former->address);
  }
  context.output().record({{"location", wanted.address}, {"copied", entries.size()}, {"bytes", bytes_of_all(entries)}},
                          text);
}

struct DamagedFile {
  files::Hash hash;
  std::string problem;  ///< "missing" or "corrupt"
  std::string user = {};
};

/// The lists omit what is given up.
struct StoreDamage {
  std::size_t needed = 0;
  std::size_t intact = 0;
  std::vector<DamagedFile> damaged;
  std::vector<directory::Sale> lost_sales;
  std::vector<std::string> unchecked_sales;
  std::vector<std::string> given_up;
};

StoreDamage find_store_damage(Context& context) {
  store_setting(context);
  const auto used = need(FileClient(context.settings).used());
  StoreReader reader(context.settings);
  ArchivedSales archived(context.cluster(), survey_nodes(context.cluster()), reader);
  const NeededFiles needed = archived.needed_with(used);
  const std::vector<files::Hash> hashes(needed.hashes.begin(), needed.hashes.end());
  std::vector<std::string> problems(hashes.size());
  for_each_stored(context, "verified", hashes.size(), [&](FileClient& worker, std::size_t i) -> ClusterResult<void> {
    const auto got = worker.get_any(hashes[i], [](BytesView /*piece*/, std::uint64_t /*size*/) { return true; });
    if (got || !is_bad_file(got.error())) return got;
    problems[i] = got.error().kind == ErrorKind::not_found ? "missing" : "corrupt";
    return {};
  });
  StoreDamage damage;
  damage.needed = hashes.size();
  std::vector<files::Hash> lost;
  for (std::size_t i = 0; i < hashes.size(); ++i) {
    if (problems[i].empty())
      ++damage.intact;
    else if (is_given_up(reader, hashes[i]))
      damage.given_up.push_back(files::to_hex(hashes[i]));
    else
      damage.damaged.push_back({lost.emplace_back(hashes[i]), problems[i]});
  }
  if (!lost.empty()) {
    const auto users = FileClient(context.settings).users_of(lost);
    for (std::size_t i = 0; i < lost.size(); ++i) damage.damaged[i].user = users[i];
  }
  for (const directory::Sale& sale : archived.lost())
    is_given_up(reader, sale) ? damage.given_up.push_back(sale.id) : damage.lost_sales.push_back(sale);
  for (const directory::StoredArchive& archive : needed.unlisted)
    if (!is_given_up(reader, archive.file_list)) damage.unchecked_sales.push_back(archive.sale);
  return damage;
}

std::string describe_store_damage(const StoreDamage& damage) {
  std::string text;
  for (const DamagedFile& file : damage.damaged) {
    const std::string line =
        file.problem + ": " + (file.user.empty() ? files::to_hex(file.hash) : harmless(file.user)) + "\n";
    if (text.find(line) == std::string::npos) text += line;  // A photograph has several files.
  }
  for (const directory::Sale& sale : damage.lost_sales)
    text += "missing: the archived sale " + harmless(sale.id) + "\n";
  return text;
}

void verify_store(Context& context) {
  const StoreDamage damage = find_store_damage(context);
  Row result{{"files", damage.needed}, {"missing", Row::array()}, {"corrupt", Row::array()}};
  for (const DamagedFile& file : damage.damaged) {
    result[file.problem].push_back(files::to_hex(file.hash));
    if (!file.user.empty()) result["used_by"][files::to_hex(file.hash)] = file.user;
  }
  for (const directory::Sale& sale : damage.lost_sales) result["missing_sales"].push_back(sale.id);
  std::string text = describe_store_damage(damage);
  for (const std::string& sale : damage.unchecked_sales) {
    result["unchecked_sales"].push_back(sale);
    text += "not checked: the files of the archived sale " + harmless(sale) + ", because their list is unreadable\n";
  }
  if (!damage.given_up.empty()) {
    result["given_up"] = damage.given_up;
    text += "given up: " + plural(damage.given_up.size(), "file") + "\n";
  }
  context.output().record(
      result, text + "intact: " + std::to_string(damage.intact) + " of " + plural(damage.needed, "file") + " in use");
  if (!damage.damaged.empty())
    fail_with(Exit::rejected,
              "restore the files from a backup, or remove those photographs from their lots and add them again. To "
              "render lost documents again, run: gavel ledger pdf --store-missing\n"
              "To repair a house from its backups, run: gavel serve DIR --back-up --verify-files\n"
              "If no copy is left anywhere, run: gavel files give-up");
  if (!damage.lost_sales.empty()) fail_with(Exit::rejected, advice_on_lost_archive(damage.lost_sales.front().id));
  if (!damage.unchecked_sales.empty())
    fail_with(Exit::no_quorum, "some files were not checked. Run gavel health, then try again");
}

void give_up_files(Context& context, const std::vector<std::string>& names) {
  StoreDamage damage = find_store_damage(context);
  const auto is_left_out = [&names](const std::string& name) {
    return !names.empty() && std::ranges::count(names, name) == 0;
  };
  std::erase_if(damage.damaged, [&](const DamagedFile& file) { return is_left_out(files::to_hex(file.hash)); });
  std::erase_if(damage.lost_sales, [&](const directory::Sale& sale) { return is_left_out(sale.id); });
  std::map<std::string, Bytes> waivers;
  for (const DamagedFile& file : damage.damaged) waivers[files::to_hex(file.hash)] = waiver_for(file.hash);
  for (const directory::Sale& sale : damage.lost_sales) waivers[sale.id] = waiver_for(sale);
  for (const std::string& name : names)
    if (!waivers.contains(name) && std::ranges::count(damage.given_up, name) == 0)
      fail_with(Exit::not_found, "cannot give up " + harmless(name) +
                                     ": it is not a lost file or sale. To list those, run: gavel files verify -o json");
  Row result{{"given_up", Row::array()}};
  if (waivers.empty()) return context.output().record(result, "there is nothing to give up");
  std::cerr << describe_store_damage(damage);
  confirm(context, "count backups as complete without " + plural(waivers.size(), "lost file") + "?");
  FileClient client(context.settings);
  for (const auto& [name, waiver] : waivers) {
    need(client.restore(waiver));
    result["given_up"].push_back(name);
  }
  context.output().record(result,
                          "gave up " + plural(waivers.size(), "file") + ", and deleted nothing. Take a backup now");
}

/// Fails unless it is certain which files every sale needs.
std::set<files::Hash> files_to_keep(Context& context, const std::vector<files::Entry>& stored) {
  const auto used = need(FileClient(context.settings).used());
  StoreReader reader(context.settings);
  ArchivedSales archived(context.cluster(), survey_nodes(context.cluster()), reader);
  if (const auto failures = archived.store_missing(); !failures.empty())
    fail_with(Exit::no_quorum, "cannot tell which files an archived sale uses: " + failures.begin()->second +
                                   ". Run gavel health, then try again");
  const NeededFiles needed = archived.needed_with(used);
  std::vector<std::string> unreadable = archived.unreadable();
  for (const directory::StoredArchive& archive : needed.unlisted) unreadable.push_back(archive.sale);
  if (!unreadable.empty())
    fail_with(Exit::no_quorum, "removed nothing, because the archived sale " + harmless(unreadable.front()) +
                                   " is unreadable and may need any file. Run: gavel files verify");
  std::set<files::Hash> kept = needed.hashes;
  // A waiver stays for as long as its file is lost.
  for (const files::Hash& hash : needed.hashes)
    if (auto waiver = hash_of_file(waiver_for(hash));
        std::ranges::binary_search(stored, waiver, {}, &files::Entry::hash) && !reader.read(hash))
      kept.insert(std::move(waiver));
  return kept;
}

void clean_store(Context& context, bool dry_run) {
  if (store_setting(context).former)
    fail_with(Exit::rejected, "cannot remove files while they are moving; finish with gavel files move");
  FileClient client(context.settings);
  // The list comes first. Every receipt for a file that is old by then has expired, so no group can add a reference
  // to it after used() has looked. A new upload changes the file's time, and the node then keeps the file.
  auto unused = need(client.list());
  const auto needed = files_to_keep(context, unused);
  const std::size_t in_use = needed.size();
  std::erase_if(unused, [&](const auto& entry) { return needed.contains(entry.hash); });
  std::size_t recent = std::erase_if(unused, [](const auto& entry) { return entry.age < files::kMinAgeToRemove; });
  for_each_stored(context, "checked", unused.size(), [&](FileClient& worker, std::size_t i) {
    return worker.is_removable(unused[i]).map([&](bool removable) {
      if (!removable) unused[i].hash.clear();
    });
  });
  const std::size_t kept = std::erase_if(unused, [](const auto& entry) { return entry.hash.empty(); });

  if (!dry_run && !unused.empty()) {
    confirm(context,
            "permanently remove " + files_and_size(unused.size(), bytes_of_all(unused)) + " that nothing uses?");
    for_each_stored(context, "removed", unused.size(), [&](FileClient& worker, std::size_t i) -> ClusterResult<void> {
      const auto removed = worker.remove(unused[i]);
      if (!removed) return fail(removed.error());
      if (!*removed) unused[i].hash.clear();
      return {};
    });
    recent += std::erase_if(unused, [](const auto& entry) { return entry.hash.empty(); });
  }
  context.output().record(
      {{"removed", unused.size()},
       {"bytes", bytes_of_all(unused)},
       {"in_use", in_use},
       {"recent", recent},
       {"protected", kept},
       {"dry_run", dry_run}},
      (dry_run ? "would remove " : "removed ") + files_and_size(unused.size(), bytes_of_all(unused)) + "; " +
          std::to_string(in_use) + " in use" +
          (kept == 0 ? "" : ", " + std::to_string(kept) + " kept as documents or files of an earlier cluster") +
          (recent == 0 ? "" : ", " + std::to_string(recent) + " unused but uploaded within the last hour"));
}

void add_location_command(args::Command& noun, Context& context, const char* name, const char* help,
                          void (*work)(Context&, const StoreChoice&)) {
  auto* command = noun.add_subcommand(name, help);
  auto* choice = noun.keep<StoreChoice>();
  command->add_option("LOCATION", choice->address, "Use this absolute directory, or https://HOST/BUCKET[/PREFIX]")
      ->required();
  command
      ->add_option("--region", choice->region,
                   "Sign S3 requests for this region (default: the node's setting for this bucket, or us-east-1)")
      ->type_name("NAME");
  command->add_option("--on", choice->node, "Set up the store from this node (default: the first node)")
      ->type_name("NODE");
  command->add_flag("--take-over", choice->take_over, "Accept a store that another cluster has set up");
  command->callback(context.deferred([&context, choice, work] { work(context, *choice); }));
}

}  // namespace

void add_files_commands(args::Command& app, Context& context) {
  auto* noun = app.add_subcommand("files",
                                  "Manage the file store for photographs\n\n"
                                  "Examples:\n"
                                  "  gavel files status\n"
                                  "  gavel files move https://s3.example.com/photos\n"
                                  "  gavel files clean");
  noun->require_subcommand(1);
  noun->add_subcommand("status",
                       "Show where the files are, and which nodes can read them\n\n"
                       "Examples:\n"
                       "  gavel files status")
      ->callback(context.deferred([&context] { show_store(context); }));
  add_location_command(*noun, context, "move",
                       "Copy the files to another location, and use it from now on\n\n"
                       "Examples:\n"
                       "  gavel files move https://s3.example.com/photos\n"
                       "  gavel files move /srv/photos --on n2\n\n"
                       "Photographs stay available. If the move is interrupted, run it again.",
                       move_store);
  add_location_command(*noun, context, "use",
                       "Switch to another location without copying the files\n\n"
                       "Examples:\n"
                       "  gavel files use https://s3.example.com/photos --take-over\n\n"
                       "Use this if the files are already there, or if the old store is lost.",
                       use_store);
  noun->add_subcommand("verify",
                       "Read every file in use, and check it against its hash\n\n"
                       "Examples:\n"
                       "  gavel files verify")
      ->callback(context.deferred([&context] { verify_store(context); }));
  auto* give_up =
      noun->add_subcommand("give-up",
                           "Accept the loss of files that have no copy left\n\n"
                           "Examples:\n"
                           "  gavel files give-up\n"
                           "  gavel files give-up winter --yes\n\n"
                           "Backups then count as complete without these files. Nothing is deleted, and you\n"
                           "can still restore a copy that you find later.");
  auto* names = app.keep<std::vector<std::string>>();
  give_up->add_option("NAME", *names, "Give up only these hashes or archived sales (default: all that are lost)");
  give_up->callback(context.deferred([&context, names] { give_up_files(context, *names); }));
  auto* clean = noun->add_subcommand("clean",
                                     "Remove the files that nothing uses\n\n"
                                     "Examples:\n"
                                     "  gavel files clean --dry-run\n"
                                     "  gavel files clean --yes\n\n"
                                     "Files that were uploaded within the last hour are kept.");
  auto* dry_run = app.keep<bool>();
  clean->add_flag("--dry-run", *dry_run, "Show what would be removed, and remove nothing");
  clean->callback(context.deferred([&context, dry_run] { clean_store(context, *dry_run); }));
}

}  // namespace gavel::cli
