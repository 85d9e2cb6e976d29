#include "client/house/office/bank/matcher.hpp"

#include <strings.h>

#include <algorithm>
#include <ranges>

#include "client/house/office/bank/book_index.hpp"
#include "client/house/office/bank/clues.hpp"
#include "client/house/office/bank/values.hpp"
#include "client/house/sheet/cancellation.hpp"
#include "common/house/ledger/bank_records.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/text/text.hpp"

namespace gavel::bank {
namespace {

using ledger::Amount;

/// Staff may record a cheque, or a transfer that the buyer has announced, this many days before the bank books it.
constexpr Day kDaysTypedEarly = 14;
/// Bounds the work for one line when many invoices or payments have its amount.
constexpr std::size_t kMaxComparisons = 100;
/// If more invoices than this fit a line only by their amount, listing them does not help.
constexpr std::size_t kMaxCandidates = 20;

/// Each step sees all lines before the next one starts, so stronger evidence gets an invoice or a payment first.
class Matcher {
 public:
  Matcher(const std::vector<Line>& lines, const LedgerView& books) : view_(books), books_(books), dates_(lines) {
    for (const Line& line : lines) proposals_.push_back({line});
    for (const ledger::KnownBankLine& line : books.known) known_.emplace(line.key, line.transfer);
  }

  Result<std::vector<Proposal>> run(const Assignments& assignments) {
    for (Proposal& proposal : proposals_) classify(proposal);
    for (const auto& [number, invoices] : assignments)
      if (const auto done = assign(number, invoices); !done)
        return fail("cannot assign line " + std::to_string(number) + ": " + done.error().message);
    for (const auto step : {&Matcher::find_payment_by_number, &Matcher::find_return, &Matcher::find_payment_by_name,
                            &Matcher::find_payment_in_other_format, &Matcher::match_exactly,
                            &Matcher::suggest_other_payer, &Matcher::suggest_by_number, &Matcher::suggest_by_name,
                            &Matcher::find_payment_by_amount, &Matcher::suggest_by_amount, &Matcher::explain_repeat}) {
      index_by_amount();
      for (Credit& credit : credits_) {
        sheet::stop_if_cancelled();
        if (credit.proposal.status == Status::unmatched && credit.proposal.reason == Reason::none)
          (this->*step)(credit);
      }
    }
    for (Credit& credit : credits_) weigh(credit);
    flag_debits();
    return std::move(proposals_);
  }

 private:
  struct Credit : Clues {
    Proposal& proposal;

    const Line& line() const { return proposal.line; }
  };
  using Debit = Credit;

  void classify(Proposal& proposal) {
    const Line& line = proposal.line;
    if (line.is_return) proposal.reason = Reason::returned;
    if (line.amount.minor <= 0) return add_debit(proposal);
    for (auto [one, last] = known_.equal_range(line.key); one != last; ++one) {
      ReceivedTransfer& transfer = books_.transfers[one->second];
      transfer.is_taken = true;
      if (transfer.is_reversed) continue;
      proposal.status = Status::imported;
      mention(proposal, transfer.invoices);
    }
    if (proposal.status == Status::imported) return;
    proposal.was_reversed = known_.contains(line.key);
    if (proposal.was_reversed && was_returned(line)) {
      proposal.status = Status::imported;
      proposal.reason = Reason::returned;
      return;
    }
    if (proposal.was_reversed) proposal.reason = Reason::reversed;
    Credit credit{{line, books_}, proposal};
    // A returned payout or a consignor's repayment pays no invoice.
    if (credit.names_payout) return mark_payout(credit, Reason::payout_returned);
    credits_.push_back(std::move(credit));
  }

  /// Whether a bank line, and not only staff, has reversed a booking of this credit.
  bool was_returned(const Line& line) {
    const BookIndex& index = index_ ? *index_ : index_.emplace(view_);
    const auto [first, last] = known_.equal_range(line.key);
    return std::any_of(first, last, [&index](const auto& known) {
      const auto record = index.records().find(known.second);
      return record != index.records().end() && index.is_linked(record->second.reversed_by);
    });
  }

