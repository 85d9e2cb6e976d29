// Plays a service of the marketplace as its host does: one command after the other, each in a slot and a transaction of
// its own, at a time that the test says.
#pragma once

#include <SQLiteCpp/SQLiteCpp.h>

#include <catch2/catch.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "node/accounts/customers.hpp"
#include "node/shop/products.hpp"

namespace gavel::shop {

inline Money eur(std::int64_t cents) { return {cents, {}}; }
inline Money usd(std::int64_t cents) { return {cents, Currency::parse("USD").value()}; }

struct ProductsPlay {
  using Machine = ProductsService;
  using Command = products::Command;
  using Reply = products::Reply;
  using Refused = products::Refused;
  using Question = products::Question;
  using Answer = products::Answer;
};
struct CustomersPlay {
  using Machine = CustomersService;
  using Command = customers::Command;
  using Reply = customers::Reply;
  using Refused = customers::Refused;
  using Question = customers::Question;
  using Answer = customers::Answer;
};

template <class Play>
class Driver {
 public:
  explicit Driver(const std::string& file = ":memory:")
      : database(file, SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE), machine(database) {}

  SQLite::Database database;
  typename Play::Machine machine;
  WallTime now{1'000'000'000};
  Slot slot;
  Level level = kLevel;
  Events events;

  void pass(Duration time) { now = now + time; }
  Bytes bytes(BytesView command) {
    SQLite::Transaction transaction(database);
    ++slot;
    Bytes reply = machine.apply({slot, now, SessionId{7}, RequestNumber{slot.value}, level}, command, events);
    transaction.commit();
    return reply;
  }
  typename Play::Reply apply(const typename Play::Command& command) {
    return wire::decode_any<typename Play::Reply>(bytes(wire::encode_any(command))).value();
  }
  /// Applies a command that is expected to be answered with an `Expected`.
  template <class Expected>
  Expected expect(const typename Play::Command& command) {
    const auto reply = apply(command);
    if (const auto* refused = std::get_if<typename Play::Refused>(&reply)) UNSCOPED_INFO(refused->message);
    REQUIRE(std::holds_alternative<Expected>(reply));
    return std::get<Expected>(reply);
  }
  typename Play::Refused refused(const typename Play::Command& command) {
    return expect<typename Play::Refused>(command);
  }
  template <class Expected>
  Expected ask(const typename Play::Question& question) const {
    const auto answer = wire::decode_any<typename Play::Answer>(machine.query(wire::encode_any(question))).value();
    if (const auto* refused = std::get_if<typename Play::Refused>(&answer)) UNSCOPED_INFO(refused->message);
    REQUIRE(std::holds_alternative<Expected>(answer));
    return std::get<Expected>(answer);
  }
  /// What happens by itself until now.
  void meet_deadlines() {
    while (machine.next_deadline() && *machine.next_deadline() <= now) bytes(machine.deadline_command());
  }
};

}  // namespace gavel::shop
