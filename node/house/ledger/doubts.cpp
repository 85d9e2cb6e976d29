#include "node/house/ledger/doubts.hpp"

#include <algorithm>
#include <chrono>
#include <format>
#include <ranges>

#include "common/house/ledger/balances.hpp"
#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/lot_doubts.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/repeated_payments.hpp"
#include "common/house/ledger/replacements.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/ledger/write_offs.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/wire/family.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/refusals.hpp"
#include "node/house/ledger/customers.hpp"
#include "node/house/ledger/disputes.hpp"
#include "node/house/ledger/line_linker.hpp"
#include "node/house/ledger/linked_funds.hpp"
#include "node/house/ledger/open_debits.hpp"

namespace gavel::ledger {
namespace {

using wire::make_doubt;

/// A state machine knows no time zones.
std::string in_utc(WallTime time) {
  const std::chrono::sys_seconds at{std::chrono::seconds(time.micros / 1'000'000)};
  return std::format("{:%F %T} UTC", at);
}

Phrase already_recorded(const Statement& statement, const Payment& payment) {
  const Document& document = statement.document;
  return phrase("{0} is already recorded in the same way on {1}, whose balance is now {2}",
                format({std::abs(payment.amount), document.currency}), document.number,
                format({balance_of(statement), document.currency}));
}

/// The doubts of one command, which has passed its own checks.
class CommandDoubts : DoubtSources {
 public:
  CommandDoubts(const DoubtSources& sources, const Context& context, BytesView command)
      : DoubtSources(sources), context_(context), command_(command) {}

  Result<void> check(const std::vector<Delivery>& handovers) {
    handovers_ = &handovers;
    collect<Command, RecordPayment, WriteOff, RunSaleRequest>();
    collect<TransferCommand, RecordTransfer, OffsetBalances, RecordAdvance>();
    collect<OfficeCommand, AddExtra, CorrectDocument, MarkLots>();
    collect<cards::Command, cards::RefundCard>();
    collect<BankCommand, BookBankLines>();
    auto answered = wire::check_answered(found_, despite_);
    if (!answered && !sale::broken(sale::Mistake::passes_unnamed_doubts)) return answered;
    found_.clear();
    return {};
  }

  /// Empty unless check() has failed.
  const wire::Doubts& found() const { return found_; }

 private:
  template <class Family, class... Message>
  void collect() {
    if (!wire::claims_to_be<std::variant<Message...>>(command_)) return;
    const wire::Decoded<Family> decoded(command_, context_.level);
    const auto examine = [this](const auto* message) {
      if (message == nullptr) return;
      if constexpr (requires { message->despite; }) despite_ = message->despite;
      if constexpr (requires { message->idempotency_key; }) has_key_ = !message->idempotency_key.empty();
      on(*message);
    };
    (examine(decoded.template get_if<Message>()), ...);
  }

  void add(wire::Doubt doubt) {
    if (!std::ranges::contains(found_, doubt)) found_.push_back(std::move(doubt));
  }

  /// A new key says that the command is no retry. A client that answers doubts needs a key anyway, and it has seen only
  /// the repeats that existed then. So call this after the other checks.
  bool asks_about_repeat(RefusalCode code) const {
    return !has_key_ || !found_.empty() ||
           std::ranges::any_of(despite_, [code](const std::string& one) { return one.starts_with(code.name); });
  }

  Statement statement_of(const std::string& number) const { return store.find(number).value(); }

  // Payments, refunds and payouts.

  void on(const RecordPayment& command) {
    const Statement statement = statement_of(command.document);
    const Amount amount = command.amount == 0 ? balance_of(statement)
                          : command.refund    ? -command.amount
                                              : command.amount;
    const Payment payment{.time = booking_time(statement.document, command.date, context_.time).value(),
                          .amount = amount,
                          .method = command.method,
                          .reference = command.reference};
    // Such a command records what the bank has done.
    if (LineLinker(store, transfers, runs).closes_line(statement, payment)) return;
    check_payment(statement, payment, command.date);
    if (is_for_consignor(statement.document.kind)) {
      if (!command.refund) check_payout(statement);
    } else if (command.refund) {
      check_refund(statement, -amount);
      check_restore();
      if (disputed_amount(store, statement.document.id, payment::DisputeState::open, context_.level) > 0)
        add(make_doubt("refund_disputed"_code,
                       phrase("a card payment of {0} is disputed, so the buyer may get this money twice",
                              statement.document.number)));
    }
    if (command.amount != 0) check_repeated_payment(statement, payment, command.date);
  }

