// Two sales, the shop and the ledger with their real jobs. Each round of jobs has new leaders.
#pragma once

#include <set>

#include "common/house/ledger/journal.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/wire/family.hpp"
#include "node/directory/directory_state.hpp"
#include "node/house/ledger/ledger_service.hpp"
#include "node/house/ledger/shop_jobs.hpp"
#include "node/house/sale/import_jobs.hpp"
#include "node/house/sale/ledger_jobs.hpp"
#include "node/house/sale/move_jobs.hpp"
#include "node/shop/ledger_jobs.hpp"
#include "node/shop/owner_jobs.hpp"
#include "tests/doubt_answers.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"
#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::sale {

struct MovingHouse {
  static constexpr GroupId kWinter{10};
  static constexpr GroupId kSpring{11};

  static Terms terms_named(const std::string& id, const std::string& treatment) {
    Terms terms = winter_sale();
    terms.sale = id;
    terms.tax_treatment = treatment;
    terms.commission = {{0, 10'000}};
    return terms;
  }
  static shop::Caller admin(const std::string& name = "office") { return {name, {Bytes(products::kAdminSession)}}; }

  explicit MovingHouse(const std::string& issuer = "The house") {
    metadata.sales["winter"].group = kWinter;
    metadata.sales["spring"].group = kSpring;
    metadata.standing["house/ledger"].service = ServiceKind::ledger;
    for (Saleroom* room : {&winter, &spring}) {
      room->await_outcome = [this, room](std::uint64_t ticket) {
        run_jobs();
        return outcome_of(room->sale.book().billing().link(), ticket).reply;
      };
      room->ask_ledger = [this](BytesView question) { return books.query(question); };
    }
    ledger::Settings settings;
    settings.issuer.party.name = issuer;
    settings.tax.treatments = {{.name = "standard", .hammer_rate = 19'000, .premium_rate = 19'000},
                               {.name = "margin", .included = true, .wording = "Margin scheme"}};
    settings.tax.shop = "standard";
    in_office(ledger::PutSettings{settings});
  }

  Saleroom winter{terms_named("winter", "margin")};
  Saleroom spring{terms_named("spring", "standard")};
  shop::Driver<shop::ProductsPlay> market;
  SQLite::Database database{":memory:", SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE};
  ledger::LedgerService books{database};
  Slot slot;
  DirectoryState metadata;
  bool spring_is_down = false;
  std::vector<outbox::Command> sent;  ///< Every step so far, including those that were lost.

  Bytes deliver(const outbox::Command& step, SessionId session = {}) {
    Events unused;
    const Context context{++slot, market.now, session, {}, market.level};
    if (step.to == ServiceKind::ledger) return books.apply(context, step.body, unused);
    if (step.to == ServiceKind::products) return market.machine.apply(context, step.body, unused);
    Saleroom& room = step.group == kWinter ? winter : spring;
    if (step.question) return room.sale.query(step.body);
    return room.sale.apply({++room.slot, room.now, session, {}, room.level}, step.body, unused);
  }

  /// After `steps` deliveries, all leaders die.
  void run_jobs(int steps = 1000) {
    const auto query = [this](ServiceKind service, BytesView question) {
      if (service == ServiceKind::customers)
        return wire::encode_as<customers::Answer>(
            customers::Accounts{{{"office", {}, {shop::AccountRole::house}, {}}}, {}});
      return service == ServiceKind::ledger ? books.query(question) : market.machine.query(question);
    };
    const outbox::View view{market.level, market.now, metadata.auctions, query, &metadata};
    const auto run = [&](outbox::Source& source, GroupId own) {
      outbox::Jobs due;
      source.list(view, due);
      for (std::size_t i = 0; i < due.size() && steps > 0; ++i, --steps) {
        auto step = std::get<outbox::Command>(due[i].step);
        if (!step.group) step.group = own;
        sent.push_back({step.to, step.body, {}, step.group, step.question});
        if (spring_is_down && step.group == kSpring) continue;
        const Bytes reply = deliver(step);
        if (step.then) step.then(view, reply, due);
      }
    };
    for (int round = 0; round < 6; ++round) {
      for (const GroupId group : {kWinter, kSpring}) {
        const SaleService& service = (group == kWinter ? winter : spring).sale;
        run(*import_jobs(service), group);
        run(*move_jobs(service), group);
        run(*ledger_jobs(service), group);
      }
      outbox::Sources others;
      others.push_back(shop::owner_jobs());
      others.push_back(shop::ledger_jobs());
      ledger::add_shop_jobs(others);
      for (const auto& source : others) run(*source, {});
    }
  }
  void repeat_everything() {
    for (const outbox::Command& step : std::exchange(sent, {})) deliver(step);
    run_jobs();
  }

  /// Returns the refusal, if there is one.
  std::string tell(wire::MessageRef<handover::Command> command, GroupId group = kWinter) {
    return wire::Decoded<Reply>(deliver({ServiceKind::sale, wire::encode_as(command), {}, group}, SessionId{7}))
        .get_if<Done>()
        ->message;
  }
  void complete(wire::MessageRef<handover::Command> command, GroupId group = kWinter) {
    REQUIRE(tell(command, group) == std::string());
    run_jobs();
  }
  void leave_unsold(const LotTerms& lot = lot_from("1", 100)) {
    winter.put_up(lot);
    winter.pass(1h);
  }
  const handover::LotMove& last_move() const { return winter.sale.book().record().moves.departures.back().move; }
  static bool reopens(Saleroom& room) {
    return room.ask(Intervene{"1", Action::reopen, room.now + 1h, "again"}).verdict == Verdict::accepted;
  }
  void restore(Saleroom& room, const Bytes& backup) {
    REQUIRE(room.sale.restore(backup));
    room.sale.mark_restored((++slot).value, room.slot, room.now);
    sent.clear();  // A restored sale has a new group, which earlier steps do not reach.
  }

  void add_item(const shop::Caller& by, Amount price) {
    market.expect<products::ItemNow>(products::RegisterItem{by, "Lamp", "Lamps", {}, {}, euros(price), 5});
  }
  products::ShopItem item(std::uint64_t id) const { return market.ask<products::ItemNow>(products::AskItem{id}).item; }
  products::Buy order(const std::vector<std::uint64_t>& items) {
    products::Buy buy{{"ann", {}},
                      "purchase-" + std::to_string((++slot).value),
                      {},
                      products::Recipient{"Ann", {"Road 2", "", "Town", "", "DE"}}};
    for (const std::uint64_t id : items) buy.wanted.push_back({id, 1, item(id).price});
    return buy;
  }
  /// Returns the payment's key.
  std::string buy(const std::vector<std::uint64_t>& items) {
    const shop::Purchase purchase = market.expect<products::PurchaseNow>(order(items)).purchase;
    market.apply(products::Charged{purchase.number});
    market.apply(products::Recorded{purchase.number});
    run_jobs();
    return shop::charge_key(purchase);
  }

  Bytes to_ledger(const Bytes& command) { return deliver({ServiceKind::ledger, command}, SessionId{7}); }
  void in_office(wire::MessageRef<ledger::OfficeCommand> command) {
    const wire::Decoded<ledger::OfficeReply> reply(to_ledger(wire::encode_as(command)));
    if (const auto* refusal = reply.get_if<ledger::OfficeRefused>()) FAIL(refusal->message);
  }
  void pay(const std::string& document) {
    REQUIRE(wire::claimed_kind(to_ledger(wire::encode_as<ledger::Command>(ledger::RecordPayment{document}))) ==
            ledger::Done::kKind);
  }
  void refund(const std::string& key, Amount cents) {
    doubt_answers::send_despite({"earlier_refund"}, "refund " + std::to_string(slot.value),
                                wire::encode_as<cards::Command>(cards::RefundCard{key, cents}),
                                [this](BytesView command) { return to_ledger(Bytes(command)); });
    const auto refunds = books.store().cards().of_document("SHOP-0001").at(0).refunds;
    for (const auto& one : refunds)
      deliver({ServiceKind::ledger, wire::encode_as<cards::Command>(
                                        cards::CardRefundChanged{key, one.key, payment::RefundState::succeeded})});
    run_jobs();
  }
  void settle_shop() {
    to_ledger(wire::encode_as<consigned::Command>(consigned::SettleShop{{1, 2, 3}}));
    run_jobs();
  }
  std::vector<ledger::Statement> shop_documents() const { return books.store().documents().of_sale(""); }
  ledger::Statement document(const std::string& number) const { return books.store().find(number).value(); }
  ledger::Summary summary() const { return ledger::summaries_of(shop_documents()).at(0); }
};

}  // namespace gavel::sale
