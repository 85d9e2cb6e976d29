// Rows, printed in each of the three ways.
#include <catch2/catch.hpp>
#include <chrono>
#include <fstream>
#include <sstream>

#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/piped_line.hpp"
#include "client/print/output.hpp"
#include "client/print/rows.hpp"
#include "client/print/zones.hpp"

namespace gavel::cli {
namespace {

Section fruit() {
  return {"fruit",
          {{"name", "NAME"}, {"count", "COUNT"}},
          {{{"name", "Äpfel"}, {"count", 3}}, {{"name", "figs"}, {"count", 12}}},
          "none"};
}

std::string printed(Format format, void (*print)(Output&)) {
  std::ostringstream out;
  Output output(out, format);
  print(output);
  return out.str();
}

TEST_CASE("terminal: a table aligns words left and numbers right, and counts characters, not bytes") {
  CHECK(printed(Format::table, [](Output& o) { o.list(fruit()); }) ==
        "NAME   COUNT\n"
        "Äpfel      3\n"
        "figs      12\n");
}

TEST_CASE("terminal: a table measures wide letters and combining accents in columns, also in the C locale") {
  const auto vases = [](Output& o) {
    Section section = fruit();
    section.rows = {{{"name", "青花瓷"}, {"count", 3}}, {{"name", "e\u0301tui"}, {"count", 12}}};
    o.list(section);
  };
  CHECK(printed(Format::table, vases) == "NAME    COUNT\n青花瓷      3\ne\u0301tui       12\n");
  CHECK(fitted("青花瓷", 5) == "青花 ");
}

TEST_CASE("terminal: the same rows as JSON and as JSON lines hold the same values") {
  const auto json = Row::parse(printed(Format::json, [](Output& o) { o.list(fruit()); }));
  CHECK(json == Row(fruit().rows));
  CHECK(printed(Format::jsonl, [](Output& o) { o.list(fruit()); }) ==
        "{\"name\":\"Äpfel\",\"count\":3}\n{\"name\":\"figs\",\"count\":12}\n");
}

TEST_CASE("terminal: an empty list says so to people, and is an empty array for programs") {
  const auto empty = [](Output& o) {
    Section none = fruit();
    none.rows.clear();
    o.list(none);
  };
  CHECK(printed(Format::table, empty) == "none\n");
  CHECK(printed(Format::json, empty) == "[]\n");
  CHECK(printed(Format::jsonl, empty).empty());
}

TEST_CASE("terminal: programs get amounts as whole numbers too, and lists are in the order in which people count") {
  const Row item = row(directory::Item{"lot-7", "A lamp", "selma", {2050, {}}, {100, {}}, {}, {}});
  CHECK(item["start_price"] == "20.50 EUR");
  CHECK(item["start_price_minor"] == 2050);
  CHECK(item["increment_minor"] == 100);
  CHECK(item["currency"] == "EUR");
  CHECK(counts_before("lot-2", "lot-10"));
  CHECK_FALSE(counts_before("lot-10", "lot-2"));
}

TEST_CASE("terminal: several lists stay apart in every format") {
  const auto two = [](Output& o) { o.lists({fruit(), fruit()}); };
  CHECK(printed(Format::table, two).find("fruit\nNAME") != std::string::npos);
  CHECK(Row::parse(printed(Format::json, two))["fruit"].size() == 2);
  CHECK(printed(Format::jsonl, two).rfind("{\"kind\":\"fruit\",", 0) == 0);
}

TEST_CASE("terminal: what others wrote cannot move the cursor or break the output") {
  CHECK(cell(Row("a\x1b[2Jb\n")) == "a?[2Jb?");
  CHECK_NOTHROW(printed(Format::json, [](Output& o) { o.record({{"name", "\xff\xfe"}}, ""); }));
}

TEST_CASE("terminal: an outcome reads as a sentence") {
  auction::Outcome outcome;
  CHECK(describe("lot-7", outcome) == "lot-7 closed without a bid");
  outcome.winner = "ann";
  outcome.price = {13'000, {}};
  outcome.bids = 1;
  CHECK(describe("lot-7", outcome) == "lot-7 closed: ann won for 130.00 EUR after 1 bid");
}

TEST_CASE("terminal: people see all digits of a digest, programs what they always got") {
  CHECK(all_digits_in("f43420d61569e7e") == "0f43420d61569e7e");
  CHECK(all_digits_in("8f43420d61569e7e") == "8f43420d61569e7e");
  CHECK(all_digits_in(Row()).empty());
}

Section ends() {
  const WallTime end{1'700'000'000'007'000};
  return {"ends", {{"end", "ENDS", until_in(end + -2h)}}, {{{"end", iso(end)}}}, ""};
}

TEST_CASE("terminal: programs get times in UTC, people in their own zone, and an end with what is left") {
  ::setenv("TZ", "XST-1", 1);
  ::tzset();
  const WallTime time{1'700'000'000'007'000};
  CHECK(iso(time) == "2023-11-14T22:13:20.007Z");
  CHECK(moment(time) == "2023-11-14 23:13:20 XST");
  CHECK(moment_in(iso(time)) == "2023-11-14 23:13:20.007 XST");
  CHECK(moment_in("at no time") == "at no time");
  CHECK(until(time, time + -250s) == "2023-11-14 23:13:20 XST, 4m10s left");
  CHECK(until(time, time) == "2023-11-14 23:13:20 XST");
  CHECK(printed(Format::table, [](Output& o) { o.list(ends()); }) == "ENDS\n2023-11-14 23:13:20 XST, 2h left\n");
  CHECK(printed(Format::jsonl, [](Output& o) { o.list(ends()); }) == "{\"end\":\"2023-11-14T22:13:20.007Z\"}\n");
}

TEST_CASE("terminal: time zones are the system's, with their former names") {
  std::string version;
  std::getline(std::ifstream("/usr/share/zoneinfo/tzdata.zi"), version);
  CHECK(version == "# version " + std::chrono::get_tzdb().version);
  const WallTime time{1'700'000'000'000'000};
  CHECK(moment_at(time, "Asia/Kolkata") == "2023-11-15 03:43:20 IST");
  CHECK(moment_at(time, "Asia/Calcutta") == "2023-11-15 03:43:20 IST");
  CHECK_FALSE(check_zone("localtime"));
}

TEST_CASE("terminal: a number that JavaScript would round stands beside itself as a text") {
  const std::uint64_t exact = std::uint64_t{1} << 53U;
  CHECK(on_one_line({{"session", exact}}) == R"({"session":9007199254740992})");
  CHECK(on_one_line({{"bids", {{{"session", exact + 1}}}}}) ==
        R"({"bids":[{"session":9007199254740993,"session_text":"9007199254740993"}]})");
}

TEST_CASE("terminal: lines are read as editors save them") {
  CHECK(piped_line("\xef\xbb\xbf"
                   "bid lot-7 25\r") == "bid lot-7 25");
  CHECK_THROWS_AS(piped_line(std::string("\xff\xfe"
                                         "b\0",
                                         4)),
                  Failure);
}

}  // namespace
}  // namespace gavel::cli