  void on(const RecordTransfer& command) {
    std::vector<Statement> invoices;
    for (const TransferPart& part : command.parts) {
      const Statement& invoice = invoices.emplace_back(statement_of(part.document));
      // The desk spreads a payment over invoices, so its parts can differ from those of the import.
      for (const Amount amount : {part.amount, sum_of(command.parts)})
        check_payment(invoice, {.amount = amount, .method = command.method}, command.date);
    }
    for (const auto& [invoice, part] : std::views::zip(invoices, command.parts))
      check_repeated_payment(invoice, {.amount = part.amount, .method = command.method, .reference = command.reference},
                             command.date);
  }

  void on(const RunSaleRequest& run) {
    const wire::Decoded<sale::Command> command(run.command, context_.level);
    if (const auto* entered = command.get_if<sale::EnterPayment>())
      on(RecordPayment{.document = store.documents().invoices(run.stamp.sale, {}, 0, entered->invoice).at(0).number,
                       .amount = entered->amount,
                       .refund = entered->refund,
                       .method = static_cast<Method>(entered->method),
                       .reference = entered->reference});
  }

  void check_date(const Document& document, WallTime date) {
    // Clients send noon for a day.
    const WallTime sold =
        document.supplied == WallTime{} ? document.issued : std::min(document.supplied, document.issued);
    if (date != WallTime{} && date + std::chrono::hours(12) <= sold)
      add(make_doubt("early_date"_code,
                     phrase("the date is before the sale of {0}, which was at {1}", document.number, in_utc(sold))));
  }

  void check_payment(const Statement& statement, const Payment& payment, WallTime date) {
    check_date(statement.document, date);
    check_imported(statement, payment, {});
  }

  void check_imported(const Statement& statement, const Payment& payment, WallTime since) {
    const Document& document = statement.document;
    if (payment.method != Method::bank && payment.method != Method::cheque) return;
    const auto is_imported = [&](const Payment& one) {
      // The ledger gives this reference to the payouts and refunds that it books from open lines.
      const bool is_from_bank = classify(one).kind == PaymentKind::imported ||
                                one.reference.starts_with("bank line ") ||
                                store.lines().is_linked(transfers.transfer_of(one.id));
      return is_from_bank && one.amount == payment.amount && one.time >= since && is_reversible(statement, one);
    };
    if (std::ranges::any_of(statement.payments, is_imported))
      add(make_doubt("already_imported"_code,
                     phrase("a bank statement has already booked {0} on {1}, whose balance is now {2}",
                            format({std::abs(payment.amount), document.currency}), document.number,
                            format({balance_of(statement), document.currency}))));
  }

  void check_repeated_payment(const Statement& statement, const Payment& payment, WallTime date) {
    if (!asks_about_repeat("payment_repeated"_code) || check_not_repeated(statement, payment, date, context_.level))
      return;
    add(make_doubt("payment_repeated"_code, already_recorded(statement, payment)));
  }

  void check_restore() {
    if (runs.is_restored())
      add(make_doubt("after_restore"_code,
                     phrase("the books were restored from a backup, so this money may have left already")));
  }

  void check_payout(const Statement& settlement) {
    const Document& document = settlement.document;
    std::vector<Statement> statements;
    for (const DocumentRow& row :
         document.sale.empty() ? store.documents().shop_settlements() : store.documents().rows_of(document.sale))
      statements.push_back(store.documents().statement(row));
    const LotFunds funds(statements, open_disputes(store, statements, context_.level), context_.level);
    const RunFacts open_runs = runs.open_runs();
    LinkedFunds linked(store, proceeds, funds, open_runs, context_.level);
    for (const Statement& one : statements)
      if (one.document.id == document.id)
        for (const LotWarning& warning : linked.warnings_for(one)) add(doubt_about_lots(warning));
    check_advances(document);
    check_debits(document);
    check_restore();
  }

  /// An advance belongs to a person, so the settlement of a typed name has deducted none.
  void check_advances(const Document& settlement) {
    if (customer_of(store.documents(), store.documents().row(settlement.id).value()).kind == PartyKind::person) return;
    std::vector<std::string> waiting;
    for (const Advance& one : advances.list({}).advances)
      if (one.amount.currency == settlement.currency)
        waiting.push_back(std::format("{} ({})", one.person, format(one.amount)));
    if (!waiting.empty())
      add(make_doubt("paid_before"_code, phrase("the seller of {0} is not linked to a person, and may be one of these "
                                                "people, who have had an advance: {1}",
                                                settlement.number, wire::listed_facts(waiting))));
  }

