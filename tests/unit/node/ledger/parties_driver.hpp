// A sale, the ledger and the people group with their jobs, behind the gateway's decision on parties.
#pragma once

#include <map>

#include "common/house/ledger/totals.hpp"
#include "node/access/house/party_attribution.hpp"
#include "node/house/ledger/recipients.hpp"
#include "node/house/people/link_changes.hpp"
#include "node/house/people/people_service.hpp"
#include "node/house/sale/party_jobs.hpp"
#include "tests/unit/node/ledger/ledger_driver.hpp"

namespace gavel::sale {

/// The paddles 1 to 4 belong to the bidders of Saleroom.
struct PartyRoom : BilledRoom {
  using Numbers = std::vector<std::string>;

  explicit PartyRoom(Terms terms = winter_sale()) : BilledRoom(std::move(terms)) {
    std::uint32_t group = 10;
    for (const StandingService& service : kStandingServices) {
      auto& listed = metadata.standing[std::string(service.name)];
      listed.service = service.kind;
      listed.group = GroupId{++group};
    }
    metadata.sales["winter"].group = GroupId{++group};
    await_outcome = [this](std::uint64_t ticket) {
      drain(*jobs);
      return outcome_of(sale.book().billing().link(), ticket).reply;
    };
  }

  std::unique_ptr<SQLite::Database> people_database = new_database();
  people::PeopleService records{*people_database};
  std::map<std::string, WallTime> accounts;
  std::unique_ptr<outbox::Source> link_jobs = people::link_change_jobs();

  Bytes to_people(BytesView command) {
    Events unused;
    return records.apply({++slot, now, {}, {}, level}, command, unused);
  }
  people::PersonId change(const people::Command& command) {
    return std::get<people::Saved>(wire::decode_any<people::Reply>(to_people(wire::encode_any(command))).value())
        .ids.at(0);
  }
  people::Person person(const people::PersonRef& ref) const {
    const Bytes found = records.query(wire::encode_as<people::Question>(people::AskListedPeople{{ref}}));
    return std::get<people::People>(wire::decode_any<people::Answer>(found).value()).people.at(0);
  }
  people::PersonId add_person(const std::string& name) {
    return change(people::PutPeople{{people::Put{.details = {.name = name}}}});
  }
  /// An account without a real name has no person.
  people::PersonId sign_up(const std::string& account, const std::string& name = {}) {
    accounts.emplace(account, now);
    return name.empty() ? 0 : change(people::PutOwnDetails{account, {.name = name}});
  }

  Bytes read(ServiceKind service, BytesView bytes) const {
    if (service == ServiceKind::people) return records.query(bytes);
    if (service == ServiceKind::ledger) return ledger->query(bytes);
    const wire::Decoded<customers::Question> asked(bytes);
    customers::NamedAccounts found;
    for (const std::string& name : asked.get_if<customers::AskNamedAccounts>()->names)
      if (accounts.contains(name)) found.accounts.push_back({name, person({0, name}).id, accounts.at(name)});
    return wire::encode_as<customers::Answer>(found);
  }
  void drain(outbox::Source& source) {
    const outbox::View state{level, now, metadata.auctions,
                             [this](ServiceKind service, BytesView bytes) { return read(service, bytes); }, &metadata};
    for (int steps = 0;; ++steps) {
      REQUIRE(steps < 1000);
      outbox::Jobs due;
      source.list(state, due);
      if (due.empty()) return;
      const auto next = std::get<outbox::Command>(due.front().step);
      next.then(state,
                next.question                    ? read(next.to, next.body)
                : next.to == ServiceKind::people ? to_people(next.body)
                                                 : deliver(next),
                due);
    }
  }
  /// Runs all jobs, and then continues from a snapshot of the sale.
  void catch_up() {
    drain(*link_jobs);
    drain(*party_jobs(sale));
    drain(*ledger::recipient_jobs());
    drain(*jobs);
    REQUIRE(sale.restore(*sale.snapshot().joined()));
    REQUIRE(ledger->digest() == ledger->count_digest());
  }

  /// Sends a command through the gateway's decision.
  Done enter(const Command& command, const std::string& account = "office", bool is_clerk = false) {
    if (!has(level, Feature::party_ids)) return ask(command);
    customers::SessionNow login;
    login.account = account;
    login.profile.clerk = is_clerk;
    login.eligibility.person = person({0, account}).id;
    Bytes body = wire::encode_any(command);
    const auto result = access::identify_parties(
        body, &login, [this](ServiceKind service, const Bytes& bytes) { return read(service, bytes); });
    return result.objection.empty() ? ask(wire::decode_any<Command>(body).value())
                                    : refused(result.objection, Verdict::refused);
  }
  Paddle must(const Command& command, const std::string& account = "office") {
    const Done reply = enter(command, account);
    REQUIRE(reply.message == "");
    return reply.paddle;
  }
  Paddle enrol(const std::string& account) { return must(Enrol{.bidder = account, .vouched = true}, account); }
  void consign(const std::string& number, const std::string& seller, Kind kind = Kind::english) {
    LotTerms lot = lot_from(number, 100);
    lot.seller = seller;
    lot.kind = kind;
    must(PutLot{lot, {}});
    done(Schedule{now, now + std::chrono::minutes(10), {}});
  }
  /// Sells a lot for 100 euros, and returns the buyer's paddle.
  Paddle trade(const std::string& number, const std::string& seller, const std::string& buyer) {
    consign(number, seller);
    const Paddle paddle = must(Register{.bidder = buyer, .person = people::id_in(buyer)});
    REQUIRE(bid(number, buyer, 100).verdict == Verdict::accepted);
    pass(std::chrono::hours(1));
    return paddle;
  }
  void in_office(const ledger::OfficeCommand& command) {
    const wire::Decoded<ledger::OfficeReply> reply(to_ledger(wire::encode_any(command)));
    const auto* refusal_of_office = reply.get_if<ledger::OfficeRefused>();
    REQUIRE((refusal_of_office != nullptr ? refusal_of_office->message : "") == "");
  }
  /// Bills and settles with netting. Returns the totals of the new documents, in euros.
  std::vector<Amount> bill_and_settle() {
    const std::size_t before = statements().size();
    done(IssueInvoices{});
    done(IssueSettlements{.net = true});
    const auto all = statements();
    std::vector<Amount> totals;
    for (std::size_t i = before; i < all.size(); ++i) totals.push_back(ledger::total_of(all[i].document) / 100);
    return totals;
  }
  Numbers listed_by(const ledger::Question& asked) const {
    const wire::Decoded<ledger::Answer> page(ledger->query(wire::encode_any(asked)));
    Numbers numbers;
    for (const auto& one : page.get_if<ledger::Documents>()->documents)
      numbers.push_back(one.statement.document.number);
    return numbers;
  }
  Numbers documents_of(const std::string& account) const {
    return listed_by(ledger::AskOwnDocuments{account, person({0, account}).id});
  }
  std::size_t invoices_seen_by(const std::string& account) const {
    return question<Invoices>(AskInvoices{account, 1, true}).invoices.size();
  }
};

}  // namespace gavel::sale
