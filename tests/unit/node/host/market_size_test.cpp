// What ten thousand, a million and ten million items cost a node that serves them: `unit_market "[.million]"` and
// `unit_market "[.ten-million]"` print the same as the quick test. The files stand in the system's temporary directory.
#include <algorithm>
#include <catch2/catch.hpp>
#include <chrono>
#include <ctime>
#include <filesystem>
#include <functional>
#include <iomanip>
#include <iostream>
#include <map>
#include <thread>
#include <tuple>
#include <vector>

#include "common/base/random.hpp"
#include "common/wire/shop/products.hpp"
#include "node/core/services.hpp"
#include "node/host/database_machine.hpp"
#include "node/shop/products.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::host::market_size_test {
namespace {

using namespace products;

constexpr GroupId kProducts{6};
constexpr std::uint64_t kBlock = 4096;
constexpr std::uint64_t kBlocksAtOnce = 100;

/// How long something took, and how much of it a processor worked.
struct Cost {
  double wall = 0;
  double processor = 0;
};

Cost cost_of(const std::function<void()>& work) {
  const auto begun = std::chrono::steady_clock::now();
  const std::clock_t start = std::clock();
  work();
  const std::chrono::duration<double, std::milli> wall = std::chrono::steady_clock::now() - begun;
  return {wall.count(), 1e3 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC};
}
Cost least_of(int runs, const std::function<void()>& work) {
  Cost least{1e12, 1e12};
  for (int i = 0; i < runs; ++i) {
    const Cost one = cost_of(work);
    least = {std::min(least.wall, one.wall), std::min(least.processor, one.processor)};
  }
  return least;
}
std::ostream& operator<<(std::ostream& out, const Cost& cost) {
  return out << cost.wall << " ms (processor " << cost.processor << " ms)";
}

void wait_for(const std::function<bool()>& done) {
  while (!done()) std::this_thread::sleep_for(std::chrono::milliseconds(1));
}

Catalogue::Machine machine_in(const std::string& directory) {
  return all_services().blank(ServiceKind::products, {kProducts, directory});
}

/// Always the same things for sale: a tenth of them in each category, a twentieth of those under each keyword.
class Things {
 public:
  std::string word() { return "w" + std::to_string(random_.between(0, 99)); }
  RegisterItem next() {
    std::vector<std::string> words;
    while (words.size() < 5)
      if (auto one = word(); std::find(words.begin(), words.end(), one) == words.end()) words.push_back(std::move(one));
    const auto category = "c" + std::to_string(random_.between(0, 9));
    return {{"selma", {}}, "A thing", category, words, Condition::used, {100, {}}, 9};
  }

 private:
  Random random_{1};
};

/// The rows that registering things comes to, written in the order of the tables: a tenth of the time.
class Loader {
 public:
  explicit Loader(SQLite::Database& database)
      : service_(database), sum_(database), items_(database, sum_), words_(database, sum_) {}

  /// The next of them, up to the id `last`.
  void load(Things& things, std::uint64_t last) {
    sum_.load();
    std::map<std::tuple<std::string, std::string, std::uint64_t>, std::vector<std::uint64_t>> index;
    while (id_ < last) {
      const auto thing = things.next();
      ++id_;
      std::string joined;
      for (const auto& word : thing.keywords) {
        joined += (joined.empty() ? "" : " ") + word;
        index[{thing.category, word, id_ / kBlock}].push_back(id_ % kBlock);
      }
      index[{thing.category, "", id_ / kBlock}].push_back(id_ % kBlock);
      items_.insert({id_, thing.by.account, thing.name, thing.category, joined, thing.condition, thing.price.minor,
                     std::string(thing.price.currency.code()), thing.units, 0, 0});
    }
    for (const auto& [key, places] : index)
      words_.insert({std::get<0>(key), std::get<1>(key), std::get<2>(key), {packed(places)}});
    sum_.store();
  }
  Digest digest() const { return service_.digest(); }

 private:
  static Bytes packed(const std::vector<std::uint64_t>& places) {
    Bytes out;
    if (places.size() < 256) {
      for (const auto place : places) out += {static_cast<char>(place & 0xffU), static_cast<char>(place >> 8U)};
      return out;
    }
    out.resize(kBlock / 8);
    for (const auto place : places) out[place / 8] = static_cast<char>(out[place / 8] | (1 << (place % 8)));
    return out;
  }

