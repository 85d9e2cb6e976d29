#include "node/house/ledger/advances.hpp"

#include <algorithm>
#include <format>
#include <map>
#include <ranges>
#include <set>

#include "common/base/plain_text.hpp"
#include "common/house/ledger/bank_records.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/totals.hpp"
#include "node/house/ledger/customers.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {
namespace {

/// A settlement needs room for its payout too.
constexpr std::size_t kMaxAdvancesPerPerson = kMaxPayments / 2;

/// The person's latest settlement that has something left to pay out.
std::optional<Statement> open_settlement_of(const DocumentTable& documents, std::uint64_t person, Currency currency) {
  std::vector<Statement> all;
  for (const DocumentRow& row : documents_of_customer(documents, PartyKey::of_person(person)))
    if (row.position == 0) all.push_back(documents.statement(row));
  for (const Statement& one : all | std::views::reverse) {
    if (one.document.kind != DocumentKind::settlement || one.document.currency != currency) continue;
    Amount due = balance_of(one);
    // A reissue gets the payouts of its predecessor only with the last command of a batch.
    for (const Statement& other : all)
      if (due > 0 && share_reissued_line(one, other)) due += std::min<Amount>(balance_of(other), 0);
    if (due > 0) return one;
  }
  return {};
}

Result<void> check_advance_fields(const RecordAdvance& command, WallTime now) {
  if (command.person == 0) return fail("party_required"_code, "an advance needs a person; give the consignor's ID");
  if (command.amount.minor <= 0 || command.amount.minor > sale::kMaxAmount)
    return fail("amount_invalid"_code,
                "the amount must be above 0 and at most " + format({sale::kMaxAmount, command.amount.currency}));
  if (!is_recorded_by_staff(command.method))
    return fail("payment_method_invalid"_code,
                "you can record only advances by bank transfer, cash, card terminal or cheque");
  if (!is_plain_text(command.reference, 0, sale::kMaxName))
    return fail("payment_reference_invalid"_code,
                std::format("the payment reference must be plain text of at most {} bytes", sale::kMaxName));
  // Clients send noon for a day, so today's date can be up to 12 hours ahead.
  if (command.date > now + std::chrono::hours(12))
    return fail("payment_date_invalid"_code, "the date is in the future; record the advance after it is paid");
  if (command.date != WallTime{} && command.date < now + -sale::kMaxSpan)
    return fail("payment_date_invalid"_code, "the date is more than a year ago; check the year");
  return {};
}

/// Lets the open debits with this advance's payee and amount fit its settlement, so that the payout can explain one.
void offer_to_open_debits(Store& store, const Advance& advance, const std::string& settlement) {
  const auto is_payee = [&](std::uint64_t id) {
    return store.parties().resolve(PartyKey::of_person(id)).person == advance.person;
  };
  for (StatementLine& line : store.lines().open_debits()) {
    if (line.amount != Money{-advance.amount.minor, advance.amount.currency} || !line.documents.empty() ||
        line.is_return || std::ranges::none_of(line.people, is_payee))
      continue;
    line.documents = {settlement};
    store.lines().put(std::move(line));
  }
}

}  // namespace

AdvanceBook::AdvanceBook(SQLite::Database& database, shop::RowSum& sum, Store& store, Transfers& transfers,
                         ProceedsBook& proceeds)
    : store_(store),
      transfers_(transfers),
      proceeds_(proceeds),
      rows_(database, sum, "CREATE INDEX IF NOT EXISTS advances_by_state ON advances (is_pending, id)"),
      pending_(database, "WHERE is_pending = 1 ORDER BY id"),
      kept_(database, "WHERE is_pending = 1 OR transfer != 0 ORDER BY id"),
      last_id_(database, "SELECT max(id) FROM advances") {}