  void add_debit(Proposal& proposal) {
    const Line& line = proposal.line;
    proposal.status = Status::debit;
    if (line.amount.minor == 0) return;
    Debit debit{{line, books_}, proposal};
    if (debit.names_payout && !line.is_return) return mark_payout(debit, Reason::payout);
    for (const std::size_t i : debit.named.invoices) debited_.emplace(i, &proposal);
    if (has_reversal(debit)) reversed_debits_.insert(&proposal);
    if (line.is_return) {
      mention(proposal, debit.named.invoices);
      returns_.emplace(std::pair(-line.amount.minor, line.amount.currency), &proposal);
    }
    debits_.push_back(std::move(debit));
  }

  /// Whether staff have reversed a payment that this debit can be the bounce of.
  bool has_reversal(const Debit& debit) const {
    const InvoiceList& named = debit.named.invoices;
    if (named.empty() && !debit.line().is_return) return false;
    return std::ranges::any_of(books_.transfers, [&](const auto& entry) {
      const ReceivedTransfer& one = entry.second;
      return one.is_reversed &&
             ledger::covers_with_usual_fee(debit.line().amount, {-one.amount.minor, one.amount.currency}) &&
             (named.empty() ? !is_of_other_buyer(one, debit)
                            : std::ranges::find_first_of(named, one.invoices) != named.end());
    });
  }

  void mark_payout(const Credit& transfer, Reason reason) const {
    transfer.proposal.reason = reason;
    for (const std::size_t i : transfer.settlements)
      transfer.proposal.shares.push_back(
          {books_.settlements[i]->number, ledger::display_name(books_.settlements[i]->party)});
  }

  void index_by_amount() {
    open_by_amount_.clear();
    transfers_by_amount_.clear();
    for (std::size_t i = 0; i < books_.invoices.size(); ++i)
      if (const Receivable& invoice = books_.invoices[i]; invoice.left > 0)
        open_by_amount_[{invoice.left, invoice.document->currency}].push_back(i);
    for (auto& [id, transfer] : books_.transfers)
      if (!transfer.is_taken) transfers_by_amount_.emplace(std::pair(transfer.amount.minor, transfer.day), &transfer);
  }

  // Proposals.

  void mention(Proposal& proposal, const InvoiceList& invoices) const {
    for (const std::size_t i : invoices) {
      const Receivable& invoice = books_.invoices[i];
      if (proposal.shares.empty()) proposal.zone = invoice.document->zone;
      proposal.shares.push_back(
          {invoice.document->number, ledger::display_name(invoice.document->party), 0, invoice.balance});
    }
  }

  /// Pays the invoices in order. The last one gets any excess.
  void propose(Proposal& proposal, Status status, Reason reason, const InvoiceList& invoices) {
    if (invoices.empty() || invoices.size() > ledger::kMaxBankParts) return;
    proposal.status = status;
    proposal.reason = reason;
    proposal.shares.clear();
    Amount rest = proposal.line.amount.minor;
    for (const std::size_t i : invoices) {
      const Amount amount = i == invoices.back() ? rest : std::clamp<Amount>(books_.invoices[i].left, 0, rest);
      if (amount == 0) continue;
      if (amount > books_.invoices[i].left) repeats_.insert(&proposal);
      mention(proposal, {i});
      proposal.shares.back().amount = amount;
      books_.invoices[i].left -= amount;
      proposed_[&proposal].push_back(i);
      rest -= amount;
    }
  }

