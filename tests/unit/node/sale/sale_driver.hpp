// Plays a sale as the log would: one command after the other, at a time that the test says.
#pragma once

#include <catch2/catch.hpp>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {

inline Money euros(Amount amount) { return {amount * 100, {}}; }

/// In euros by tens, from 1,000 on by hundreds; a minute of soft close; 10 times the price is asked about.
inline Terms winter_sale() {
  Terms terms;
  terms.sale = "winter";
  terms.title = "Winter sale";
  terms.limit = euros(0);
  terms.steps = {{0, 1'000}, {100'000, 10'000}};
  terms.window = std::chrono::minutes(1);
  terms.factor = 10;
  terms.secret = Bytes(kHashBytes, 's');
  return terms;
}

inline LotTerms lot_from(const std::string& number, Amount start) {
  LotTerms lot;
  lot.number = number;
  lot.title = "A lamp";
  lot.seller = "selma";
  lot.start_price = euros(start);
  return lot;
}

inline Desk clerk(Call call, std::string lot = {}, Amount amount = 0, Paddle paddle = 0) {
  return {call, std::move(lot), amount, paddle};
}

struct Saleroom {
  explicit Saleroom(Terms terms = winter_sale()) : sale(std::move(terms)) {
    for (const char* name : {"ann", "bob", "cleo", "selma"}) done(Register{name, 0});
  }

  SaleService sale;
  WallTime now{std::chrono::microseconds(std::chrono::hours(1)).count()};
  Slot slot;
  Level level = kLevel;
  std::vector<Event> events;
  // These stand in for the gateway in a sale that has a ledger (ledger_driver.hpp).
  std::function<Bytes(std::uint64_t ticket)> await_outcome;
  std::function<Bytes(BytesView question)> ask_ledger;

  Reply apply(const Command& command) {
    Events pushed;
    ++slot;
    const Bytes reply =
        sale.apply({slot, now, SessionId{7}, RequestNumber{slot.value}, level}, wire::encode_any(command), pushed);
    for (const auto& event : pushed) events.push_back(wire::decode_any<Event>(event.body).value());
    Reply first = wire::decode_any<Reply>(reply).value();
    const auto* deferred = std::get_if<Deferred>(&first);
    return deferred ? wire::decode_any<Reply>(await_outcome(deferred->ticket)).value() : first;
  }
  Done ask(const Command& command) { return std::get<Done>(apply(command)); }
  Done done(const Command& command) {
    auto reply = ask(command);
    INFO(reply.message);
    REQUIRE(reply.verdict == Verdict::accepted);
    return reply;
  }
  /// What is said of a command that cannot be.
  std::string refusal(const Command& command) {
    const auto reply = ask(command);
    REQUIRE(reply.verdict != Verdict::accepted);
    return reply.message;
  }
  /// Puts a lot up, open for ten minutes from now on.
  void put_up(const LotTerms& lot) {
    done(PutLot{lot, {}});
    done(Schedule{now, now + std::chrono::minutes(10), {}});
    pass({});
  }
  void pass(Duration time) {
    now = now + time;
    apply(Tick{});
  }
  BidReply bid(const std::string& lot, const std::string& bidder, Amount amount, bool maximum = false) {
    return std::get<BidReply>(apply(Bid{lot, bidder, euros(amount), maximum, false}));
  }
  BidReply maximum(const std::string& lot, const std::string& bidder, Amount amount) {
    return bid(lot, bidder, amount, true);
  }
  Bytes query(const Question& asked) const {
    Bytes response = sale.query(wire::encode_any(asked));
    if (wire::claimed_kind(response) != InLedger::kKind) return response;
    return ask_ledger(std::get<InLedger>(wire::decode_any<Answer>(response).value()).question);
  }
  Answer any_answer(const Question& asked) const { return wire::decode_any<Answer>(query(asked)).value(); }
  template <class Expected>
  Expected answer(const Question& asked) const {
    return std::get<Expected>(any_answer(asked));
  }
  /// Asks as the house.
  template <class Expected>
  Expected question(const Question& asked) const {
    return answer<Expected>(Query{wire::encode_any(asked), kLevel, true});
  }
  LotView view(const std::string& lot) const { return sale.book().lot(sale.book().find(lot).value()).view(now); }
  /// Who has it or leads, and for how many euros.
  std::pair<std::string, Amount> lead(const std::string& lot) const {
    const auto seen = view(lot);
    return {seen.leader == 0 ? "" : sale.book().bidder(seen.leader).name, seen.price.minor / 100};
  }
};

using Lead = std::pair<std::string, Amount>;

}  // namespace gavel::sale