Result<Done> AdvanceBook::record(const Context& context, const RecordAdvance& command) {
  if (const auto valid = check_advance_fields(command, context.time); !valid) return fail(valid.error());
  if (const auto open = store_.closing().check_open(command.date); !open) return fail(open.error());
  if (const auto due = open_settlement_of(store_.documents(), command.person, command.amount.currency))
    return fail("settlement_open"_code, "cannot record an advance: this person's settlement " + due->document.number +
                                            " is not paid out yet. Record a payout on it instead");
  const std::vector<Advance> own = list({command.person}).advances;
  if (!command.reference.empty() && std::ranges::contains(own, command.reference, &Advance::reference))
    return fail("payment_reference_reused"_code,
                "advance '" + command.reference + "' is already recorded; use another reference for a new advance");
  if (own.size() >= kMaxAdvancesPerPerson || pending_.all().size() >= kMaxAdvances)
    return fail("too_many_advances"_code,
                std::format("at most {} advances can wait for a settlement, and {} for one person; settle first",
                            kMaxAdvances, kMaxAdvancesPerPerson));
  if (const auto answered = store_.check_doubts(); !answered) return fail(answered.error());
  const Advance advance{.id = last_id_.value_or(std::uint64_t{0}) + 1,
                        .person = command.person,
                        .amount = command.amount,
                        .method = command.method,
                        .reference = command.reference,
                        .date = command.date == WallTime{} ? context.time : std::min(command.date, context.time),
                        .recorded_by = command.recorded_by};
  rows_.insert({.id = advance.id, .record = {wire::encode(advance)}});
  return Done{};
}

Result<Done> AdvanceBook::remove(const RemoveAdvance& command) {
  const auto row = rows_.find(command.id);
  if (row && row->transfer != 0)
    return fail("advance_deducted"_code,
                std::format("cannot remove advance {}: it is a payout of {} now. Reverse that payout instead", row->id,
                            store_.documents().row(transfers_.rows_of(row->transfer).at(0).document).value().number));
  if (!row || !row->is_pending)
    return fail("unknown_advance"_code, std::format("there is no advance {}; check the list of advances", command.id),
                ErrorCode::not_found);
  rows_.update(*row, {.id = row->id, .is_pending = false});
  return Done{};
}

void AdvanceBook::deduct(const Context& context) {
  const std::vector<PartyKey> keys = store_.parties().take_new_owners();
  if (keys.empty()) return;
  const std::vector<Advance> pending = list({}).advances;
  if (pending.empty()) return;
  std::set<std::uint64_t> owners;
  for (const PartyKey& key : keys) owners.insert(store_.parties().resolve(key).person);
  // All of a person's advances go to one settlement, even if the first of them uses it up.
  std::vector<std::pair<Advance, Document>> due;
  for (const Advance& advance : pending)
    if (owners.contains(advance.person))
      if (auto open = open_settlement_of(store_.documents(), advance.person, advance.amount.currency))
        if (store_.reservations().check_unreserved(open->document)) due.emplace_back(advance, open->document);
  std::map<std::string, PaymentTimes> causes;
  for (const auto& [advance, settlement] : due) {
    const Payment payout{.document = settlement.id,
                         .time = store_.closing().open_time(advance.date, context.time),
                         .amount = advance.amount.minor,
                         .method = advance.method,
                         .reference = advance.reference};
    const TransferId transfer = transfers_.add(context, {payout}, advance.recorded_by).transfer;
    const Row row = rows_.find(advance.id).value();
    rows_.update(row, {.id = row.id, .is_pending = false, .transfer = transfer, .record = row.record});
    if (advance.method == Method::bank || advance.method == Method::cheque)
      offer_to_open_debits(store_, advance, settlement.number);
    causes[settlement.sale][settlement.id] = payout.time;
  }
  for (const auto& [id, times] : causes)
    id.empty() ? proceeds_.offset_settlements(context, times) : store_.offset(context, id, times);
}

Advances AdvanceBook::list(const AskAdvances& ask) const {
  const auto survivor = [this](std::uint64_t id) { return store_.parties().resolve(PartyKey::of_person(id)).person; };
  Advances found;
  for (const Row& row : pending_.all()) {
    auto advance = decoded<Advance>(row.record);
    advance.person = survivor(advance.person);
    if (ask.person == 0 || advance.person == survivor(ask.person)) found.advances.push_back(std::move(advance));
  }
  return found;
}

bool AdvanceBook::has_equal(const RecordAdvance& command) const {
  return std::ranges::any_of(kept_.all(), [&](const Row& row) {
    const auto one = decoded<Advance>(row.record);
    return one.person == command.person && one.amount == command.amount && !transfers_.is_reversed(row.transfer);
  });
}

std::string AdvanceBook::first_obligation(const CheckUnpaid& check) const {
  for (const Advance& advance : list({}).advances)
    if (std::ranges::contains(check.people, advance.person))
      return std::format("the deduction of advance {}", advance.id);
  return {};
}

}  // namespace gavel::ledger
