// Rules for the whole table of requests that the compiler does not check.
#include <catch2/catch.hpp>
#include <set>

#include "common/requests/row.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/people/mail.hpp"
#include "common/wire/services/chat.hpp"
#include "common/wire/services/directory.hpp"

namespace gavel::requests {

TEST_CASE("a message without a row is for operators, and shows no field") {
  for (const std::uint64_t kind : {std::uint64_t{0}, ledger::OfficeDone::kKind, ~std::uint64_t{0}}) {
    CHECK(row_of(kind).permission.role == Role::operators);
    CHECK(row_of(kind).secrets.public_fields.empty());
  }
}

TEST_CASE("no two requests share a route, and no internal request has one") {
  std::set<std::pair<bool, std::string_view>> routes;
  for (const Row& row : all_rows()) {
    if (row.route.manner == Manner::none) continue;
    CAPTURE(row.name);
    CHECK(routes.emplace(row.mode == Mode::query, row.route.path).second);
    CHECK(row.permission.role != Role::nodes);
  }
  CHECK(routes.size() > 100);
}

TEST_CASE("a row describes a staff command for the log, but not a malformed one or an adapter's") {
  const Bytes command = wire::encode_as<ledger::OfficeCommand>(ledger::RemoveExtra{"winter", 3});
  CHECK(log_entry_for(command).action == "remove_line");
  CHECK(log_entry_for(command).sale == "winter");
  CHECK(log_entry_for(command.substr(0, command.size() - 1)).action.empty());
  CHECK(log_entry_for(wire::encode_as<mail::Command>(mail::TakeMail{})).action.empty());
}

TEST_CASE("the staff log has muting and a payment move, but not a machine's report of its address") {
  const auto payment_at = [](const char* address) {
    return log_entry_for(wire::encode_as<directory::Command>(directory::SetPaymentHost{{1, "south", address}}));
  };
  CHECK(payment_at("").action == "move_payment");
  CHECK(payment_at("").subject == "south");
  CHECK(payment_at("127.0.0.1:7410").action.empty());
  const auto mute_for = [](Duration length) {
    return log_entry_for(wire::encode_as<chat::Command>(chat::Mute{"winter", {}, "ann", length}));
  };
  CHECK(mute_for(std::chrono::hours(1)).action == "mute_user");
  CHECK(mute_for({}).action == "unmute_user");
}

}  // namespace gavel::requests