  ProductsService service_;  // makes the tables
  shop::RowSum sum_;
  shop::Table<shop::ItemRow> items_;
  shop::Table<shop::WordRow> words_;
  std::uint64_t id_ = 0;
};

/// Fills the database of a replica. The snapshot with which its log begins then.
Bytes fill(const std::string& directory, std::uint64_t items) {
  database::StateDatabase state(directory, database_name(kProducts));
  REQUIRE(state.open({}));
  Things things;
  Slot slot;
  {
    Loader loader(*state.connection());
    for (std::uint64_t upto = 0; upto < items;) {
      // Whole blocks, so that each row is written once.
      upto = std::min(items, (upto / kBlock + kBlocksAtOnce) * kBlock - 1);
      state.repeat(++slot);
      state.begin();
      loader.load(things, upto);
      state.note(slot, {{}, {}, loader.digest()});
      state.settle();
    }
  }
  state.keep();
  wait_for([&state] { return state.kept() || state.failed(); });
  REQUIRE_FALSE(state.failed());
  // The next command begins the write-ahead log anew, which otherwise is read at the next start.
  state.repeat(++slot);
  state.begin();
  state.note(slot, {{}, {}, state.place().digest});
  state.settle();
  return wire::encode(state.place());
}

std::size_t search(const ServiceMachine& machine, Things& things) {
  const Question asked = Search{"c3", {things.word(), things.word(), things.word(), things.word(), things.word()}, {}};
  const auto answer = wire::decode_any<Answer>(machine.query(wire::encode_any(asked)));
  return std::get<Found>(answer.value()).items.size();
}

std::uint64_t bytes_in(const std::string& directory) {
  std::uint64_t bytes = 0;
  for (const auto& entry : std::filesystem::directory_iterator(directory)) bytes += entry.file_size();
  return bytes;
}

struct Costs {
  Cost snapshot, begun, copied, handed, restart, digest, search;
};

Costs costs_at(std::uint64_t items) {
  const store::Directory here(store::Directory::on_disk());
  Bytes snapshot;
  const Cost filled = cost_of([&] { snapshot = fill(here.path(), items); });
  std::cout << std::fixed << std::setprecision(3) << items << " items, " << bytes_in(here.path()) / 1'000'000
            << " MB: filled in " << filled << std::endl;

  Costs costs;
  Catalogue::Machine machine;
  Digest digest;
  costs.restart = least_of(2, [&] {
    machine.reset();
    machine = machine_in(here.path());
    REQUIRE(machine->restore(snapshot));
    digest = machine->digest();
  });
  // A restart verifies every row and index entry.
  CHECK(costs.restart.processor < 0.05 * static_cast<double>(items));
  // What the node's log begins with when it is cut.
  costs.snapshot = least_of(20, [&] { REQUIRE(*machine->snapshot().joined() == snapshot); });
  costs.digest = least_of(20, [&] { REQUIRE(machine->digest() == digest); });
  Things things;
  costs.search = least_of(20, [&] { REQUIRE(search(*machine, things) > 0); });
  std::cout << "  restart " << costs.restart << "\n  snapshot " << costs.snapshot << "\n  digest " << costs.digest
            << "\n  search by 5 keywords " << costs.search << std::endl;

  const store::Directory there(store::Directory::on_disk());
  auto other = machine_in(there.path());
  std::shared_ptr<const order::StateCopy> copy;
  costs.begun = cost_of([&] { copy = machine->file()->copy(); });  // everybody waits for this
  REQUIRE(copy);
  costs.copied = cost_of([&] { wait_for([&] { return copy->extent() || copy->failed(); }); });
  REQUIRE(copy->extent());
  costs.handed = cost_of([&] {
    constexpr std::size_t kPiece = std::size_t{1} << 20U;
    const auto size = copy->extent()->size;
    for (std::uint64_t at = 0; at < size; at += kPiece) other->file()->receive(at, copy->read(at, kPiece));
    wait_for([&] { return other->file()->received().has_value(); });
    REQUIRE(other->file()->received() == copy->extent()->digest);
    REQUIRE(other->restore(snapshot));
  });
  CHECK(other->digest() == digest);
  std::cout << "  copy for another replica: begun " << costs.begun << ", made " << costs.copied << ", handed over "
            << costs.handed << std::endl;
  return costs;
}

/// What does not grow with the number of items: a processor's time, for the machine may be busy.
void check(const Costs& costs) {
  CHECK(costs.snapshot.processor < 5);
  CHECK(costs.begun.processor < 50);
  CHECK(costs.digest.processor < 5);
}

}  // namespace

TEST_CASE("things that are loaded are the same rows as things that are registered") {
  constexpr std::uint64_t kItems = 10'000;
  SQLite::Database registered(":memory:", SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE);
  SQLite::Database loaded(":memory:", SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE);
  ProductsService service(registered);
  Things things;
  for (std::uint64_t i = 1; i <= kItems; ++i) {
    Events events;
    // The loader writes no text index, which a leader adds to the items of level 2 afterwards.
    service.apply({{i}, {}, {}, {}, 2}, wire::encode_any(Command{things.next()}), events);
  }
  Things again;
  Loader loader(loaded);
  loader.load(again, kItems);
  CHECK(loader.digest() == service.digest());
}

TEST_CASE("10,000 items make no snapshot or digest slow, and a restart verifies them quickly") {
  const Costs costs = costs_at(10'000);
  check(costs);
  CHECK(costs.search.processor < 10);
}

TEST_CASE("a million items make no snapshot or digest slow, and a restart verifies them quickly", "[.million]") {
  const Costs costs = costs_at(1'000'000);
  check(costs);
  CHECK(costs.search.processor < 10);
}

TEST_CASE("ten million items make no snapshot or digest slow, and a restart verifies them quickly", "[.ten-million]") {
  check(costs_at(10'000'000));
}

}  // namespace gavel::host::market_size_test
