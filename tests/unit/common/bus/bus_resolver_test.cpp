#include <poll.h>

#include <algorithm>
#include <catch2/catch.hpp>
#include <map>

#include "common/bus/clock.hpp"
#include "common/bus/endpoint.hpp"
#include "common/bus/interfaces.hpp"
#include "common/bus/resolver.hpp"

namespace gavel::bus {
namespace {

std::vector<Resolver::News> next_news(Resolver& resolver, int limit_ms) {
  pollfd readable{resolver.fd(), POLLIN, 0};
  return ::poll(&readable, 1, limit_ms) == 1 ? resolver.take() : std::vector<Resolver::News>();
}

}  // namespace

TEST_CASE("a resolver tells of each name when it is found, and of nothing that did not change") {
  ResolverOptions options;
  options.interval = 5ms;
  Resolver resolver({"10.1.2.3", "localhost"}, options);
  std::map<std::string, std::vector<std::string>> found;
  while (found.size() < 2) {
    const auto news = next_news(resolver, 10'000);
    REQUIRE_FALSE(news.empty());
    for (const auto& each : news) CHECK(found.emplace(each.host, each.addresses).second);
  }
  CHECK(found["10.1.2.3"] == std::vector<std::string>{"10.1.2.3"});
  CHECK(found["localhost"].front().starts_with("127."));
  CHECK(next_news(resolver, 100).empty());
}

TEST_CASE("a resolver goes away at once, whatever it waits for") {
  const TimePoint start = steady_now();
  { Resolver resolver({"name-of-nobody.invalid"}); }
  CHECK(steady_now() - start < 1s);
}

TEST_CASE("an IPv6 address stands in brackets before a port") {
  CHECK(*parse_address("[::1]:7400") == Address{"::1", 7400});
  CHECK(*parse_address("2001:DB8:0::7") == Address{"2001:db8::7", 0});
  CHECK(parse_host("[::1]:7400")->port == 7400);
  CHECK(to_endpoint({"::1", 7400}) == "tcp://[::1]:7400");
  CHECK(*parse_endpoint("tcp://[::1]:7400") == Address{"::1", 7400});
  CHECK_FALSE(parse_endpoint("tcp://[::]:7400"));
  CHECK(*addresses_of("::1") == std::vector<std::string>{"::1"});
  for (const char* bad : {"[::1:7400", "[::1]7400", "[::1]:x", "[127.0.0.1]:7400", "::g", "fe80::1%eth0"}) {
    CAPTURE(bad);
    CHECK_FALSE(parse_address(bad));
    CHECK_FALSE(parse_host(bad));
  }
}

TEST_CASE("where a name will do, anything else is refused") {
  CHECK(parse_host("seed.example:7400")->host == "seed.example");
  CHECK(parse_host("eth0")->port == 0);
  for (const char* bad : {"", ":7400", "a b:1", "a,b:1", "host:x", "host:70000", "tcp://host"}) {
    CAPTURE(bad);
    CHECK_FALSE(parse_host(bad));
  }
}

TEST_CASE("this machine has its loopback address") {
  const auto all = interfaces();
  REQUIRE(all);
  const auto is_loopback = [](const Interface& each) { return each.address == "127.0.0.1" && each.loopback; };
  CHECK(std::any_of(all->begin(), all->end(), is_loopback));
}

}  // namespace gavel::bus
