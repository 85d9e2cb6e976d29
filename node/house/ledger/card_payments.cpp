#include "node/house/ledger/card_payments.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "common/base/plain_text.hpp"
#include "common/base/print.hpp"
#include "common/text/text.hpp"
#include "node/house/ledger/card_tables.hpp"

namespace gavel::cards {
namespace {

using payment::DisputeState;
using payment::RefundState;
using shop::broken;
using shop::Mistake;

constexpr std::size_t kFlaggedInStatus = 10;
constexpr std::size_t kMaxNote = 200;
/// The reason of an unmatched payment. It outlasts the flag, so that staff can still assign the payment.
constexpr std::string_view kWithoutInvoice = "no invoice or purchase matches it";

constexpr std::uint32_t bit_of(Flag flag) { return 1U << static_cast<unsigned>(flag); }
constexpr bool has_money(CardState state) { return state == CardState::paid || state == CardState::returned; }
/// A refund counts from the moment at which the provider accepts it.
constexpr bool is_booked(RefundState state) { return state == RefundState::pending || state == RefundState::succeeded; }

Money money_of(const PaymentRow& row, std::int64_t minor) {
  return {minor, Currency::parse(row.currency).value_or(Currency())};
}
bool is_same_payment(const PaymentRow& row, const std::string& payer, Money amount) {
  return row.payer == payer && money_of(row, row.amount) == amount;
}
bool has_safeguards(const Context& context) { return has(context.level, Feature::card_safeguards); }
std::string plain_or_empty(const std::string& text) { return is_plain_text(text, 1, payment::kMaxReason) ? text : ""; }

CardRefused unknown_payment(const std::string& name) {
  return with_code("unknown_payment"_code, CardRefused{"no card payment has the key or invoice number " +
                                                       gavel::quoted(name) + "; see gavel ledger card list"});
}

}  // namespace

class Cards::State {
 public:
  State(SQLite::Database& database, shop::RowSum& sum, Invoices& invoices)
      : invoices_(invoices),
        payments_(database, sum, PaymentRow::kIndexes),
        refunds_(database, sum, RefundRow::kIndexes),
        disputes_(database, sum),
        service_(database, sum),
        page_(database, "WHERE position > ? ORDER BY position LIMIT ?"),
        latest_(database, "WHERE position < ? ORDER BY position DESC LIMIT ?"),
        flagged_(database, "WHERE flags > 0 AND position > ? ORDER BY position LIMIT ?"),
        of_document_(database, "WHERE document = ? AND document != '' ORDER BY position"),
        under_way_(database, "WHERE state < 2 ORDER BY position"),
        refunding_(database, "WHERE key IN (SELECT payment FROM card_refunds WHERE state = 0) ORDER BY position"),
        refunds_of_(database, "WHERE payment = ? ORDER BY started, key"),
        disputes_of_(database, "WHERE payment = ? ORDER BY key"),
        last_(database, "SELECT max(position) FROM card_payments"),
        flagged_count_(database, "SELECT count(*) FROM card_payments WHERE flags > 0") {}

  void begin(const Context& context, CardPayment payment) {
    payment.state = CardState::pending;
    payment.started = context.time;
    const auto known = payments_.find(payment.key);
    if (!known) {
      add(payment);
      return;
    }
    // A restore has lost a payment under this key, and the payment service has reported it since.
    Events unused;
    if (known->document.empty() && is_same_payment(*known, payment.payer, payment.amount))
      adopt(context, payment, unused);
    else
      decline_used_key(context, std::move(payment), unused);
  }

  void adopt(const Context& context, const CardPayment& payment, Events& events) {
    const auto known = payments_.find(payment.key);
    if (!known) {
      add(payment);
      return;
    }
    if (!known->document.empty() || money_of(*known, known->amount) != payment.amount) return;
    // The payment service reported this payment first. Its movements had no invoice, so they are booked now.
    attach(context, *known, payment.document, payment.state == CardState::paid, events);
  }

  void cancel(const std::string& document) {
    for (const auto& row : of_document_.all(document)) {
      if (row.state != CardState::pending) continue;
      PaymentRow now = row;
      now.state = CardState::cancelling;
      now.url.clear();
      payments_.update(row, now);
    }
  }

