// File requests on whole nodes in virtual time, with a real directory as their store.
#include <deque>

#include "node/access/house/file_seals.hpp"
#include "node/core/services.hpp"
#include "node/gateway/house/file_requests.hpp"
#include "node/house/files/task_runner.hpp"
#include "tests/property/access_house.hpp"
#include "tests/unit/client/photo/photo_fixtures.hpp"
#include "tests/unit/node/files/files_folder.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::files {
namespace {

using access::GuardedHouse;
using access::Visitor;
using shop::AccountRole;

/// Three nodes with a key. The test decides when their file tasks run.
class HouseWithFiles : public GuardedHouse {
 public:
  explicit HouseWithFiles(std::uint32_t rate = 0) : GuardedHouse(3, true, rate) {
    world.on_effects = [this](const host::SmallWorld::Member& member, const host::NodeEffects& effects) {
      for (const auto& task : effects.file_tasks) tasks.emplace_back(member.uid.value, task);
    };
    const auto prepared = std::get<Prepared>(ask(ops, PrepareStore{{folder_.path + "/photos"}}));
    const directory::SetFileStore set{0, prepared.location, {}, Bytes(kSecretBytes, 's')};
    reply<directory::FileStoreNow>(tell(ops, kDirectoryGroup, set));
    world.run(100ms);
  }

  void run_tasks() {
    for (const auto& one : std::exchange(tasks, {}))
      world.act(world.at(one.first), [&](host::Node& node, host::NodeEffects& effects) {
        node.on_file_result(world.now(), {one.second.id, runner_.run(one.second)}, effects);
      });
  }
  void send_request(const Visitor& visitor, const Request& request) {
    auto call = host::asking(kDirectoryGroup, wire::CallKind::local, wire::encode_any(request));
    call.id = ++last_call_;
    send(visitor, call);
  }
  /// Sends the request once.
  wire::Answer call(const Visitor& visitor, const Request& request) {
    send_request(visitor, request);
    if (!hangs) run_tasks();
    return world.next<wire::Answer>(visitor.routing_id).value_or(wire::Answer{});
  }
  wire::Answer call_until_decided(const Visitor& visitor, const Request& request) {
    wire::Answer answer = call(visitor, request);
    for (int tries = 0; tries < 100 && answer.status == wire::AnswerStatus::busy; ++tries) {
      world.run(answer.retry_after);
      answer = call(visitor, request);
    }
    return answer;
  }
  Response ask(const Visitor& visitor, const Request& request) {
    const wire::Answer answer = call_until_decided(visitor, request);
    INFO(answer.message);
    REQUIRE(answer.status == wire::AnswerStatus::ok);
    return wire::decode_any<Response>(answer.body).value();
  }
  Receipt upload(const Visitor& visitor, const Bytes& contents) {
    const Bytes id(kUploadIdBytes, 'u');
    for (std::size_t at = 0; at < contents.size(); at += kUploadPieceBytes)
      REQUIRE(std::holds_alternative<Done>(ask(visitor, PutPiece{{id, at, contents.substr(at, kUploadPieceBytes)}})));
    return std::get<Stored>(ask(visitor, FinishPut{{id, contents.size(), Contents::of(contents).sha256}})).receipt;
  }
  GroupId add_sale(const std::string& id, bool draft) {
    sale::Terms terms = sale::winter_sale();
    terms.sale = id;
    const auto added =
        reply<directory::Sales>(tell(ops, kDirectoryGroup, directory::AddSale{wire::encode(terms), 0, draft}));
    world.run(2s);
    return added.sales.at(0).group;
  }
  wire::Answer set_cover(Visitor& visitor, GroupId group, const Receipt& receipt) {
    const PhotoFile file{receipt.hash, 10, 4, 3};
    sale::SetPresentation set;
    set.cover = Photo{receipt.hash, "cover.jpg", "image/jpeg", file, file, file};
    set.receipts = {receipt};
    auto answer = tell(visitor, group, set);
    world.run(100ms);
    return answer;
  }

  std::deque<std::pair<std::uint64_t, host::FileTask>> tasks;
  bool hangs = false;

