#include "client/office/bank/matcher.hpp"

#include <strings.h>

#include <algorithm>

#include "client/office/bank/receivables.hpp"
#include "client/office/bank/values.hpp"
#include "common/ledger/totals.hpp"
#include "common/text/text.hpp"

namespace gavel::bank {
namespace {

using ledger::Amount;

/// Staff may record a cheque, or a transfer that the buyer has announced, this many days before the bank books it.
constexpr Day kDaysTypedEarly = 14;
/// Without a name or a number, a typed payment must be this close. So must the same transfer in two formats.
constexpr Day kDaysApart = 4;
/// Bounds the work for one line when many invoices or payments have its amount.
constexpr std::size_t kMaxComparisons = 100;

/// Each step sees all lines before the next one starts, so stronger evidence gets an invoice or a payment first.
class Matcher {
 public:
  Matcher(const std::vector<Line>& lines, const LedgerView& books) : books_(books) {
    for (const Line& line : lines) proposals_.push_back({line});
    for (const ledger::KnownBankLine& line : books.known) known_.emplace(line.key, line.transfer);
  }

  Result<std::vector<Proposal>> run(const Assignments& assignments) {
    for (Proposal& proposal : proposals_) classify(proposal);
    for (const auto& [number, invoices] : assignments)
      if (const auto done = assign(number, invoices); !done)
        return fail("cannot assign line " + std::to_string(number) + ": " + done.error().message);
    for (const auto step :
         {&Matcher::find_payment_by_number, &Matcher::find_return, &Matcher::find_payment_by_name,
          &Matcher::find_payment_in_other_format, &Matcher::match_exactly, &Matcher::suggest_by_number,
          &Matcher::suggest_by_name, &Matcher::find_payment_by_amount, &Matcher::suggest_by_amount}) {
      index_by_amount();
      for (Credit& credit : credits_)
        if (credit.proposal.status == Status::unmatched && credit.proposal.reason == Reason::none)
          (this->*step)(credit);
    }
    return std::move(proposals_);
  }

 private:
  struct Credit {
    Proposal& proposal;
    InvoiceNumbers::Found named;
    Words words;

    const Line& line() const { return proposal.line; }
  };

  void classify(Proposal& proposal) {
    const Line& line = proposal.line;
    if (line.is_return) proposal.reason = Reason::returned;
    if (line.amount.minor <= 0) {
      proposal.status = Status::debit;
      if (!line.is_return) return;
      mention(proposal, books_.numbers.find(line.text).invoices);
      returns_.emplace(-line.amount.minor, &proposal);
      return;
    }
    for (auto [one, last] = known_.equal_range(line.key); one != last; ++one) {
      ReceivedTransfer& transfer = books_.transfers[one->second];
      transfer.is_taken = true;
      if (transfer.is_reversed) continue;
      proposal.status = Status::imported;
      mention(proposal, transfer.invoices);
    }
    if (proposal.status == Status::imported) return;
    proposal.was_reversed = known_.contains(line.key);
    if (proposal.was_reversed) proposal.reason = Reason::reversed;
    // Some exports have the reference in the column of the name.
    const std::string text = line.text + ' ' + line.name;
    InvoiceNumbers::Found named = books_.numbers.find(text);
    // A returned payout or a consignor's repayment pays no invoice.
    if (named.invoices.empty() && !books_.settlement_numbers.find(text).invoices.empty()) return;
    credits_.push_back({proposal, std::move(named), word_set(text)});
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
    Amount rest = proposal.line.amount.minor;
    for (const std::size_t i : invoices) {
      const Amount amount = i == invoices.back() ? rest : std::clamp<Amount>(books_.invoices[i].left, 0, rest);
      if (amount == 0) continue;
      mention(proposal, {i});
      proposal.shares.back().amount = amount;
      books_.invoices[i].left -= amount;
      rest -= amount;
    }
  }

