// Sales are archived, read and reopened on whole nodes, while nodes restart and the file store fails. The nodes have no
// archive files of their own, so a sale survives only in its replicas or in the store.
#include <malloc.h>

#include <map>
#include <optional>

#include "common/base/random.hpp"
#include "common/wire/family.hpp"
#include "node/core/services.hpp"
#include "node/directory/archives.hpp"
#include "node/directory/directory_checks.hpp"
#include "node/gateway/house/archive_cache.hpp"
#include "node/host/archive_task.hpp"
#include "node/house/files/task_runner.hpp"
#include "node/house/sale/archive.hpp"
#include "node/services/mistakes.hpp"
#include "tests/unit/client/photo/photo_fixtures.hpp"
#include "tests/unit/node/files/files_folder.hpp"
#include "tests/unit/node/host/host_cluster.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::files::archives {
namespace {

struct RealStore {
  RealStore() {
    const host::FileTask prepare{.request = wire::encode_as<Request>(PrepareStore{location}), .store = location};
    location = std::get<Prepared>(wire::decode_any<Response>(runner.run(prepare)).value()).location;
  }

  TemporaryFolder folder;
  Location location{folder.path + "/store"};
  Uploads uploads{folder.data()};
  std::atomic<bool> stop = false;
  TaskRunner runner{{folder.data(), ""}, uploads, stop};
};

class ArchiveRun {
 public:
  /// Only one node reaches the store. With five nodes, it may have no replica of a sale.
  explicit ArchiveRun(std::uint64_t seed) : random_(seed), nodes_(seed % 2 == 0 ? 5 : 3), with_store_(any_node()) {
    world_.on_effects = [this](const host::SmallWorld::Member& member, const host::NodeEffects& effects) {
      for (const auto& task : effects.file_tasks) tasks_.emplace(member.uid.value, task);
    };
    host::found(world_, nodes_, set_up);
    tell(kDirectoryGroup, directory::SetFileStore{0, store_.location, {}, Bytes(kSecretBytes, 's')});
  }

  /// Returns the first violation, or an empty text.
  std::string run() {
    for (int step = 0; step < 14 && violation_.empty(); ++step) {
      const std::string id = "sale-" + std::to_string(random_.next() % 3);
      if (random_.next() % 4 == 0) store_fails_ = !store_fails_;
      advance(id);
      pass(50ms * (random_.next() % 12));
      if (random_.next() % 3 == 0) restart(any_node());
      pass(2s);
      check_copies_and_cards();
      check_read(any_node(), id);
    }
    if (!violation_.empty()) return violation_;
    store_fails_ = false;
    for (auto& [id, one] : sales_)
      if (!one.archived) advance(id);
    for (int second = 0; second < 300 && archives().total < sales_.size(); ++second) pass(1s);
    pass(6s);
    for (const auto& [id, one] : sales_) {
      if (has_replica(id)) violation_ = id + " was never stored, or keeps a replica";
      for (std::uint64_t node = 1; node <= nodes_; ++node)
        if (!check_read(node, id)) violation_ = id + " cannot be read through node " + std::to_string(node);
    }
    return violation_;
  }

  /// A lot leaves a stored sale while the store is down. Every node then restarts, when the replicas are due to retire.
  void move_late() {
    for (const char* id : {"winter", "spring"}) add(id);
    tell(group_of("winter"), sale::PutLot{sale::lot_from("1", 100), {}});
    tell(group_of("winter"), sale::Intervene{"", sale::Action::end, {}, "over"});
    for (std::uint64_t node = 1; node <= nodes_; ++node) {
      if (world_.node(node).replica(group_of("winter")) == nullptr) with_store_ = node;
      restart(node, 1h);
      pass(2s);
    }
    tell(group_of("winter"), sale::Archive{true});
    for (int second = 0; second < 60 && !has_current_copy(metadata(), group_of("winter")); ++second) pass(1s);
    store_fails_ = true;
    tell(group_of("winter"), handover::MoveLots{{"1"}, {"spring"}});
    for (std::uint64_t node = 1; node <= nodes_; ++node) restart(node);
    pass(10s);
    CHECK(has_replica("winter"));
    store_fails_ = false;
    for (int second = 0; second < 120 && has_replica("winter"); ++second) pass(1s);
    CHECK_FALSE(has_replica("winter"));
    for (std::uint64_t node = 1; node <= nodes_; ++node) {
      const Bytes body = ask(node, "winter", wire::encode_as<handover::Question>(handover::AskMoves{}));
      CHECK(std::get<handover::LotMoves>(wire::decode_any<handover::Answer>(body).value()).moves.at(0).state ==
            handover::MoveState::moved);
    }
  }