  void check_debits(const Document& settlement) {
    OpenDebits debits(store, transfers, proceeds, runs, context_.level);
    const auto amount_of = [](const StatementLine& line) { return format({-line.amount.minor, line.amount.currency}); };
    const std::uint64_t holding = debits.hold_on(settlement.number).line;
    std::vector<std::string> nameless;
    for (const StatementLine& line : store.lines().open_debits())
      if (line.id == holding)
        add(make_doubt("open_debit"_code,
                       phrase("bank line {0}, a debit of {1} on {2}, may have paid {3} already, or may take back a "
                              "buyer's payment for it",
                              line.id, amount_of(line), line.day, settlement.number)));
      else if (is_unmatched_debit(line) && line.amount.currency == settlement.currency)
        nameless.push_back(std::format("{} ({})", line.id, amount_of(line)));
    if (!nameless.empty())
      add(make_doubt("open_debit"_code,
                     phrase("these bank lines are open debits that name no consignor, and one may be an advance: {0}",
                            wire::listed_facts(nameless))));
    for (const StatementLine& line : debits.dismissed_debits(settlement))
      add(make_doubt("dismissed_debit"_code,
                     phrase("the dismissed bank line {0}, a debit of {1} on {2}, may have paid {3} already", line.id,
                            amount_of(line), line.day, settlement.number)));
  }

  void check_earlier_refunds(Money refunded) {
    if (refunded.minor > 0)
      add(make_doubt("earlier_refund"_code, phrase("this card payment already has refunds of {0}", format(refunded))));
  }

  /// A shop's invoice is credited only by its refund, so none is ever due.
  void check_refund(const Statement& invoice, Amount amount) {
    const Document& document = invoice.document;
    const Amount pending = store.cards().pending_refunds(document.number);
    if (document.sale.empty()) return check_earlier_refunds({pending, document.currency});
    const Amount due = std::max<Amount>(-balance_of(invoice) - pending, 0);
    if (amount > due)
      return add(make_doubt("refund_not_due"_code, phrase("{0} is more than the {1} that is due back on {2}",
                                                          format({amount, document.currency}),
                                                          format({due, document.currency}), document.number)));
    if (invoice.credited == 0 || store.results().sale(document.sale).value_or(SaleState()).closed) return;
    Books books = store.books_of(document.sale, context_.level).value_or(Books());
    office.complete(books);
    std::vector<std::string> lots;
    for (const Document& draft : invoices_due(books, 0, context_.time).value_or(std::vector<Document>()))
      for (const Line& line : draft.lines)
        if (line.kind == LineKind::lot && replaces(draft, document)) lots.push_back(line.lot);
    if (!lots.empty())
      add(make_doubt("refund_not_due"_code,
                     phrase("the money on {0} pays the next invoice, because these lots are still sold: {1}",
                            document.number, wire::listed_facts(lots))));
  }

  void on(const cards::RefundCard& command) {
    const wire::Decoded<cards::Answer> answer(
        store.cards().query(wire::encode_as<cards::Question>(cards::AskCardPayments{.payment = command.payment})));
    const std::vector<cards::CardPayment>& paid = answer.get_if<cards::CardPayments>()->payments;
    Money refunded{0, paid.at(0).amount.currency};
    for (const cards::CardPayment& one : paid)
      for (const payment::RefundStatus& refund : one.refunds)
        refunded.minor += refund.state == payment::RefundState::failed ? 0 : refund.amount;
    const auto invoice = store.find(paid.front().key == command.payment ? paid.front().document : command.payment);
    if (invoice && !invoice->document.sale.empty())
      check_refund(*invoice, command.amount);
    else if (command.amount != 0)
      check_earlier_refunds(refunded);
    check_restore();
    if (refunded.minor > 0 && command.amount != 0) check_repeated_entry();
  }

  void on(const OffsetBalances& command) {
    const auto check = [this](const std::string& number) {
      if (const Statement one = statement_of(number); is_for_consignor(one.document.kind) && balance_of(one) > 0)
        check_payout(one);
    };
    check_date(statement_of(command.document).document, command.date);
    check(command.document);
    for (const TransferPart& part : command.against) check(part.document);
    check_repeated_entry();
  }

  // Other entries.