  Result<void> assign(std::size_t number, const std::vector<std::string>& wanted) {
    if (number == 0 || number > proposals_.size()) return fail("the file has no such line");
    Proposal& proposal = proposals_[number - 1];
    if (proposal.status == Status::debit) return fail("it is not a credit");
    // Staff can assign a returned credit. The ledger then raises a doubt.
    if (proposal.status == Status::imported && !proposal.was_reversed) return {};
    if (wanted.empty() || wanted.size() > ledger::kMaxBankParts)
      return fail("give between 1 and " + std::to_string(ledger::kMaxBankParts) + " invoices");
    InvoiceList invoices;
    for (const std::string& name : wanted) {
      const auto found = std::ranges::find_if(books_.invoices, [&name](const Receivable& one) {
        return ::strcasecmp(one.document->number.c_str(), name.c_str()) == 0;
      });
      if (found == books_.invoices.end()) return fail("there is no invoice " + gavel::quoted(name));
      if (found->document->currency != proposal.line.amount.currency)
        return fail(found->document->number + " is in another currency. Record the payment on that invoice");
      add_once(invoices, static_cast<std::size_t>(found - books_.invoices.begin()));
    }
    bool is_doubtful = false;
    for (const std::size_t i : invoices)
      for (const ledger::TransferId id : books_.invoices[i].transfers)
        if (const ReceivedTransfer& one = books_.transfers[id]; one.amount == proposal.line.amount && !one.is_reversed)
          is_doubtful = is_doubtful || may_be_same(one, proposal.line);
    propose(proposal, is_doubtful ? Status::suggestion : Status::match,
            is_doubtful ? Reason::second_payment : Reason::assigned, invoices);
    return {};
  }

  // Lines whose money is already in the books, or has left again.

  bool may_be_same(const ReceivedTransfer& transfer, const Line& line) const {
    if (transfer.is_taken || transfer.amount.currency != line.amount.currency) return false;
    if (transfer.sources.empty()) return !transfer.is_reversed && transfer.day >= line.day - kDaysTypedEarly;
    return dates_.may_be_same(line, transfer.day, transfer.sources);
  }

  std::size_t buyer_of(const ReceivedTransfer& transfer) const {
    return books_.invoices[transfer.invoices.front()].buyer;
  }

  bool is_of_other_buyer(const ReceivedTransfer& transfer, const Credit& credit) const {
    return std::ranges::all_of(transfer.invoices,
                               [&](std::size_t i) { return credit.is_from_other_than(books_.invoices[i].buyer); });
  }

  /// Returns whether one of the invoices has an equal imported payment that this file lacks.
  bool link_imported(Credit& credit, const InvoiceList& invoices) {
    for (const std::size_t i : invoices)
      for (const ledger::TransferId id : books_.invoices[i].transfers)
        if (ReceivedTransfer& one = books_.transfers[id];
            !one.sources.empty() && one.amount == credit.line().amount && may_be_same(one, credit.line())) {
          link(credit.proposal, one);
          return true;
        }
    return false;
  }

  void link(Proposal& proposal, ReceivedTransfer& transfer) const {
    transfer.is_taken = true;
    proposal.status = transfer.is_reversed ? Status::unmatched : Status::recorded;
    proposal.reason = transfer.is_reversed       ? Reason::reversed
                      : transfer.sources.empty() ? Reason::typed
                                                 : Reason::other_statement;
    proposal.recorded.push_back(transfer.id);
    mention(proposal, transfer.invoices);
  }

  /// Staff may have typed one transfer as a payment for each invoice, or on an invoice that was replaced since.
  void find_payment_by_number(Credit& credit) {
    const bool is_doubtful = has_other_payer(credit);
    std::set<ledger::TransferId> candidates;
    for (const std::size_t named : credit.named.invoices)
      for (const std::size_t i : books_.buyers[books_.invoices[named].buyer].invoices)
        if (i == named || replaces(i, named) || replaces(named, i))
          for (const ledger::TransferId id : books_.invoices[i].transfers)
            if (const ReceivedTransfer& one = books_.transfers[id];
                may_be_same(one, credit.line()) && !(is_doubtful && one.sources.empty()))
              candidates.insert(id);
    Amount sum = 0;
    for (const ledger::TransferId id : candidates) {
      ReceivedTransfer& transfer = books_.transfers[id];
      if (transfer.amount == credit.line().amount) return link(credit.proposal, transfer);
      sum += transfer.amount.minor;
    }
    if (sum != credit.line().amount.minor || candidates.size() > ledger::kMaxBankParts) return;
    for (const ledger::TransferId id : candidates) link(credit.proposal, books_.transfers[id]);
  }

