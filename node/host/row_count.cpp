#include "node/host/row_count.hpp"

#include <SQLiteCpp/SQLiteCpp.h>
#include <sqlite3.h>

#include <atomic>
#include <utility>

namespace gavel::host {
namespace {

constexpr std::size_t kRemembered = 8;
constexpr int kWaitForOthers = 1000;  // ms

rows::RowsNow count(const std::string& file, database::PageChecksums& checksums, const RowCount::Read& read,
                    const std::stop_token& stop) {
  rows::RowsNow now;
  try {
    SQLite::Database database(file, SQLite::OPEN_READONLY, kWaitForOthers, checksums.vfs());
    const std::stop_callback interrupt(stop, [&database] { sqlite3_interrupt(database.getHandle()); });
    database.exec("BEGIN");  // Both checksums must come from the same snapshot.
    now = read(database);
    if (now.kept != now.counted) checksums.report("its rows do not match their digest");
  } catch (const SQLite::Exception& error) {
    now.trouble = checksums.corrupt() ? checksums.corruption() : error.what();
  }
  now.done = true;
  return now;
}

}  // namespace

struct RowCount::Running {
  std::uint64_t count = 0;
  rows::RowsNow now;  ///< Only the worker may access it until `done` is set.
  std::atomic<bool> done = false;
};

rows::RowsNow RowCount::ask(const rows::AskRows& ask, const std::string& file,
                            std::shared_ptr<database::PageChecksums> checksums, Read read) {
  if (running_ && running_->done) {
    if (known_.size() >= kRemembered) known_.pop_front();
    known_.emplace_back(running_->count, std::move(running_->now));
    running_.reset();
  }
  for (const auto& [number, now] : known_)
    if (number == ask.count) return now;
  if (running_) return {};
  running_ = std::make_shared<Running>();
  running_->count = ask.count;
  worker_.give([running = running_, file, checksums = std::move(checksums),
                read = std::move(read)](const std::stop_token& stop) {
    running->now = count(file, *checksums, read, stop);
    running->done = true;
  });
  return {};
}

}  // namespace gavel::host
