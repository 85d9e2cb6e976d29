// The page checksums of a real SQLite database that grows, shrinks and is checkpointed in random order.
#include <SQLiteCpp/SQLiteCpp.h>
#include <rapidcheck/catch.h>

#include <array>
#include <catch2/catch.hpp>
#include <filesystem>
#include <memory>

#include "common/database/page_checksums.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::database::checksums_test {
namespace {

constexpr std::uintmax_t kPageBytes = 4096;

enum class Action : std::uint8_t {
  grow,
  remove,
  shrink,
  roll_back,
  checkpoint,
  foreign_checkpoint,
  toggle_reader,
  reopen
};
constexpr std::array kActionNames = {
    "grow", "remove", "shrink", "roll_back", "checkpoint", "foreign_checkpoint", "toggle_reader", "reopen"};

struct Step {
  Action action;
  int amount = 1;  ///< A number of rows. For a checkpoint, an even number also truncates the WAL.
};

std::ostream& operator<<(std::ostream& out, const Step& step) {
  return out << kActionNames.at(static_cast<std::size_t>(step.action)) << ' ' << step.amount;
}

rc::Gen<std::vector<Step>> histories() {
  const auto step = rc::gen::construct<Step>(
      rc::gen::cast<Action>(rc::gen::inRange<std::size_t>(0, kActionNames.size())), rc::gen::inRange(1, 20));
  return rc::gen::scale(0.5, rc::gen::container<std::vector<Step>>(rc::gen::resize(rc::kNominalSize, step)));
}

/// A database with a checked writer. Two connections bypass the checksums, as those of another program do.
class CheckedDatabase {
 public:
  explicit CheckedDatabase(bool secure_delete) : secure_delete_(secure_delete) {
    foreign_.exec("PRAGMA synchronous=OFF; PRAGMA journal_mode=WAL; CREATE TABLE rows (bytes BLOB)");
    reopen();
  }

  void run(Step step) {
    switch (step.action) {
      case Action::grow:
        insert(step.amount);
        break;
      case Action::remove:
      case Action::shrink:
        writer_->exec("DELETE FROM rows WHERE rowid IN (SELECT rowid FROM rows LIMIT " + std::to_string(step.amount) +
                      ")");
        if (step.action == Action::shrink) writer_->exec("VACUUM");
        break;
      case Action::roll_back:
        writer_->exec("BEGIN");
        insert(step.amount);
        writer_->exec("ROLLBACK");
        break;
      case Action::checkpoint:
      case Action::foreign_checkpoint:
        (step.action == Action::checkpoint ? *writer_ : foreign_)
            .exec(step.amount % 2 == 0 ? "PRAGMA wal_checkpoint(TRUNCATE)" : "PRAGMA wal_checkpoint");
        break;
      case Action::toggle_reader:
        reading_ = !reading_;
        reader_.exec(reading_ ? "BEGIN; SELECT count(*) FROM rows" : "COMMIT");
        break;
      case Action::reopen:
        reopen();
        break;
    }
  }

  void end_reader() {
    if (reading_) run({Action::toggle_reader});
  }
  std::uintmax_t file_bytes() const { return std::filesystem::file_size(path_); }
  void truncate(std::uintmax_t bytes) const { std::filesystem::resize_file(path_, bytes); }

  /// Runs one pass of the scrubber, and returns the corruption that has been found.
  std::string scrub() {
    std::uint64_t number = 0;
    while (checksums_->scrub(writer_->getHandle(), number) > 0) ++number;
    return checksums_->corruption();
  }

  /// Has SQLite read every row from the disk, and returns the corruption that has been found.
  std::string read() {
    writer_->tryExec("PRAGMA shrink_memory; SELECT max(bytes) FROM rows");
    return checksums_->corruption();
  }

 private:
  void reopen() {
    writer_.reset();
    checksums_ = std::make_unique<PageChecksums>();
    writer_ = std::make_unique<SQLite::Database>(path_, SQLite::OPEN_READWRITE, 0, checksums_->vfs());
    // The small cache makes transactions write frames before they commit.
    writer_->exec(
        "PRAGMA synchronous=OFF; PRAGMA wal_autocheckpoint=0; PRAGMA cache_size=10; PRAGMA temp_store=MEMORY");
    writer_->exec(secure_delete_ ? "PRAGMA secure_delete=ON" : "PRAGMA secure_delete=OFF");
    checksums_->record(writer_->getHandle());
  }

  void insert(int rows) {
    writer_->exec("WITH RECURSIVE n(i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n WHERE i < " + std::to_string(rows) +
                  ") INSERT INTO rows SELECT randomblob(5000) FROM n");
  }

  bool secure_delete_;
  bool reading_ = false;
  store::Directory directory_;
  std::string path_ = directory_.path() + "/rows.db";
  SQLite::Database foreign_{path_, SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE};
  SQLite::Database reader_{path_, SQLite::OPEN_READONLY};
  std::unique_ptr<PageChecksums> checksums_;
  std::unique_ptr<SQLite::Database> writer_;
};

}  // namespace

TEST_CASE("an intact database is never called corrupt, however it shrinks, grows and is checkpointed") {
  rc::prop("after every step", [](bool secure_delete) {
    CheckedDatabase database(secure_delete);
    for (const Step step : *histories()) {
      database.run(step);
      RC_ASSERT(database.scrub() == std::string());
      RC_ASSERT(database.read() == std::string());
    }
  });
}

TEST_CASE("the scrubber reports a truncated database file, whatever happened to it before") {
  rc::prop("at any length", [](bool secure_delete) {
    CheckedDatabase database(secure_delete);
    for (const Step step : *histories()) database.run(step);
    database.end_reader();
    database.run({*rc::gen::element(Action::checkpoint, Action::foreign_checkpoint)});
    database.run({Action::grow});
    RC_ASSERT(database.scrub() == std::string());
    database.truncate(database.file_bytes() - *rc::gen::inRange<std::uintmax_t>(1, database.file_bytes()));
    RC_ASSERT(database.scrub() != std::string());
  });
}

TEST_CASE("a read reports the loss of a page that was removed and then used again") {
  CheckedDatabase database(true);
  database.run({Action::grow, 10});
  database.run({Action::shrink, 10});
  database.run({Action::grow, 10});
  database.run({GENERATE(Action::checkpoint, Action::foreign_checkpoint)});
  REQUIRE(database.read().empty());
  database.truncate(database.file_bytes() - kPageBytes);
  CHECK_THAT(database.read(), Catch::Contains("has changed on disk"));
}

}  // namespace gavel::database::checksums_test
