#include "client/house/serve/journals.hpp"

#include <sqlite3.h>

#include <array>
#include <memory>

#include "client/house/serve/peer_calls.hpp"
#include "common/store/file.hpp"

namespace gavel::serve {
namespace {

constexpr std::array kJournalNames{"simulator", "stripe-test", "stripe-live"};

void save_journal(const fs::path& folder, const std::string& name, const Bytes& contents) {
  fs::create_directories(folder);
  if (contents.empty()) return;
  fs::create_directory(folder / name);
  write_file(journal_file(folder, name), contents);
  or_fail(store::sync_directory(folder));
}

}  // namespace

Bytes snapshot_journal(const fs::path& folder, const std::string& name) {
  const fs::path file = journal_file(folder, name);
  if (std::ranges::count(kJournalNames, name) == 0 || !fs::exists(file) || fs::is_empty(file)) return {};
  sqlite3* database = nullptr;
  // A read-only connection never checkpoints, which only the service may do.
  const int opened = sqlite3_open_v2(file.c_str(), &database, SQLITE_OPEN_READONLY, nullptr);
  const std::unique_ptr<sqlite3, int (*)(sqlite3*)> closer(database, sqlite3_close);
  const auto stop_unless_ok = [](void* /*context*/, int /*columns*/, char** values, char** /*names*/) {
    return std::string_view(values[0]) == "ok" ? 0 : 1;
  };
  const bool intact =
      opened == SQLITE_OK && sqlite3_busy_timeout(database, 3000) == SQLITE_OK &&
      sqlite3_exec(database, "BEGIN; PRAGMA quick_check", stop_unless_ok, nullptr, nullptr) == SQLITE_OK;
  sqlite3_int64 size = 0;
  const std::unique_ptr<void, void (*)(void*)> pages(intact ? sqlite3_serialize(database, "main", &size, 0) : nullptr,
                                                     sqlite3_free);
  if (!pages) fail_with(Exit::internal, file.string() + " is unreadable or corrupt: " + sqlite3_errmsg(database));
  return {static_cast<const char*>(pages.get()), static_cast<std::size_t>(size)};
}

void copy_journals(const fs::path& from, const fs::path& to) {
  for (const char* name : kJournalNames) {
    const fs::path file = journal_file(from, name);
    save_journal(to, name, fs::exists(file) ? read_file(file) : Bytes());
  }
}

void fetch_journals(const House& house, const bus::Address& agent, const fs::path& to, std::uint64_t stopped_for) {
  for (const char* name : kJournalNames) {
    const auto contents = ask_agent(agent, house.cluster_key(), {"journal", name, stopped_for});
    if (!contents) fail_with(Exit::no_quorum, "cannot copy the payment journal yet: " + contents.error().message);
    save_journal(to, name, *contents);
  }
}

}  // namespace gavel::serve