  std::vector<CardPayment> of_document(const std::string& document) const { return whole(of_document_.all(document)); }

  std::int64_t left_to_pay_back(const std::string& document) const {
    std::int64_t left = 0;
    for (const InvoiceFunds& invoice : invoices_.linked_to(document)) {
      left += invoice.paid - requested_on(invoice.document);
      for (const auto& row : of_document_.all(invoice.document))
        for (const auto& dispute : disputes_of_.all(row.key))
          if (dispute.state == DisputeState::open && payment::withholds_money(dispute.state, dispute.reason))
            left -= dispute.amount;
    }
    return std::max<std::int64_t>(left, 0);
  }

  std::int64_t pending_refunds(const std::string& document) const {
    std::int64_t pending = 0;
    for (const InvoiceFunds& invoice : invoices_.linked_to(document)) pending += requested_on(invoice.document);
    return pending;
  }

  bool is_disputed(const std::string& document) const {
    for (const auto& row : named(document, true))
      for (const auto& dispute : disputes_of_.all(row.key))
        if (dispute.state == DisputeState::open) return true;
    return false;
  }

  std::uint64_t count() const { return payments_.count() + refunds_.count() + disputes_.count() + service_.count(); }

  Reply on(const Context& context, const RefundCard& refund, Events& events) {
    const auto rows = named(refund.payment, has_safeguards(context));
    if (rows.empty()) return unknown_payment(refund.payment);
    const auto row = std::ranges::max(rows, {}, [&](const PaymentRow& one) { return refundable(context, one); });
    const std::string subject = "cannot refund " + refund.payment + ": ";
    const std::int64_t left = refundable(context, row);
    if (left <= 0)
      return with_code("nothing_to_refund"_code,
                       CardRefused{subject + "it has no card payment that is paid, undisputed and not yet refunded"});
    if (refund.amount < 0)
      return with_code("amount_invalid"_code, CardRefused{subject + "the amount must be more than 0"});
    const std::int64_t amount = refund.amount != 0 ? refund.amount : std::min(left, overpaid(context, row));
    if (amount <= 0)
      return with_code("not_overpaid"_code,
                       CardRefused{subject + "the invoice is not overpaid. Specify the amount to refund"});
    if (amount > left)
      return with_code("refund_too_large"_code, CardRefused{subject + "at most " + format(money_of(row, left)) +
                                                            " of one card payment can be refunded"});
    if (has_safeguards(context) && !row.document.empty() && !broken(Mistake::ignores_other_refunds)) {
      if (const std::int64_t most = left_to_pay_back(row.document); amount > most)
        return with_code(
            "refund_too_large"_code,
            CardRefused{
                subject + "only " + format(money_of(row, most)) +
                " is left of what the buyer paid, because money was paid back in another way. See gavel ledger show " +
                row.document});
    }
    if (repeats_pending_refund(context, row, amount))
      return with_code("refund_too_large"_code,
                       CardRefused{subject + format(money_of(row, pending_refunds(row.document))) +
                                   " is already being refunded to a card. Wait until that refund is booked, then check "
                                   "the balance with gavel ledger show " +
                                   row.document});
    const std::size_t earlier = refunds_of_.all(row.key).size();
    if (earlier >= payment::kMaxRefunds / 2)
      return with_code("too_many_payments"_code,
                       CardRefused{subject + "the payment has too many refunds. Refund the rest by bank transfer"});
    const bool is_old_service = service().provider == payment::kUnknownProvider;
    if (is_old_service && (amount != row.amount || earlier > 0))
      return with_code(
          "partial_refund_not_supported"_code,
          CardRefused{subject + "this payment service can refund only a whole payment. Upgrade gavel-payment"});
    if (const auto sure = invoices_.check_doubts(); !sure) return refusal_from<CardRefused>(sure.error());
    // The time keeps the key unique even if a restore has lost an earlier refund.
    const Digest digest =
        digest_of(digest_of(row.key), std::to_string(earlier) + " " + std::to_string(context.time.micros));
    const std::string key = is_old_service ? payment::whole_refund_key(row.key) : "refund-" + hex(digest.value);
    refunds_.insert({row.key, key, context.time, amount});
    return CardNow{change(context, row, events, [](Change& one) { one.row.flags &= ~bit_of(Flag::refund_failed); }),
                   key};
  }

