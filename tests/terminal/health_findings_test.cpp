// What is found to be wrong with a cluster, from what its nodes say.
#include "client/health/health_findings.hpp"

#include <catch2/catch.hpp>
#include <sstream>

#include "client/cli/cluster/status_rows.hpp"
#include "common/wire/delay_counters.hpp"
#include "common/wire/standstill.hpp"

namespace gavel::cli {
namespace {

using wire::Role;

constexpr GroupId kLot{17};

/// Nodes n1 to n5, of which n5 leads the directory (of all five) and lot-7 (of n2 to n5).
struct SmallCluster {
  Sight sight;

  SmallCluster() {
    for (std::uint64_t i = 1; i <= 5; ++i) {
      NodeAnswer one;
      one.node.uid = {i};
      one.node.name = "n" + std::to_string(i);
      one.node.endpoints.client = "tcp://10.0.0." + std::to_string(i) + ":7400";
      one.node.slots = 4;
      one.node.used = i == 1 ? 0 : 1;
      one.report.emplace();
      one.report->node = {i};
      one.report->name = one.node.name;
      one.report->version = "0.1.0";
      one.report->groups.push_back(word(kDirectoryGroup, i, {1, 2, 3, 4, 5}));
      if (i != 1) one.report->groups.push_back(word(kLot, i, {2, 3, 4, 5}));
      sight.nodes.push_back(std::move(one));
    }
    auto& auction = sight.auctions[kLot];
    auction.id = "lot-7";
    auction.group = kLot;
    auction.members = {{2}, {3}, {4}, {5}};
  }

  static wire::GroupStatus word(GroupId group, std::uint64_t node, const std::vector<std::uint64_t>& voters) {
    wire::GroupStatus status;
    status.group = group;
    status.role = node == 5 ? Role::leader : Role::follower;
    status.promised = {3, {5}};
    status.leader = {5};
    status.first = {1};
    status.last = status.commit = status.applied = {100};
    for (const auto uid : voters) {
      status.config.voters.push_back({uid});
      status.members.push_back({{uid}, true, true, Role::follower, {100}, {100}, 0, false});
    }
    if (node == 5)
      for (const auto uid : voters) status.way.push_back({uid});
    return status;
  }

  NodeAnswer& node(std::uint64_t uid) { return sight.nodes[uid - 1]; }
  wire::GroupStatus& said(std::uint64_t node, GroupId group) {
    for (auto& status : sight.nodes[node - 1].report->groups)
      if (status.group == group) return status;
    throw std::logic_error("no such group");
  }
  void dies(std::uint64_t uid) {
    node(uid).report.reset();
    node(uid).silence = {ErrorKind::unavailable, "no answer"};
    for (auto& one : sight.nodes)
      if (one.report)
        for (auto& group : one.report->groups)
          for (auto& member : group.members)
            if (member.uid == Uid{uid}) member.heard = false;
  }

