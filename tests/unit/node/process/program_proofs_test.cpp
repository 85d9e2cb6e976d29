#include <catch2/catch.hpp>

#include "common/keys/key_text.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/key_messages.hpp"
#include "node/process/network/proofs.hpp"

namespace gavel::node {

using Catch::Matchers::Contains;

namespace {

const std::string kCluster = "gavel";

keys::Key some_key(char seed, std::uint32_t door = 1) { return keys::key_from(Bytes(keys::kKeyBytes, seed), door); }

/// As long as one can be.
Bytes beacon() {
  const std::string endpoint = "tcp://[2001:db8:1111:2222:3333:4444:5555:6666]:27400";
  wire::Beacon said{Uid{~std::uint64_t{0}},
                    Incarnation{~std::uint64_t{0}},
                    std::string(64, 'n'),
                    endpoint,
                    endpoint,
                    endpoint,
                    true,
                    4096,
                    {}};
  said.authenticator = wire::encode_introduction(wire::Introduction{kLevel, ClusterId{~std::uint64_t{0}}, true});
  return wire::seal(wire::Envelope{kCluster, {}, said.uid, said.incarnation}, said);
}

}  // namespace

TEST_CASE("program: a beacon counts among nodes that share a key, and everybody else learns whose is wrong") {
  const Proofs ours({some_key('a')}, true, kCluster);
  const Proofs theirs({some_key('b')}, true, kCluster);
  const Proofs both({some_key('b', 2), some_key('a')}, true, kCluster);
  const Proofs none({}, false, kCluster);
  CHECK(ours.objection(ours.sign(beacon())).why.empty());
  CHECK(both.objection(ours.sign(beacon())).why.empty());
  CHECK(ours.objection(both.sign(beacon())).why.empty());
  const auto name = [](char seed) { return keys::short_name(keys::fingerprint(some_key(seed).open)); };
  CHECK_THAT(ours.objection(theirs.sign(beacon())).why,
             Contains("wrong cluster key (theirs " + name('b') + ", ours " + name('a') + ")"));
  CHECK_THAT(ours.objection(none.sign(beacon())).why, Contains("(theirs none, ours " + name('a') + ")"));
  CHECK_THAT(none.objection(ours.sign(beacon())).why, Contains("(theirs " + name('a') + ", ours none)"));
  CHECK(none.objection(none.sign(beacon())).why.empty());
}

TEST_CASE("program: while keys are optional, nodes with one and without heed each other") {
  const Proofs optional({some_key('a')}, false, kCluster);
  const Proofs required({some_key('a')}, true, kCluster);
  const Proofs none({}, false, kCluster);
  CHECK(optional.objection(none.sign(beacon())).why.empty());
  CHECK(none.objection(optional.sign(beacon())).why.empty());
  CHECK(optional.objection(required.sign(beacon())).why.empty());
  CHECK(required.objection(optional.sign(beacon())).why.empty());
}

TEST_CASE(
    "program: a signed beacon fits into a datagram, reads as before, and counts for nothing when a bit of it changed") {
  const Proofs both({some_key('b', 2), some_key('a')}, true, kCluster);
  const Bytes datagram = both.sign(beacon());
  CHECK(datagram.size() <= 1024);
  const auto opened = wire::open(datagram, kCluster);
  REQUIRE(opened);
  const auto message = opened->body<wire::Discovery>();
  REQUIRE(message);
  const auto introduction = wire::introduction_in(std::get<wire::Beacon>(*message));
  CHECK(introduction.level == kLevel);
  CHECK(introduction.returning);
  const Proofs ours({some_key('a')}, true, kCluster);
  std::size_t believed = 0;
  for (std::size_t i = 0; i < datagram.size(); ++i) {
    Bytes changed = datagram;
    changed[i] = static_cast<char>(changed[i] ^ 1);
    const auto still = wire::open(changed, kCluster);
    if (!still || !still->body<wire::Discovery>()) continue;  // the node itself refuses it
    if (ours.objection(changed).why.empty()) ++believed;
  }
  CHECK(believed <= keys::kSignatureBytes);  // the other key's signature is not covered by this one's
}

TEST_CASE("program: a client without a key is told which one it needs, and gets it if it asks") {
  const Proofs ours({some_key('a')}, true, kCluster);
  const wire::Envelope client{kCluster, {}, Uid{7}, {}};
  const Bytes refusal = ours.refusal(wire::seal(client, wire::Hello{ClientId{7}, "ann", false, 0}));
  const auto refused = wire::open(refusal, kCluster)->body<wire::ToClient>();
  REQUIRE(refused);
  CHECK_THAT(std::get<wire::Refused>(*refused).reason, Contains(keys::fingerprint(some_key('a').open)));
  const Bytes answer = ours.refusal(wire::seal(client, wire::Probe{}));
  const auto shown = wire::open(answer, kCluster)->body<std::variant<wire::KeyShown>>();
  REQUIRE(shown);
  const auto key = keys::parse_key(std::get<wire::KeyShown>(*shown).key);
  REQUIRE(key);
  CHECK(key->open == some_key('a').open);
  CHECK(key->secret.empty());
  const Bytes to_noise = ours.refusal("noise");
  CHECK(wire::open(to_noise, kCluster)->kind == wire::Refused::kKind);
}

}  // namespace gavel::node