  Reply on(const Context& context, const ClearCardFlag& clear, Events& events) {
    if (!is_plain_text(clear.note, 0, kMaxNote))
      return with_code("text_invalid"_code,
                       CardRefused{"the note must be one line of at most " + std::to_string(kMaxNote) + " bytes"});
    const auto rows = named(clear.payment, has_safeguards(context));
    if (rows.empty()) return unknown_payment(clear.payment);
    const auto row = std::ranges::find_if(rows, [](const PaymentRow& one) { return one.flags != 0; });
    if (row == rows.end())
      return with_code("payment_not_flagged"_code,
                       CardRefused{clear.payment + " is not flagged; see gavel ledger card list --flagged"});
    return CardNow{change(context, *row, events, [&](Change& one) {
      one.row.flags = 0;
      one.row.note = clear.note;
    })};
  }

  Reply on(const Context& context, const AssignCardPayment& assign, Events& events) {
    const auto row = payments_.find(assign.payment);
    if (!row)
      return with_code(
          "unknown_payment"_code,
          CardRefused{"no card payment has the key " + gavel::quoted(assign.payment) + "; see gavel ledger card list"});
    const auto linked = invoices_.linked_to(assign.document);
    const std::string subject = "cannot assign " + row->key + ": ";
    if (linked.empty())
      return with_code("unknown_document"_code,
                       CardRefused{subject + "there is no invoice " + gavel::quoted(assign.document)});
    const InvoiceFunds& invoice = linked.front();
    if (row->document == invoice.document && has_money(row->state)) return CardNow{whole(*row, context.level)};
    if (!row->document.empty())
      return with_code("payment_already_assigned"_code,
                       CardRefused{subject + "it already belongs to invoice " + row->document});
    if (row->reason != kWithoutInvoice && (row->flags & bit_of(Flag::unmatched)) == 0)
      return with_code(
          "payment_already_assigned"_code,
          CardRefused{subject + "it belongs to a shop purchase. You can assign only an unmatched payment"});
    if (invoice.currency.code() != row->currency)
      return with_code("wrong_currency"_code,
                       CardRefused{subject + "it is in " + row->currency + ", and the invoice is in " +
                                   std::string(invoice.currency.code())});
    const CardPayment booked = attach(context, *row, invoice.document, false, events);
    return CardNow{flag_overpayment(context, booked, events)};
  }

  Reply on(const Context& context, const CardCheckoutOpened& opened, Events& events) {
    const auto row = payments_.find(opened.key);
    if (!row || row->state != CardState::pending || !row->url.empty() || !payment::is_checkout_url(opened.url))
      return CardsDone{};
    change(context, *row, events, [&](Change& one) {
      one.row.url = opened.url;
      one.row.expires = context.time + std::clamp(opened.left, Duration{}, payment::kMaxCheckout);
    });
    return CardsDone{};
  }

  Reply on(const Context& context, const CardEnded& ended, Events& events) {
    const auto row = payments_.find(ended.key);
    if (!row || !is_under_way(row->state) || is_under_way(ended.state)) return CardsDone{};
    // The cancellation may already be on its way, so only its response ends a payment that is being cancelled.
    if (row->state == CardState::cancelling && ended.state != CardState::cancelled) return CardsDone{};
    change(context, *row, events, [&](Change& one) {
      one.row.state = ended.state;
      one.row.reason = plain_or_empty(ended.reason);
      if (ended.unmatched) one.row.flags |= bit_of(Flag::unmatched);
      if (has_money(ended.state)) book(one, Entry::Kind::payment, row->amount, row->key);
    });
    return CardsDone{};
  }

  Reply on(const Context& context, const CardRefundChanged& changed, Events& events) {
    const auto row = payments_.find(changed.payment);
    const auto refund = refunds_.find(changed.payment, changed.key);
    if (!row || !refund) return CardsDone{};
    change(context, *row, events, [&](Change& one) {
      record(one, {changed.key, refund->amount, changed.state, changed.reason});
    });
    return CardsDone{};
  }

