#include <catch2/catch.hpp>

#include "common/bus/bus.hpp"
#include "tests/own_ports.hpp"

using namespace gavel;
using namespace gavel::bus;

TEST_CASE("a node's three endpoints follow from its first port") {
  const auto at = endpoints_at({"127.0.0.1", 7000});
  REQUIRE(at);
  CHECK(at->client == "tcp://127.0.0.1:7000");
  CHECK(at->peer == "tcp://127.0.0.1:7001");
  CHECK(at->pub == "tcp://127.0.0.1:7002");
  CHECK_FALSE(endpoints_at({"127.0.0.1", 65534}));
  CHECK_FALSE(endpoints_at({"127.0.0.1", 0}));
}

TEST_CASE("an endpoint from outside is a numeric tcp address with a port, or it is refused") {
  REQUIRE(parse_endpoint("tcp://10.1.2.3:80"));
  CHECK(*parse_endpoint("tcp://10.1.2.3:80") == Address{"10.1.2.3", 80});
  for (const char* bad : {"", "tcp://", "tcp://10.1.2.3", "tcp://10.1.2.3:0", "tcp://10.1.2.3:65536",
                          "tcp://10.1.2.3:8x", "tcp://host:80", "ipc:///etc/passwd", "inproc://x", "tcp://0.0.0.0:80",
                          "tcp://*:80", "tcp://10.1.2.3:80;10.1.2.4:81", "tcp://[::]:80", "TCP://10.1.2.3:80"}) {
    CAPTURE(bad);
    CHECK_FALSE(parse_endpoint(bad));
  }
}

TEST_CASE("what a person types may be a name, and needs a port") {
  REQUIRE(resolve("127.0.0.1:7000"));
  CHECK(*resolve("127.0.0.1:7000") == Address{"127.0.0.1", 7000});
  CHECK_FALSE(resolve("127.0.0.1"));
  CHECK_FALSE(resolve(":7000"));
  CHECK_FALSE(resolve("127.0.0.1:seven"));
}

TEST_CASE("listening fails with the address and the reason") {
  BusOptions options;
  options.beacon.enabled = false;
  const auto first = Bus::open(options);
  REQUIRE(first);
  options.listen = (*first)->endpoints().pub.substr(6);
  const auto taken = Bus::open(options);
  REQUIRE_FALSE(taken);
  CHECK(taken.error().message.find(options.listen) != std::string::npos);
  CHECK(taken.error().message.find("in use") != std::string::npos);
  options.listen = "0.0.0.0";
  CHECK_FALSE(Bus::open(options));
  options.listen = "localhost";
  CHECK_FALSE(Bus::open(options));
  options.listen = "127.0.0.1:65534";
  CHECK_FALSE(Bus::open(options));
}

TEST_CASE("a node listens where it was told to") {
  BusOptions options;
  options.beacon.enabled = false;
  options.listen = ports::own_address();
  REQUIRE(Bus::open(options));
  const auto again = Bus::open(options);
  REQUIRE(again);
  CHECK((*again)->endpoints().client == "tcp://" + options.listen);
}

TEST_CASE("others are told what a node advertises, and not where it listens") {
  BusOptions options;
  options.beacon.enabled = false;
  options.listen = "0.0.0.0";
  options.advertise = "192.0.2.7:17400";
  const auto mapped = Bus::open(options);
  REQUIRE(mapped);
  CHECK((*mapped)->endpoints() == *endpoints_at({"192.0.2.7", 17400}));
  CHECK((*mapped)->bound().client.starts_with("tcp://0.0.0.0:"));
  options.advertise = "192.0.2.7";
  const auto same_ports = Bus::open(options);
  REQUIRE(same_ports);
  const auto port_of = [](const std::string& endpoint) { return endpoint.substr(endpoint.rfind(':')); };
  CHECK((*same_ports)->endpoints().pub == "tcp://192.0.2.7" + port_of((*same_ports)->bound().pub));
}

TEST_CASE("a node takes the ports that it had, unless somebody else has them now") {
  BusOptions options;
  options.beacon.enabled = false;
  options.preferred_port = ports::own_ports();
  const auto first = Bus::open(options);
  REQUIRE(first);
  CHECK((*first)->endpoints().client == "tcp://127.0.0.1:" + std::to_string(options.preferred_port));
  const auto second = Bus::open(options);
  REQUIRE(second);
  CHECK((*second)->endpoints().client != (*first)->endpoints().client);
}

TEST_CASE("a host is an address or a name, and a mistyped address is taken for no name") {
  for (const std::string good :
       {"10.0.0.3", "10.0.0.3:7400", "[::1]:7400", "node-3", "node3.example.org.:7400", "eth0", "0.0.0.0"})
    CHECK(parse_host(good));
  for (const std::string bad : {"10.0.0.300", "10.0.0", "7400", "host name", "[::1:7400", ""})
    CHECK_FALSE(parse_host(bad));
}
