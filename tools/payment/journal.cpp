#include "tools/payment/journal.hpp"

#include <SQLiteCpp/SQLiteCpp.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <string_view>
#include <utility>

#include "client/print/times.hpp"
#include "common/base/check.hpp"

namespace gavel::payment {
namespace {

/// Of the file: a program refuses what a later one wrote.
constexpr int kFormat = 1;
/// How long somebody else may keep the file to themselves.
constexpr int kPatienceMs = 5'000;

constexpr const char* kTable =
    "CREATE TABLE IF NOT EXISTS charges ("
    "key TEXT PRIMARY KEY, state TEXT NOT NULL, payer TEXT, minor INTEGER, currency TEXT, charged TEXT, undone TEXT"
    ") WITHOUT ROWID";

constexpr std::array<std::string_view, 3> kStates{"approved", "declined", "undone"};

std::string name_of(State state) { return std::string(kStates[static_cast<std::size_t>(state)]); }

State state_of(const std::string& name) {
  for (std::size_t i = 0; i < kStates.size(); ++i)
    if (kStates[i] == name) return static_cast<State>(i);
  throw SQLite::Exception("invalid charge state '" + name + "'");
}

Money money_of(std::int64_t minor, const std::string& code) {
  const auto currency = Currency::parse(code);
  if (!currency) throw SQLite::Exception(currency.error().message);
  return {minor, *currency};
}

}  // namespace

/// Makes this connection the journal's only writer. Its automatic checkpoints then run between its own commits, which
/// rules out SQLite's WAL-reset bug (common/database/state_database.cpp).
class WriterLock {
 public:
  explicit WriterLock(const std::string& path) : fd_(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600)) {
    if (fd_ >= 0 && ::flock(fd_, LOCK_EX | LOCK_NB) == 0) return;
    const int error = errno;
    if (fd_ >= 0) ::close(fd_);
    throw SQLite::Exception(error == EWOULDBLOCK ? "another gavel-payment is using it; stop it or change --data-dir"
                                                 : "cannot lock " + path + ": " + std::strerror(error));
  }
  ~WriterLock() { ::close(fd_); }
  WriterLock(const WriterLock&) = delete;
  WriterLock& operator=(const WriterLock&) = delete;

 private:
  int fd_;
};

struct Journal::Open {
  explicit Open(const std::string& path)
      : file(path), lock(path + ".lock"), database(path, SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE, kPatienceMs) {
    const int format = database.execAndGet("PRAGMA user_version").getInt();
    if (format > kFormat)
      throw SQLite::Exception("a newer version of gavel-payment wrote this file; upgrade gavel-payment");
    database.exec("PRAGMA journal_mode = WAL");
    database.exec("PRAGMA synchronous = FULL");  // what is committed is on the disk
    database.exec(kTable);
    if (format != kFormat) database.exec("PRAGMA user_version = " + std::to_string(kFormat));
    find.emplace(database, "SELECT state, payer, minor, currency FROM charges WHERE key = ?");
    add.emplace(
        database,
        "INSERT INTO charges (key, state, payer, minor, currency, charged, undone) VALUES (?, ?, ?, ?, ?, ?, ?)");
    undo.emplace(database, "UPDATE charges SET state = 'undone', undone = ? WHERE key = ? AND state = 'approved'");
  }

  std::string file;
  WriterLock lock;
  SQLite::Database database;
  std::optional<SQLite::Statement> find, add, undo;
};

Journal::Journal(std::unique_ptr<Open> open) : open_(std::move(open)) {}
Journal::~Journal() = default;

Result<std::unique_ptr<Journal>> Journal::open(const std::string& file) {
  try {
    return std::unique_ptr<Journal>(new Journal(std::make_unique<Open>(file)));
  } catch (const SQLite::Exception& error) {
    return fail(file + ": cannot open the journal: " + error.what());
  }
}

Result<void> Journal::together(const std::function<void()>& work) {
  try {
    SQLite::Transaction transaction(open_->database, SQLite::TransactionBehavior::IMMEDIATE);
    work();
    transaction.commit();
    return {};
  } catch (const SQLite::Exception& error) {
    return fail("cannot read or write " + open_->file + ": " + error.what());
  }
}

std::optional<Entry> Journal::find(const std::string& key) {
  auto& row = *open_->find;
  row.reset();
  row.bind(1, key);
  if (!row.executeStep()) return {};
  Entry entry{key, state_of(row.getColumn(0).getString()), {}, {}};
  if (!row.isColumnNull(2)) {
    entry.payer = row.getColumn(1).getString();
    entry.amount = money_of(row.getColumn(2).getInt64(), row.getColumn(3).getString());
  }
  row.reset();
  return entry;
}

void Journal::add(const Entry& entry, WallTime now) {
  auto& row = *open_->add;
  row.reset();
  row.clearBindings();  // what is not bound is null
  row.bind(1, entry.key);
  row.bind(2, name_of(entry.state));
  if (entry.amount) {
    row.bind(3, entry.payer);
    row.bind(4, entry.amount->minor);
    row.bind(5, std::string(entry.amount->currency.code()));
  }
  row.bind(entry.state == State::undone ? 7 : 6, cli::iso(now));
  row.exec();
  row.reset();
}

void Journal::undo(const std::string& key, WallTime now) {
  auto& row = *open_->undo;
  row.reset();
  row.bind(1, cli::iso(now));
  row.bind(2, key);
  const int changed = row.exec();
  row.reset();
  GAVEL_CHECK(changed == 1, "only an approved charge is undone");
}

}  // namespace gavel::payment
