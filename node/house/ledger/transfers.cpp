#include "node/house/ledger/transfers.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <utility>

#include "common/house/ledger/balances.hpp"
#include "common/house/ledger/repeated_payments.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/ledger/write_offs.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/text/text.hpp"
#include "node/house/ledger/customers.hpp"

namespace gavel::ledger {
namespace {

constexpr std::size_t kTransferRowsPerPage = 1'000;
/// A document that is full can still have its payments reversed and recorded again, up to this many rows.
constexpr std::size_t kMaxRowsWithReversals = 4 * kMaxPayments;

Result<void> check_transfer_parts(const std::vector<TransferPart>& parts) {
  if (parts.empty() || parts.size() > kMaxTransferParts)
    return fail("transfer_invalid"_code, "name between 1 and " + std::to_string(kMaxTransferParts) + " documents");
  for (const TransferPart& part : parts)
    if (part.amount <= 0)
      return fail("amount_invalid"_code, "the amount for " + gavel::quoted(part.document) + " must be above 0");
  return {};
}

/// Checks that each document of a transfer is named once, and that all have one currency.
class TransferDocuments {
 public:
  Result<void> admit(const Document& document) {
    if (ids_.empty()) currency_ = document.currency;
    if (!ids_.insert(document.id).second)
      return fail("transfer_invalid"_code, document.number + " is named twice; name each document once");
    if (document.currency != currency_)
      return fail("transfer_invalid"_code, document.number + " is in another currency; settle it separately");
    return {};
  }