 private:
  TemporaryFolder folder_;
  Uploads uploads_{folder_.data()};
  std::atomic<bool> stop_ = false;
  TaskRunner runner_{{folder_.data(), ""}, uploads_, stop_};
  std::uint64_t last_call_ = 1'000'000;
};

std::optional<Problem> problem_in(const Response& response) {
  const auto* refused = std::get_if<FileRefused>(&response);
  return refused ? std::optional(refused->problem) : std::nullopt;
}

}  // namespace

TEST_CASE("a replica that restarted before its first snapshot shows its files, and protects them from a clean-up") {
  sale::Saleroom room;
  room.done(sale::PutLot{sale::lot_from("1", 100), {}});
  const auto photos = photos_named({"front"});
  room.done(sale::SetPhotos{"1", photos, false, {}, receipts_for(photos, room.now)});
  const auto services = host::all_services();
  const auto machine = services.unknown({});
  REQUIRE(machine->become(static_cast<std::uint16_t>(ServiceKind::sale)));
  REQUIRE(machine->restore(*room.sale.snapshot().joined()));
  std::vector<Hash> used;
  machine->for_each_file([&used](const Hash& hash) { used.push_back(hash); });
  REQUIRE_FALSE(used.empty());
  CHECK(machine->shows_file("1", used.front(), true));
}

TEST_CASE("a draft's file is served to staff only, and never by its hash or through another owner") {
  HouseWithFiles house;
  const GroupId draft = house.add_sale("draft", true);
  const GroupId open = house.add_sale("open", false);
  const Receipt receipt = house.upload(house.ops, "a photograph");
  const Hash& hash = receipt.hash;
  house.reply<sale::Done>(house.set_cover(house.ops, draft, receipt));
  house.require_accounts();
  const auto staff = house.visit(2, 'a', house.account("clerk", AccountRole::house));
  const auto seller = house.visit(2, 'b', house.account("sam", AccountRole::seller));
  const auto stranger = house.visit(3, 'c');

  const auto permit = std::get<Permit>(house.ask(staff, AskPermit{{draft}, hash}));
  CHECK(std::get<FilePiece>(house.ask(staff, ReadFile{permit})).bytes == "a photograph");
  const auto both = std::get<Permits>(house.ask(staff, AskPermits{{draft}, {hash, hash}})).permits;
  CHECK(both.size() == 2);
  CHECK(std::get<FilePieces>(house.ask(staff, ReadFiles{both})).pieces.at(0).bytes == "a photograph");
  CHECK(problem_in(house.ask(staff, AskPermits{{draft}, {hash, Hash(kHashBytes, 'h')}})) == Problem::not_found);
  CHECK(problem_in(house.ask(staff, ReadFiles{std::vector(kMaxFilesInRead + 1, permit)})) == Problem::invalid);
  for (const Visitor& other : {seller, stranger}) {
    CHECK(problem_in(house.ask(other, AskPermits{{draft}, {hash}})) == Problem::not_found);
    CHECK(problem_in(house.ask(other, ReadFiles{{permit, Permit{hash, permit.expires, {}}}})) == Problem::start_again);
    for (const GroupId group : {draft, open, house.wares, house.lot, kDirectoryGroup, GroupId{999}})
      CHECK(std::get<FileRefused>(house.ask(other, AskPermit{{group, "1"}, hash})).message == "there is no such file");
    for (const Permit& wrong : {Permit{hash, permit.expires, {}}, Permit{hash, receipt.expires, receipt.seal},
                                Permit{hash, permit.expires + 1s, permit.seal}})
      CHECK(problem_in(house.ask(other, ReadFile{wrong})) == Problem::start_again);
    for (const Request& request :
         {Request(ExportFile{hash}), Request(ListFiles{}), Request(AskFilesUsed{draft, {}, {}})})
      CHECK(house.call_until_decided(other, request).status == wire::AnswerStatus::forbidden);
  }

  auto clerk = staff;
  house.reply<directory::Done>(house.tell(clerk, kDirectoryGroup, directory::PublishSale{"draft"}));
  house.world.run(100ms);
  CHECK(std::holds_alternative<Permit>(house.ask(stranger, AskPermit{{draft}, hash})));
  for (const std::uint64_t node : {1U, 2U, 3U}) house.world.node(node).skip(kPermitLifetime + 1s);
  CHECK(problem_in(house.ask(stranger, ReadFile{permit})) == Problem::start_again);
}

