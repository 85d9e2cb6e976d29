// What the program around the node makes of its surroundings: descriptors, neighbours, its former life.
#include <poll.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <catch2/catch.hpp>
#include <cstdio>
#include <fstream>
#include <thread>

#include "node/process/descriptors.hpp"
#include "node/process/disk/card.hpp"
#include "node/process/network/isolation.hpp"
#include "node/process/node_name.hpp"
#include "node/process/password_hashing.hpp"
#include "node/process/process_faults.hpp"

namespace gavel::node {
namespace {

bool says(const std::string& text, const std::string& words) { return text.find(words) != std::string::npos; }

/// How a child ends that does this.
int status_after(int (*work)()) {
  const pid_t child = ::fork();
  if (child == 0) ::_exit(work());
  int status = -1;
  ::waitpid(child, &status, 0);
  return status;
}

TEST_CASE("the id of the process that is remembered is the kernel's, after a fork too") {
  const auto differs = []() -> int { return ::getpid() != ::syscall(SYS_getpid); };
  CHECK(differs() == 0);
  CHECK(status_after(differs) == 0);
}

TEST_CASE("a freeze does not take back a kill") {
  const int status = status_after([] {
    ProcessFaults faults;
    host::NodeEffects effects;
    effects.kill = true;
    faults.take({}, effects);
    effects.clear();
    effects.freeze = 1ms;
    faults.take({}, effects);
    faults.tick(faults.next_deadline());
    return 0;
  });
  CHECK(WTERMSIG(status) == SIGKILL);
}

constexpr std::uint64_t kUsual = 524'288;

}  // namespace

TEST_CASE("with the usual hard limit a node serves all the clients that it was told to, and 512 nodes") {
  const auto shares = share_out(kUsual, 4096);
  CHECK(shares.clients == 4096);
  CHECK(shares.client_connections > 4096);
  CHECK(shares.peers >= 512);
}

TEST_CASE("whatever the limit, clients, peers and the node's own files fit into it") {
  for (const std::uint64_t limit : {256U, 512U, 1024U, 4096U, 65'536U})
    for (const std::uint32_t wanted : {1U, 100U, 4096U, 1'000'000U}) {
      CAPTURE(limit, wanted);
      const auto shares = share_out(limit, wanted);
      constexpr std::size_t kFilesOfTheLog = 60;
      CHECK(shares.client_connections + 8 * shares.peers + kFilesOfTheLog <= limit);
      CHECK(shares.clients <= wanted);
      CHECK(shares.clients <= shares.client_connections);
      CHECK(shares.clients >= 1);
    }
}

TEST_CASE("a node that is alone says where it listened in vain, and which flag helps") {
  const Reach loopback{"gavel", "127.0.0.1:7400", "127.255.255.255:7420", {}};
  CHECK(says(isolation({}, loopback), "--listen ADDRESS"));
  const Reach network{"gavel", "10.0.0.2:7400", "10.0.0.255:7420", {"10.0.0.1:7400"}};
  const auto alone = isolation({}, network);
  CHECK(says(alone, "UDP 10.0.0.255:7420"));
  CHECK(says(alone, "--join 10.0.0.1:7400"));
  CHECK(says(alone, "respond to this node at 10.0.0.2:7400"));
  CHECK(says(alone, "--advertise"));
  host::Company walled;
  walled.known = walled.heard = 1;
  walled.unreached = "n1 at 10.0.0.1:7400";
  CHECK(says(isolation(walled, network), "n1 at 10.0.0.1:7400"));
  CHECK(says(isolation(walled, network), "7401 and 7402"));
  CHECK(says(invitation(network), "--join 10.0.0.2:7400"));
  CHECK(says(invitation(loopback), "--listen"));
}

TEST_CASE("a member on loopback whose peers are down is told to start them, not to change its address") {
  host::Company member;
  member.member = true;
  member.known = 2;
  const auto alone = isolation(member, {"gavel", "127.0.0.1:7400", "127.255.255.255:7420", {}});
  CHECK(says(alone, "start the nodes that are stopped"));
  CHECK_FALSE(says(alone, "--listen"));
}

TEST_CASE("a node in company, and a founder whom nobody joined yet, have nothing to complain of") {
  const Reach reach{"gavel", "10.0.0.2:7400", "10.0.0.255:7420", {}};
  host::Company founder;
  founder.member = true;
  CHECK(isolation(founder, reach).empty());
  host::Company member = founder;
  member.known = 2;
  CHECK_FALSE(isolation(member, reach).empty());
  member.heard = 1;
  CHECK(isolation(member, reach).empty());
  host::Company newcomer;
  newcomer.known = newcomer.heard = newcomer.spoken = 1;
  CHECK(isolation(newcomer, reach).empty());
}

TEST_CASE("a node finds its former ports in its card, and in nobody else's") {
  const std::string file = "card-" + std::to_string(getpid()) + ".json";
  Card card;
  card.uid = Uid{7};
  card.endpoints = *bus::endpoints_at({"192.0.2.7", 17400});
  card.bound = *bus::endpoints_at({"10.0.0.2", 7400});
  std::ofstream(file) << as_json(card);
  CHECK(former_port(file, Uid{7}) == 7400);
  CHECK(former_port(file, Uid{8}) == 0);
  card.bound = card.endpoints;
  std::ofstream(file) << as_json(card);
  CHECK(former_port(file, Uid{7}) == 17400);
  for (const char* damaged : {"", "{", "[]", R"({"uid":"7"})", R"({"uid":"7","endpoints":{"client":7}})"}) {
    std::ofstream(file) << damaged;
    CHECK(former_port(file, Uid{7}) == 0);
  }
  std::remove(file.c_str());
  CHECK(former_port(file, Uid{7}) == 0);
}

TEST_CASE("a node keeps the name that it was given, and not the one that was made from its uid") {
  const std::string file = "/tmp/gavel-card-" + std::to_string(::getpid());
  const auto name_in = [&](const std::string& text) {
    std::ofstream(file) << text;
    return former_name(file);
  };
  Card card;
  card.uid = {0x1234567};
  card.name = "red";
  CHECK(name_in(as_json(card)) == "red");
  card.name = name_from(card.uid);
  CHECK(name_in(as_json(card)).empty());
  CHECK(name_in(R"({"name": "two words"})").empty());
  CHECK(name_in(R"({"name": 7})").empty());
  CHECK(name_in("rubbish").empty());
  std::remove(file.c_str());
  CHECK(former_name(file).empty());
}

TEST_CASE("a password matches its own hash, and nothing else does") {
  const auto hash = hashed({1, "correct horse", {}}).hash;
  CHECK(hash.starts_with("$argon2id$"));
  CHECK(hashed({2, "correct horse", hash}).matched);
  CHECK_FALSE(hashed({3, "correct house", hash}).matched);
  CHECK_FALSE(hashed({4, "correct horse", Bytes()}).matched);
  CHECK(hashed({5, "correct horse", {}}).hash != hash);
}

TEST_CASE("a stored hash that cannot be read is a failure of the node, not a wrong password") {
  const auto hash = hashed({1, "correct horse", {}}).hash;
  CHECK(hashed({2, "correct house", hash}).failure.empty());
  for (const Bytes& corrupt : {Bytes("rubbish"), hash.substr(0, hash.size() - 4), hash + "$", hash.substr(0, 20)}) {
    const auto result = hashed({3, "correct horse", corrupt});
    CHECK_FALSE(result.matched);
    CHECK(result.failure.find("corrupt") != std::string::npos);
  }
}

TEST_CASE("passwords are hashed one after the other, and each is answered") {
  PasswordHashing hashing;
  CHECK(hashing.take().empty());
  for (std::uint64_t id = 1; id <= 3; ++id) hashing.give({id, "correct horse", {}});
  std::vector<std::uint64_t> done;
  while (done.size() < 3) {
    pollfd wanted{hashing.fd(), POLLIN, 0};
    REQUIRE(::poll(&wanted, 1, 30'000) == 1);
    for (const auto& one : hashing.take()) done.push_back(one.id);
  }
  CHECK(done == std::vector<std::uint64_t>{1, 2, 3});
}

TEST_CASE("a node may stop while a password is being hashed") {
  int stopped = 0;
  for (const auto head_start : {0ms, 5ms, 20ms}) {
    {
      PasswordHashing hashing;
      hashing.give({1, "correct horse", {}});
      std::this_thread::sleep_for(head_start);
    }
    ++stopped;
  }
  CHECK(stopped == 3);
}

}  // namespace gavel::node
