// What people type arrives as they typed it, whatever the parser of the command line would make of it.

#include <catch2/catch.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "common/args/args.hpp"

namespace gavel {
namespace {

struct Typed {
  std::uint64_t count = 0;
  std::int64_t from = 0;
  std::uint16_t port = 0;
  std::string name;
  std::vector<std::string> words;
};

Typed typed(const std::vector<std::string>& line) {
  Typed out;
  args::Command app;
  app.require_subcommand(1);
  app.fallthrough();
  app.add_option("--port", out.port)->check(args::Range(1, 65535).description(""))->type_name("PORT");
  app.add_option("--as", out.name)->type_name("NAME");
  auto* say = app.add_subcommand("say", "");
  say->add_option("--count", out.count)->check(args::Range(1, 1000).description(""));
  say->add_option("--from", out.from);
  say->add_option("TEXT", out.words)->required();
  REQUIRE_FALSE(app.parse(line));
  return out;
}

}  // namespace

TEST_CASE("terminal: a number that begins with zeros is what it looks like") {
  const auto out = typed({"--port", "07420", "say", "--count", "010", "--from=0", "x"});
  CHECK(out.port == 7420);
  CHECK(out.count == 10);
  CHECK(out.from == 0);
  CHECK(typed({"say", "--from", "000", "x"}).from == 0);
  CHECK(typed({"say", "--from", "-5", "x"}).from == -5);
  CHECK(typed({"say", "--count", "0x10", "x"}).count == 16);
}

TEST_CASE("terminal: words keep their brackets, commas and zeros") {
  const auto out = typed({"--as", "007", "say", "[a, b]", "010", "[]"});
  CHECK(out.words == std::vector<std::string>{"[a, b]", "010", "[]"});
  CHECK(out.name == "007");
}

}  // namespace gavel