  Result<void> assign(std::size_t number, const std::vector<std::string>& wanted) {
    if (number == 0 || number > proposals_.size()) return fail("the file has no such line");
    Proposal& proposal = proposals_[number - 1];
    if (proposal.status == Status::debit) return fail("it is not a credit");
    if (proposal.status == Status::imported) return {};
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

  static bool may_be_same(const ReceivedTransfer& transfer, const Line& line) {
    if (transfer.is_taken || transfer.amount.currency != line.amount.currency) return false;
    if (transfer.sources.empty()) return !transfer.is_reversed && transfer.day >= line.day - kDaysTypedEarly;
    return std::abs(transfer.day - line.day) <= (transfer.sources.contains(line.source) ? 0 : kDaysApart);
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
    std::set<ledger::TransferId> candidates;
    for (const std::size_t named : credit.named.invoices)
      for (const std::size_t i : books_.buyers[books_.invoices[named].buyer].invoices)
        if (i == named || replaces(i, named) || replaces(named, i))
          for (const ledger::TransferId id : books_.invoices[i].transfers)
            if (may_be_same(books_.transfers[id], credit.line())) candidates.insert(id);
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

  static bool is_from_other_format(const ReceivedTransfer& transfer, const Line& line) {
    return !transfer.sources.empty() && !transfer.sources.contains(line.source) && transfer.day == line.day;
  }

  /// A buyer can have two invoices of one amount, so a name does not outweigh the number of an open invoice.
  void find_payment_by_name(Credit& credit) {
    const bool is_match = matches(credit);
    find_payment(credit, kDaysTypedEarly, [&](const ReceivedTransfer& transfer) {
      if (!transfer.reference.empty() && transfer.reference == credit.line().reference) return true;
      return !is_match && books_.buyers[books_.invoices[transfer.invoices.front()].buyer].is_named_in(credit.words);
    });
  }

  void find_payment_in_other_format(Credit& credit) {
    if (matches(credit)) return;
    find_payment(credit, 0,
                 [&](const ReceivedTransfer& transfer) { return is_from_other_format(transfer, credit.line()); });
  }

  void find_payment_by_amount(Credit& credit) {
    find_payment(credit, kDaysApart, [&](const ReceivedTransfer& transfer) {
      return transfer.sources.empty() && transfer.day <= credit.line().day + kDaysApart;
    });
  }

  void find_return(Credit& credit) {
    const Line& line = credit.line();
    auto [one, last] = returns_.equal_range(line.amount.minor);
    for (std::size_t tried = 0; tried < kMaxComparisons && one != last; ++tried, ++one) {
      const std::vector<Share>& shares = one->second->shares;
      const Line& debit = one->second->line;
      const auto is_named = [&](std::size_t i) {
        return std::ranges::count(shares, books_.invoices[i].document->number, &Share::invoice) > 0;
      };
      const bool is_same = shares.empty() ? (!line.name.empty() && line.name == debit.name) ||
                                                (!line.reference.empty() && line.reference == debit.reference)
                                          : std::ranges::any_of(credit.named.invoices, is_named);
      if (!is_same || debit.day < line.day || debit.amount.currency != line.amount.currency) continue;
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

  bool matches(const Credit& credit) const {
    const InvoiceList& named = credit.named.invoices;
    return credit.named.is_exact && !named.empty() && paid_in_full(named, credit.line()) == named;
  }

  void match_exactly(Credit& credit) {
    if (!matches(credit)) return;
    // Staff may have booked this transfer from another format, and on another invoice than the one that it names.
    find_payment(credit, 0, [&](const ReceivedTransfer& transfer) {
      return is_from_other_format(transfer, credit.line()) && !transfer.reference.starts_with(kMatchedPrefix);
    });
    if (credit.proposal.recorded.empty()) propose(credit.proposal, Status::match, Reason::none, credit.named.invoices);
  }

  void suggest_by_number(Credit& credit) {
    const InvoiceList& named = credit.named.invoices;
    if (named.empty()) return;
    Reason reason = credit.named.is_exact ? Reason::other_amount : Reason::similar_number;
    InvoiceList meant;
    for (const std::size_t one : named)
      for (const std::size_t i : books_.buyers[books_.invoices[one].buyer].invoices) {
        if (replaces(i, one)) reason = Reason::replaced;
        if (replaces(i, one) || i == one) add_once(meant, i);
      }
    const Receivable& first = books_.invoices[named.front()];
    InvoiceList chosen = paid_in_full(meant, credit.line());
    if (chosen.empty()) chosen = paid_in_full(books_.buyers[first.buyer].invoices, credit.line());
    // A mistyped number can be that of another buyer's invoice.
    if (chosen.empty() && suggest_debts_of_payer(credit)) return;
    if (chosen.empty()) chosen = open_among(meant, credit.line());
    if (!chosen.empty()) return propose(credit.proposal, Status::suggestion, reason, chosen);
    if (!credit.named.is_exact) return;
    if (first.document->currency == credit.line().amount.currency)
      return propose(credit.proposal, Status::suggestion, Reason::already_paid, {named.front()});
    credit.proposal.reason = Reason::other_currency;
    mention(credit.proposal, named);
  }

  bool suggest_debts_of_payer(Credit& credit) {
    for (const std::size_t buyer : books_.debtors_named_in(credit.words)) {
      propose(credit.proposal, Status::suggestion, Reason::name,
              paid_in_full(books_.buyers[buyer].invoices, credit.line()));
      if (credit.proposal.status == Status::suggestion) return true;
    }
    return false;
  }

  void suggest_by_name(Credit& credit) {
    if (suggest_debts_of_payer(credit)) return;
    if (const auto named = books_.debtors_named_in(credit.words); named.size() == 1)
      propose(credit.proposal, Status::suggestion, Reason::name,
              open_among(books_.buyers[*named.begin()].invoices, credit.line()));
  }

  /// If several invoices have the amount, a bare serial or part of a name must single one out.
  void suggest_by_amount(Credit& credit) {
    InvoiceList& equal = open_by_amount_[{credit.line().amount.minor, credit.line().amount.currency}];
    if (equal.empty() || equal.size() > kMaxComparisons) return;
    std::set<std::uint64_t> serials;
    for (const std::string& word : credit.words)
      if (is_digit(word[0])) serials.insert(serial_of(word));
    InvoiceList hinted;
    for (const std::size_t i : equal)
      if (const Receivable& invoice = books_.invoices[i]; equal.size() == 1 ||
                                                          serials.contains(serial_of(invoice.document->number)) ||
                                                          books_.buyers[invoice.buyer].is_hinted_at(credit.words))
        hinted.push_back(i);
    if (hinted.size() != 1) return;
    propose(credit.proposal, Status::suggestion, Reason::amount, hinted);
    std::erase(equal, hinted.front());
  }

  Receivables books_;
  std::vector<Proposal> proposals_;
  std::vector<Credit> credits_;
  std::multimap<std::string, ledger::TransferId> known_;
  std::multimap<Amount, const Proposal*> returns_;
  std::map<std::pair<Amount, Currency>, InvoiceList> open_by_amount_;
  std::multimap<std::pair<Amount, Day>, ReceivedTransfer*> transfers_by_amount_;
};

}  // namespace

Result<std::vector<Proposal>> match_lines(const std::vector<Line>& lines, const LedgerView& books,
                                          const Assignments& assignments) {
  return Matcher(lines, books).run(assignments);
}

}  // namespace gavel::bank