  Reply on(const Context& context, const RecordCardUpdates& updates, Events& events) {
    ServiceRow now = service(updates.receipts ? ServiceRow::kReceipts : ServiceRow::kUpdates);
    if (updates.after != (updates.journal == now.journal ? now.position : 0)) return CardsDone{};
    now.journal = updates.journal;
    now.position = updates.position;
    store(now);
    for (const auto& status : updates.payments) {
      if (has_safeguards(context))
        reconcile(context, status, updates.receipts, events);
      else
        record(context, status, events);
    }
    return CardsDone{};
  }

  Reply on(const Context& /*context*/, const SetCardProvider& set, Events& /*events*/) {
    ServiceRow now = service();
    now.provider = set.provider.name;
    now.test = set.provider.test;
    now.checkout = set.provider.checkout;
    store(now);
    return CardsDone{};
  }

  Answer on(const AskCardPayments& ask) const {
    if (!ask.payment.empty()) {
      auto rows = named(ask.payment, true);
      if (rows.empty()) return unknown_payment(ask.payment);
      std::erase_if(rows, [&ask](const PaymentRow& row) { return ask.flagged && row.flags == 0; });
      return CardPayments{whole(rows)};
    }
    return page_of((ask.flagged ? flagged_ : page_).all(ask.after, kPage + 1));
  }

  Answer on(const AskLatestCardPayments& ask) const {
    return page_of(latest_.all(ask.before == 0 ? std::uint64_t{INT64_MAX} : ask.before, kPage + 1));
  }

  /// One row more than kPage shows that another page follows.
  CardPayments page_of(std::vector<PaymentRow> rows) const {
    if (rows.size() <= kPage) return CardPayments{whole(rows)};
    rows.pop_back();
    return CardPayments{whole(rows), rows.back().position};
  }

  Answer on(const AskMyCheckouts& ask) const {
    CardPayments mine;
    under_way_.each([&](const PaymentRow& row) {
      if (row.payer != ask.account || mine.payments.size() == kPage) return;
      if (!invoices_.is_withheld_from(row.document, ask.account)) mine.payments.push_back(bare(row));
    });
    return mine;
  }

  Answer on(const AskCardProvider& /*ask*/) const { return CardProvider{provider()}; }

  Answer on(const AskCardWork& /*ask*/) const {
    CardWork work;
    under_way_.each([&work](const PaymentRow& row) { work.under_way.emplace_back(bare(row)).url.clear(); });
    work.refunding = whole(refunding_.all());
    work.flagged = whole(flagged_.all(0, kFlaggedInStatus));
    work.flagged_in_all = flagged_count_.value_or(std::uint64_t{0});
    work.provider = provider();
    const ServiceRow read = service();
    work.journal = read.journal;
    work.position = read.position;
    const ServiceRow receipts = service(ServiceRow::kReceipts);
    work.receipts_journal = receipts.journal;
    work.last_receipt = receipts.position;
    return work;
  }

 private:
  /// A payment that is being changed, and the entries that the change books.
  struct Change {
    PaymentRow row;
    WallTime time;
    bool safeguards = false;
    bool follows_disputes = false;  ///< A later report can change the amount of a dispute, and clear its flags.
    std::vector<Entry> entries = {};
  };

  /// Stores the changed row before it calls `invoices_`, which may read or cancel payments.
  template <class Edit>
  CardPayment change(const Context& context, const PaymentRow& before, Events& events, const Edit& edit) {
    Change one{before, context.time, has_safeguards(context), has(context.level, Feature::received_money)};
    edit(one);
    if (one.row.state != CardState::pending) one.row.url.clear();
    if (one.safeguards && !broken(Mistake::hides_excess)) flag_excess_paid_back(one);
    payments_.update(before, one.row);
    for (const Entry& entry : one.entries) invoices_.book(context, entry, events);
    CardPayment payment = whole(one.row, context.level);
    if (!payment.document.empty())
      invoices_.on_card_changed(context, payment, events);
    else if (!before.document.empty())
      decline_used_key(context, bare(before), events);
    return payment;
  }

