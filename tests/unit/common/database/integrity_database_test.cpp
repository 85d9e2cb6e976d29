// Flips bits in the shop's real database, and compares every response with that of an intact replica.
#include <catch2/catch.hpp>

#include "common/order/applier.hpp"
#include "common/wire/shop/products.hpp"
#include "node/core/database_check.hpp"
#include "node/core/services.hpp"
#include "node/host/database_machine.hpp"
#include "node/host/integrity_watch.hpp"
#include "node/host/node_setup.hpp"
#include "tests/unit/common/store/integrity_support.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::integrity {
namespace {

namespace fs = std::filesystem;
using Catch::Matchers::StartsWith;

constexpr std::uint64_t kItems = 40;
constexpr std::uint64_t kCommands = kItems + 10;

shop::Caller caller(const std::string& name) {
  shop::Caller by;
  by.account = name;
  return by;
}

/// The command at a log index: first items of three sellers, then purchases.
Bytes command_at(std::uint64_t slot) {
  const Money price{250, Currency::parse("EUR").value()};
  const auto number = std::to_string(slot);
  if (slot > kItems)
    return wire::encode_any(
        products::Command(products::Buy{caller("bea"), "key-of-purchase-" + number, {{slot - kItems, 1, price}}}));
  return wire::encode_any(products::Command(products::RegisterItem{
      caller("seller-" + std::to_string(slot % 3)), "Lamp " + number, "Lamps", {"lamp", "w" + number}, {}, price, 5}));
}

/// These read every table and every index of the products.
std::vector<Bytes> questions() {
  std::vector<products::Question> all{products::AskPurchases{caller("bea")}, products::AskDue{},
                                      products::AskCategories{}};
  for (std::uint64_t slot = 1; slot <= kCommands; ++slot) {
    const auto number = std::to_string(slot);
    if (slot > kItems) all.emplace_back(products::AskPurchase{caller("bea"), "key-of-purchase-" + number});
    if (slot % 8 == 0) all.emplace_back(products::Search{"Lamps", {"lamp", "w" + number}, {}});
    if (slot > 3) continue;
    all.emplace_back(products::AskItemsOf{"seller-" + std::to_string(slot % 3)});
    all.emplace_back(products::AskSales{caller("seller-" + std::to_string(slot % 3))});
  }
  std::vector<Bytes> encoded;
  for (const auto& question : all) encoded.push_back(wire::encode_any(question));
  return encoded;
}

struct Products {
  explicit Products(const std::string& directory, Duration scrub_interval = {})
      : machine(host::all_services().blank(ServiceKind::products, {GroupId{6}, directory, scrub_interval})) {}

  database::StateDatabase& state() const { return dynamic_cast<database::StateDatabase&>(*machine->file()); }
  std::string path() const { return state().condition().path; }
  Result<void> open(const Bytes& place = wire::encode(database::Place{})) const { return machine->restore(place); }
  Bytes place() const { return *machine->snapshot().joined(); }
  /// Returns the replies.
  std::vector<Bytes> apply(std::uint64_t first, std::uint64_t last) const {
    std::vector<Bytes> replies;
    for (auto slot = first; slot <= last; ++slot) {
      Events events;
      replies.push_back(
          machine->apply({Slot{slot}, WallTime{1'000'000}, SessionId{1}, {slot}}, command_at(slot), events));
    }
    machine->write_out();
    return replies;
  }
  /// Reads from the disk instead of SQLite's cache.
  std::vector<Bytes> answers() const {
    static const auto kQuestions = questions();
    state().connection()->exec("PRAGMA shrink_memory");
    std::vector<Bytes> all;
    for (const auto& question : kQuestions) all.push_back(machine->query(question));
    return all;
  }
  void checkpoint() const {
    state().keep();
    wait_until([this] { return state().kept(); });
  }
  /// Empty if the replica refuses to hand out a copy.
  Bytes copy() const {
    const auto copy = state().copy();
    if (copy) wait_until([&] { return copy->failed() || copy->extent(); });
    const auto extent = copy ? copy->extent() : std::nullopt;
    return extent ? copy->read(0, extent->size) : Bytes();
  }
  wire::SnapshotRecord snapshot() const { return order::genesis({}, *machine); }