  std::vector<Finding> findings() const { return findings_in(sight, groups_in(sight)); }
  std::vector<std::string> kinds() const {
    std::vector<std::string> all;
    for (const auto& finding : findings()) all.push_back(finding.kind);
    return all;
  }
  std::vector<std::string> codes() const {
    std::vector<std::string> all;
    for (const auto& finding : findings()) all.push_back(finding.code);
    return all;
  }
  void set_clock(std::uint64_t uid, Duration offset) {
    auto& report = *node(uid).report;
    report.level = 3;
    report.time = WallTime{1};
    report.clock_offset = offset;
    report.coded_alarms.clear();
    if (offset != Duration{}) report.coded_alarms.push_back({"clock_offset", "this node's system clock is off"});
  }
  std::string summary() const { return summary_of(sight, groups_in(sight), findings()); }
};

using Kinds = std::vector<std::string>;

}  // namespace

TEST_CASE("terminal: a cluster that lacks nothing is healthy") {
  const SmallCluster cluster;
  CHECK(cluster.findings().empty());
  CHECK(cluster.summary() == "5 nodes up, 2 groups, all healthy");
}

TEST_CASE("terminal: the summary does not say \"all healthy\" beside a finding that fails the production check") {
  SmallCluster cluster;
  cluster.node(1).report->coded_alarms = {{"certificate_expiring", "the certificate expires tomorrow", "", true}};
  CHECK(worst_of(cluster.findings()) == Health::healthy);
  CHECK(cluster.summary() == "5 nodes up, 2 groups, healthy except for 1 finding");
}

TEST_CASE("terminal: only findings about replication stop an upgrade") {
  SmallCluster cluster;
  const auto for_upgrade = [&] { return findings_in(cluster.sight, groups_in(cluster.sight), kUsualLag, 0, true); };
  cluster.node(2).report->version = "0.2.0";
  for (const char* code : {"mail_backlog", "payment_disputed", "sale_held", "file_store_local", "of_a_newer_node"})
    cluster.node(1).report->coded_alarms.push_back({code, "something is wrong"});
  CHECK(worst_of(cluster.findings()) == Health::degraded);
  CHECK(for_upgrade().size() == cluster.findings().size());
  CHECK(worst_of(for_upgrade()) == Health::healthy);

  SECTION("a node is down") { cluster.dies(1); }
  SECTION("a replica is corrupt") { cluster.node(3).report->coded_alarms = {{"replica_corrupt", "it is corrupt"}}; }
  SECTION("a group has lost its quorum") {
    cluster.dies(2);
    cluster.dies(3);
  }
  CHECK(worst_of(for_upgrade()) == worst_of(cluster.findings()));
}

TEST_CASE("terminal: a slow leader is named with a better one, and the cluster stays healthy") {
  SmallCluster cluster;
  // Each node's own link adds this many milliseconds to its round trips.
  const auto set_links = [&](const std::vector<std::uint64_t>& delays) {
    for (std::uint64_t from = 1; from <= 5; ++from)
      for (std::uint64_t to = 1; to <= 5; ++to)
        if (from != to)
          cluster.node(from).report->counters.push_back(
              {wire::round_trip_counter({to}), delays[from - 1] + delays[to - 1]});
  };
  const auto check_advice = [&](const std::string& cause, const std::string& successor) {
    REQUIRE(cluster.codes() == Kinds{"leader_slow", "leader_slow"});
    const Finding finding = cluster.findings().front();
    CHECK(finding.node == "n5");
    CHECK(finding.health == Health::healthy);
    CHECK_THAT(finding.what, Catch::Matchers::Contains(cause) &&
                                 Catch::Matchers::EndsWith("gavel cluster transfer-leader directory " + successor));
  };
  SECTION("the leader alone is distant") {
    set_links({20, 0, 5, 5, 300});
    check_advice("305 ms", "n2");
    cluster.node(5).report->counters.clear();  // An older leader measures nothing.
    check_advice("305 ms", "n2");
    cluster.node(2).report->counters.push_back({wire::kPausedPercentCounter, 95});
    check_advice("305 ms", "n3");
  }
  SECTION("the leader is paused") {
    set_links({20, 0, 5, 5, 40});
    cluster.node(5).report->counters.push_back({wire::kPausedPercentCounter, 75});
    check_advice("paused", "n2");
  }
  SECTION("all nodes are equally distant") {
    set_links({200, 200, 200, 200, 200});
    CHECK(cluster.findings().empty());
  }
  SECTION("only a follower is distant") {
    set_links({0, 500, 0, 0, 0});
    CHECK(cluster.findings().empty());
  }
}

TEST_CASE("terminal: a node that is gone degrades, and is told once, with where it sits") {
  SmallCluster cluster;
  cluster.dies(3);
  CHECK(cluster.kinds() == Kinds{"silent"});
  CHECK(cluster.findings().front().what ==
        "does not respond (member of directory, lot-7); check that the node is running and that this machine can reach "
        "it");
  CHECK(worst_of(cluster.findings()) == Health::degraded);
  CHECK(cluster.summary() == "4 of 5 nodes up, 2 groups, degraded: 1 finding");
  cluster.node(3).node.life = directory::Life::down;
  CHECK(cluster.kinds() == Kinds{"node"});
}

TEST_CASE("terminal: a node that is gone is told from the one that has joined under its name") {
  SmallCluster cluster;
  cluster.dies(3);
  cluster.node(1).node.name = "n3";
  CHECK(cluster.findings().front().what.starts_with(
      "does not respond (member of directory, lot-7); its ID is 3, and a running node has the same name"));
  const auto rows = nodes_for_people(cluster.sight, groups_in(cluster.sight)).rows;
  CHECK(rows[0]["node"] == "n3 (1)");
  CHECK(rows[1]["node"] == "n2");
  CHECK(rows[2]["node"] == "n3 (3)");
}

TEST_CASE("terminal: a member that answers and that its leader does not hear is suspected") {
  SmallCluster cluster;
  cluster.said(5, kLot).members[1].heard = false;
  CHECK(cluster.kinds() == Kinds{"suspect"});
  CHECK(cluster.findings().front().node == "n3");
  CHECK(cluster.findings().front().group == "lot-7");
}

TEST_CASE("terminal: a group without a leader is broken, and comes first") {
  SmallCluster cluster;
  cluster.node(1).report->alarms.push_back("the disk is slow");
  for (const std::uint64_t uid : {2, 3, 4, 5}) {
    cluster.said(uid, kLot).role = Role::candidate;
    cluster.said(uid, kLot).leader = {};
  }
  CHECK(cluster.kinds() == Kinds{"no_leader", "alarm"});
  CHECK(worst_of(cluster.findings()) == Health::broken);
  CHECK(cluster.summary().find("1 without a leader, broken") != std::string::npos);
}

TEST_CASE("terminal: a leader that does not answer is known by those who follow it") {
  SmallCluster cluster;
  cluster.node(5).report.reset();
  const auto groups = groups_in(cluster.sight);
  for (const GroupView& group : groups) CHECK(group.leader == Uid{5});
  CHECK(cluster.kinds() == Kinds{"silent"});
  for (const MemberView& member : groups.front().members) CHECK(!member.lag);  // nobody knows what the leader has
}

TEST_CASE("terminal: a leader that hears no majority serves nothing") {
  SmallCluster cluster;
  for (auto& member : cluster.said(5, kLot).members) member.heard = member.uid == Uid{5};
  CHECK(cluster.kinds().front() == "no_majority");
}

TEST_CASE("terminal: a group without a quorum names the nodes that would restore it") {
  SmallCluster cluster;
  const auto finding = [&] {
    for (const Finding& one : cluster.findings())
      if (one.kind == "no_majority" && one.group == "lot-7") return one.what;
    return std::string();
  };
  const std::string otherwise = ". If their data is permanently gone, run: gavel cluster recover lot-7";
  cluster.dies(3);
  cluster.dies(4);
  CHECK(finding() == "has no quorum: 2 of 4 replicas are up; start n3 or n4" + otherwise);
  cluster.said(5, kLot).members[0].heard = false;
  CHECK(finding() == "has no quorum: 1 of 4 replicas is up; start or reconnect any 2 of n2, n3, n4" + otherwise);
  cluster.dies(5);
  CHECK(finding() == "has no quorum: 1 of 4 replicas is up; start any 2 of n3, n4, n5" + otherwise);
}

TEST_CASE("terminal: a group that is led and answers nobody is broken, whatever its members say of themselves") {
  SmallCluster cluster;
  for (const std::uint64_t uid : {2, 3, 4, 5}) cluster.sight.probes[kLot][{uid}] = false;
  cluster.sight.probes[kDirectoryGroup][{5}] = true;
  CHECK(cluster.kinds() == Kinds{"stalled"});
  CHECK(cluster.findings().front().group == "lot-7");
  CHECK(worst_of(cluster.findings()) == Health::broken);
  CHECK(cluster.summary() == "5 nodes up, 2 groups, 1 stalled, broken: 1 finding");
  cluster.sight.probes[kDirectoryGroup][{5}] = false;
  CHECK(cluster.summary() == "5 nodes up, 2 groups, 2 stalled, broken: 2 findings");
}

TEST_CASE(
    "terminal: a member through which nothing is answered, as through others, is deaf, and told with what to do") {
  SmallCluster cluster;
  for (const std::uint64_t uid : {2, 3, 4, 5}) cluster.sight.probes[kLot][{uid}] = uid != 3;
  CHECK(cluster.kinds() == Kinds{"deaf"});
  const auto found = cluster.findings().front();
  CHECK(found.node == "n3");
  CHECK(found.group == "lot-7");
  CHECK(found.what.find("restart n3") != std::string::npos);
  CHECK(worst_of(cluster.findings()) == Health::degraded);
}

TEST_CASE("terminal: a member that follows nobody, or another than the leader, is deaf") {
  SmallCluster cluster;
  cluster.said(3, kLot).leader = {};
  cluster.said(4, kLot).leader = {2};
  CHECK(cluster.kinds() == Kinds{"deaf", "deaf"});
  CHECK(cluster.findings().front().what.find("receives no heartbeats from the leader, n5") != std::string::npos);
}

TEST_CASE(
    "terminal: a standstill that the leader's node or two others tell of is the group's, else an alarm of one node") {
  SmallCluster cluster;
  const std::string alarm = wire::standstill_alarm("lot-7");
  cluster.node(1).report->alarms.push_back(alarm);
  CHECK(cluster.kinds() == Kinds{"alarm"});
  cluster.node(2).report->alarms.push_back(alarm);
  CHECK(cluster.kinds() == Kinds{"stalled"});
  cluster.node(1).report->alarms.clear();
  cluster.node(2).report->alarms.clear();
  cluster.node(5).report->alarms.push_back(alarm);
  CHECK(cluster.kinds() == Kinds{"stalled"});
  // What was tried says more than what somebody said before.
  cluster.sight.probes[kLot][{2}] = true;
  CHECK(cluster.kinds() == Kinds{"alarm"});
}

TEST_CASE("terminal: of two who lead the one in the higher term is believed") {
  SmallCluster cluster;
  cluster.said(4, kLot).role = Role::leader;
  cluster.said(4, kLot).promised = {4, {4}};
  for (const GroupView& group : groups_in(cluster.sight))
    if (group.id == kLot) CHECK(group.leader == Uid{4});
}

TEST_CASE("terminal: a running auction that no node serves is broken") {
  SmallCluster cluster;
  auto& auction = cluster.sight.auctions[GroupId{18}];
  auction.id = "lot-8";
  auction.members = {{2}, {3}, {4}};
  CHECK(cluster.kinds().front() == "no_leader");
  auction.outcome.emplace();
  CHECK(cluster.findings().empty());
}

TEST_CASE("terminal: lag counts from the leader's commit and from its last slot, and is blank when unknown") {
  SmallCluster cluster;
  auto& leader = cluster.said(5, kLot);
  leader.last = {120};
  leader.commit = {110};
  leader.members[1].durable = {};  // n3: no ack in this term yet
  const auto groups = groups_in(cluster.sight);
  const auto& members = groups.back().members;
  CHECK(members[0].lag == 10U);
  CHECK(members[0].durable_lag == 20U);
  CHECK(!members[1].durable_lag);
  leader.last = leader.commit = {100 + kUsualLag + 1};
  leader.members[1].durable = {100};
  CHECK(cluster.kinds() == Kinds{"lag", "lag", "lag", "lag"});  // the leader's own report is part of the script
}

TEST_CASE("terminal: followers that do not hear each other are named, though the leader hears both") {
  SmallCluster cluster;
  cluster.said(2, kDirectoryGroup).members[2].heard = false;
  REQUIRE(cluster.kinds() == Kinds{"cut"});
  CHECK(cluster.findings().front().node == "n2");
  CHECK(cluster.findings().front().what.starts_with("receives no heartbeats from n3"));
}

TEST_CASE("terminal: health offers a rollback only while the feature level allows one") {
  SmallCluster cluster;
  for (NodeAnswer& one : cluster.sight.nodes) {
    one.report->version = one.node.name == "n1" ? "1.6.0" : "1.7.0";
    one.report->level = one.node.name == "n1" ? 8 : 9;
  }
  const auto advice = [&cluster] {
    const auto findings = cluster.findings();
    const auto found = std::ranges::find(findings, "mixed_versions", &Finding::code);
    REQUIRE(found != findings.end());
    return found->what;
  };
  cluster.said(5, kDirectoryGroup).level = 8;
  CHECK_THAT(advice(), Catch::Contains("upgrade n1") && Catch::Contains("you can roll back any node"));

  SECTION("the level has risen") { cluster.said(5, kDirectoryGroup).level = 9; }
  SECTION("the level is about to rise") { cluster.node(1).node.life = directory::Life::lost; }
  SECTION("the level is unknown") { cluster.dies(5); }
  CHECK_THAT(advice(), Catch::Contains("upgrade n1. Do not roll back") && !Catch::Contains("you can roll back"));
}

TEST_CASE("terminal: through a forwarded port, health does not advise advertising the loopback address") {
  SmallCluster cluster;
  cluster.node(2).reached_at = "tcp://127.0.0.1:7400";
  REQUIRE(cluster.codes() == Kinds{"address_unreachable"});
  CHECK_THAT(cluster.findings().front().what, Catch::Contains("forwarded port") && !Catch::Contains("--advertise 127"));
  cluster.node(2).reached_at = "tcp://192.0.2.2:7400";
  CHECK_THAT(cluster.findings().front().what, Catch::Contains("--advertise 192.0.2.2:7400"));
}

TEST_CASE("terminal: mixed versions, draining and a group that could be larger are findings") {
  SmallCluster cluster;
  cluster.node(2).report->version = "0.2.0";
  CHECK(cluster.findings().front().what ==
        "the nodes run different versions: 0.1.0 on n1, n3, n4, n5; 0.2.0 on n2; upgrade the nodes that run an older "
        "version");
  cluster.node(2).report->version = "0.1.0";
  cluster.node(1).node.draining = true;
  CHECK(cluster.kinds() == Kinds{"draining"});
  cluster.node(1).node.draining = false;
  cluster.sight.auctions[kLot].members = {{2}, {3}, {5}};
  for (const std::uint64_t uid : {2, 3, 4, 5}) cluster.said(uid, kLot).config.voters = {{2}, {3}, {5}};
  CHECK(cluster.kinds() == Kinds{"smaller"});
}

TEST_CASE("terminal: a quick build beside an optimized one of the same version is healthy") {
  SmallCluster cluster;
  cluster.node(2).report->version = "0.1.0+quick";
  CHECK(cluster.kinds().empty());
  cluster.node(2).report->version = "0.2.0+quick";
  CHECK(cluster.kinds() == Kinds{"versions"});
}

TEST_CASE("terminal: health advises remove only when it would succeed") {
  SmallCluster cluster;
  const auto lose = [&](std::uint64_t uid) {
    cluster.dies(uid);
    cluster.node(uid).node.life = directory::Life::lost;
  };
  lose(1);
  CHECK(cluster.findings().front().what.ends_with("run: gavel cluster remove 1"));
  lose(3);
  CHECK(cluster.findings().at(1).what.ends_with("run: gavel cluster remove 3 --shrink"));
  lose(4);
  for (const Finding& one : cluster.findings()) {
    CHECK_THAT(one.what, !Catch::Contains("remove"));
    CHECK_THAT(one.what, !Catch::Contains("add a node"));
  }
}

TEST_CASE("terminal: health advises removing the old ID of a node that has rejoined at another address") {
  SmallCluster cluster;
  cluster.dies(3);
  cluster.node(1).node.name = "n3";
  const auto advice = [&] { return cluster.findings().at(0).what; };
  CHECK_THAT(advice(), Catch::EndsWith("Once its old ID is marked down, remove it with: gavel cluster remove 3"));
  cluster.node(3).node.life = directory::Life::down;
  CHECK_THAT(advice(),
             Catch::EndsWith("n3 has rejoined with a new ID. Remove its old ID with: gavel cluster remove 3"));
  CHECK_THAT(advice(), Catch::Contains("unless two machines share that name"));
  cluster.node(1).node.used = cluster.node(1).node.slots;
  CHECK_THAT(advice(), Catch::EndsWith("gavel cluster remove 3 --shrink"));
}

TEST_CASE("terminal: health advises no new node and reports no move for the old ID of a running node") {
  SmallCluster cluster;
  cluster.dies(3);
  cluster.node(3).node.life = directory::Life::lost;
  cluster.node(1).node.name = "n3";
  for (const std::uint64_t uid : {2, 4, 5}) cluster.said(uid, kLot) = SmallCluster::word(kLot, uid, {1, 2, 4, 5});
  cluster.node(1).report->groups.push_back(SmallCluster::word(kLot, 1, {1, 2, 4, 5}));
  CHECK(cluster.codes() == Kinds{"node_down", "no_spare_node"});
  for (const Finding& one : cluster.findings()) {
    CHECK_THAT(one.what, Catch::EndsWith("gavel cluster remove 3 --shrink"));
    CHECK_THAT(one.what, !Catch::Contains("add a node"));
  }
}

TEST_CASE("terminal: health first advises a backup if half of the running nodes have lost their data directories") {
  SmallCluster cluster;
  for (const std::uint64_t uid : {2, 3})
    cluster.node(uid).report->coded_alarms.push_back({"data_directory_missing", "restart the node"});
  CHECK(worst_of(cluster.findings()) == Health::degraded);
  cluster.dies(1);
  const Finding first = cluster.findings().at(0);
  CHECK(first.health == Health::broken);
  CHECK_THAT(first.what, Catch::StartsWith("do not restart n2, n3"));
  CHECK_THAT(first.what, Catch::EndsWith("gavel cluster backup --to rescue.gavel"));
}

TEST_CASE("terminal: health never advises starting a node that is running") {
  SmallCluster cluster;
  cluster.dies(3);
  cluster.dies(4);
  SECTION("the nodes hang") {
    cluster.node(3).hung = cluster.node(4).hung = true;
    CHECK(cluster.codes() == Kinds{"no_quorum", "node_hung", "node_hung"});
  }
  SECTION("the nodes have restarted empty at other addresses") {
    for (const std::uint64_t uid : {3, 4}) {
      NodeAnswer& empty = cluster.sight.joining.emplace_back();
      empty.node.name = cluster.node(uid).node.name;
      empty.node.endpoints.client = "tcp://10.0.0.9:7400";
      empty.report.emplace();
    }
    CHECK(cluster.findings().front().what ==
          "has no quorum: 2 of 4 replicas are up; n3, n4 restarted without their data and cannot vote. Restore their "
          "data directories, or run: gavel cluster recover lot-7");
  }
  SECTION("the nodes have lost their data") {
    for (const std::uint64_t uid : {3, 4}) {
      NodeAnswer& empty = cluster.sight.joining.emplace_back();
      empty.node.name = cluster.node(uid).node.name;
      empty.node.endpoints.client = "tcp://10.0.0.9:7400";
      empty.report.emplace().former_uids = {Uid{uid}};
    }
    CHECK(cluster.codes() == Kinds{"quorum_lost", "node_replaced", "node_replaced"});
    CHECK(cluster.findings().front().what.ends_with("run: gavel cluster recover lot-7"));
  }
  for (const Finding& one : cluster.findings()) CHECK_THAT(one.what, !Catch::Contains(" start "));
}

TEST_CASE("terminal: a restored copy at a member's address is a foreign cluster, and not its replacement") {
  SmallCluster cluster;
  cluster.dies(1);
  NodeAnswer& other = cluster.sight.joining.emplace_back();
  other.node = cluster.node(1).node;
  other.node.uid = other.report.emplace().node = {9};
  CHECK(cluster.codes() == Kinds{"node_replaced"});
  other.report->groups = {SmallCluster::word(kDirectoryGroup, 9, {1, 2, 3, 4, 5, 9})};  // It has just joined.
  CHECK(cluster.codes() == Kinds{"node_replaced"});
  other.report->groups = {SmallCluster::word(kDirectoryGroup, 9, {9})};
  CHECK(cluster.codes() == Kinds{"foreign_cluster"});
}

TEST_CASE("terminal: a minority of clocks is wrong, but a majority that agrees shows that the cluster's time is") {
  SmallCluster cluster;
  for (std::uint64_t uid = 1; uid <= 5; ++uid) cluster.set_clock(uid, uid <= 2 ? 300s : 0s);
  CHECK(cluster.codes() == Kinds{"clock_offset", "clock_offset"});
  cluster.set_clock(3, 300s);
  cluster.set_clock(4, -1h);
  CHECK(cluster.codes() == Kinds{"clock_offset", "cluster_time_offset"});
  CHECK(cluster.findings().front().node == "n4");
  CHECK_THAT(cluster.findings().back().what, Catch::Contains("300 s behind the system clocks of n1, n2, n3"));
}

TEST_CASE("terminal: an alarm keeps its code in JSON and in the table, and a notice leaves the cluster healthy") {
  SmallCluster cluster;
  cluster.node(1).report->coded_alarms = {{"of_a_newer_node", "it was repaired", "lot-7", true}};
  CHECK(worst_of(cluster.findings()) == Health::healthy);
  CHECK(findings_section(cluster.findings()).rows.at(0) == Row{{"health", "healthy"},
                                                               {"finding", "alarm"},
                                                               {"node", "n1"},
                                                               {"group", "lot-7"},
                                                               {"what", "it was repaired"},
                                                               {"code", "of_a_newer_node"}});
  CHECK(findings_table(cluster.findings()).rows.at(0)["what"] == "it was repaired [of_a_newer_node]");
  cluster.node(2).report->alarms = {"an old node sends no code"};
  CHECK(cluster.codes() == Kinds{"alarm", "of_a_newer_node"});
}

TEST_CASE("terminal: health reports failure domains and replica counts that cannot be met") {
  SmallCluster cluster;
  auto& placement = cluster.sight.placement;
  placement.replicas = 7;
  CHECK(cluster.codes() == Kinds{"too_few_replicas"});
  CHECK(worst_of(findings_in(cluster.sight, groups_in(cluster.sight), kUsualLag, 0, true)) == Health::healthy);
  placement.replicas = 0;
  placement.domains = {{{2}, "a"}, {{3}, "a"}, {{4}, "b"}, {{5}, "c"}};
  CHECK(cluster.codes() == Kinds{"no_failure_domain", "domain_risk"});
  CHECK(cluster.findings().back().group == "lot-7");
}

TEST_CASE("terminal: when nobody answers that is the only finding") {
  SmallCluster cluster;
  for (std::uint64_t uid = 1; uid <= 5; ++uid) cluster.dies(uid);
  CHECK(cluster.kinds() == Kinds{"no_answer"});
  CHECK(cluster.summary() == "no node responds");
}

TEST_CASE("terminal: the tables of status fit a hundred columns, and observers show on demand only") {
  SmallCluster cluster;
  cluster.node(1).report->groups.push_back(SmallCluster::word(kLot, 1, {2, 3, 4, 5}));
  cluster.node(1).report->groups.back().observer = true;
  for (auto& one : cluster.sight.nodes) {
    one.node.endpoints.client = "tcp://192.168.100.100:65535";
    one.report->uptime = 27h + 59min + 59s;
    one.report->clients = one.report->room = 4096;
    one.node.used = 16;
    one.node.slots = 16;
  }
  const auto groups = groups_in(cluster.sight);
  std::ostringstream out;
  Output(out, Format::table).lists({nodes_for_people(cluster.sight, groups), groups_for_people(groups, false)});
  std::istringstream in(out.str());
  for (std::string line; std::getline(in, line);) CHECK(width_of(line) <= 100);
  CHECK(out.str().find("observer") == std::string::npos);
  std::ostringstream all;
  Output(all, Format::table).list(groups_for_people(groups, true));
  CHECK(all.str().find("observer") != std::string::npos);
}

TEST_CASE("terminal: a ring as a row has its leader, its suspects and the token's last way") {
  SmallCluster cluster;
  cluster.dies(3);
  const auto section = rings_section(groups_in(cluster.sight), names_in(cluster.sight));
  const Row& row = section.rows.back();
  CHECK(row["group"] == "lot-7");
  CHECK(row["leader"] == "n5");
  CHECK(row["ring"] == Row({"n2", "n3", "n4", "n5"}));
  CHECK(row["suspects"] == Row({"n3"}));
  CHECK(row["way"] == Row({"n2", "n3", "n4", "n5"}));
}

TEST_CASE("the advice for a group without a leader names a voter's slow disk instead of the network") {
  SmallCluster cluster;
  for (std::uint64_t uid = 2; uid <= 5; ++uid) {
    cluster.said(uid, kLot).role = Role::follower;
    cluster.said(uid, kLot).leader = {};
  }
  cluster.node(1).report->coded_alarms.push_back({"disk_slow", "slow"});
  CHECK_THAT(cluster.findings().front().what, Catch::Matchers::Contains("check the network"));
  cluster.node(3).report->coded_alarms.push_back({"disk_slow", "slow"});
  CHECK_THAT(cluster.findings().front().what, Catch::Matchers::EndsWith("check the disk of n3, which is slow"));
}

}  // namespace gavel::cli
