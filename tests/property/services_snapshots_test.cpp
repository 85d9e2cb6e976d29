// A command's effect must be in the snapshot, or a restored replica diverges. The plays have fixed seeds.
#include <catch2/catch.hpp>
#include <set>

#include "common/wire/sale/terms.hpp"
#include "common/wire/services/refusals.hpp"
#include "tests/property/services_plays.hpp"
#include "tests/property/unplayed_commands.hpp"

namespace gavel::snapshots_test {
namespace {

constexpr const char* kNone = "";

Bytes sale_terms(const std::string& id) {
  sale::Terms terms;
  terms.sale = id;
  terms.steps = {{0, 5}};
  terms.secret = Bytes(sale::kHashBytes, 's');
  return wire::encode(terms);
}

/// Sales and settings, on one node. directory_command() omits them, because they change the rules of placement.
rc::Gen<Bytes> settings_command() {
  using namespace directory;
  return rc::gen::exec([] {
    const auto id = *rc::gen::element<std::string>("winter", "spring");
    const GroupId group{*rc::gen::inRange<std::uint64_t>(2, 5)};
    const auto replicas = *rc::gen::element<std::uint32_t>(0, 3, 5);
    const auto revision = *rc::gen::inRange<std::uint64_t>(0, 2);
    const bool flag = *rc::gen::arbitrary<bool>();
    const files::Hash hash(files::kHashBytes, 'h');
    const std::vector<Command> commands{
        OpenStanding{"likes"},
        IdentifyCluster{ClusterId{revision}},
        SetHouseRules{flag, !flag, eur(500), "UTC"},
        AddSale{sale_terms(id), replicas, flag},
        SaleArchived{group},
        SetReplicas{replicas},
        SetSaleReplicas{id, replicas},
        RecordBackup{},
        SetFileStore{revision, {"/files", "", id}, {}, Bytes(files::kSecretBytes, 's')},
        SetHouseProfile{.name = id},
        PublishSale{id},
        RestoreAuction{id, Uid{1}, group},
        RegisterNode{Uid{1}, Incarnation{9}, "node", {"tcp://a:1", "tcp://a:2", "tcp://a:3"}, 3, "1"},
        ReportMachine{{"node", flag, !flag}},
        SetPaymentHost{{revision, "node", "tcp://a:4"}},
        RecordArchive{{id, group, {hash}, hash}},
        SetArchiving{flag ? 24h : 0h}};
    return wire::encode_any(commands[*rc::gen::inRange<std::size_t>(0, commands.size())]);
  });
}

/// Applies each command to a replica, and to one that was restored just before. Returns where they differ, or an empty
/// string. Adds the kinds of the accepted commands to `accepted`.
template <class Play>
std::string difference_after_restore(const rc::Gen<Bytes>& command, std::set<std::uint64_t>& accepted) {
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    rc::Random random(seed);
    Driver<Play> whole;
    std::uint64_t kind = 0;
    for (int step = 0; step < 150; ++step) {
      Driver<Play> restored;
      const auto agree = [&] {
        return restored.machine.snapshot() == whole.machine.snapshot() && restored.shown() == whole.shown();
      };
      if (!restored.machine.restore(*Rope(whole.machine.snapshot()).joined()) || !agree())
        return "the snapshot loses an effect of command " + std::to_string(kind);
      const Bytes bytes = command(random.split(), rc::kNominalSize).value();
      kind = wire::claimed_kind(bytes).value();
      restored.now = whole.now = whole.now + 1s;
      restored.slot = whole.slot;
      restored.session = whole.session = step % 4 == 0 ? SessionId{} : Play::kSession;
      const Bytes reply = whole.bytes(bytes);
      if (restored.bytes(bytes) != reply || !agree())
        return "the snapshot lacks something on which command " + std::to_string(kind) + " depends";
      if (wire::refusal_code_in(reply).empty()) accepted.insert(kind);
    }
  }
  return {};
}

TEST_CASE("every command of an auction, a room, likes and the metadata is played, and its effect survives a restore") {
  std::set<std::uint64_t> accepted;
  CHECK(difference_after_restore<AuctionPlay>(auction_command(), accepted) == kNone);
  CHECK(difference_after_restore<FloorPlay>(floor_command(), accepted) == kNone);
  CHECK(difference_after_restore<RoomsPlay>(rooms_command(), accepted) == kNone);
  CHECK(difference_after_restore<LikesPlay>(likes_command(), accepted) == kNone);
  CHECK(difference_after_restore<DirectoryPlay>(rc::gen::oneOf(directory_command(), settings_command()), accepted) ==
        kNone);
  CHECK(difference_after_restore<DirectoryPlay>(settings_command(), accepted) == kNone);
  INFO("no play has an accepted command of these kinds; generate them in tests/property/services_plays.cpp");
  CHECK(unplayed_commands<auction::Command>(accepted) == kNone);
  CHECK(unplayed_commands<chat::Command>(accepted) == kNone);
  CHECK(unplayed_commands<likes::Command>(accepted) == kNone);
  CHECK(unplayed_commands<directory::Command>(accepted) == kNone);
}

/// An auction that keeps the number of its commands outside its snapshot, and refuses the third one.
struct ForgetfulPlay : AuctionPlay {
  struct Machine {
    Bytes apply(const Context& context, BytesView command, Events& events) {
      return ++count == 3 ? wire::encode_any(Reply(auction::Refused{})) : service.apply(context, command, events);
    }
    Bytes query(BytesView question) const { return service.query(question); }
    auto snapshot() const { return service.snapshot(); }
    auto restore(BytesView snapshot) { return service.restore(snapshot); }

    AuctionService service = AuctionPlay::make();
    int count = 0;
  };
  static Machine make() { return {}; }
};

TEST_CASE("the check of snapshots finds a field that is not restored, and a command that is not played") {
  std::set<std::uint64_t> accepted;
  CHECK_THAT(difference_after_restore<ForgetfulPlay>(auction_command(), accepted),
             Catch::StartsWith("the snapshot lacks"));
  CHECK(unplayed_commands<std::variant<auction::Join, auction::Leave>>({auction::Join::kKind}) ==
        std::to_string(auction::Leave::kKind) + " ");
}

}  // namespace
}  // namespace gavel::snapshots_test