  /// Reads 20 archived sales in turn, twice, and returns how many the second round loads. Each claims to have `bytes`.
  std::size_t crawl(std::size_t bytes) {
    claimed_bytes_ = bytes;
    for (int sale = 0; sale < 20; ++sale) advance("sale-" + std::to_string(sale));
    const auto is_hosted = [this](const auto& sale) { return has_replica(sale.first); };
    for (int second = 0; second < 120 && std::ranges::any_of(sales_, is_hosted); ++second) pass(1s);
    for (int round = 0; round < 2; ++round) {
      loads_ = 0;
      for (const auto& [id, one] : sales_) REQUIRE(check_read(with_store_, id));
    }
    return loads_;
  }

 private:
  struct Expected {
    std::string description = {};
    bool archived = false;
  };

  static void set_up(host::NodeSetup& setup) {
    setup.runs_file_tasks = setup.allow_restore = true;
    setup.retain_closed = 1s;
    setup.client_is_local = [] { return true; };
  }
  std::uint64_t any_node() { return 1 + random_.next() % nodes_; }
  const DirectoryState& metadata() { return world_.node(1).directory()->state(); }
  directory::Archives archives() { return list_archives(metadata(), world_.node(1).directory()->sale_index(), {}); }
  GroupId group_of(const std::string& id) { return metadata().sales.at(id).group; }

  void run_tasks() {
    for (auto& one : std::exchange(tasks_, {})) {
      if (store_fails_ || one.first != with_store_) one.second.store.address += "-absent";
      world_.act(world_.at(one.first), [&](host::Node& node, host::NodeEffects& effects) {
        host::FileResult result = store_.runner.result_of(one.second);
        if (one.second.kind == host::FileTask::Kind::load_archive && result.archive) {
          ++loads_;
          host::OpenedArchive claimed = *result.archive;
          claimed.bytes = std::max(claimed.bytes, claimed_bytes_);
          result.archive = std::make_shared<host::OpenedArchive>(std::move(claimed));
        }
        node.on_file_result(world_.now(), std::move(result), effects);
      });
    }
  }
  void pass(Duration time) {
    for (; time > Duration(); time -= 50ms) {
      world_.run(50ms);
      run_tasks();
    }
  }
  void restart(std::uint64_t node, Duration retain = 1s) {
    world_.kill(node);
    tasks_.erase(node);
    world_.start(node, false, [retain](host::NodeSetup& setup) {
      set_up(setup);
      setup.retain_closed = retain;
    });
  }

  std::string connect(std::uint64_t node) {
    std::string client = "client " + std::to_string(++count_);
    world_.client_sends_bytes(
        node, client, wire::seal({"gavel", {}, {99}, {kLevel}}, wire::FromClient(wire::Hello{{count_}, client})));
    return client;
  }
  template <class Message>
  void tell(GroupId group, const Message& message) {
    const std::string client = connect(1);
    const Bytes body = wire::encode_any(std::variant<Message>(message));
    REQUIRE(world_.call(1, client, host::command(group, world_.open_session(1, client, group), 1, body)).status ==
            wire::AnswerStatus::ok);
  }

  void add(const std::string& id) {
    sale::Terms terms = sale::winter_sale();
    terms.sale = id;
    tell(kDirectoryGroup, directory::AddSale{wire::encode(terms)});
    pass(1s);
  }

  /// Creates or corrects a sale and archives it, or reopens an archived one.
  void advance(const std::string& id) {
    const auto [at, is_new] = sales_.try_emplace(id);
    Expected& one = at->second;
    if (one.archived) return reopen(id);
    if (is_new) add(id);
    one = {"version " + std::to_string(count_), true};
    tell(group_of(id), sale::SetPresentation{one.description});
    tell(group_of(id), sale::Archive{true});
  }

  void reopen(const std::string& id) {
    const GroupId group = group_of(id);
    if (summary_of(metadata(), group) == nullptr) return;
    const auto backend = directory_backend(store_.location.address);
    Store store(*backend, store_.location);
    const Bytes file = read_verified(store, metadata().archives.at(group).pieces.at(0)).value();
    const SharedBytes state = wire::unpack_archive(file).value().groups.at(0).state;
    const std::uint64_t node = any_node();
    world_.client_sends(node, connect(node),
                        wire::RestorePiece{1, group, false, state->size(), 0, digest_of(*state), state});
    pass(1s);
    REQUIRE_FALSE(metadata().sales.at(id).archived);
    sales_.at(id).archived = false;
  }