  template <class Fits>
  void find_payment(Credit& credit, Day days_before, const Fits& fits) {
    const Line& line = credit.line();
    auto one = transfers_by_amount_.lower_bound({line.amount.minor, line.day - days_before});
    for (std::size_t tried = 0;
         tried < kMaxComparisons && one != transfers_by_amount_.end() && one->first.first == line.amount.minor;
         ++tried, ++one) {
      ReceivedTransfer& transfer = *one->second;
      if (!may_be_same(transfer, line) || !fits(transfer)) continue;
      transfers_by_amount_.erase(one);
      return link(credit.proposal, transfer);
    }
  }

  bool is_from_other_format(const ReceivedTransfer& transfer, const Credit& credit) const {
    const Line& line = credit.line();
    // Staff may have booked one buyer's money for another, so the payer counts only if they owe this amount.
    return !transfer.sources.empty() && !transfer.sources.contains(line.source) && transfer.day == line.day &&
           !(is_of_other_buyer(transfer, credit) && payer_owes_amount(credit));
  }

  /// A buyer can have two invoices of one amount, so a name does not outweigh the number of an open invoice.
  void find_payment_by_name(Credit& credit) {
    const bool is_match = matches(credit);
    find_payment(credit, kDaysTypedEarly, [&](const ReceivedTransfer& transfer) {
      if (!transfer.reference.empty() && transfer.reference == credit.line().reference) return true;
      return !is_match && books_.buyers[buyer_of(transfer)].is_named_in(credit.words);
    });
    if (is_match || !credit.proposal.recorded.empty()) return;
    for (const std::size_t payer : credit.payers)
      if (link_imported(credit, books_.buyers[payer].invoices)) return;
  }

  void find_payment_in_other_format(Credit& credit) {
    if (matches(credit)) return;
    find_payment(credit, 0, [&](const ReceivedTransfer& transfer) { return is_from_other_format(transfer, credit); });
  }

  void find_payment_by_amount(Credit& credit) {
    // Staff cannot type a closed date, so they may have used the first open day.
    const auto is_in_time = [&](Day day) {
      return day <= credit.line().day + kDaysApart || day == books_.first_open_day;
    };
    find_payment(credit, kDaysApart, [&](const ReceivedTransfer& transfer) {
      return transfer.sources.empty() && is_in_time(transfer.day) && !is_of_other_buyer(transfer, credit);
    });
  }

  void find_return(Credit& credit) {
    const Line& line = credit.line();
    auto [one, last] = returns_.equal_range({line.amount.minor, line.amount.currency});
    for (std::size_t tried = 0; tried < kMaxComparisons && one != last; ++tried, ++one) {
      const std::vector<Share>& shares = one->second->shares;
      const Line& debit = one->second->line;
      const auto is_named = [&](std::size_t i) {
        return std::ranges::count(shares, books_.invoices[i].document->number, &Share::invoice) > 0;
      };
      const bool is_same = shares.empty() ? (!line.name.empty() && line.name == debit.name) ||
                                                (!line.reference.empty() && line.reference == debit.reference)
                                          : std::ranges::any_of(credit.named.invoices, is_named);
      if (!is_same || debit.day < line.day) continue;
      credit.proposal.reason = Reason::returned;
      mention(credit.proposal, credit.named.invoices);
      returns_.erase(one);
      return;
    }
  }

  // Lines that pay invoices.