  void flag_excess_paid_back(Change& one) const {
    std::int64_t paid = 0;
    for (const Entry& entry : one.entries) paid += entry.amount;
    const bool may_end = one.follows_disputes && paid > 0 && one.row.reason.starts_with("the buyer got back ");
    if (paid >= 0 && !may_end) return;
    for (const InvoiceFunds& invoice : invoices_.linked_to(one.row.document)) paid += invoice.paid;
    if (paid >= 0 && may_end) {
      one.row.flags &= ~bit_of(Flag::unmatched);
      one.row.reason.clear();
    }
    if (paid >= 0) return;
    one.row.flags |= bit_of(Flag::unmatched);
    one.row.reason = "the buyer got back " + format(money_of(one.row, -paid)) + " more than they paid";
  }

  /// While a payment was missing from the ledger, the buyer may have paid its invoice again.
  CardPayment flag_overpayment(const Context& context, const CardPayment& payment, Events& events) {
    const auto row = payments_.find(payment.key);
    const std::int64_t excess = row ? overpaid(context, *row) : 0;
    if (!row || excess <= 0) return payment;
    return change(context, *row, events, [excess](Change& one) {
      one.row.flags |= bit_of(Flag::unmatched);
      one.row.reason = "the buyer paid " + format(money_of(one.row, excess)) + " too much";
    });
  }

  /// Gives a payment its invoice, and books its movements so far.
  CardPayment attach(const Context& context, const PaymentRow& row, const std::string& document, bool amount_is_booked,
                     Events& events) {
    return change(context, row, events, [&](Change& one) {
      one.row.document = document;
      one.row.flags &= ~bit_of(Flag::unmatched);
      if (one.safeguards) one.row.reason.clear();
      if (!amount_is_booked) book(one, Entry::Kind::payment, row.amount, row.key);
      for (const auto& refund : refunds_of_.all(row.key))
        if (is_booked(refund.state)) book(one, Entry::Kind::refund, -refund.amount, refund.key);
      for (const auto& dispute : disputes_of_.all(row.key))
        if (dispute.state == DisputeState::lost) book(one, Entry::Kind::chargeback, -dispute.amount, dispute.key);
    });
  }

  /// Records a receipt or an update. Money that the ledger did not expect goes to its invoice, or is flagged.
  void reconcile(const Context& context, payment::Status status, bool is_receipt, Events& events) {
    const auto known = payments_.find(status.key);
    // A payment service that has rebuilt its journal may not know the payer.
    if (known && status.payer.empty()) status.payer = known->payer;
    const bool is_expected =
        known && (has_money(known->state) ||
                  (is_under_way(known->state) && is_same_payment(*known, status.payer, status.amount)));
    if (is_receipt && (is_expected || broken(Mistake::ignores_receipts))) return;
    record(context, status, events);
    const auto row = payments_.find(status.key);
    if (is_expected || !row || !has_money(row->state)) return;
    CardPayment payment = bare(*row);
    if (payment.document.empty()) {
      const std::string invoice = invoices_.invoice_for(status);
      if (invoice.empty()) return;
      payment = attach(context, *row, invoice, false, events);
    }
    if (!status.ended) flag_overpayment(context, payment, events);
  }

  /// Ends an invoice's attempt whose key belongs to another payment. The next attempt has a new key.
  void decline_used_key(const Context& context, CardPayment attempt, Events& events) {
    attempt.state = CardState::declined;
    attempt.reason = "the payment key was already used for a different payment";
    invoices_.on_card_changed(context, attempt, events);
  }

  static void book(Change& one, Entry::Kind kind, std::int64_t amount, const std::string& reference) {
    if (!one.row.document.empty()) one.entries.push_back({kind, one.row.document, amount, reference});
  }