  void check_repeated_entry() {
    if (const WallTime time = booked.last_identical(command_, context_.level);
        time != WallTime{} && asks_about_repeat("entry_repeated"_code))
      add(make_doubt("entry_repeated"_code, phrase("the same entry was already booked at {0}", in_utc(time))));
  }

  void on(const CorrectDocument& command) {
    if (command.amount != 0) check_repeated_entry();
  }

  void on(const RecordAdvance& command) {
    // A bank statement may have booked it on an earlier settlement.
    constexpr std::chrono::days kLongestTransfer{14};
    const WallTime paid = command.date == WallTime{} ? context_.time : command.date;
    const PartyKey payee = store.parties().resolve(PartyKey::of_person(command.person));
    for (const DocumentRow& row : documents_of_customer(store.documents(), payee)) {
      const Statement one = store.documents().statement(row);
      if (!is_for_consignor(one.document.kind) || one.document.currency != command.amount.currency) continue;
      check_imported(one, {.amount = command.amount.minor, .method = command.method}, paid + -kLongestTransfer);
      for (const Payment& earlier : one.payments)
        if (!command.reference.empty() && earlier.reference == command.reference &&
            earlier.amount == command.amount.minor && is_reversible(one, earlier))
          add(make_doubt("entry_repeated"_code, already_recorded(one, earlier)));
    }
    if (advances.has_equal(command)) check_repeated_entry();
  }

  void on(const WriteOff& command) {
    const Statement statement = statement_of(command.document);
    check_date(statement.document, command.date);
    if (command.amount != 0 && written_off_of(statement) != 0) check_repeated_entry();
  }

  void on(const AddExtra& command) {
    if (!asks_about_repeat("entry_repeated"_code)) return;
    const Extra& added = command.extra;
    std::vector<std::string> equal;
    for (const Extra& one : office.extras(added.sale))
      if (one.kind == added.kind && one.amount == added.amount && one.description == added.description &&
          one.paddle == added.paddle && (one.paddle != 0 || is_same_consignor(one.party, added.party)))
        equal.push_back(std::to_string(one.id));
    if (!equal.empty())
      add(make_doubt("entry_repeated"_code, phrase("this customer already has the same charge, as extra line {0}",
                                                   wire::listed_facts(equal))));
  }

  /// Cashiers send this, so its doubts name no bank line.
  void on(const MarkLots& command) {
    if (command.state == Handover::waiting) return;
    const auto debited = OpenDebits(store, transfers, proceeds, runs, context_.level).debited_lots(command.sale);
    std::vector<std::string> unpaid;
    std::vector<std::string> gone;
    for (const Delivery& one : *handovers_) {
      if (std::ranges::contains(debited, one.lot)) unpaid.push_back(one.lot);
      if (one.state != Handover::waiting) gone.push_back(one.lot);
    }
    if (!unpaid.empty())
      add(make_doubt("payment_debited"_code, phrase("the bank may have taken back the payment for these lots: {0}",
                                                    wire::listed_facts(unpaid))));
    if (!gone.empty())
      add(make_doubt(
          "already_handed_over"_code,
          phrase("another buyer has already collected or been sent these lots: {0}", wire::listed_facts(gone))));
  }

  void on(const BookBankLines& command) {
    LineLinker linker(store, transfers, runs);
    for (const BankBooking& line : command.lines) {
      if (!line.again || line.parts.empty()) continue;
      for (const TransferId transfer : bank_lines.transfers_of(line.key))
        if (const auto record = linker.record_of(transfer); record && store.lines().is_linked(record->reversed_by))
          add(make_doubt("credit_returned"_code, phrase("the bank has returned this payment of {0} for {1}",
                                                        format(record->amount), line.parts.front().invoice)));
    }
  }

  const Context& context_;
  BytesView command_;
  const std::vector<Delivery>* handovers_ = nullptr;
  wire::Despite despite_;
  bool has_key_ = false;
  wire::Doubts found_;
};

}  // namespace

Bytes run_with_doubts(const DoubtSources& sources, const Context& context, BytesView command,
                      const std::function<Bytes()>& run) {
  if (!has(context.level, Feature::doubts)) return run();
  CommandDoubts doubts(sources, context, command);
  sources.store.check_doubts_with(
      [&doubts](const std::vector<Delivery>& handovers) { return doubts.check(handovers); });
  Bytes reply = run();
  sources.store.check_doubts_with({});
  if (!doubts.found().empty()) wire::add_doubts(reply, doubts.found());
  return reply;
}

}  // namespace gavel::ledger