  static void add_once(InvoiceList& list, std::size_t invoice) {
    if (std::ranges::count(list, invoice) == 0) list.push_back(invoice);
  }

  /// Both invoices are of one buyer.
  bool replaces(std::size_t later, std::size_t earlier) const {
    return later > earlier && books_.invoices[earlier].is_cancelled &&
           books_.invoices[later].document->sale == books_.invoices[earlier].document->sale;
  }

  InvoiceList open_among(InvoiceList invoices, const Line& line) const {
    std::erase_if(invoices, [&](std::size_t i) {
      return books_.invoices[i].left <= 0 || books_.invoices[i].document->currency != line.amount.currency;
    });
    return invoices;
  }

  /// All of the open invoices if they add up to the line's amount, or else the first that has this amount.
  InvoiceList paid_in_full(const InvoiceList& invoices, const Line& line) const {
    InvoiceList open = open_among(invoices, line);
    Amount sum = 0;
    for (const std::size_t i : open) {
      if (books_.invoices[i].left == line.amount.minor) return {i};
      sum += books_.invoices[i].left;
    }
    if (sum != line.amount.minor) open.clear();
    return open;
  }

  /// Uses the balances from before the import, so that the order of the lines does not matter.
  bool payer_owes_amount(const Credit& credit) const {
    const Money amount = credit.line().amount;
    return std::ranges::any_of(credit.payers, [&](std::size_t payer) {
      Amount sum = 0;
      for (const std::size_t i : books_.buyers[payer].invoices) {
        const Receivable& invoice = books_.invoices[i];
        if (invoice.balance <= 0 || invoice.document->currency != amount.currency) continue;
        if (invoice.balance == amount.minor) return true;
        sum += invoice.balance;
      }
      return sum == amount.minor;
    });
  }

  bool has_other_payer(const Credit& credit) const {
    return std::ranges::all_of(credit.named.invoices,
                               [&](std::size_t i) { return credit.is_from_other_than(books_.invoices[i].buyer); }) &&
           payer_owes_amount(credit);
  }

  void suggest(Credit& credit, Reason reason, const InvoiceList& invoices) {
    if (!link_imported(credit, invoices)) suggest_unless_shared(credit, reason, invoices);
  }

  /// An excess may be another buyer's share of a collective credit. If the line names several buyers, staff assign it.
  void suggest_unless_shared(Credit& credit, Reason reason, const InvoiceList& invoices) {
    if (invoices.empty()) return;
    Amount excess = credit.line().amount.minor;
    for (const std::size_t i : invoices) excess -= std::max<Amount>(books_.invoices[i].left, 0);
    const auto others =
        excess > 0 ? other_buyers_in(credit, books_.invoices[invoices.back()].buyer) : std::set<std::size_t>();
    if (others.empty()) return propose(credit.proposal, Status::suggestion, reason, invoices);
    InvoiceList listed = invoices;
    for (const std::size_t buyer : others)
      for (const std::size_t i : open_among(books_.buyers[buyer].invoices, credit.line())) add_once(listed, i);
    credit.proposal.reason = Reason::several_buyers;
    mention(credit.proposal, listed);
  }

  /// The buyers whose names or invoices the line has, apart from this one and any namesakes.
  std::set<std::size_t> other_buyers_in(const Credit& credit, std::size_t buyer) const {
    std::set<std::size_t> others = books_.buyers_named_in(credit.words);
    for (const std::size_t i : credit.named.invoices) others.insert(books_.invoices[i].buyer);
    for (const Words& name : books_.buyers[buyer].names)
      std::erase_if(others, [&](std::size_t other) { return books_.buyers[other].is_named_in(name); });
    others.erase(buyer);
    return others;
  }

  /// Suggests the invoices if they belong to one buyer. Otherwise it lists them all, and staff choose.
  void suggest_or_list(Credit& credit, Reason reason, const InvoiceList& invoices) {
    if (!has_several_buyers(invoices)) return suggest(credit, reason, invoices);
    credit.proposal.reason = Reason::several_buyers;
    mention(credit.proposal, invoices);
  }