TEST_CASE("a sale refers to a file only with a current receipt that the cluster issued") {
  HouseWithFiles house;
  const GroupId sale = house.add_sale("winter", false);
  const Receipt receipt = house.upload(house.ops, "a photograph");
  auto elsewhere = house.visit(3, 'o');
  const auto used = [&] { return std::get<FilesUsed>(house.ask(house.ops, AskFilesUsed{sale, {}, {}})).hashes; };

  const Hash unknown(kHashBytes, 'x');
  for (const Receipt& wrong : {Receipt{unknown, receipt.expires, receipt.seal}, Receipt{unknown, receipt.expires, {}},
                               Receipt{receipt.hash, receipt.expires + 1h, receipt.seal},
                               access::sealed_receipt(Bytes(kSecretBytes, 't'), unknown, receipt.expires)})
    CHECK(house.set_cover(elsewhere, sale, wrong).status == wire::AnswerStatus::forbidden);
  CHECK(used().empty());
  house.reply<sale::Done>(house.set_cover(elsewhere, sale, receipt));

  const Receipt late = house.upload(house.ops, "another one");
  for (const std::uint64_t node : {1U, 2U, 3U}) house.world.node(node).skip(kReceiptLifetime + 1s);
  CHECK_THAT(house.set_cover(house.ops, sale, late).body, Catch::Contains("expired"));
  CHECK(used() == std::vector{receipt.hash});
}

TEST_CASE("sellers and staff may upload, and only operators may change or clean the store") {
  HouseWithFiles house;
  house.require_accounts();
  const auto seller = house.visit(2, 'a', house.account("sam", AccountRole::seller));
  const auto staff = house.visit(2, 'b', house.account("clerk", AccountRole::house));
  const Hash hash = house.upload(seller, "an item").hash;
  house.upload(staff, "a lot");
  const Piece piece{Bytes(kUploadIdBytes, 'u'), 0, "a"};
  for (const Visitor& other : {house.visit(2, 'c', house.account("bea", AccountRole::bidder)), house.visit(2, 'd')})
    for (const Request& request : {Request(PutPiece{piece}), Request(FinishPut{{piece.upload, 1, hash}})})
      CHECK(house.call_until_decided(other, request).status == wire::AnswerStatus::forbidden);
  for (const Request& request : {Request(RestoreFilePiece{piece}), Request(RemoveFile{hash, {}}),
                                 Request(PrepareStore{}), Request(CloseFormerStore{})})
    CHECK(house.call(staff, request).status == wire::AnswerStatus::forbidden);
  auto clerk = staff;
  CHECK(house.tell(clerk, kDirectoryGroup, directory::SetFileStore{}).status == wire::AnswerStatus::forbidden);
}

TEST_CASE("a batch stores each of its files, and only admins learn which files are lost") {
  HouseWithFiles house;
  house.require_accounts();
  const auto hash_of = [](BytesView text) { return Contents::of(text).sha256; };
  const Bytes id(kUploadIdBytes, 'u');
  const FinishRestoreBatch finish{{id, 9, hash_of("onetwoone")}, {3, 3, 3}};
  const AskLostFiles ask{{hash_of("one"), hash_of("onetwoone"), hash_of("two")}};
  house.ask(house.ops, RestoreFilePiece{{id, 0, "onetwoonE"}});
  CHECK(problem_in(house.ask(house.ops, finish)) == Problem::start_again);
  house.ask(house.ops, RestoreFilePiece{{id, 0, "onetwoone"}});
  CHECK(std::holds_alternative<Done>(house.ask(house.ops, finish)));

  const auto admin = house.visit(2, 'a', house.account("office", AccountRole::house));
  CHECK(std::get<LostFiles>(house.ask(admin, ask)).hashes == std::vector{hash_of("onetwoone")});
  CHECK(house.call(admin, finish).status == wire::AnswerStatus::forbidden);
  for (const Visitor& other : {house.visit(2, 'b', house.account("sam", AccountRole::seller)), house.visit(2, 'c')})
    CHECK(house.call_until_decided(other, ask).status != wire::AnswerStatus::ok);
}