  std::unique_ptr<host::ServiceMachine> machine;
};

/// An intact replica whose last ten commands are still in the log.
struct Reference {
  Reference() {
    const store::Directory directory;
    const Products products(directory.path());
    REQUIRE(products.open());
    products.apply(1, kItems);
    log_start = products.place();
    replies = products.apply(kItems + 1, kCommands);
    REQUIRE(std::holds_alternative<products::PurchaseNow>(wire::decode_any<products::Reply>(replies.back()).value()));
    answers = products.answers();
    snapshot = products.snapshot();
    file = products.copy();
    REQUIRE_FALSE(file.empty());
  }

  Bytes log_start;
  std::vector<Bytes> replies;
  std::vector<Bytes> answers;
  wire::SnapshotRecord snapshot;
  Bytes file;
};

const Reference& reference() {
  static const Reference kReference;
  return kReference;
}

/// Most of a small database is empty space, so this picks a byte that is in use.
std::uint64_t used_byte(const Bytes& file, Random& random) {
  for (;;)
    if (const auto offset = below(random, file.size()); file[offset] != 0) return offset;
}

void check_right_or_refused(const Products& products) {
  const auto answers = products.answers();
  for (std::size_t i = 0; i < answers.size(); ++i)
    if (answers[i] != reference().answers[i] && (!answers[i].empty() || products.machine->has_state()))
      FAIL("the response to question " << i << " is wrong");
}

}  // namespace

TEST_CASE("a database with a flipped bit is refused at startup, or gives only right responses") {
  int refused = 0;
  for (std::uint64_t seed = 1; seed <= 400; ++seed) {
    INFO("seed " << seed);
    Random random(seed);
    const store::Directory directory;
    const auto path = directory.path() + "/group-6.1.db";
    store::write_file(path, reference().file);
    flip(path, seed % 10 == 0 ? below(random, 100) : used_byte(reference().file, random), random);
    const Products products(directory.path());
    if (!products.open(reference().log_start)) {
      ++refused;
      continue;
    }
    CHECK((products.apply(kItems + 1, kCommands) == reference().replies));
    check_right_or_refused(products);
  }
  CHECK(refused > 250);
}

TEST_CASE("a bit that flips while the replica runs never reaches a response or a copy") {
  int failed = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    INFO("seed " << seed);
    Random random(seed);
    const store::Directory directory;
    const Products products(directory.path());
    REQUIRE(products.open());
    products.apply(1, kCommands);
    const bool in_wal = seed % 2 == 0;
    if (!in_wal) products.checkpoint();
    const auto path = products.path() + (in_wal ? "-wal" : "");
    flip(path, used_byte(store::read_file(path), random), random);
    if (seed % 4 < 2) check_right_or_refused(products);
    if (const auto copy = products.copy(); copy.empty()) {
      CHECK_FALSE(products.machine->has_state());
      CHECK_THAT(products.state().corruption(), StartsWith(products.path()));
      ++failed;
    } else {
      store::write_file(directory.path() + "/copy", copy);
      CHECK(host::check_database(reference().snapshot, directory.path() + "/copy"));
    }
  }
  CHECK(failed > 20);
}

TEST_CASE("scrubbing finds a flipped bit in a page that no request reads") {
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    INFO("seed " << seed);
    Random random(seed);
    const store::Directory directory;
    const Products products(directory.path(), 1ms);
    REQUIRE(products.open());
    products.apply(1, kCommands);
    if (seed % 4 == 0) {
      SQLite::Database(products.path(), SQLite::OPEN_READWRITE)
          .exec("SELECT * FROM items; PRAGMA wal_checkpoint(TRUNCATE)");
    } else {
      products.checkpoint();
      products.apply(kCommands + 1, kCommands + 1);
    }
    wait_until([&] { return products.state().condition().scrubbed_bytes > 2 * reference().file.size(); });
    REQUIRE(products.machine->has_state());
    if (seed % 2 == 0)
      flip(products.path(), below(random, fs::file_size(products.path())), random);
    else  // The page in the first frame follows the headers of the file and of the frame.
      flip(products.path() + "-wal", 32 + 24 + below(random, 4096), random);
    wait_until([&] { return !products.machine->has_state(); });
  }
}