  bool has_several_buyers(const InvoiceList& invoices) const {
    return std::ranges::any_of(
        invoices, [&](std::size_t i) { return books_.invoices[i].buyer != books_.invoices[invoices.front()].buyer; });
  }

  bool matches(const Credit& credit) const {
    const InvoiceList& named = credit.named.invoices;
    return credit.named.is_exact && !named.empty() && paid_in_full(named, credit.line()) == named &&
           !has_other_payer(credit);
  }

  void match_exactly(Credit& credit) {
    if (!matches(credit)) return;
    // Staff may have booked this transfer from another format, and on another invoice than the one that it names.
    find_payment(credit, 0, [&](const ReceivedTransfer& transfer) {
      return is_from_other_format(transfer, credit) && !transfer.is_exact_match;
    });
    if (credit.proposal.recorded.empty()) propose(credit.proposal, Status::match, Reason::none, credit.named.invoices);
  }

  /// The number and the name point to different buyers, and both owe this amount.
  void suggest_other_payer(Credit& credit) {
    const InvoiceList& named = credit.named.invoices;
    Amount owed = 0;
    for (const std::size_t i : named) owed += books_.invoices[i].balance;
    if (owed != credit.line().amount.minor || !has_other_payer(credit)) return;
    if (!suggest_debts_of_payer(credit, Reason::other_payer))
      suggest(credit, Reason::other_payer, open_among(named, credit.line()));
  }

  void suggest_by_number(Credit& credit) {
    const InvoiceList& named = credit.named.invoices;
    if (named.empty()) return;
    if (credit.named.is_exact && std::ranges::all_of(named, [this](std::size_t i) {
          return books_.invoices[i].balance > 0 && books_.invoices[i].left <= 0;
        }))
      repeats_.insert(&credit.proposal);
    Reason reason = credit.named.is_exact ? Reason::other_amount : Reason::similar_number;
    InvoiceList meant;
    for (const std::size_t one : named)
      for (const std::size_t i : books_.buyers[books_.invoices[one].buyer].invoices) {
        if (replaces(i, one)) reason = Reason::replaced;
        if (replaces(i, one) || i == one) add_once(meant, i);
      }
    const Receivable& first = books_.invoices[named.front()];
    // A mangled number can fit the invoices of several buyers.
    InvoiceList equal = open_among(meant, credit.line());
    std::erase_if(equal, [&](std::size_t i) {
      return books_.invoices[i].left != credit.line().amount.minor ||
             credit.is_from_other_than(books_.invoices[i].buyer);
    });
    if (has_several_buyers(equal) || equal.size() == 1) return suggest_or_list(credit, reason, equal);
    if (has_other_payer(credit) && suggest_debts_of_payer(credit)) return;
    InvoiceList chosen = paid_in_full(meant, credit.line());
    if (chosen.empty()) chosen = paid_in_full(books_.buyers[first.buyer].invoices, credit.line());
    // A mistyped number can be that of another buyer's invoice.
    if (chosen.empty() && suggest_debts_of_payer(credit)) return;
    if (chosen.empty()) chosen = open_among(meant, credit.line());
    if (!chosen.empty()) return suggest(credit, reason, chosen);
    if (!credit.named.is_exact) return;
    if (first.document->currency == credit.line().amount.currency)
      return suggest_unless_shared(credit, Reason::already_paid, {named.front()});
    credit.proposal.reason = Reason::other_currency;
    mention(credit.proposal, named);
  }

  bool suggest_debts_of_payer(Credit& credit, Reason reason = Reason::name) {
    InvoiceList debts;
    for (const std::size_t payer : credit.payers)
      for (const std::size_t i : paid_in_full(books_.buyers[payer].invoices, credit.line())) debts.push_back(i);
    suggest_or_list(credit, reason, debts);
    return !debts.empty();
  }