 private:
  std::set<DocumentId> ids_;
  Currency currency_ = {};
};

/// The part of `amount` that lies between 0 and `limit`. Both can have either sign.
Amount clamped_to(Amount amount, Amount limit) {
  return std::clamp(amount, std::min<Amount>(limit, 0), std::max<Amount>(limit, 0));
}

/// What the consignor has paid back on the settlements to which offsets have moved this one's payouts.
Amount repaid_on_later_settlements(const Store& store, const Statement& settlement) {
  Amount repaid = 0;
  std::set<std::string> seen{settlement.document.number};
  for (std::vector<TransferPart> offsets = offsets_by_counterpart(settlement); !offsets.empty();) {
    const TransferPart moved = offsets.back();
    offsets.pop_back();
    const auto later =
        moved.amount < 0 && seen.insert(moved.document).second ? store.find(moved.document) : std::nullopt;
    if (!later || later->document.kind != DocumentKind::settlement) continue;
    Amount kept = 0;
    for (const Payment& one : later->payments) kept += is_recorded_by_staff(one.method) ? one.amount : 0;
    repaid += std::max<Amount>(-kept, 0);
    std::ranges::copy(offsets_by_counterpart(*later), std::back_inserter(offsets));
  }
  return repaid;
}

/// Whether the house owed this refund, because credit notes had left the invoice overpaid.
bool refunds_credit(const Store& store, const Statement& invoice, const Payment& refund) {
  if (invoice.credited == 0) return false;
  // A typed date stands for exactly noon, so a credit note of the same day can be up to 12 hours later.
  const WallTime latest = refund.time + std::chrono::hours(refund.time.micros % 900'000'000 == 0 ? 12 : 0);
  Statement then{invoice.document, 0, invoice.payments};
  std::erase_if(then.payments, [&refund](const Payment& one) { return one.id > refund.id; });
  for (const DocumentRow& row : store.documents().rows_of(invoice.document.sale, invoice.document.paddle)) {
    if (row.id <= invoice.document.id || row.account != invoice.document.party.account) continue;
    const Document note = store.documents().statement(row).document;
    if (note.corrects == invoice.document.id && note.issued <= latest) then.credited -= total_of(note);
  }
  return then.credited > 0 && balance_of(then) <= 0;
}

/// Whether staff have undone this payment with a refund. An invoice's cheque can still bounce after a real refund, so
/// there the refund must mirror the payment.
bool is_undone_by_refund(const Store& store, const Statement& statement, const Payment& payment, Level level) {
  Amount kept = is_for_consignor(statement.document.kind) ? -repaid_on_later_settlements(store, statement) : 0;
  bool is_mirrored = false;
  for (const Payment& one : statement.payments) {
    if (!is_recorded_by_staff(one.method)) continue;
    kept += one.amount;
    is_mirrored =
        is_mirrored || (one.id > payment.id && one.amount == -payment.amount && one.method == payment.method &&
                        (one.reference.empty() || one.reference == payment.reference) &&
                        !(has(level, Feature::received_money) && refunds_credit(store, statement, one)));
  }
  return payment.amount > 0 && kept < payment.amount && (is_mirrored || is_for_consignor(statement.document.kind));
}

void note_document(TransferBooked& booked, const std::string& number) {
  if (std::ranges::count(booked.documents, number) == 0) booked.documents.push_back(number);
}

}  // namespace

Transfers::Transfers(SQLite::Database& database, shop::RowSum& sum, Store& store, PayoutHold hold)
    : store_(store),
      hold_(std::move(hold)),
      rows_(database, sum, "CREATE INDEX IF NOT EXISTS transfers_by_id ON transfers (transfer, payment);"),
      of_transfer_(database, "WHERE transfer = ? ORDER BY payment"),
      page_(database, "WHERE payment > ? ORDER BY payment LIMIT ?") {}

Result<Statement> Transfers::find(const std::string& number) const {
  if (auto statement = store_.find(number)) return *std::move(statement);
  return fail("unknown_document"_code, "there is no invoice or settlement " + gavel::quoted(number),
              ErrorCode::not_found);
}

Statement Transfers::statement_of(DocumentId document) const {
  return store_.documents().statement(store_.documents().row(document).value());
}

TransferId Transfers::transfer_of(std::uint64_t payment) const {
  const auto row = rows_.find(payment);
  return row ? row->transfer : payment;
}

std::vector<Payment> Transfers::rows_of(TransferId transfer) const {
  std::vector<Row> grouped = of_transfer_.all(transfer);
  if (!rows_.find(transfer)) grouped.push_back({transfer, transfer});
  std::vector<Payment> payments;
  for (const Row& row : grouped)
    if (auto payment = store_.documents().payment(row.payment)) payments.push_back(*std::move(payment));
  return payments;
}

TransferredPayments Transfers::list(const AskTransfers& ask) const {
  TransferredPayments page;
  for (Row& row : page_.all(ask.after, kTransferRowsPerPage))
    page.payments.push_back({row.payment, row.transfer, std::move(row.recorded_by)});
  if (page.payments.size() == kTransferRowsPerPage) page.next = page.payments.back().payment;
  return page;
}

// Payments.

TransferBooked Transfers::add(const Context& context, const std::vector<Payment>& rows,
                              const std::string& recorded_by) {
  TransferBooked booked;
  for (const Payment& row : rows) {
    const std::uint64_t id = store_.add_payment(row);
    if (booked.transfer == 0) booked.transfer = id;
    if (is_recorded_by_staff(row.method)) booked.amount += row.amount;
    rows_.insert({id, booked.transfer, recorded_by});
    note_document(booked, store_.documents().row(row.document).value().number);
  }
  for (const std::string& number : booked.documents) {
    store_.reverse_write_off(context, number, rows.front().time);
    store_.files().on_payment(context, number);
  }
  return booked;
}

Result<TransferBooked> Transfers::record(const Context& context, const RecordTransfer& command) {
  if (const auto valid = check_transfer_parts(command.parts); !valid) return tl::unexpected(valid.error());
  if (const auto open = store_.closing().check_open(command.date); !open) return tl::unexpected(open.error());
  TransferDocuments named;
  std::vector<Payment> rows;
  for (const TransferPart& part : command.parts) {
    const auto invoice = find(part.document);
    if (!invoice) return tl::unexpected(invoice.error());
    const Document& document = invoice->document;
    if (command.by_clerk && (is_for_consignor(document.kind) || document.sale.empty()))
      return fail("admin_required"_code, "a cashier can only take payments for a sale's invoices. Ask an admin");
    if (is_for_consignor(document.kind))
      return fail("transfer_invalid"_code, document.number + " is not an invoice; record a payout for it instead");
    if (const auto admitted = named.admit(document); !admitted) return tl::unexpected(admitted.error());
    auto row = booking_time(document, command.date, context.time).and_then([&](WallTime time) {
      return store_.check_payment(context, *invoice, {part.amount, false, command.method, command.reference}, time);
    });
    if (!row) return fail(row.error().refusal, "cannot pay " + document.number + ": " + row.error().message);
    if (command.idempotency_key.empty() && !has(context.level, Feature::doubts))
      if (const auto is_new = check_not_repeated(*invoice, *row, command.date, context.level); !is_new)
        return tl::unexpected(is_new.error());
    rows.push_back(*std::move(row));
  }
  return store_.check_doubts().map([&] { return add(context, rows, command.recorded_by); });
}

// Reversals.

bool Transfers::is_reversed(TransferId transfer) const {
  const auto first = store_.documents().payment(transfer);
  return first && ledger::is_reversed({.payments = store_.documents().payments_of(first->document)}, *first);
}

/// A reissued document has its money through offsets from earlier ones. If staff name a payment, the document's own
/// rows take precedence. If they do not, only the document's sale counts.
Result<TransferId> Transfers::select(const Statement& start, const ReverseTransfer& command) const {
  const bool is_named = command.payment != 0 || !command.reference.empty();
  std::map<TransferId, Payment> matches;
  std::vector<std::string> numbers{start.document.number};
  for (std::size_t i = 0; i < numbers.size() && (i != 1 || !is_named || matches.empty()); ++i) {
    const auto one = store_.find(numbers[i]);
    if (!one || one->document.kind != start.document.kind || (!is_named && one->document.sale != start.document.sale))
      continue;
    for (const Payment& row : one->payments)
      if (is_recorded_by_staff(row.method) && !is_reversal(row) && !is_refunded_as_reversal(*one, row) &&
          (command.payment == 0 || command.payment == row.id) &&
          (command.reference.empty() || command.reference == row.reference))
        matches.emplace(transfer_of(row.id), row);
    for (const TransferPart& source : offsets_by_counterpart(*one))
      if (source.amount > 0 && std::ranges::count(numbers, source.document) == 0) numbers.push_back(source.document);
  }
  const std::string& number = start.document.number;
  if (matches.empty())
    return fail("no_payment_to_reverse"_code,
                number + " has no matching payment by bank transfer, cash, card terminal or cheque. " +
                    "List its payments with gavel ledger show " + number,
                ErrorCode::not_found);
  const TransferId latest = matches.rbegin()->first;
  std::erase_if(matches, [this](const auto& match) { return is_reversed(match.first); });
  if (matches.size() <= 1) return matches.empty() ? latest : matches.begin()->first;
  std::string choices;
  for (const auto& [id, row] : matches) {
    choices.append(choices.empty() ? "" : ", ").append("--payment " + std::to_string(row.id));
    choices.append(" (" + format({row.amount, start.document.currency}) + ", ")
        .append(words_for(row.method))
        .append(")");
  }
  return fail("payment_ambiguous"_code, "several payments of " + number + " match. Choose one of " + choices);
}

Result<TransferBooked> Transfers::reverse(const Context& context, const ReverseTransfer& command) {
  const auto transfer = find(command.document).and_then([&](const Statement& one) { return select(one, command); });
  if (!transfer) return tl::unexpected(transfer.error());
  return reverse(context, *transfer, command.date, command.recorded_by);
}

Result<TransferBooked> Transfers::reverse(const Context& context, TransferId transfer, WallTime date,
                                          const std::string& recorded_by) {
  if (is_reversed(transfer))
    return fail("already_reversed"_code, "this payment is already reversed, so nothing was booked");
  if (const auto open = store_.closing().check_open(date); !open) return tl::unexpected(open.error());
  std::vector<Payment> opposite;
  for (const Payment& row : rows_of(transfer)) {
    const Statement statement = statement_of(row.document);
    if (!is_recorded_by_staff(row.method) || is_refunded_as_reversal(statement, row)) continue;
    if (is_undone_by_refund(store_, statement, row, context.level))
      return fail("already_reversed"_code,
                  "cannot reverse the payment: a refund on " + statement.document.number +
                      " or its replacement has already returned it. Reverse that refund first");
    if (statement.payments.size() >= kMaxRowsWithReversals)
      return fail("too_many_payments"_code,
                  "cannot reverse the payment: " + statement.document.number + " has reached its limit of payments");
    const auto time = booking_time(statement.document, date, context.time);
    if (!time) return tl::unexpected(time.error());
    // A date stands for noon, so a payment of the same day can be up to 12 hours later.
    if (*time + std::chrono::hours(12) <= row.time)
      return fail("payment_date_invalid"_code, "the date is before the payment; choose its day or a later one");
    opposite.push_back(reversal_of(row, std::max(*time, row.time)));
  }
  if (opposite.empty()) return fail("no_payment_to_reverse"_code, "there is no such payment", ErrorCode::not_found);

  Unwinding state{opposite.front().time, add(context, opposite, recorded_by)};
  if (!sale::broken(sale::Mistake::reversal_keeps_offsets))
    for (const Payment& row : opposite) unwind(context, row.document, -row.amount, state);
  std::set<std::string> sales;
  PaymentTimes causes;
  for (const std::string& number : state.booked.documents) {
    const DocumentRow row = store_.documents().row(number).value();
    sales.insert(row.sale);
    causes[row.id] = state.time;
  }
  for (const std::string& id : sales)
    if (!id.empty()) store_.offset(context, id, causes);
  return std::move(state.booked);
}

/// The document's balance has moved by `change`. As far as that has opened it, it takes back what it had passed on.
void Transfers::unwind(const Context& context, DocumentId document, Amount change, Unwinding& state) {
  const Statement statement = statement_of(document);
  Amount missing = clamped_to(change, balance_of(statement));
  state.path.insert(document);
  for (const TransferPart& moved : offsets_by_counterpart(statement)) {
    const Amount amount = clamped_to(missing, -moved.amount);
    const auto other = amount == 0 ? std::nullopt : store_.find(moved.document);
    if (!other || state.path.contains(other->document.id)) continue;
    const auto pair =
        offset_rows(statement.document, other->document, amount, std::max(state.time, other->document.issued));
    for (const Payment& row : pair) store_.add_payment(row);
    store_.reverse_write_off(context, other->document.number, pair[1].time);
    note_document(state.booked, other->document.number);
    missing -= amount;
    unwind(context, other->document.id, -pair[1].amount, state);
  }
  state.path.erase(document);
}

// Offsets.

/// Whether `amount` can be taken off the document's balance. It has the sign of OpenDocument::owed.
Result<void> Transfers::check_offset(const Context& context, const Statement& statement, Amount amount) const {
  const Document& document = statement.document;
  if (auto unreserved = store_.reservations().check_unreserved(document); !unreserved) return unreserved;
  if (clamped_to(amount, as_open_document(statement).owed) != amount)
    return fail("balance_changed"_code, "cannot offset " + format({std::abs(amount), document.currency}) + ": " +
                                            document.number + " has no such balance. Check it, and try again");
  if (statement.payments.size() + 1 >= kMaxPayments)
    return fail("too_many_payments"_code, document.number + " has reached its limit of payments; settle it separately");
  if (amount > 0) return {};
  if (is_for_consignor(document.kind)) {
    if (auto why = hold_(context, document); !why.empty()) return fail("payout_held"_code, std::move(why));
    return {};
  }
  // An excess is available only if it could be refunded.
  return store_.check_payment(context, statement, {-amount, true}, context.time).map([](const Payment& /*row*/) {});
}

Result<TransferBooked> Transfers::offset(const Context& context, const OffsetBalances& command) {
  const auto own = check_transfer_parts(command.against).and_then([&] { return find(command.document); });
  if (!own) return tl::unexpected(own.error());
  const DocumentTable& documents = store_.documents();
  const Document& document = own->document;
  if (const auto open = store_.closing().check_open(command.date); !open) return tl::unexpected(open.error());
  const auto time = booking_time(document, command.date, context.time);
  if (!time) return tl::unexpected(time.error());
  const Amount sign = as_open_document(*own).owed < 0 ? -1 : 1;
  TransferDocuments named;
  std::ignore = named.admit(document);
  std::vector<Payment> rows;
  for (const TransferPart& part : command.against) {
    const auto other = find(part.document);
    if (!other) return tl::unexpected(other.error());
    if (!have_same_customer(documents, documents.row(document.id).value(), documents.row(other->document.id).value()))
      return fail("different_customers"_code,
                  document.number + " and " + other->document.number +
                      " belong to different customers. If they are one person, link or merge the records first");
    const auto valid =
        named.admit(other->document).and_then([&] { return check_offset(context, *other, -sign * part.amount); });
    if (!valid) return tl::unexpected(valid.error());
    const Amount amount = balance_of(*own) < 0 ? -part.amount : part.amount;
    for (Payment& row : offset_rows(document, other->document, amount, context.time)) rows.push_back(std::move(row));
  }
  if (command.date != WallTime{}) rows = dated_by_cause(std::move(rows), {{document.id, *time}}, documents);
  return check_offset(context, *own, sign * sum_of(command.against))
      .and_then([this] { return store_.check_doubts(); })
      .map([&] { return add(context, rows, {}); });
}

}  // namespace gavel::ledger
