// ledger advance add, list and remove.
#include "client/cli/house/ledger/advances.hpp"

#include <algorithm>
#include <iostream>
#include <ranges>
#include <utility>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/ledger/repeats.hpp"
#include "client/cli/house/person/registrar.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/house/office/books/ledger_books.hpp"
#include "client/house/staff/bank_import.hpp"
#include "client/remote/house/people_queries.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/requests/transfers.hpp"

namespace gavel::cli {
namespace {

std::string payee_name(const people::Person& person) {
  return person.details.name.empty() ? person.details.company : person.details.name;
}

/// An advance in another currency than its settlement is never deducted, so this does not guess.
Money typed_advance(Context& context, const TypedWords& typed) {
  const std::string& text = typed["AMOUNT"];
  if (typed.has("--currency")) return read_amount(text, typed["--currency"], {});
  const auto usual = need(staff::currency_before_billing(context.cluster()));
  if (!usual) fail_with(Exit::usage, "your sales may have several currencies, so specify one with --currency");
  return read_amount(text, {}, *usual);
}

void add_advance(Context& context, const TypedWords& typed) {
  const people::Person person = need(find_person(context.cluster(), person_named(typed["PERSON"])));
  const auto method = std::ranges::find(ledger::kMethodNames, typed["--by"]) - ledger::kMethodNames.begin();
  const ledger::RecordAdvance command{.person = person.id,
                                      .amount = typed_advance(context, typed),
                                      .method = static_cast<ledger::Method>(method),
                                      .reference = typed["--reference"],
                                      .date = typed_date(typed, {.zone = need(context.cluster().house_rules()).zone}),
                                      .idempotency_key = typed[kIdempotencyKey]};
  need(context.cluster().call(command));
  context.output().record(
      SaleRow(command.amount.currency).number("person", person.id).money("amount", command.amount.minor).row,
      "recorded an advance of " + format(command.amount) + " to " + harmless(payee_name(person)) +
          "; their next settlement deducts it");
}

void list_advances(Context& context, const TypedWords& /*typed*/) {
  const auto advances = need(context.cluster().call(ledger::AskAdvances{})).advances;
  std::vector<people::PersonRef> refs;
  for (const ledger::Advance& one : advances) refs.push_back({one.person});
  const auto payees = need(find_people(context.cluster(), refs));
  const std::string zone = need(context.cluster().house_rules()).zone;
  Section section =
      sale_section("advances", "id date person name amount method reference", "no advance is waiting for a settlement");
  for (const auto& [one, payee] : std::views::zip(advances, payees))
    section.rows.push_back(SaleRow(one.amount.currency)
                               .number("id", one.id)
                               .text("date", office::day_of(one.date, zone))
                               .number("person", one.person)
                               .text("name", payee_name(payee))
                               .money("amount", one.amount.minor)
                               .text("method", ledger::kMethodNames.at(std::to_underlying(one.method)))
                               .text("reference", one.reference)
                               .text("recorded_by", one.recorded_by)
                               .row);
  context.output().list(section);
}

void remove_advance(Context& context, const TypedWords& typed) {
  const std::uint64_t id = typed.number("ID");
  need(context.cluster().call(ledger::RemoveAdvance{id}));
  context.output().record(Row{{"removed", id}}, "removed advance " + std::to_string(id));
}

}  // namespace

void mention_advances(Context& context, const std::vector<ledger::Statement>& drafts) {
  // A cluster below feature level 11 refuses the query, and has no advances.
  for (const ledger::Advance& one : context.cluster().call(ledger::AskAdvances{}).value_or(ledger::Advances()).advances)
    if (const auto draft = std::ranges::find_if(drafts,
                                                [&one](const ledger::Statement& other) {
                                                  return other.document.party.key.person == one.person &&
                                                         other.document.currency == one.amount.currency;
                                                });
        draft != drafts.end())
      std::cerr << "gavel: " << harmless(ledger::display_name(draft->document.party)) << " has an advance of "
                << format(one.amount) << ", which this preview does not deduct yet\n";
}

void add_ledger_advances(args::Command& ledger, Context& context) {
  args::Command& noun =
      SaleCommand::group(ledger, "advance", "Record money that you pay to a consignor before their settlement",
                         "ledger advance add person:7 500 --by cheque\nledger advance list");
  takes_idempotency_key(
      SaleCommand(noun, context, add_advance, "add", "Record an advance, which the consignor's next settlement deducts",
                  "ledger advance add person:7 500 --by cheque --reference 100234")
          .needs("PERSON", "The consignor's ID or login")
          .needs("AMOUNT", "The amount paid")
          .needs("--by METHOD", "The payment method")
          .one_of({"bank", "cash", "terminal", "cheque"})
          .takes("--reference TEXT", "The reference of the bank, terminal or cheque")
          .takes("--date DATE", "The day on which you paid it, such as 2026-12-20 (default: today)")
          .takes("--currency CODE", "The currency of the amount (default: the house's, if it has only one)"));
  const SaleCommand list(noun, context, list_advances, "list", "List the advances that no settlement has deducted yet",
                         "ledger advance list");
  SaleCommand(noun, context, remove_advance, "remove", "Remove an advance that was repaid or recorded by mistake",
              "ledger advance remove 3")
      .needs("ID", "An ID from gavel ledger advance list");
}

}  // namespace gavel::cli
