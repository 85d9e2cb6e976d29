// The ledger's table of bank layouts.
#include <map>
#include <random>

#include "common/house/sale/mistakes.hpp"
#include "common/wire/services/refusals.hpp"
#include "tests/unit/node/ledger/ledger_driver.hpp"

namespace gavel::sale::bank_layouts_test {
namespace {

using ledger::BankLayout;
using ledger::ForgetBankLayout;
using ledger::StoreBankLayout;
using Layouts = std::map<std::uint32_t, BankLayout>;

struct LayoutRoom : BilledRoom {
  /// Returns the code of the refusal, if any.
  std::string submit(const ledger::BankCommand& command) {
    return wire::refusal_code_in(to_ledger(wire::encode_any(command)));
  }

  Layouts layouts() const {
    Layouts all;
    ledger::AskBankLayouts request;
    do {
      const Bytes reply = ask_ledger(wire::encode_as<ledger::BankQuestion>(request));
      const auto page = std::get<ledger::StoredBankLayouts>(wire::decode_any<ledger::BankAnswer>(reply).value());
      for (const BankLayout& one : page.layouts) all[one.id] = one;
      request.after = page.next;
    } while (request.after != 0);
    return all;
  }
};

/// Two admins add words to the layouts as they last saw them. Returns whether each acknowledged word stays.
bool keeps_every_word() {
  LayoutRoom room;
  std::mt19937 random(1);
  std::array<Layouts, 2> seen;
  std::map<std::uint32_t, std::vector<ledger::BankWord>> acknowledged;
  for (int step = 0; step < 60; ++step) {
    Layouts& view = seen.at(random() % 2);
    if (random() % 2 == 0) view = room.layouts();
    if (step == 30) room.restore_ledger(*BilledRoom::copy_of(*room.database), 0);
    const auto id = static_cast<std::uint32_t>(1 + random() % 3);
    BankLayout layout = view[id];
    layout.id = id;
    layout.booked_words.push_back({1, std::to_string(step)});
    if (room.submit(StoreBankLayout{layout}).empty()) acknowledged[id].push_back(layout.booked_words.back());
  }
  return acknowledged.size() == 3 && room.ledger.value().digest() == room.ledger.value().count_digest() &&
         std::ranges::all_of(acknowledged,
                             [&room](const auto& one) { return room.layouts()[one.first].booked_words == one.second; });
}

}  // namespace

TEST_CASE("bank layouts: colleagues do not overwrite each other's answers") {
  CHECK(keeps_every_word());
#ifdef GAVEL_MUTANTS
  const InjectedBug injected(Mistake::stores_outdated_layout);
  CHECK_FALSE(keeps_every_word());
#endif
}

TEST_CASE_METHOD(LayoutRoom, "bank layouts: equal answers do not conflict, and a forgotten layout stays forgotten") {
  for (int admin = 0; admin < 2; ++admin) CHECK(submit(StoreBankLayout{{.id = 7, .date_order = "dmy"}}).empty());
  const BankLayout seen = layouts().at(7);
  CHECK(submit(ForgetBankLayout{7}).empty());
  CHECK(submit(ForgetBankLayout{7}) == "unknown_bank_layout");
  CHECK(submit(StoreBankLayout{seen}) == "edit_conflict");
  CHECK(layouts().empty());
}

TEST_CASE_METHOD(LayoutRoom, "bank layouts: their size and number are limited") {
  CHECK(submit(StoreBankLayout{}) == "bank_layout_invalid");
  for (const std::string& header : {std::string("a\x1b"), std::string(20'000, 'a')})
    CHECK(submit(StoreBankLayout{{.id = 1, .headers = {header, header}}}) == "bank_layout_invalid");
  for (std::uint32_t id = 1; id <= 200; ++id) submit(StoreBankLayout{{.id = id, .currency = "EUR"}});
  CHECK(layouts().size() == 200);
  CHECK(submit(StoreBankLayout{{.id = 201, .currency = "EUR"}}) == "too_many_bank_layouts");
  CHECK(submit(StoreBankLayout{{.id = 200, .revision = 1}}).empty());
}

TEST_CASE_METHOD(LayoutRoom, "bank layouts: from level 8, a layout without answers is not stored") {
  level = GENERATE(7U, 8U);
  CHECK(submit(StoreBankLayout{{.id = 1, .headers = {"Date", "Amount"}}}).empty());
  CHECK(layouts().empty() == (level == 8));
}

TEST_CASE_METHOD(LayoutRoom, "bank layouts: a ledger at level 6 stores none") {
  level = 6;
  CHECK_FALSE(submit(StoreBankLayout{{.id = 1}}).empty());
  CHECK(layouts().empty());
}

}  // namespace gavel::sale::bank_layouts_test
