// What a person types: durations, amounts, and a shell's line.
#include <catch2/catch.hpp>

#include "client/cli/commands.hpp"
#include "client/cli/terminal/shell.hpp"
#include "client/print/options.hpp"
#include "client/print/rows.hpp"

namespace gavel::cli {
namespace {

TEST_CASE("terminal: durations are read in hours, minutes, seconds and milliseconds") {
  CHECK(*parse_duration("60") == 60s);
  CHECK(*parse_duration("60s") == 60s);
  CHECK(*parse_duration("1m30s") == 90s);
  CHECK(*parse_duration("2h") == 2h);
  CHECK(*parse_duration("500ms") == 500ms);
  CHECK(print(*parse_duration("1h1m1s")) == "1h1m1s");
  CHECK(*parse_duration("3d") == 72h);
  CHECK(*parse_duration("1.5h") == 90min);
  for (const char* unclear : {"1h30", "1d12", "2m5"})
    CHECK(parse_duration(unclear).error().message.find("no unit") != std::string::npos);
  CHECK(*parse_duration("0.25s") == 250ms);
  CHECK(*parse_duration("1d12h") == 36h);
  CHECK(*parse_duration("10min") == 10min);
  CHECK(*parse_duration("2days1hour30sec") == 49h + 30s);
}

TEST_CASE("terminal: a timeout is in seconds, or as long as any length of time") {
  CHECK(*parse_timeout("5") == 5s);
  CHECK(*parse_timeout("0.25") == 250ms);
  CHECK(*parse_timeout(".5") == 500ms);
  CHECK(*parse_timeout("1s") == 1s);
  CHECK(*parse_timeout("500ms") == 500ms);
  for (const char* wrong : {"", "0", "-1", "nan", "inf", "1e300", "86401", "2d", "soon"}) {
    INFO(wrong);
    REQUIRE_FALSE(parse_timeout(wrong));
    CHECK(parse_timeout(wrong).error().message.find("0.001 to 86400") != std::string::npos);
  }
}

TEST_CASE("terminal: what is no duration is refused with examples of what is") {
  for (const char* wrong : {"", "s", "-5s", "5 s", "5x", "5mi", "1month", "99999999999999s", "5s!", "1.h", ".5h",
                            "1.5.5h", "999999999d999999999d"}) {
    INFO(wrong);
    REQUIRE_FALSE(parse_duration(wrong));
    CHECK(parse_duration(wrong).error().message.find("60s") != std::string::npos);
  }
}

TEST_CASE("terminal: an amount that no auction could take is refused before anybody is asked") {
  const auto refused = [](const char* text, const char* currency) {
    try {
      check_amount(text, currency);
    } catch (const Failure& failure) {
      CHECK(failure.code == Exit::usage);
      return true;
    }
    return false;
  };
  CHECK(refused("-5", ""));
  CHECK(refused("1.123456789", ""));
  CHECK(refused("lots", ""));
  CHECK(refused("5.5", "JPY"));
  CHECK(refused("5", "XXX"));
  CHECK(refused("5 USD", "EUR"));
  CHECK(refused("00", ""));
  CHECK(refused("0.00", ""));
  CHECK_FALSE(refused("0", ""));
  CHECK_FALSE(refused("$5", ""));
  CHECK_FALSE(refused("5.5", ""));
  CHECK_FALSE(refused("5 JPY", ""));
  CHECK_FALSE(refused("5.125", ""));
}

TEST_CASE("terminal: a shell's line is split at spaces, and quotes keep theirs") {
  CHECK(*split_words("items add \"A lamp\" --start 20") ==
        std::vector<std::string>{"items", "add", "A lamp", "--start", "20"});
  CHECK(*split_words("  a ''  b ") == std::vector<std::string>{"a", "", "b"});
  CHECK_FALSE(split_words("items add \"A lamp"));
  CHECK(*split_words("room say lobby it's Bob's") == std::vector<std::string>{"room", "say", "lobby", "it's", "Bob's"});
  CHECK(*split_words("room say lobby 'a  b'") == std::vector<std::string>{"room", "say", "lobby", "a  b"});
  CHECK(*split_words("items add Bob's") == std::vector<std::string>{"items", "add", "Bob's"});
  CHECK(*split_words("items add A' 'lamp") == std::vector<std::string>{"items", "add", "A lamp"});
}

TEST_CASE("terminal: the shell knows the words that an option takes") {
  const std::vector<std::string> orders{"sequencer", "rotating", "raft"};
  Context context;
  args::Command app;
  add_output_option(app, context.settings);
  add_commands(app, context);
  CHECK(words_after_option(app, {"auction", "start", "lot-7", "--order"}) == orders);
  CHECK(words_after_option(app, {"auction", "item", "-o"}) == std::vector<std::string>{"json", "jsonl", "table"});
  CHECK(words_after_option(app, {"auction", "start", "lot-7", "--duration"}).empty());
  CHECK(words_after_option(app, {"auction", "start", "lot-7"}).empty());
  CHECK(words_after_option(app, {"--nothing"}).empty());
  CHECK(words_after_option(app, {}).empty());
}

}  // namespace
}  // namespace gavel::cli