  void record(const Context& context, const payment::Status& status, Events& events) {
    if (!payment::is_key(status.key) || status.amount.minor <= 0) return;
    const auto known = payments_.find(status.key);
    const PaymentRow before = known ? *known
                                    : add({.key = status.key,
                                           .description = plain_or_empty(status.description),
                                           .payer = plain_or_empty(status.payer),
                                           .amount = status.amount,
                                           .state = CardState::cancelled,
                                           .started = context.time});
    change(context, before, events, [&](Change& one) {
      if (!has_money(before.state)) receive(one, status);
      if (one.safeguards && status.ended && one.row.reason == kWithoutInvoice) {
        // The shop has cancelled the purchase since its receipt, and the provider is returning the money.
        one.row.state = CardState::returned;
        one.row.flags &= ~bit_of(Flag::unmatched);
        one.row.reason.clear();
      }
      const auto is_valid = [&status](const auto& part) {
        return part.amount > 0 && part.amount <= status.amount.minor;
      };
      for (const auto& refund : status.refunds)
        if (is_valid(refund)) record(one, refund);
      const auto won_before = won_disputes(status.key);
      for (const auto& dispute : status.disputes)
        if (is_valid(dispute)) record(one, dispute);
      if (status.ended && won_disputes(status.key) > won_before) flag_blocked_refund(context, one.row);
    });
  }

  std::ptrdiff_t won_disputes(const std::string& key) const {
    return std::ranges::count(disputes_of_.all(key), DisputeState::won, &DisputeRow::state);
  }

  /// A dispute blocks the refund of a cancelled purchase. If the house wins, it owes money that no invoice shows.
  void flag_blocked_refund(const Context& context, PaymentRow& row) const {
    if (has(context.level, Feature::closed_periods) && row.document.empty() && refundable(context, row) > 0)
      row.flags |= bit_of(Flag::refund_failed);
  }

  /// Money has arrived of which the ledger did not know.
  static void receive(Change& one, const payment::Status& status) {
    PaymentRow& row = one.row;
    if (!is_same_payment(row, status.payer, status.amount)) {
      // It is not the payment that the invoice requested, so it must not settle the invoice.
      row.document.clear();
      row.payer = plain_or_empty(status.payer);
      row.amount = status.amount.minor;
      row.currency = status.amount.currency.code();
      row.flags |= bit_of(Flag::unmatched);
    }
    if (row.document.empty() && !status.ended) row.flags |= bit_of(Flag::unmatched);
    if (one.safeguards) row.reason = row.document.empty() && !status.ended ? kWithoutInvoice : "";
    row.state = status.ended ? CardState::returned : CardState::paid;
    if (status.ended && broken(Mistake::loses_late_payment)) return;
    book(one, Entry::Kind::payment, row.amount, row.key);
  }

  void record(Change& one, const payment::RefundStatus& status) {
    auto before = refunds_.find(one.row.key, status.key);
    if (!before) refunds_.insert(before.emplace(RefundRow{one.row.key, status.key, one.time, status.amount}));
    // A response to RefundPart and an update can overtake each other.
    if (broken(Mistake::revives_failed_refund) ? status.state == before->state : status.state <= before->state) return;
    RefundRow now = *before;
    now.state = status.state;
    now.reason = plain_or_empty(status.reason);
    refunds_.update(*before, now);
    if (now.state == RefundState::failed) one.row.flags |= bit_of(Flag::refund_failed);
    if (is_booked(now.state) == is_booked(before->state)) return;
    if (is_booked(now.state))
      book(one, Entry::Kind::refund, -now.amount, now.key);
    else
      book(one, Entry::Kind::refund_failed, now.amount, now.key);
  }