TEST_CASE("scrubbing reports nothing while commits and checkpoints rewrite the files") {
  const store::Directory directory;
  const Products products(directory.path(), 1us);
  REQUIRE(products.open());
  for (std::uint64_t slot = 1; slot <= 300; ++slot) {
    products.apply(slot, slot);
    if (slot % 3 == 0) products.checkpoint();
  }
  wait_until([&] { return products.state().condition().scrubbed_bytes > 0; });
  CHECK(products.state().corruption().empty());
}

TEST_CASE("another program may read and checkpoint a running replica's database, but a write stops the replica") {
  const store::Directory directory;
  const Products products(directory.path());
  REQUIRE(products.open());
  SQLite::Database other(products.path(), SQLite::OPEN_READWRITE);
  for (std::uint64_t slot = 1; slot <= kCommands; ++slot) {
    products.apply(slot, slot);
    REQUIRE(other.execAndGet("SELECT count(*) FROM items").getInt64() ==
            static_cast<std::int64_t>(std::min(slot, kItems)));
    if (slot % 5 == 0) other.exec(slot % 10 == 0 ? "PRAGMA wal_checkpoint(TRUNCATE)" : "PRAGMA wal_checkpoint");
    products.answers();
  }
  CHECK(products.answers() == reference().answers);
  other.exec("UPDATE items SET price = 1");
  check_right_or_refused(products);
  CHECK_FALSE(products.machine->has_state());
}

TEST_CASE("a corrupt database is rebuilt from the log if the log is complete, and that is reported") {
  const store::Directory directory;
  auto file = reference().file;
  file[file.rfind("Lamp 17")] = 'R';
  store::write_file(directory.path() + "/group-6.1.db", file);
  const Products products(directory.path());
  REQUIRE(products.open());
  CHECK_THAT(products.state().condition().rebuilt_because,
             StartsWith("database " + directory.path() + "/group-6.1.db is corrupt: "));
  products.apply(1, kCommands);
  CHECK(products.answers() == reference().answers);
}

TEST_CASE("a copy is rejected by a replica and by a backup check if a row, an index or a response is corrupt") {
  const auto* const change = GENERATE(
      "", "UPDATE items SET price = 251 WHERE id = 7", "UPDATE gavel_answers SET reply = x'00' WHERE slot = 45",
      "UPDATE gavel_place SET slot = 49",
      "PRAGMA writable_schema=ON; UPDATE sqlite_schema SET sql = replace(sql, '(seller', '(name') WHERE name = "
      "'items_by_seller'");
  INFO(change);
  const store::Directory directory;
  const auto path = directory.path() + "/copy";
  store::write_file(path, reference().file);
  SQLite::Database(path, SQLite::OPEN_READWRITE).exec(change);
  const auto bytes = store::read_file(path);
  const bool intact = *change == '\0';

  const auto checked = host::check_database(reference().snapshot, path);
  CHECK((intact ? checked.has_value() : !checked && checked.error().code == ErrorCode::corrupt));
  CHECK(store::read_files(directory.path()) == store::Files{{"copy", bytes}});

  const Products receiver(directory.path());
  receiver.state().receive(0, bytes);
  wait_until([&] { return receiver.state().received().has_value(); });
  CHECK((receiver.state().received() != Digest{}) == intact);
}

TEST_CASE("a corrupt record header in an index is found, although SQLite's integrity check can overlook it") {
  const store::Directory directory;
  const auto path = directory.path() + "/copy";
  auto file = reference().file;
  store::write_file(path, file);
  const auto page = SQLite::Database(path, SQLite::OPEN_READWRITE)
                        .execAndGet("SELECT rootpage FROM sqlite_schema WHERE name = 'purchases_under_way'")
                        .getUInt();
  // The entry of purchase 7 consists of its size, the size of its header, its type and its value.
  const auto entry = file.find("\x03\x02\x01\x07", std::size_t{page - 1} * 4096);
  REQUIRE(entry < std::size_t{page} * 4096);
  file[entry + 1] = '\x82';
  store::write_file(path, file);
  const auto checked = host::check_database(reference().snapshot, path);
  REQUIRE_FALSE(checked);
  CHECK(checked.error().code == ErrorCode::corrupt);
}