  void suggest_by_name(Credit& credit) {
    if (!credit.has_full_name || suggest_debts_of_payer(credit)) return;
    InvoiceList debts;
    for (const std::size_t payer : credit.payers)
      for (const std::size_t i : open_among(books_.buyers[payer].invoices, credit.line())) debts.push_back(i);
    suggest_or_list(credit, Reason::name, debts);
  }

  /// If several invoices have the amount, a bare serial or part of a name must single one out.
  void suggest_by_amount(Credit& credit) {
    InvoiceList& all = open_by_amount_[{credit.line().amount.minor, credit.line().amount.currency}];
    if (all.size() > kMaxComparisons) return;
    InvoiceList equal = all;
    std::erase_if(equal, [&](std::size_t i) { return credit.is_from_other_than(books_.invoices[i].buyer); });
    std::set<std::uint64_t> serials;
    for (const std::string& word : credit.words)
      if (is_digit(word[0])) serials.insert(serial_of(word));
    InvoiceList hinted;
    for (const std::size_t i : equal)
      if (const Receivable& invoice = books_.invoices[i]; equal.size() == 1 ||
                                                          serials.contains(serial_of(invoice.document->number)) ||
                                                          books_.buyers[invoice.buyer].is_hinted_at(credit.words))
        hinted.push_back(i);
    const InvoiceList& fitting = hinted.empty() ? equal : hinted;
    if (fitting.size() == 1 || (has_several_buyers(fitting) && fitting.size() <= kMaxCandidates))
      suggest_or_list(credit, Reason::amount, fitting);
    if (credit.proposal.status == Status::suggestion) std::erase(all, fitting.front());
  }

  /// A payer who owes nothing more may have paid an invoice of this amount twice.
  void explain_repeat(Credit& credit) {
    if (!credit.has_full_name) return;
    InvoiceList paid;
    for (const std::size_t payer : credit.payers)
      for (const std::size_t i : books_.buyers[payer].invoices | std::views::reverse)
        if (const Receivable& one = books_.invoices[i];
            one.left <= 0 && !one.is_cancelled && one.document->currency == credit.line().amount.currency &&
            (one.balance == credit.line().amount.minor || total_of(*one.document) == credit.line().amount.minor)) {
          paid.push_back(i);
          break;
        }
    suggest_or_list(credit, Reason::already_paid, paid);
  }

  // Contrary evidence.

  Reason doubt_about(const Credit& credit, InvoiceList invoices) const {
    const Line& line = credit.line();
    if (line.is_in_future) return Reason::future_date;
    const auto may_take_back = [&](const auto& debits) {
      return std::any_of(debits.first, debits.second, [&](const auto& debit) {
        return debit.second->line.day >= line.day || !reversed_debits_.contains(debit.second);
      });
    };
    if (may_take_back(returns_.equal_range({line.amount.minor, line.amount.currency}))) return Reason::debited;
    for (const std::size_t i : credit.named.invoices) add_once(invoices, i);
    for (const std::size_t paid : invoices) {
      if (may_take_back(debited_.equal_range(paid))) return Reason::debited;
      for (const std::size_t i : books_.buyers[books_.invoices[paid].buyer].invoices)
        if (i == paid || replaces(paid, i))
          for (const ledger::TransferId id : books_.invoices[i].transfers)
            // Staff may have typed a transfer for several invoices as one payment for each.
            if (const ReceivedTransfer& one = books_.transfers.at(id);
                one.is_reversed && (one.amount == line.amount ||
                                    std::ranges::count(credit.proposal.shares, one.amount.minor, &Share::amount) > 0))
              return Reason::equal_reversed;
    }
    return Reason::none;
  }