  void record(Change& one, const payment::DisputeStatus& status) {
    const auto before = disputes_.find(one.row.key, status.key);
    // An inquiry that becomes a chargeback stays open, and changes only its reason.
    const bool has_new_reason = one.safeguards && before && status.state == DisputeState::open &&
                                before->reason != plain_or_empty(status.reason);
    const std::int64_t amount = before && !one.follows_disputes ? before->amount : status.amount;
    if (before && before->state == status.state && before->amount == amount && !has_new_reason) return;
    const DisputeRow now{one.row.key, status.key, amount, status.state, plain_or_empty(status.reason)};
    // An update cannot change the amount, which is a fixed column.
    if (before) disputes_.remove(*before);
    disputes_.insert(now);
    const auto is_open = [](const DisputeRow& row) { return row.state == DisputeState::open; };
    if (is_open(now)) one.row.flags |= bit_of(Flag::disputed);
    if (std::ranges::none_of(disputes_of_.all(one.row.key), is_open)) one.row.flags &= ~bit_of(Flag::disputed);
    const auto is_lost = [](const DisputeRow& row) { return row.state == DisputeState::lost; };
    const std::int64_t taken = (is_lost(now) ? now.amount : 0) - (before && is_lost(*before) ? before->amount : 0);
    if (taken > 0) one.row.flags |= bit_of(Flag::dispute_lost);
    if (taken != 0) book(one, taken > 0 ? Entry::Kind::chargeback : Entry::Kind::chargeback_reversed, -taken, now.key);
    if (one.follows_disputes && std::ranges::none_of(disputes_of_.all(one.row.key), is_lost))
      one.row.flags &= ~bit_of(Flag::dispute_lost);
  }

  PaymentRow add(const CardPayment& payment) {
    const bool needs_description = payment.description.empty() && !payment.document.empty();
    PaymentRow row{.key = payment.key,
                   .position = last_.value_or(std::uint64_t{0}) + 1,
                   .document = payment.document,
                   .description = needs_description ? "Invoice " + payment.document : payment.description,
                   .payer = payment.payer,
                   .amount = payment.amount.minor,
                   .currency = std::string(payment.amount.currency.code()),
                   .state = payment.state,
                   .started = payment.started,
                   .reason = payment.reason};
    payments_.insert(row);
    return row;
  }

  /// The payment with this key, or else the payments of the invoice with this number. `with_linked` adds the completed
  /// payments of its linked invoices.
  std::vector<PaymentRow> named(const std::string& name, bool with_linked) const {
    if (auto row = payments_.find(name)) return {*std::move(row)};
    std::vector<PaymentRow> rows = of_document_.all(name);
    if (!with_linked) return rows;
    for (const InvoiceFunds& invoice : invoices_.linked_to(name))
      for (auto& row : of_document_.all(invoice.document))
        if (invoice.document != name && has_money(row.state)) rows.push_back(std::move(row));
    return rows;
  }

  std::int64_t refundable(const Context& context, const PaymentRow& row) const {
    if (!has_money(row.state)) return 0;
    std::int64_t left = row.amount;
    for (const auto& refund : refunds_of_.all(row.key))
      if (refund.state != RefundState::failed) left -= refund.amount;
    for (const auto& dispute : disputes_of_.all(row.key))
      if (payment::withholds_money(dispute.state, has_safeguards(context) ? dispute.reason : ""))
        left -= dispute.amount;
    return left;
  }

  /// What the payer is owed, without the refunds that are requested and not booked yet.
  std::int64_t overpaid(const Context& context, const PaymentRow& row) const {
    if (row.document.empty()) return row.amount;
    if (!has_safeguards(context)) return -invoices_.balance_of(row.document) - requested_on(row.document);
    std::int64_t owed = 0;
    for (const InvoiceFunds& invoice : invoices_.linked_to(row.document))
      owed -= invoice.balance + requested_on(invoice.document);
    return owed;
  }

  /// Whether a credit is being refunded, and this refund exceeds what is left of it.
  bool repeats_pending_refund(const Context& context, const PaymentRow& row, std::int64_t amount) const {
    if (!has(context.level, Feature::customer_balances) || row.document.empty()) return false;
    const std::int64_t pending = pending_refunds(row.document);
    const std::int64_t owed = overpaid(context, row);
    return pending > 0 && owed + pending > 0 && amount > owed;
  }

  std::int64_t requested_on(const std::string& document) const {
    std::int64_t requested = 0;
    for (const auto& row : of_document_.all(document))
      for (const auto& refund : refunds_of_.all(row.key))
        if (refund.state == RefundState::requested) requested += refund.amount;
    return requested;
  }

  static CardPayment bare(const PaymentRow& row) {
    return {.key = row.key,
            .document = row.document,
            .description = row.description,
            .payer = row.payer,
            .amount = money_of(row, row.amount),
            .state = row.state,
            .started = row.started,
            .url = row.url,
            .expires = row.expires,
            .reason = row.reason,
            .flag = row.flags == 0 ? Flag::none : static_cast<Flag>(std::countr_zero(row.flags)),
            .note = row.note};
  }