TEST_CASE("invalid file requests are refused before they reach the store") {
  HouseWithFiles house;
  house.hangs = true;
  const Bytes id(kUploadIdBytes, 'u');
  const Hash hash(kHashBytes, 'h');
  const std::vector<Request> invalid{PutPiece{{"short", 0, "a"}},
                                     PutPiece{{id, 0, ""}},
                                     PutPiece{{id, kMaxFileBytes, "a"}},
                                     PutPiece{{id, UINT64_MAX, "a"}},
                                     FinishPut{{id, kMaxFileBytes + 1, hash}},
                                     FinishPut{{id, 1, "short"}},
                                     ExportFile{"../gavel-store"},
                                     ExportFile{hash, UINT64_MAX},
                                     FinishRestoreBatch{{id, 3, hash}, {1, 1}},
                                     FinishRestoreBatch{{id, 3, hash}, {3, 0}},
                                     FinishRestoreBatch{{id, 3, hash}, {UINT64_MAX, 4}},
                                     FinishRestoreBatch{{id, 0, hash}, {}},
                                     FinishRestoreBatch{{id, 201, hash}, std::vector<std::uint64_t>(201, 1)},
                                     AskLostFiles{{hash, "short"}},
                                     AskLostFiles{std::vector(kMaxBatchFiles + 1, hash)},
                                     ListFiles{"short"},
                                     RemoveFile{"", {}},
                                     PrepareStore{{"relative"}},
                                     AskPermit{{kDirectoryGroup}, "short"}};
  for (const Request& request : invalid) CHECK(problem_in(house.ask(house.ops, request)) == Problem::invalid);
  CHECK(house.tasks.empty());
}

TEST_CASE("a store that hangs holds a bounded number of tasks, and bids continue") {
  HouseWithFiles house;
  house.hangs = true;
  for (int client = 0; client < 20; ++client) {
    const auto reader = house.visit(1, 'o');
    for (std::uint64_t offset = 0; offset < 20; ++offset)
      house.send_request(reader, ExportFile{Hash(kHashBytes, 'h'), offset});
    if (client == 0) CHECK(house.tasks.size() == gateway::FileRequests::kMaxTasksOfClient);
  }
  house.world.run(20s);
  CHECK(house.call(house.ops, ListFiles{}).status == wire::AnswerStatus::busy);
  CHECK(house.tasks.size() == gateway::FileRequests::kMaxTasks);
  CHECK(host::verdict_of(house.bid(house.ops)).verdict == auction::Verdict::accepted);

  house.hangs = false;
  house.run_tasks();
  house.world.run(6s);
  CHECK(std::holds_alternative<FileList>(house.ask(house.ops, ListFiles{})));
}

TEST_CASE("slow work is done once, and a client that asks again gets its result") {
  HouseWithFiles house;
  const Bytes id(kUploadIdBytes, 'u');
  const FinishPut finish{{id, 1, Contents::of("a").sha256}};
  house.ask(house.ops, PutPiece{{id, 0, "a"}});
  house.hangs = true;
  CHECK(std::holds_alternative<Working>(house.ask(house.ops, finish)));
  CHECK(std::holds_alternative<Working>(house.ask(house.ops, finish)));
  CHECK(house.tasks.size() == 1);
  house.run_tasks();
  CHECK(std::get<Stored>(house.ask(house.ops, finish)).receipt.hash == finish.whole.hash);
}

TEST_CASE("the rate limit counts a piece of a file as one request") {
  HouseWithFiles house(200);
  const auto staff = house.visit(2, 'a');
  const TimePoint began = house.world.now().at;
  house.upload(staff, Bytes(100 * kUploadPieceBytes, 'p'));
  CHECK(house.world.now().at - began < 1s);
}

TEST_CASE("a node that is cut off accepts no upload, but still serves files") {
  HouseWithFiles house;
  const Hash hash = house.upload(house.ops, "a photograph").hash;
  house.world.at(1).cut_off = true;
  house.world.run(3s);
  CHECK(house.call(house.ops, PutPiece{{Bytes(kUploadIdBytes, 'u'), 0, "a"}}).status == wire::AnswerStatus::busy);
  CHECK(std::get<FilePiece>(house.ask(house.ops, ExportFile{hash})).bytes == "a photograph");
}

TEST_CASE("the setting survives a snapshot, and a restored cluster does not share the original's store") {
  HouseWithFiles house;
  const DirectoryService& original = *house.world.node(2).directory();
  DirectoryService copy;
  REQUIRE(copy.restore(original.snapshot()));
  CHECK((copy.state().file_store.current && copy.state().file_store == original.state().file_store));
  copy.found_anew({9}, {});
  CHECK(copy.state().file_store == Setting{});
}

}  // namespace gavel::files