  /// Decides how much confirmation the proposed payment needs.
  void weigh(Credit& credit) {
    Proposal& proposal = credit.proposal;
    if (proposal.reason == Reason::assigned || proposal.reason == Reason::second_payment) return;
    const InvoiceList& invoices = proposed_[&proposal];
    if (invoices.empty()) return;
    if (const Reason doubt = doubt_about(credit, invoices); doubt != Reason::none) {
      proposal.is_early_match = doubt == Reason::future_date && proposal.status == Status::match;
      proposal.status = Status::suggestion;
      proposal.reason = doubt;
    } else {
      proposal.has_name_and_amount =
          proposal.reason != Reason::other_payer && credit.has_full_name && !repeats_.contains(&proposal) &&
          std::ranges::all_of(invoices,
                              [&](std::size_t i) { return credit.payers.contains(books_.invoices[i].buyer); }) &&
          std::ranges::all_of(proposal.shares, [](const Share& share) { return share.amount == share.open; });
    }
    // Staff confirm all lines with one unknown word together, so a line with another doubt keeps that reason.
    if (proposal.line.unknown_words.empty() || (proposal.status != Status::match && !proposal.has_name_and_amount))
      return;
    proposal.status = Status::suggestion;
    proposal.reason = Reason::unknown_word;
    proposal.has_name_and_amount = false;
  }

  /// Shows which payments a debit may take back, including those of earlier imports.
  void flag_debits() {
    std::set<std::size_t> paid;
    std::multimap<std::pair<Amount, Currency>, const ReceivedTransfer*> received;
    for (const auto& [proposal, invoices] : proposed_) paid.insert(invoices.begin(), invoices.end());
    for (auto one = books_.transfers.rbegin(); one != books_.transfers.rend(); ++one) {
      const ReceivedTransfer& transfer = one->second;
      if (transfer.is_reversed) continue;
      paid.insert(transfer.invoices.begin(), transfer.invoices.end());
      received.emplace(std::pair(transfer.amount.minor, transfer.amount.currency), &transfer);
    }
    for (Debit& debit : debits_) {
      const Line& line = debit.line();
      InvoiceList invoices;
      if (!line.is_return) {
        std::ranges::copy_if(debit.named.invoices, std::back_inserter(invoices),
                             [&](std::size_t i) { return paid.contains(i); });
        if (!invoices.empty()) debit.proposal.reason = Reason::takes_back;
      } else if (debit.named.invoices.empty()) {
        auto [one, last] = received.equal_range({-line.amount.minor, line.amount.currency});
        for (std::size_t tried = 0; tried < kMaxComparisons && one != last && invoices.size() < kMaxCandidates;
             ++tried, ++one)
          if (!is_of_other_buyer(*one->second, debit))
            for (const std::size_t i : one->second->invoices) add_once(invoices, i);
      }
      mention(debit.proposal, invoices);
    }
  }

  const LedgerView& view_;
  std::optional<BookIndex> index_;  ///< Few files need it.
  Receivables books_;
  std::vector<Proposal> proposals_;
  DuplicateDates dates_;
  std::vector<Credit> credits_;
  std::vector<Debit> debits_;
  std::multimap<std::size_t, const Proposal*> debited_;  ///< The debits that name each invoice.
  std::set<const Proposal*> reversed_debits_;
  std::map<const Proposal*, InvoiceList> proposed_;
  std::set<const Proposal*> repeats_;  ///< They pay or name an invoice that has less left after the file's other lines.
  std::multimap<std::string, ledger::TransferId> known_;
  std::multimap<std::pair<Amount, Currency>, const Proposal*> returns_;  ///< Those that no credit is paired with.
  std::map<std::pair<Amount, Currency>, InvoiceList> open_by_amount_;
  std::multimap<std::pair<Amount, Day>, ReceivedTransfer*> transfers_by_amount_;
};

}  // namespace

Result<std::vector<Proposal>> match_lines(const std::vector<Line>& lines, const LedgerView& books,
                                          const Assignments& assignments) {
  return Matcher(lines, books).run(assignments);
}

}  // namespace gavel::bank