  bool has_replica(const std::string& id) {
    for (std::uint64_t node = 1; node <= nodes_; ++node)
      if (world_.node(node).replica(group_of(id)) != nullptr && !world_.node(node).observes(group_of(id))) return true;
    return false;
  }

  void check_copies_and_cards() {
    for (const auto& [id, one] : sales_)
      if (!has_replica(id) && summary_of(metadata(), group_of(id)) == nullptr) violation_ = id + " is lost";
    for (const auto& card : archives().cards)
      if (const Expected& one = sales_.at(card.sale); !one.archived || card.description != one.description)
        violation_ = card.sale + " has an outdated card";
  }

  Bytes ask(std::uint64_t node, const std::string& id, const Bytes& question) {
    const std::string client = connect(node);
    world_.client_sends(node, client, host::asking(group_of(id), wire::CallKind::query, question));
    pass(400ms);
    return world_.next<wire::Answer>(client, 1ms).value_or(wire::Answer{}).body;
  }

  /// Returns whether the sale responded.
  bool check_read(std::uint64_t node, const std::string& id) {
    const Bytes body = ask(node, id, wire::encode_as<sale::Question>(sale::AskSale{}));
    const wire::Decoded<sale::Answer> answer(body);
    const auto* view = answer.get_if<sale::SaleView>();
    if (view == nullptr) return false;
    const Expected& one = sales_.at(id);
    if (view->presentation.description != one.description || (view->archived != WallTime{}) != one.archived)
      violation_ = id + " responds with an outdated state";
    if (!view->terms.secret.empty()) violation_ = id + " reveals its secret";
    return true;
  }

