// gavel files: shows, moves, verifies and cleans the file store.
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <map>
#include <mutex>

#include "client/cli/backup/archived_sales.hpp"
#include "client/cli/backup/survey.hpp"
#include "client/cli/commands.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/files/file_client.hpp"
#include "client/files/file_link.hpp"
#include "client/remote/node_answers.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

constexpr std::size_t kFileThreads = 4;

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
  at_once(std::min(count, kFileThreads), [&](std::size_t /*thread*/) {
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

/// Whether a download failed because of the file, and not because of the cluster.
bool is_bad_file(const ClusterError& error) {
  return error.kind == ErrorKind::not_found || error.kind == ErrorKind::internal;
}

files::Setting store_setting(const client::Outcome& outcome) {
  const wire::Decoded<directory::Answer> answer(outcome.body);
  if (const auto* refused = answer.get_if<directory::Refused>();
      refused && refused->refusal == directory::Refusal::malformed)
    fail_with(Exit::rejected,
              "this cluster has no file store, because it runs an older release. Upgrade all its nodes");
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

void verify_store(Context& context) {
  store_setting(context);
  auto used = need(FileClient(context.settings).used());
  std::vector<std::string> unread;
  auto all = ArchivedSales(context.cluster(), survey_nodes(context.cluster())).files_in_use(&unread);
  all.insert(used.begin(), used.end());
  used.assign(all.begin(), all.end());
  std::vector<std::string> problems(used.size());
  for_each_stored(context, "verified", used.size(), [&](FileClient& worker, std::size_t i) -> ClusterResult<void> {
    const auto got = worker.get_any(used[i], [](BytesView /*piece*/, std::uint64_t /*size*/) { return true; });
    if (got || !is_bad_file(got.error())) return got;
    problems[i] = got.error().kind == ErrorKind::not_found ? "missing" : "corrupt";
    return {};
  });
  Row result{{"files", used.size()}, {"missing", Row::array()}, {"corrupt", Row::array()}};
  std::vector<files::Hash> lost;
  for (std::size_t i = 0; i < used.size(); ++i)
    if (!problems[i].empty()) lost.push_back(used[i]);
  std::vector<std::string> users(lost.size());
  if (!lost.empty() && has(need(context.cluster().level()), Feature::stored_archives))
    users = FileClient(context.settings).users_of(lost);
  std::string text;
  for (std::size_t i = 0, next = 0; i < used.size(); ++i) {
    if (problems[i].empty()) continue;
    result[problems[i]].push_back(files::to_hex(used[i]));
    const std::string& user = users[next++];
    if (!user.empty()) result["used_by"][files::to_hex(used[i])] = user;
    const std::string line = problems[i] + ": " + (user.empty() ? files::to_hex(used[i]) : harmless(user)) + "\n";
    if (text.find(line) == std::string::npos) text += line;  // A photograph has several files.
  }
  for (const std::string& sale : unread) {
    result["unchecked_sales"].push_back(sale);
    text += "not checked: the files of the archived sale " + harmless(sale) + ", because their list is unreadable\n";
  }
  const std::size_t bad = result["missing"].size() + result["corrupt"].size();
  context.output().record(
      result, text + "intact: " + std::to_string(used.size() - bad) + " of " + plural(used.size(), "file") + " in use");
  if (bad > 0)
    fail_with(Exit::rejected,
              "restore the files from a backup, or remove those photographs from their lots and add them again. To "
              "render lost documents again, run: gavel ledger pdf --store-missing");
  if (!unread.empty()) fail_with(Exit::no_quorum, "some files were not checked. Run gavel health, then try again");
}

void clean_store(Context& context, bool dry_run) {
  if (store_setting(context).former)
    fail_with(Exit::rejected, "cannot remove files while they are moving; finish with gavel files move");
  FileClient client(context.settings);
  // The list comes first. Every receipt for a file that is old by then has expired, so no group can add a reference
  // to it after used() has looked. A new upload changes the file's time, and the node then keeps the file.
  auto unused = need(client.list());
  const auto used = need(client.used());
  std::erase_if(unused, [&](const auto& entry) { return std::ranges::binary_search(used, entry.hash); });
  ArchivedSales archived(context.cluster(), survey_nodes(context.cluster()));
  if (const auto failures = archived.store_missing(); !failures.empty())
    fail_with(Exit::no_quorum, "cannot tell which files an archived sale uses: " + failures.begin()->second +
                                   ". Run gavel health, then try again");
  const auto of_archives = archived.files_in_use();
  const std::size_t in_use =
      used.size() + std::erase_if(unused, [&](const auto& entry) { return of_archives.contains(entry.hash); });
  std::size_t recent = std::erase_if(unused, [](const auto& entry) { return entry.age < files::kMinAgeToRemove; });
  if (has(need(context.cluster().level()), Feature::stored_archives))
    for_each_stored(context, "checked", unused.size(), [&](FileClient& worker, std::size_t i) {
      return worker.is_removable(unused[i]).map([&](bool removable) {
        if (!removable) unused[i].hash.clear();
      });
    });
  const std::size_t kept = std::erase_if(unused, [](const auto& entry) { return entry.hash.empty(); });

  if (!dry_run && !unused.empty()) {
    confirm(context, "permanently remove " + files_and_size(unused.size(), bytes_of_all(unused)) +
                         " that nothing uses?" +
                         (has(need(context.cluster().level()), Feature::stored_archives)
                              ? ""
                              : " Archived sales lose their photographs"));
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
  command->add_option("--region", choice->region, "Sign S3 requests for this region (default: us-east-1)")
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
