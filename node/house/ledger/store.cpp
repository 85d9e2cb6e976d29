#include "node/house/ledger/store.hpp"

#include <utility>

#include "common/house/ledger/replacements.hpp"
#include "common/house/ledger/tax_rounding.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/ledger/write_offs.hpp"
#include "common/house/sale/mistakes.hpp"
#include "node/house/ledger/card_invoices.hpp"

namespace gavel::ledger {
namespace {

/// Carries a refund or a chargeback to the invoices that have the money now. Each round reduces an offset between
/// sales.
void follow_card_money(Store& store, const Context& context, const std::string& invoice) {
  const DocumentTable& documents = store.documents();
  for (std::vector<std::string> numbers{invoice}; !numbers.empty();) {
    for (const Payment& moved : offsets_after_card_change(documents, numbers.back(), context.time))
      store.add_payment(moved);
    if (!has(context.level, Feature::customer_balances)) return;
    if (const auto rows = offset_back_from_other_sale(documents, numbers.back(), context.time)) {
      for (const Payment& row : *rows) store.add_payment(row);
      numbers.push_back(documents.row(rows->back().document).value_or(DocumentRow{}).number);
    } else {
      numbers.pop_back();
    }
  }
}

cards::CardState card_state_of(PaymentState state) {
  switch (state) {
    case PaymentState::made:
      return cards::CardState::paid;
    case PaymentState::pending:
      return cards::CardState::pending;
    case PaymentState::declined:
      return cards::CardState::declined;
    case PaymentState::cancelling:
      return cards::CardState::cancelling;
    case PaymentState::cancelled:
      break;
  }
  return cards::CardState::cancelled;
}

cards::CardPayment card_payment_of(const Document& invoice, const Payment& payment) {
  return {.key = payment.reference,
          .document = invoice.number,
          .payer = invoice.party.account,
          .amount = {payment.amount, invoice.currency},
          .state = card_state_of(payment.state),
          .started = payment.time,
          .reason = payment.reason};
}

/// The attempt with this key, if no money has arrived for it.
std::optional<Payment> unpaid_attempt(const std::vector<Payment>& payments, const std::string& key) {
  for (const Payment& one : payments)
    if (one.method == Method::service && one.reference == key && one.state != PaymentState::made) return one;
  return {};
}

}  // namespace

Store::Store(SQLite::Database& database, shop::RowSum& sum)
    : numbering_(database, sum),
      closing_(database, sum),
      lines_(database, sum),
      documents_(database, sum, indexes_),
      balance_guard_(database, sum),
      reservations_(database, sum, documents_),
      results_(database, sum, indexes_),
      cards_(database, sum, *this),
      files_(
          database, sum, [this](const std::string& number) { return find(number); },
          [this](const std::string& sale) { return documents_.of_sale(sale); }) {}

std::uint64_t Store::count() const {
  return numbering_.count() + documents_.count() + balance_guard_.count() + results_.count() + cards_.count() +
         files_.count() + reservations_.count() + closing_.count() + lines_.count();
}

std::optional<Books> Store::books_of(const std::string& sale, Level level, Paddle only) const {
  auto state = results_.sale(sale);
  if (!state) return {};
  Books books{.terms = std::move(state->terms), .statements = documents_.of_sale(sale, only), .level = level};
  std::vector<PassedLot> lots = results_.lots_of(sale);
  books.results.reserve(lots.size());
  for (PassedLot& lot : lots) books.results.push_back(std::move(lot.result));
  if (sale::broken(sale::Mistake::rewrites_invoices))
    for (Statement& one : books.statements) one.document.letterhead = books.terms.letterhead;
  return books;
}

std::shared_ptr<SaleIndex> Store::index_of(const std::string& sale) const {
  // An unknown sale counts as archived, so that its index is not kept for long.
  const SaleState state = results_.sale(sale).value_or(SaleState{.terms = {.sale = sale}, .closed = true});
  auto index = indexes_.find(sale);
  if (!index || !index->matches(state)) {
    const auto resolve = [this](const PartyKey& key) { return parties().resolve(key); };
    index = std::make_shared<SaleIndex>(state, results_, read_entries_(sale), resolve, indexes_.is_enabled());
    indexes_.keep(sale, index);
  }
  for (const DocumentRow& row : documents_.rows_of(sale, 0, index->last_document()))
    index->add(documents_.statement(row), parties().recipient(row).key);
  return index;
}

std::vector<Statement> Store::statements_of(const SaleIndex& index, const SalePart& part) const {
  std::vector<Statement> statements;
  for (const DocumentId id : index.documents_of(part)) {
    statements.push_back(documents_.statement(documents_.row(id).value_or(DocumentRow{})));
    if (sale::broken(sale::Mistake::rewrites_invoices))
      statements.back().document.letterhead = index.terms().letterhead;
  }
  return statements;
}

Documents Store::page_of(const std::vector<DocumentRow>& rows) const {
  Documents page;
  std::size_t size = 0;
  for (const DocumentRow& row : rows) {
    if (size >= kMaxLines) break;
    Statement statement = documents_.statement(row);
    size += statement.document.lines.size() + statement.document.waiting.size() + statement.payments.size();
    page.documents.push_back({std::move(statement), files_.file_of(row.number)});
  }
  if (page.documents.size() < rows.size() || rows.size() == DocumentTable::kPage)
    page.next = page.documents.back().statement.document.id;
  return page;
}

Result<Document> Store::issue(const Context& context, Document document, bool without_account) {
  if (has(context.level, Feature::ledger_corrections)) {
    if (document.sale.empty() && document.corrects == 0) round_tax(document);
    if (const auto admitted = balance_guard_.admit(document, documents_); !admitted)
      return fail(admitted.error().refusal, admitted.error().message);
  }
  // A seller's name is free text, so a consignor reads a settlement only as the person that it names.
  bool for_account = !without_account && !is_for_consignor(document.kind);
  if (const auto corrected = documents_.row(document.corrects)) {
    document.corrects_number = corrected->number;
    for_account = corrected->for_account;
    if (!sale::broken(sale::Mistake::loses_credit)) documents_.credit(corrected->id, -total_of(document));
    cancel_card_payment(corrected->id);
    reverse_write_off(context, corrected->number);
  }
  const auto state = results_.sale(document.sale);
  document.number = numbering_.next(document, state ? state->series : std::string());
  documents_.add(document, for_account);
  files_.on_issued(context, document, false);
  return document;
}

void Store::adopt(const Context& context, Statement statement, bool without_account) {
  Document& document = statement.document;
  numbering_.reserve(document.number);
  documents_.add(document, !without_account, statement.credited);
  files_.on_issued(context, document, true);
  for (Payment& payment : statement.payments) {
    payment.id = 0;
    payment.document = document.id;
    documents_.put(payment);
  }
  Events unused;
  for (const Payment& payment : statement.payments)
    if (payment.method == Method::service) cards_.adopt(context, card_payment_of(document, payment), unused);
}

Result<Payment> Store::check_payment(const Context& context, const Statement& statement, PaymentEntry entry,
                                     WallTime time) const {
  if (const auto unreserved = reservations_.check_unreserved(statement.document); !unreserved && !entry.refund)
    return tl::unexpected(unreserved.error());
  entry.may_settle_when_full = has(context.level, Feature::ledger_corrections);
  auto payment = payment_for(statement, entry, time);
  const Document& invoice = statement.document;
  if (!payment || !entry.refund || invoice.kind != DocumentKind::invoice ||
      !has(context.level, Feature::card_safeguards))
    return payment;
  Amount most = cards_.left_to_pay_back(invoice.number);
  // An invoice whose total is negative owes money although nothing was paid.
  for (const cards::InvoiceFunds& one : linked_to(invoice.number)) most -= std::min<Amount>(one.paid + one.balance, 0);
  // The balance still shows an excess that is on its way back to a card.
  const Amount excess = -ledger::balance_of(statement);
  if (const Amount pending = cards_.pending_refunds(invoice.number);
      has(context.level, Feature::customer_balances) && excess > 0 && pending > 0)
    most = std::min(most, std::max<Amount>(excess - pending, 0));
  if (-payment->amount <= most) return payment;
  return fail(
      "refund_too_large"_code,
      "only " + format({most, invoice.currency}) +
          " can be refunded, because the rest is being refunded to a card or is disputed. See gavel ledger card list " +
          invoice.number);
}

std::uint64_t Store::add_payment(const Payment& payment) {
  cancel_card_payment(payment.document);
  return documents_.put(payment);
}

void Store::reverse_write_off(const Context& context, const std::string& number, std::optional<WallTime> paid) {
  const auto statement = find(number);
  auto reversal = statement ? write_off_reversal(*statement, context.time) : std::nullopt;
  if (!reversal) return;
  if (paid && has(context.level, Feature::closed_periods)) {
    // The reversal must not precede the write-off, or any other row of the balance that it clears.
    WallTime time = std::max(*paid, after_issue_of(documents_, reversal->document));
    for (const Payment& one : statement->payments)
      if (one.state == PaymentState::made) time = std::max(time, one.time);
    reversal->time = std::min(time, context.time);
  }
  documents_.put(*reversal);
}

void Store::add_offsets(const Context& context, std::vector<Payment> rows, const PaymentTimes& causes) {
  if (has(context.level, Feature::closed_periods)) rows = dated_by_cause(std::move(rows), causes, documents_);
  for (const Payment& row : rows) add_payment(row);
}

/// The drafts for which the money of a corrected document may have to wait.
std::vector<Document> Store::replacements_due(const Context& context, const std::string& sale,
                                              const std::vector<Statement>& statements) const {
  std::set<DocumentKind> kinds;
  for (const Statement& one : statements)
    if (one.credited != 0 && ledger::balance_of(one) < 0) kinds.insert(one.document.kind);
  if (kinds.empty() || results_.sale(sale).value_or(SaleState()).closed) return {};
  auto books = books_of(sale, context.level);
  if (!books) return {};
  complete_(*books);
  std::vector<Document> drafts;
  for (const DocumentKind kind : kinds)
    if (auto due = kind == DocumentKind::invoice ? invoices_due(*books, 0, context.time)
                                                 : settlements_due(*books, {}, context.time))
      for (Document& draft : *due) drafts.push_back(std::move(draft));
  return drafts;
}

/// Offsets and reversed nettings move money only between the documents of such a party.
std::vector<Statement> Store::statements_of_overpaid_parties(const std::string& sale) const {
  const auto index = index_of(sale);
  SalePart parties;
  std::erase_if(index->possibly_overpaid(), [&](DocumentId id) {
    const Statement one = documents_.statement(documents_.row(id).value_or(DocumentRow{}));
    if (ledger::balance_of(one) >= 0) return true;
    parties.add_party(one.document.party.key.text());
    return false;
  });
  return parties.empty() ? std::vector<Statement>() : statements_of(*index, parties);
}

void Store::offset(const Context& context, const std::string& sale, const PaymentTimes& causes) {
  // An excess that is on its way back to a card counts as refunded.
  const auto read = [&] {
    std::vector<Statement> all = statements_of_overpaid_parties(sale);
    if (!has(context.level, Feature::customer_balances)) return all;
    for (Statement& one : all) {
      const Amount excess = -ledger::balance_of(one);
      if (one.document.kind != DocumentKind::invoice || excess <= 0) continue;
      if (const Amount pending = std::min(excess, cards_.pending_refunds(one.document.number)); pending > 0)
        one.payments.push_back(
            {.document = one.document.id, .time = context.time, .amount = -pending, .method = Method::service});
    }
    return all;
  };
  std::vector<Statement> statements = read();
  std::vector<Payment> offsets = offsets_due(statements, context.time);
  if (!offsets.empty() && has(context.level, Feature::received_money))
    offsets = offsets_following_lines(statements, replacements_due(context, sale, statements), context.time);
  add_offsets(context, std::move(offsets), causes);
  if (!has(context.level, Feature::ledger_corrections) || netting_reversals_due(statements, context.time).empty())
    return;
  statements = read();
  // The money of a credited invoice waits for the invoice's replacement.
  if (has(context.level, Feature::received_money))
    for (const Document& draft : replacements_due(context, sale, statements))
      if (draft.kind == DocumentKind::invoice)
        std::erase_if(statements, [&draft](const Statement& one) { return replaces(draft, one.document); });
  // Money that is disputed or being refunded is not available.
  std::erase_if(statements, [this](const Statement& one) {
    const Amount excess = -ledger::balance_of(one);
    return one.document.kind == DocumentKind::invoice && excess > 0 &&
           cards_.left_to_pay_back(one.document.number) < excess;
  });
  add_offsets(context, netting_reversals_due(statements, context.time), causes);
}

// Card payments. Each attempt also has a row among the document's payments, which follows its state.

void Store::begin_card_payment(const Context& context, const Statement& invoice, const std::string& key,
                               const std::string& payer) {
  const Payment attempt{.document = invoice.document.id,
                        .time = context.time,
                        .amount = ledger::balance_of(invoice),
                        .method = Method::service,
                        .state = PaymentState::pending,
                        .reference = key};
  documents_.put(attempt);
  cards::CardPayment payment = card_payment_of(invoice.document, attempt);
  payment.payer = payer;
  cards_.begin(context, std::move(payment));
}

void Store::cancel_card_payment(DocumentId document) {
  const auto row = documents_.row(document);
  if (!row) return;
  for (Payment& payment : documents_.payments_of(document)) {
    if (payment.state != PaymentState::pending) continue;
    payment.state = PaymentState::cancelling;
    documents_.put(payment);
    cards_.cancel(row->number);
  }
}

void Store::book(const Context& context, const cards::Entry& entry, Events& /*events*/) {
  const auto row = documents_.row(entry.document);
  if (!row) return;
  Payment payment{.document = row->id, .time = context.time, .method = Method::service, .reference = entry.reference};
  if (entry.kind == cards::Entry::Kind::payment)
    if (const auto attempt = unpaid_attempt(documents_.payments_of(row->id), entry.reference)) payment.id = attempt->id;
  payment.amount = entry.amount;
  // A payment that a restore has lost has no attempt, and its buyer already has a receipt.
  const bool completes_attempt = payment.id != 0;
  documents_.put(std::move(payment));
  if (completes_attempt) files_.on_card_payment(context, row->number);
  if (entry.kind == cards::Entry::Kind::refund && on_refund_) on_refund_(context, row->number, -entry.amount);
}

std::int64_t Store::balance_of(const std::string& document) const {
  const auto statement = find(document);
  return statement ? ledger::balance_of(*statement) : 0;
}

std::vector<cards::InvoiceFunds> Store::linked_to(const std::string& document) const {
  return linked_invoices(documents_, document);
}

std::string Store::invoice_for(const payment::Status& payment) const {
  return invoice_of_lost_payment(documents_, results_, payment);
}

bool Store::is_withheld_from(const std::string& document, const std::string& account) const {
  const auto row = documents_.row(document);
  return row && parties().is_withheld_from(*row, account);
}

void Store::on_card_changed(const Context& context, const cards::CardPayment& payment, Events& /*events*/) {
  if (const auto row = documents_.row(payment.document)) indexes_.on_money_changed(row->id);
  // Money that comes back, such as a reversed chargeback, must not turn a write-off into a refund.
  reverse_write_off(context, payment.document);
  if (has(context.level, Feature::card_safeguards) && !cards::is_under_way(payment.state))
    follow_card_money(*this, context, payment.document);
  const auto statement = find(payment.document);
  if (!statement) return;
  auto attempt = unpaid_attempt(statement->payments, payment.key);
  if (attempt && payment.state != cards::CardState::pending && payment.state != cards::CardState::paid) {
    attempt->state = payment.state == cards::CardState::declined     ? PaymentState::declined
                     : payment.state == cards::CardState::cancelling ? PaymentState::cancelling
                                                                     : PaymentState::cancelled;
    attempt->reason = payment.reason;
    documents_.put(*attempt);
  }
  // A failed refund or a reversed chargeback can pay an invoice for which another attempt is pending.
  for (const Payment& other : statement->payments)
    if (other.state == PaymentState::pending && other.reference != payment.key &&
        other.amount > ledger::balance_of(*statement))
      cancel_card_payment(statement->document.id);
}

}  // namespace gavel::ledger