  Random random_;
  std::uint64_t nodes_;
  std::uint64_t with_store_;
  RealStore store_;
  std::multimap<std::uint64_t, host::FileTask> tasks_;
  host::SmallWorld world_;
  std::map<std::string, Expected> sales_;
  bool store_fails_ = false;
  std::size_t loads_ = 0;
  std::size_t claimed_bytes_ = 0;
  std::uint64_t count_ = 0;
  std::string violation_;
};

std::string first_violation() {
  for (std::uint64_t seed = 1; seed <= 2; ++seed)
    if (const std::string found = ArchiveRun(seed).run(); !found.empty())
      return "seed " + std::to_string(seed) + ": " + found;
  return {};
}

TEST_CASE("an archived sale is never lost, and every node serves its latest state") {
  CHECK_THAT(first_violation(), Catch::Equals(""));
}

TEST_CASE("the replicas of an archived sale stay until a late move is finished and stored") {
  ArchiveRun(1).move_late();
  ArchiveRun(2).move_late();
}

TEST_CASE("archived sales stay loaded as long as they fit the budget") {
  CHECK(ArchiveRun(1).crawl(gateway::ArchiveCache::kMaxBytes / 20) == 0);
  CHECK(ArchiveRun(1).crawl(gateway::ArchiveCache::kMaxBytes / 19) > 0);
}

TEST_CASE("a loaded sale uses no more memory than the cache counts") {
  const auto [lots, bidders, bids_on_each, photos_of_each] = GENERATE(table<int, int, int, int>(
      {{0, 0, 0, 0}, {200, 0, 0, 0}, {0, 513, 0, 0}, {1, 2, 1'025, 0}, {60, 40, 9, 1}, {20, 0, 0, 9}}));
  sale::Saleroom room;
  for (int bidder = 0; bidder < bidders; ++bidder) room.done(sale::Register{"bidder-" + std::to_string(bidder)});
  for (int lot = 1; lot <= lots; ++lot) {
    room.put_up(sale::lot_from(std::to_string(lot), 100));
    for (int photo = 0; photo < photos_of_each; ++photo) {
      const Photos one{photo_named(std::to_string(100 * lot + photo))};
      room.done(sale::SetPhotos{std::to_string(lot), one, true, {}, receipts_for(one, room.now)});
    }
    for (int bid = 0; bid < bids_on_each; ++bid)
      REQUIRE(
          room.bid(std::to_string(lot), "bidder-" + std::to_string((lot + bid) % bidders), 100 * (bid + 1)).verdict ==
          sale::Verdict::accepted);
  }
  const SharedBytes snapshot = Rope(room.sale.snapshot()).joined();
  const host::Catalogue services = host::all_services();
  const auto allocated = [] { return mallinfo2().uordblks + mallinfo2().hblkhd; };

  const std::size_t before = allocated();
  const std::shared_ptr machine = services.blank(ServiceKind::sale, {});
  REQUIRE(machine->restore(*snapshot));
  for (int lot = 1; lot <= lots; ++lot)
    for (int from = 1; from <= bids_on_each; from += 100)
      machine->query(wire::encode_as<sale::Question>(sale::AskBids{std::to_string(lot), std::uint64_t(from)}));
  CAPTURE(lots, bidders, bids_on_each, photos_of_each, snapshot->size());
  CHECK(allocated() - before <= snapshot->size() + machine->memory_overhead());
}

#ifdef GAVEL_MUTANTS
#define X(name, text)                                   \
  TEST_CASE("the archive checker notices if " text) {   \
    const InjectedBug injected(cluster::Mistake::name); \
    const std::string found = first_violation();        \
    CHECK_FALSE(found.empty());                         \
  }
GAVEL_ARCHIVE_MISTAKES(X)
#undef X
#endif

TEST_CASE("an archive over 32 MiB is stored in pieces, and a corrupt piece is not served") {
  RealStore store;
  auto archive = std::make_shared<host::ArchiveTask>();
  const Bytes whole = Bytes(directory::kArchivePieceBytes, 'a') + "the rest";
  archive->pack = [&whole] { return Bytes(whole); };
  archive->open = [&whole](BytesView bytes) -> Result<host::OpenedArchive> {
    REQUIRE((bytes == whole));
    return host::OpenedArchive{host::all_services().blank(ServiceKind::sale, {})};
  };
  host::FileTask task{.kind = host::FileTask::Kind::store_archive, .store = store.location, .archive = archive};
  const auto stored = store.runner.result_of(task).archive;
  REQUIRE(stored);
  archive->known = stored->record;
  REQUIRE(archive->known.pieces.size() == 2);
  task.kind = host::FileTask::Kind::load_archive;
  CHECK(store.runner.result_of(task).archive);
  REQUIRE(directory_backend(store.location.address)->write(key_of(archive->known.pieces[1]), Contents::of("the best")));
  CHECK_FALSE(store.runner.result_of(task).archive);
}

TEST_CASE("an account that was created after a sale was archived does not get its namesake's paddle") {
  sale::Saleroom room;
  room.level = 3;
  const sale::Paddle paddle = room.done(sale::Register{"miller"}).paddle;
  room.done(sale::Archive{});
  CHECK(sale::archived_paddle_of(room.sale.book(), {"miller", room.now}) == paddle);
  CHECK(sale::archived_paddle_of(room.sale.book(), {"miller", room.now + 1s}) == 0);
}

TEST_CASE("the metadata group keeps 5,000 archived sales, and finds those of a bidder") {
  DirectoryState state;
  constexpr std::uint32_t kSales = 5'000;
  for (std::uint32_t i = 1; i <= kSales; ++i) {
    const std::string id = "sale-" + std::to_string(i);
    const GroupId group{++state.groups};
    state.add({id, group, {}, {Uid{1}}, {Uid{1}}, false, {}, WallTime{i}});
    const directory::ArchiveCard card{.sale = id, .group = group, .closed = WallTime{i}};
    state.archives[group] = {id, group, {}, {}, {{card, bidder_filter({PartyKey::of_person(i % 1'000 + 1)})}}};
  }
  Bytes snapshot;
  state.append_to(snapshot);
  RecordReader reader(snapshot);
  state = DirectoryState::read_from(reader).value();
  CHECK_FALSE(check_sale(state, "one-more"));
  const SaleIndex index = index_sales(state);
  CHECK(index.without_card.empty());
  const auto last = list_archives(state, index, {kSales - 1});
  CHECK(last.total == kSales);
  CHECK(last.cards.at(0).sale == "sale-1");
  CHECK(list_archives(state, index, {kSales + 1}).cards.empty());
  CHECK(list_archives(state, index, {.own = true, .account = {"ann", {}, {7, 8}}}).total == 10);
  CHECK(list_archives(state, index, {.own = true}).total == 0);
}

}  // namespace
}  // namespace gavel::files::archives
