// The index of the lots of all sales: matching, order, pages, updates and recovery.
#include <catch2/catch.hpp>
#include <fstream>

#include "client/web/search/lot_index.hpp"
#include "tests/unit/node/files/files_folder.hpp"

namespace gavel::web {
namespace {

/// Its lots are numbered from 1, and sold at the given prices.
SaleToIndex sold_sale(const std::string& id, int day, const std::vector<std::pair<std::string, sale::Amount>>& lots) {
  SaleToIndex made{"1", WallTime{} + std::chrono::days(day)};
  made.view.terms.sale = id;
  for (const auto& [title, price] : lots) {
    sale::LotEntry& lot = made.lots.emplace_back();
    lot.terms.number = std::to_string(made.lots.size());
    lot.terms.title = title;
    lot.view.state = sale::State::sold;
    lot.view.price.minor = price;
  }
  return made;
}

/// Follows all pages.
std::string lots_found(LotIndex& index, LotQuery query) {
  std::string names;
  do {
    const LotMatches page = index.find(query).value();
    for (const FoundLot& lot : page.lots) names += (names.empty() ? "" : " ") + lot.sale + '/' + lot.lot;
    query.after = page.next;
  } while (query.after);
  return names;
}

}  // namespace

TEST_CASE("the lot index matches words in any case, accent or number, and has no query syntax") {
  LotIndex index("");
  REQUIRE(index.put(sold_sale("a", 1, {{"Two chairs from Łódź", 1}, {"Chair, Straße", 1}, {"青花瓷 or knife", 1}})));
  for (const auto& [text, expected] : std::map<std::string, std::string>{{"CHAIR", "a/1 a/2"},
                                                                         {"chairs strasse", "a/2"},
                                                                         {"lodz", "a/1"},
                                                                         {"花", "a/3"},
                                                                         {"knives", "a/3"},
                                                                         {"hair", "a/1 a/2"},
                                                                         {"OR", "a/3"},
                                                                         {"chair\" OR \"knife", ""},
                                                                         {"_sold", ""},
                                                                         {"(lodz*\xff", "a/1"},
                                                                         {"", "a/1 a/2 a/3"}}) {
    CAPTURE(text);
    CHECK(lots_found(index, {text}) == expected);
  }
}

TEST_CASE("the lot index finds a part of three letters, and a singular at the end of a compound") {
  LotIndex index("");
  const std::string long_word = std::string(5'000, 'x') + "schrank";
  REQUIRE(
      index.put(sold_sale("a", 1, {{"Standuhr aus Eiche", 1}, {"Violin, 1920s", 1}, {"Самовар", 1}, {long_word, 1}})));
  for (const auto& [text, expected] : std::map<std::string, std::string>{{"uhr", "a/1"},
                                                                         {"Uhren", "a/1"},
                                                                         {"andu eich", "a/1"},
                                                                         {"viol", "a/2"},
                                                                         {"iol 1920", "a/2"},
                                                                         {"uh", ""},
                                                                         {"920", ""},
                                                                         {"мов", "a/3"},
                                                                         {"ар", ""},
                                                                         {"schrank", "a/4"}}) {
    CAPTURE(text);
    CHECK(lots_found(index, {text}) == expected);
  }
}

TEST_CASE("the lot index lists each lot once in every order, whatever the size of a page") {
  using enum LotQuery::Order;
  LotIndex index("");
  REQUIRE(index.put(sold_sale("new", 9, {{"Vase", 500}, {"Vase", 900'000'000'000}})));
  REQUIRE(index.put(sold_sale("old", 2, {{"Vase", 501}, {"Vase", 7}, {"Vase", 7}})));
  const std::size_t limit = GENERATE(1U, 2U, 5U);
  CHECK(lots_found(index, {.text = "vase", .order = newest, .limit = limit}) == "new/1 new/2 old/1 old/2 old/3");
  CHECK(lots_found(index, {.text = "vase", .order = oldest, .limit = limit}) == "old/3 old/2 old/1 new/2 new/1");
  CHECK(lots_found(index, {.text = "vase", .order = highest, .limit = limit}) == "new/2 old/1 new/1 old/2 old/3");
  CHECK(lots_found(index, {.text = "vase", .order = lowest, .limit = limit}) == "old/3 old/2 new/1 old/1 new/2");
}

TEST_CASE("the lot index follows a lot's state and text, and forgets a removed sale") {
  LotIndex index("");
  SaleToIndex one = sold_sale("a", 1, {{"Vase", 10}, {"Vase", 20}});
  one.lots[0].terms.description = "Chipped";
  one.lots[0].view.state = sale::State::withdrawn;
  REQUIRE(index.put(one));
  CHECK(lots_found(index, {"vase"}) == "a/2");

  one.keeps_texts = true;
  one.lots[0].terms.description.clear();
  one.lots[0].view.state = sale::State::open;
  one.lots[1].view.state = sale::State::passed;
  REQUIRE(index.put(one));
  CHECK(lots_found(index, {"chipped", LotQuery::Status::available}) == "a/1");
  CHECK(lots_found(index, {.order = LotQuery::Order::highest}).empty());
  CHECK(index.find({.status = LotQuery::Status::unsold})->lots.at(0).price.minor == 0);

  REQUIRE(index.put(sold_sale("a", 1, {{"Jug", 10}})));
  CHECK(lots_found(index, {"vase"}).empty());
  CHECK(lots_found(index, {"jug"}) == "a/1");
  REQUIRE(index.remove("a"));
  CHECK(lots_found(index, {}).empty());
  CHECK(index.versions()->empty());
}

TEST_CASE("the lot index survives a restart, and empties itself if its file is corrupt") {
  const files::TemporaryFolder folder;
  const SaleToIndex one = sold_sale("a", 1, {{"Carriage Clock", 10}});
  REQUIRE(LotIndex(folder.path).put(one));
  {
    LotIndex first(folder.path);
    CHECK(lots_found(first, {"clock"}) == "a/1");
    LotIndex second(folder.path);
    REQUIRE(second.put(sold_sale("b", 1, {{"Clock", 10}})));
    CHECK(lots_found(second, {"clock"}) == "b/1");
    CHECK(lots_found(first, {"clock"}) == "a/1");
  }
  {
    std::fstream file(std::filesystem::path(folder.path) / "lots.sqlite");
    const std::string bytes(std::istreambuf_iterator<char>(file), {});
    const std::size_t at = bytes.find(GENERATE(as<std::string>(), "SQLite format", "CREATE TABLE lots", "Carriage"));
    REQUIRE(at != std::string::npos);
    file.seekp(static_cast<std::streamoff>(at)) << 'M';
  }
  LotIndex index(folder.path);
  CHECK(index.find({"clock"}).value_or(LotMatches{}).lots.empty());
  CHECK(index.versions()->empty());
  REQUIRE(index.put(one));
  CHECK(lots_found(index, {"clock"}) == "a/1");
}

}  // namespace gavel::web
