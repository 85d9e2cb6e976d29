// Failure domains and the number of replicas in the metadata group, and how a client judges the result.
#include <algorithm>
#include <catch2/catch.hpp>

#include "client/remote/placement.hpp"
#include "common/house/sale/terms.hpp"
#include "tests/unit/node/directory/services_directory.hpp"

namespace gavel {
namespace {

using directory::Life;
using directory::Refusal;

/// Node n is in the domain that the n-th letter names. A dash stands for a node without a label.
struct Labelled : DirectoryDriver {
  explicit Labelled(std::string_view labels, std::uint32_t slots = 4) {
    for (std::size_t i = 0; i < labels.size(); ++i) label(i + 1, labels[i], slots);
  }
  void label(std::uint64_t uid, char domain, std::uint32_t slots = 4) {
    auto node = node_record(uid, slots);
    if (domain != '-') node.domain = std::string(1, domain);
    expect<directory::Done>(node);
  }
  static directory::AddSale sale(const std::string& id, std::uint32_t replicas) {
    sale::Terms terms;
    terms.sale = id;
    terms.steps = {{0, 100}};
    terms.secret = Bytes(sale::kHashBytes, 's');
    return {wire::encode(terms), replicas};
  }
  void add_sale(const std::string& id, std::uint32_t replicas = 0) { expect<directory::Sales>(sale(id, replicas)); }
  const std::vector<Uid>& members(const std::string& id) const {
    return machine.state().sales.contains(id) ? machine.state().sales.at(id).members : auction(id).members;
  }
  /// The sorted labels of these nodes, such as "aabbc".
  std::string domains(const std::vector<Uid>& nodes) const {
    std::string letters;
    for (const Uid uid : nodes) letters += machine.state().placement.domain_of(uid);
    std::ranges::sort(letters);
    return letters;
  }
  /// The number of these nodes in each domain, in descending order, such as "221".
  std::string shape(const std::vector<Uid>& nodes) const {
    std::string counts;
    for (const char domain : std::string_view("abcd"))
      if (const auto count = std::ranges::count(domains(nodes), domain); count > 0) counts += std::to_string(count);
    std::ranges::sort(counts, std::greater<>());
    return counts;
  }
  void fail(std::initializer_list<std::uint64_t> nodes) {
    for (const Life life : {Life::down, Life::lost})
      for (const auto uid : nodes) seen(uid, life);
  }
  std::optional<cli::DomainRisk> risk(const std::vector<Uid>& voters) const {
    return cli::domain_risk(ask<directory::PlacementNow>(directory::AskPlacement{}).placement,
                            ask<directory::Nodes>(directory::AskNodes{}).nodes, voters);
  }
};

}  // namespace

TEST_CASE("auctions, sales and the metadata group get the size that their domains allow") {
  const auto [labels, group, voters] =
      GENERATE(table<std::string, std::string, std::string>({{"abc", "111", "111"},
                                                             {"aabbcc", "221", "222"},
                                                             {"aaabc", "111", "111"},
                                                             {"aaaabbc", "221", "221"},
                                                             {"aaabbbccc", "221", "331"},
                                                             {"aabbccdd", "1111", "2221"},
                                                             {"aaabbb", "22", "33"}}));
  CAPTURE(labels);
  Labelled cluster(labels);
  cluster.add_sale("winter");
  cluster.start(cluster.add("lot-1"));
  CHECK(cluster.shape(cluster.members("winter")) == group);
  CHECK(cluster.shape(cluster.members("lot-1")) == group);
  CHECK(cluster.shape(cluster.machine.voters_wanted()) == voters);
  CHECK(cluster.expect<directory::StandingOpened>(directory::OpenStanding{"lobby"}).standing.genesis ==
        cluster.machine.voters_wanted());
}

TEST_CASE("without labels a group has four replicas, or as many as were chosen") {
  Labelled cluster("--------");
  cluster.add_sale("winter");
  cluster.add_sale("spring", 7);
  cluster.start(cluster.add("lot-1"));
  const auto sizes = [&] {
    return std::vector{cluster.members("winter").size(), cluster.members("spring").size(),
                       cluster.members("lot-1").size(), cluster.machine.voters_wanted().size()};
  };
  CHECK(sizes() == std::vector<std::size_t>{4, 7, 4, 7});
  CHECK(cluster.expect<directory::Done>(directory::SetReplicas{5}).changed);
  CHECK_FALSE(cluster.expect<directory::Done>(directory::SetReplicas{5}).changed);
  CHECK(sizes() == std::vector<std::size_t>{5, 7, 5, 7});
  cluster.expect<directory::Done>(directory::SetReplicas{3});
  cluster.expect<directory::Done>(directory::SetSaleReplicas{"spring", 0});
  CHECK(sizes() == std::vector<std::size_t>{3, 3, 3, 7});
  cluster.expect<directory::Done>(directory::SetReplicas{0});
  CHECK(sizes() == std::vector<std::size_t>{4, 4, 4, 7});
}

TEST_CASE("a lower number of replicas drops the members that are down first") {
  Labelled cluster("-----");
  cluster.add_sale("winter", 5);
  cluster.seen(5, Life::down);
  cluster.drain(4);
  cluster.expect<directory::Done>(directory::SetSaleReplicas{"winter", 3});
  CHECK(cluster.members("winter") == uids({1, 2, 3}));
}

TEST_CASE("a group has fewer replicas than were chosen if more would not survive the loss of a domain") {
  Labelled cluster("aaabc");
  cluster.add_sale("winter", 5);
  CHECK(cluster.domains(cluster.members("winter")) == "abc");
  cluster.label(6, 'b');
  CHECK(cluster.domains(cluster.members("winter")) == "aabbc");
}

TEST_CASE("running groups move when the nodes get their labels one by one, and when they lose them") {
  Labelled cluster("------");
  cluster.add_sale("winter");
  cluster.start(cluster.add("lot-1"));
  for (std::uint64_t uid = 1; uid <= 6; ++uid) cluster.label(uid, "aabbcc"[uid - 1]);
  CHECK(cluster.shape(cluster.members("winter")) == "221");
  CHECK(cluster.shape(cluster.members("lot-1")) == "221");
  for (std::uint64_t uid = 1; uid <= 6; ++uid) cluster.label(uid, '-');
  CHECK(cluster.members("winter").size() == 4);
  CHECK(cluster.machine.state().placement == directory::Placement{});
}

TEST_CASE("replicas leave a domain only when it is lost, and move back when it returns") {
  Labelled cluster("aabbcc");
  cluster.add_sale("winter", 3);
  const auto before = cluster.members("winter");
  for (const Life life : {Life::down, Life::up, Life::down, Life::up}) {
    cluster.seen(5, life);
    cluster.seen(6, life);
    CHECK(cluster.members("winter") == before);
    CHECK(cluster.machine.voters_wanted().size() == 6);
  }
  cluster.fail({5, 6});
  CHECK(cluster.domains(cluster.members("winter")).find('c') == std::string::npos);
  CHECK(cluster.members("winter").size() == 3);
  CHECK(cluster.domains(cluster.machine.voters_wanted()) == "aabbc");
  cluster.seen(5, Life::up);
  const auto returned = cluster.members("winter");
  CHECK(cluster.domains(returned) == "abc");
  cluster.seen(6, Life::up);
  CHECK(cluster.members("winter") == returned);
  CHECK(cluster.domains(cluster.machine.voters_wanted()) == "aabbcc");
}

TEST_CASE("an auction moves into a full domain as soon as another auction ends there") {
  Labelled cluster("aabb", 4);
  cluster.label(5, 'c', 1);
  cluster.start(cluster.add("lot-1"));
  cluster.start(cluster.add("lot-2"));
  CHECK(cluster.domains(cluster.members("lot-2")) == "aabb");
  CHECK(cluster.risk(cluster.members("lot-2")).value().cause == cli::DomainRisk::Cause::not_moved);
  cluster.expect<directory::Done>(directory::AuctionClosed{"lot-1", cluster.outcome({})});
  CHECK(cluster.domains(cluster.members("lot-2")) == "aabbc");
  CHECK(cluster.record(5).used == 1);
}

TEST_CASE("a drained node can be removed without --shrink if a smaller group is safe") {
  Labelled cluster("aabbc");
  cluster.add_sale("winter");
  cluster.drain(1);
  CHECK(cluster.domains(cluster.members("winter")) == "abc");
  cluster.seen(1, Life::down);
  CHECK(cluster.remove(1));
  CHECK(cluster.machine.state().placement.domains.size() == 4);
}

TEST_CASE("an invalid label, number of replicas or sale is refused and changes nothing") {
  Labelled cluster("abc");
  cluster.add_sale("winter", 5);
  cluster.add_sale("past", 7);
  cluster.expect<directory::Done>(directory::SaleArchived{cluster.machine.state().sales.at("past").group});
  const auto before = cluster.machine.state().placement;
  CHECK(before.sales == std::vector<directory::SaleReplicas>{{"winter", 5}});
  for (const std::uint32_t replicas : {1U, 2U, 4U, 6U, 9U, UINT32_MAX}) {
    CHECK(cluster.refusal(directory::SetReplicas{replicas}) == Refusal::limit_exceeded);
    CHECK(cluster.refusal(directory::SetSaleReplicas{"winter", replicas}) == Refusal::limit_exceeded);
    CHECK(cluster.refusal(Labelled::sale("spring", replicas)) == Refusal::limit_exceeded);
  }
  CHECK(cluster.refusal(directory::SetSaleReplicas{"spring", 3}) == Refusal::unknown_auction);
  CHECK(cluster.refusal(directory::SetSaleReplicas{"past", 3}) == Refusal::conflict);
  for (const std::string& domain : {std::string("zone a"), std::string("a\x1b"), std::string(64, 'a')}) {
    auto node = node_record(1);
    node.domain = domain;
    CHECK(cluster.refusal(node) == Refusal::bad_text);
  }
  CHECK(cluster.machine.state().placement == before);
}

TEST_CASE("labels and choices are refused below feature level 3") {
  Labelled cluster("");
  cluster.level = 2;
  auto node = node_record(1);
  cluster.expect<directory::Done>(node);
  node.domain = "a";
  CHECK(cluster.refusal(node) == Refusal::malformed);
  CHECK(cluster.refusal(directory::SetReplicas{5}) == Refusal::malformed);
  CHECK(cluster.refusal(Labelled::sale("winter", 5)) == Refusal::malformed);
}

TEST_CASE("a snapshot keeps labels and choices, and a restored cluster keeps only the choices") {
  Labelled cluster("aaabbcc");
  cluster.expect<directory::Done>(directory::SetReplicas{3});
  cluster.add_sale("winter", 7);
  cluster.add_sale("spring", 5);
  DirectoryService copy;
  REQUIRE(copy.restore(cluster.machine.snapshot()));
  CHECK(copy.state().placement == cluster.machine.state().placement);
  copy.found_anew(Uid{9}, {copy.state().sales.at("winter").group});
  CHECK(copy.state().placement == directory::Placement{3, {}, {{"winter", 7}}, {}});
  CHECK(DirectoryService().restore(copy.snapshot()));
}

TEST_CASE("a client names the domains that would take a group's quorum with them, and the cause") {
  using Cause = cli::DomainRisk::Cause;
  CHECK_FALSE(Labelled("----").risk(uids({1, 2, 3, 4})));
  const auto two = Labelled("aab").risk(uids({1, 2, 3})).value();
  CHECK(two.cause == Cause::too_few_domains);
  CHECK(two.domains == std::vector<std::string>{"a"});

  Labelled cluster("aabbcc");
  CHECK_FALSE(cluster.risk(uids({1, 2, 3, 4, 5})));
  CHECK(cluster.risk(uids({1, 2, 3, 5})).value().cause == Cause::not_moved);
  cluster.seen(5, Life::down);
  const auto down = cluster.risk(uids({1, 2, 3, 4, 5})).value();
  CHECK(down.cause == Cause::replicas_down);
  CHECK(down.what == "would lose its quorum if failure domain a or b failed");
  CHECK_THAT(down.why, Catch::Contains("start node-5"));
}

}  // namespace gavel