  CardPayment whole(const PaymentRow& row, Level level = kLevel) const {
    CardPayment payment = bare(row);
    // A dispute comes before a failed refund, because it may already have returned that money.
    for (const Flag flag : {Flag::dispute_lost, Flag::disputed})
      if ((row.flags & bit_of(flag)) != 0 && has(level, Feature::received_money)) payment.flag = flag;
    for (const auto& one : refunds_of_.all(row.key))
      payment.refunds.push_back({one.key, one.amount, one.state, one.reason});
    for (const auto& one : disputes_of_.all(row.key))
      payment.disputes.push_back({one.key, one.amount, one.state, one.reason});
    return payment;
  }
  std::vector<CardPayment> whole(const std::vector<PaymentRow>& rows) const {
    std::vector<CardPayment> payments;
    for (const auto& row : rows) payments.push_back(whole(row));
    return payments;
  }

  ServiceRow service(std::uint64_t id = ServiceRow::kUpdates) const {
    return service_.find(id).value_or(ServiceRow{id});
  }
  payment::ProviderInfo provider() const {
    const ServiceRow row = service();
    return {row.provider, row.test, row.checkout};
  }
  void store(const ServiceRow& now) {
    const auto before = service_.find(now.id);
    before ? service_.update(*before, now) : service_.insert(now);
  }

  Invoices& invoices_;
  shop::Table<PaymentRow> payments_;
  shop::Table<RefundRow> refunds_;
  shop::Table<DisputeRow> disputes_;
  shop::Table<ServiceRow> service_;
  shop::Selection<PaymentRow> page_;
  shop::Selection<PaymentRow> latest_;
  shop::Selection<PaymentRow> flagged_;
  shop::Selection<PaymentRow> of_document_;
  shop::Selection<PaymentRow> under_way_;
  shop::Selection<PaymentRow> refunding_;
  shop::Selection<RefundRow> refunds_of_;
  shop::Selection<DisputeRow> disputes_of_;
  shop::Statement last_;
  shop::Statement flagged_count_;
};

Cards::Cards(SQLite::Database& database, shop::RowSum& sum, Invoices& invoices)
    : state_(std::make_unique<State>(database, sum, invoices)) {}
Cards::~Cards() = default;

Bytes Cards::apply(const Context& context, BytesView command, Events& events) {
  const auto decoded = wire::decode_any<Command>(command, context.level);
  if (!decoded)
    return wire::encode_any(
        Reply(with_code("malformed"_code, CardRefused{"invalid card command: " + decoded.error().message})));
  return wire::encode_any(std::visit([&](const auto& one) { return state_->on(context, one, events); }, *decoded));
}

Bytes Cards::query(BytesView question) const {
  const auto decoded = wire::decode_any<Question>(question);
  if (!decoded)
    return wire::encode_any(
        Answer(with_code("malformed"_code, CardRefused{"invalid card query: " + decoded.error().message})));
  return wire::encode_any(std::visit([this](const auto& one) { return state_->on(one); }, *decoded));
}

void Cards::begin(const Context& context, CardPayment payment) { state_->begin(context, std::move(payment)); }
void Cards::adopt(const Context& context, const CardPayment& payment, Events& events) {
  state_->adopt(context, payment, events);
}
void Cards::cancel(const std::string& document) { state_->cancel(document); }
std::vector<CardPayment> Cards::of_document(const std::string& document) const { return state_->of_document(document); }

std::optional<CardPayment> Cards::under_way(const std::string& document) const {
  for (auto& payment : of_document(document))
    if (is_under_way(payment.state)) return std::move(payment);
  return {};
}

std::int64_t Cards::left_to_pay_back(const std::string& document) const { return state_->left_to_pay_back(document); }
std::int64_t Cards::pending_refunds(const std::string& document) const { return state_->pending_refunds(document); }
bool Cards::is_disputed(const std::string& document) const { return state_->is_disputed(document); }

std::uint64_t Cards::count() const { return state_->count(); }

}  // namespace gavel::cards
