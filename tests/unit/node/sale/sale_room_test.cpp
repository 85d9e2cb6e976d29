// A sale's room. What a room does is tried with those of auctions; here, that it is part of the sale's state.
#include <catch2/catch.hpp>

#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {

TEST_CASE("a sale's room is in its snapshot, and who is silent there lapses") {
  Terms terms;
  terms.sale = "winter";
  terms.title = "Winter sale";
  terms.steps = {{0, 1}};
  terms.secret.assign(kHashBytes, 's');
  SaleService sale(terms);
  Context context;
  context.time = WallTime{} + 1000h;
  context.level = kLevel;
  Events events;
  const chat::Speaker ann{"ann", {Bytes(chat::kSecretBytes, 'a')}};
  for (const chat::Command& command :
       {chat::Command(chat::Enter{"winter", ann}), {chat::Say{"", ann, "hello"}}, {chat::Say{"lobby", ann, "no"}}}) {
    ++context.slot;
    sale.apply(context, wire::encode_any(command), events);
  }
  auto copy = SaleService::read(*sale.snapshot().joined());
  REQUIRE(copy);
  CHECK(copy->digest() == sale.digest());
  const auto room = [&] {
    return std::get<chat::RoomState>(
        *wire::decode_any<chat::Answer>(copy->query(wire::encode_any(chat::Question(chat::AskRoom{{}, {}, 9})))));
  };
  REQUIRE(room().lines.size() == 1);
  CHECK(room().lines.front().text == "hello");
  CHECK(room().present == 1);
  REQUIRE(copy->next_deadline());
  context.time = *copy->next_deadline();
  copy->apply(context, copy->deadline_command(), events);
  CHECK(room().present == 0);
  CHECK_FALSE(copy->next_deadline());
}

}  // namespace gavel::sale