TEST_CASE("a backup check rejects an intact copy of another log position, and does not blame a missing file") {
  const store::Directory directory;
  const Products products(directory.path());
  REQUIRE(products.open());
  products.apply(1, kItems);
  const auto path = directory.path() + "/copy";
  CHECK(host::check_database(reference().snapshot, path).error().code == ErrorCode::io);
  store::write_file(path, products.copy());
  CHECK(host::check_database(products.snapshot(), path));
  CHECK(host::check_database(reference().snapshot, path).error().code == ErrorCode::corrupt);
}

TEST_CASE("a reader that makes the write-ahead log grow is reported, and the file shrinks when it leaves") {
  const bool writes_continue = GENERATE(false, true);
  const store::Directory directory;
  database::StateDatabase state(directory.path(), "blobs", {.reader_patience = 10ms});
  REQUIRE(state.open({}));
  state.connection()->exec("CREATE TABLE blobs (bytes BLOB); INSERT INTO blobs VALUES (x'')");
  std::uint64_t slot = 0;
  const auto write = [&](std::size_t bytes) {
    state.repeat(Slot{++slot});
    state.begin();
    state.connection()->exec("UPDATE blobs SET bytes = randomblob(" + std::to_string(bytes) + ")");
    state.note(Slot{slot}, {});
    state.settle();
  };
  const auto wal = state.condition().path + "-wal";
  {
    SQLite::Database reader(state.condition().path, SQLite::OPEN_READONLY);
    reader.exec("BEGIN; SELECT count(*) FROM blobs");
    while (fs::file_size(wal) < (64U << 20U)) write(1U << 20U);
    wait_until([&] { return state.settle(), state.condition().wal_blocked; });
    CHECK(state.condition().wal_bytes == fs::file_size(wal));
  }
  wait_until([&] {
    writes_continue ? write(10) : state.settle();
    return fs::file_size(wal) <= (40U << 20U);
  });
  CHECK_FALSE(state.condition().wal_blocked);
  CHECK(state.condition().wal_bytes == fs::file_size(wal));
  write(10);
  REQUIRE_FALSE(state.failed());
  CHECK(state.open(state.place()));
}

TEST_CASE("a node raises an alarm while a reader blocks a write-ahead log, and clears it afterwards") {
  const store::Directory directory;
  const host::NodeSetup setup;
  host::Counters counters;
  host::Replicas replicas{setup, counters};
  host::IntegrityWatch watch{setup, replicas, counters, [](GroupId /*group*/) { return "shop/products"; }};
  host::NodeEffects effects;
  Products products(directory.path());
  auto& state = products.state();
  replicas.found({}, GroupId{6}, {{Uid{1}}, {}}, kLevel, std::move(products.machine), effects);
  std::vector<wire::Alarm> alarms;
  const auto has_alarm = [&] {
    std::this_thread::sleep_for(20ms);
    state.settle();
    watch.run({}, effects);
    alarms.clear();
    watch.add_alarms(alarms);
    return !alarms.empty();
  };
  {
    SQLite::Database reader(state.condition().path, SQLite::OPEN_READONLY);
    reader.exec("BEGIN; SELECT count(*) FROM items");
    state.connection()->exec("CREATE TABLE filler AS SELECT zeroblob(35000000)");
    wait_until(has_alarm);
    CHECK(alarms.front().code == "wal_large");
    CHECK_THAT(alarms.front().text, Catch::Matchers::Contains("fuser " + state.condition().path));
    CHECK(counters.metrics.integrity.databases.at(GroupId{6}).wal_bytes > 35'000'000);
  }
  wait_until([&] { return !has_alarm(); });
}

}  // namespace gavel::integrity
