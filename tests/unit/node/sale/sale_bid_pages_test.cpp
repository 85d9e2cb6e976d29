// The bids of a whole sale in pages, compared with the queries for one lot.
#include "client/remote/house/remote_sale.hpp"
#include "common/house/sale/proof.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale {
namespace {

template <class Reply>
Reply reply_of(cli::ClusterResult<Reply> result) {
  REQUIRE(result);
  return *std::move(result);
}

struct PageReader {
  bool house = false;
  bool clerk = false;
  std::size_t requests = 0;
  std::size_t largest_response = 0;

  cli::RemoteSale open(const Saleroom& room) {
    return {"winter", [this, &room](BytesView question) {
              Bytes response = room.query(Query{Bytes(question), kLevel, house, false, clerk});
              ++requests;
              largest_response = std::max(largest_response, response.size());
              return response;
            }};
  }

  template <class Ask>
  std::vector<LotOnPage> read(const Saleroom& room, const Ask& ask) {
    std::vector<LotOnPage> lots;
    REQUIRE(open(room).for_each_lot(ask, [&lots](LotOnPage lot) { lots.push_back(std::move(lot)); }));
    return lots;
  }
};

void check_pages_against_single_lots(const Saleroom& room, PageReader reader) {
  cli::RemoteSale remote = reader.open(room);
  const std::vector<LotOnPage> audit = reader.read(room, AskAuditPage{});
  REQUIRE(audit.size() == room.sale.book().size());
  std::vector<Bytes> books;
  for (const LotOnPage& lot : audit) {
    INFO("lot " << lot.number);
    CHECK((wire::encode(lot.story.value()) == wire::encode(reply_of(remote.call(AskStory{lot.number})))));
    const Bids history = reply_of(remote.bids(lot.number, false));
    CHECK((wire::encode(lot.bids) ==
           wire::encode(history.at_prices ? Bids{.bids = {}, .voided = {}, .at_prices = true} : history)));
    if (Bids book = reply_of(remote.bids(lot.number, true)); !book.bids.empty())
      books.push_back(wire::encode(LotOnPage{.number = lot.number, .bids = std::move(book)}));
  }
  std::vector<Bytes> paged;
  for (const LotOnPage& lot : reader.read(room, AskBookPage{})) paged.push_back(wire::encode(lot));
  CHECK((paged == books));
}

}  // namespace

TEST_CASE("bid pages: each role sees what the queries for one lot show it, before, during and after a sale") {
  Terms terms = winter_sale();
  terms.full_disclosure = GENERATE(false, true);
  Saleroom room(terms);
  const auto check_roles = [&room] {
    for (const PageReader& reader : {PageReader{}, PageReader{.clerk = true}, PageReader{.house = true}})
      check_pages_against_single_lots(room, reader);
  };
  check_roles();
  for (const auto& [number, kind] : {std::pair("10", Kind::english),
                                     {"2", Kind::sealed},
                                     {"2A", Kind::vickrey},
                                     {"3", Kind::english},
                                     {"1", Kind::english}}) {
    LotTerms lot = lot_from(number, 100);
    lot.kind = kind;
    lot.reserve = euros(150).minor;
    room.done(PutLot{lot, {}});
  }
  room.maximum("10", "ann", 500);
  check_roles();
  room.done(Schedule{room.now, room.now + 10min, {}});
  room.pass({});
  for (const char* lot : {"10", "2", "2A", "3"}) {
    room.bid(lot, "bob", 300);
    room.bid(lot, "cleo", 400);
  }
  room.done(VoidBid{"3", 2, "a slip"});
  room.done(Intervene{"2A", Action::withdraw, {}, "not genuine"});
  check_roles();
  std::vector<std::string> running;
  for (const LotOnPage& lot : PageReader{}.read(room, AskBookPage{.skips_ended = true})) running.push_back(lot.number);
  CHECK(running == std::vector<std::string>{"2", "3", "10"});
  room.pass(1h);
  check_roles();
}

TEST_CASE("bid pages: a lot with very many bids continues on further pages, and its proof holds") {
  constexpr std::uint64_t kBids = 8'500;
  Saleroom room;
  for (const char* number : {"1", "3"}) room.done(PutLot{lot_from(number, 100), {}});
  room.put_up(lot_from("2", 100));
  for (const char* number : {"1", "3"}) room.bid(number, "ann", 100);
  for (std::uint64_t bid = 1; bid <= kBids; ++bid)
    room.bid("2", bid % 2 == 0 ? "ann" : "bob", static_cast<Amount>(100 * bid));
  room.done(VoidBid{"2", kBids, "a slip"});
  room.pass(1h);

  const auto first = room.question<BidPage>(AskBookPage{});
  CHECK(first.lots.at(1).bids.bids.size() < 8'192);
  CHECK(first.next.value().lot == "2");
  const LotOnPage lot = PageReader{.house = true}.read(room, AskAuditPage{}).at(1);
  CHECK(lot.bids.voided == std::vector{kBids});
  CHECK(verify_lot(lot.story.value(), lot.bids.bids, winter_sale().steps));
  check_pages_against_single_lots(room, {.house = true});

  CHECK(room.question<BidPage>(AskBookPage{{"2", UINT64_MAX}}).lots.at(0).bids.bids.empty());
  CHECK(room.question<BidPage>(AskBookPage{{"2X", 7}}).lots.at(0).bids.bids.size() == 1);
  CHECK(room.question<BidPage>(AskAuditPage{{"3", 0}}).lots.at(0).story);
  CHECK(room.question<BidPage>(AskAuditPage{{"4", 1}}).lots.empty());
}

TEST_CASE("bid pages: hundreds of lots need few requests, and long descriptions shorten a page") {
  const bool is_long = GENERATE(false, true);
  const std::size_t lots = is_long ? 100 : 600;
  Saleroom room;
  for (std::size_t number = 1; number <= lots; ++number) {
    LotTerms lot = lot_from(std::to_string(number), 100);
    if (is_long) lot.description = std::string(kMaxDescription, 'x');
    room.done(PutLot{lot, {}});
  }
  PageReader reader{.house = true};
  CHECK(reader.read(room, AskAuditPage{}).size() == lots);
  CHECK(reader.requests == (is_long ? 6 : 3));
  CHECK(reader.largest_response < wire::kMaxFrameBytes / 4);
}

}  // namespace gavel::sale
