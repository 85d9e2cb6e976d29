#include "client/office/bank/line_fits.hpp"

#include <algorithm>

#include "client/office/bank/values.hpp"
#include "client/print/output.hpp"
#include "client/sheet/text_file.hpp"
#include "common/ledger/parties.hpp"
#include "common/ledger/totals.hpp"

namespace gavel::bank {
namespace {

/// Without a number, a recorded payout or a closed run must be this close to its debit.
constexpr Day kDaysFromPayout = 14;
/// Without a number, a refund must be this close to the payment that it returns.
constexpr Day kDaysFromPayment = 180;
/// Without a name or a number, a bounce must be this close to its payment. A SEPA direct debit can take eight weeks.
constexpr Day kDaysToBounce = 60;

Day day_in_utc(WallTime time) { return static_cast<Day>(time.micros / 86'400'000'000); }

enum class NameFit : std::uint8_t { whole, part, none };

/// Banks shorten first names to initials, as in "C ROE". They also omit middle names, and cut long names.
NameFit fit_of_name(const Words& text, const std::string& name) {
  const Words parts = name_words(name);
  const auto found = std::ranges::count_if(parts, [&](const std::string& part) { return text.contains(part); });
  const bool has_all = std::ranges::all_of(
      parts, [&](const std::string& part) { return text.contains(part) || text.contains(part.substr(0, 1)); });
  return found > 0 && has_all ? NameFit::whole : found > 1 ? NameFit::part : NameFit::none;
}

NameFit fit_of_party(const Words& text, const ledger::Party& party) {
  return std::min(fit_of_name(text, ledger::display_name(party)), fit_of_name(text, party.name));
}

bool names_refund(const Words& text) {
  return std::ranges::any_of(text, [](const std::string& word) {
    return sheet::is_among(word,
                           "refund refunded overpayment overpaid erstattung ruckerstattung ruckzahlung uberzahlung "
                           "remboursement terugbetaling reembolso rimborso");
  });
}

}  // namespace

LineFits::LineFits(const LedgerView& books, const Receivables& receivables, const BookIndex& index,
                   const std::vector<Proposal>& proposals)
    : books_(books), receivables_(receivables), index_(index) {
  index_documents();
  index_records();
  index_credits(proposals);
  for (const payouts::PayoutRun& run : books.runs)
    for (std::size_t i = 0; i < run.transfers.size(); ++i) {
      const payouts::Payout& payout = run.transfers[i];
      add_reference(run.reference_of(i + 1), settlements_of(payout));
      payouts_.emplace(std::pair(payout.amount(), run.total.currency),
                       Expected{.documents = settlements_of(payout),
                                .is_due = run.state == payouts::RunState::open,
                                .holder = payout.bank_account.holder});
    }
}

void LineFits::index_documents() {
  std::map<std::pair<std::string, Currency>, std::pair<ledger::Amount, DocumentNumbers>> due_by_consignor;
  for (std::size_t i = 0; i < books_.documents.size(); ++i) {
    const ledger::Document& document = books_.documents[i].document;
    if (document.kind == ledger::DocumentKind::credit_note) credit_notes_.add(document.number, i);
    if (document.kind != ledger::DocumentKind::settlement) continue;
    const ledger::Amount balance = ledger::balance_of(books_.documents[i]);
    for (const ledger::Amount amount : std::set{balance, ledger::total_of(document)})
      payouts_.emplace(std::pair(amount, document.currency),
                       Expected{.documents = {document.number}, .is_due = balance > 0});
    if (balance <= 0) continue;
    auto& [sum, numbers] = due_by_consignor[{ledger::recipient_of(document).text(), document.currency}];
    sum += balance;
    numbers.push_back(document.number);
  }
  for (const auto& [consignor, due] : due_by_consignor)
    payouts_.emplace(std::pair(due.first, consignor.second), Expected{.documents = due.second, .is_due = true});
}

void LineFits::index_records() {
  for (const auto& [id, record] : index_.records()) {
    add_reference(record.reference, index_.documents_of(id));
    if (!record.is_buyers)
      payouts_.emplace(std::pair(-record.amount.minor, record.amount.currency),
                       Expected{.documents = index_.documents_of(id), .recorded = day_in_utc(record.time)});
  }
}

/// The books are from before the import, so they also lack the credits that it has booked.
void LineFits::index_credits(const std::vector<Proposal>& proposals) {
  std::set<std::string> keys;
  for (const Proposal& one : proposals) {
    keys.insert(one.line.key);
    if (one.status != Status::imported && one.recorded.empty() && !one.was_reversed) add_credit(one.line, one.shares);
  }
  for (const ledger::StatementLine& one : books_.lines)
    if (one.state == ledger::BankLineState::open && !keys.contains(one.key)) add_credit(line_from(one), {});
}

void LineFits::add_credit(const Line& line, const std::vector<Share>& shares) {
  if (line.amount.minor <= 0) return;
  const Clues clues(line, receivables_);
  if (clues.names_payout) return;
  DocumentNumbers invoices;
  for (const Share& share : shares) add_numbers(invoices, {share.invoice});
  if (invoices.empty())
    for (const std::size_t i : clues.named.invoices) add_numbers(invoices, {receivables_.invoices[i].document->number});
  if (invoices.empty())
    for (const std::size_t i : invoices_of_payers(line, clues))
      if (const Receivable& one = receivables_.invoices[i]; one.balance > 0) invoices.push_back(one.document->number);
  for (const std::string& number : invoices) credits_by_invoice_.emplace(number, credits_.size());
  if (const Words name = word_set(line.name); !name.empty() && !invoices.empty())
    credits_by_name_.emplace(name, credits_.size());
  credits_.push_back({line.amount, std::move(invoices), line.day});
}

InvoiceList LineFits::invoices_of_payers(const Line& line, const Clues& clues) const {
  InvoiceList invoices;
  for (const std::size_t payer : clues.payers)
    for (const std::size_t i : receivables_.buyers[payer].invoices)
      if (receivables_.invoices[i].document->currency == line.amount.currency) invoices.push_back(i);
  return invoices;
}

/// The payee is the buyer, or someone who has paid for the buyer.
std::vector<LineFits::UnbookedCredit> LineFits::credits_of_payee(const Line& debit, const Clues& clues) const {
  std::set<std::size_t> positions;
  const auto add_all = [&positions](const auto& range) {
    for (auto one = range.first; one != range.second; ++one) positions.insert(one->second);
  };
  add_all(credits_by_name_.equal_range(word_set(debit.name)));
  for (const std::size_t i : invoices_of_payers(debit, clues))
    add_all(credits_by_invoice_.equal_range(receivables_.invoices[i].document->number));
  std::vector<UnbookedCredit> found;
  for (const std::size_t i : positions)
    if (credits_[i].amount.currency == debit.amount.currency) found.push_back(credits_[i]);
  return found;
}

void LineFits::add_reference(const std::string& reference, const DocumentNumbers& documents) {
  if (const std::string key = searchable_reference(reference); !key.empty()) add_numbers(references_[key], documents);
}

DocumentNumbers LineFits::by_number(const Line& line, const Clues& clues, const std::string& text) const {
  DocumentNumbers settlements;
  for (const std::size_t i : receivables_.settlement_numbers.find(text).invoices)
    add_numbers(settlements, {receivables_.settlements[i]->number});
  // A payout can name the invoices that it deducts.
  if (!settlements.empty() && !line.is_return) return settlements;
  DocumentNumbers invoices;
  for (const std::size_t i : clues.named.invoices) {
    const Receivable& invoice = receivables_.invoices[i];
    const auto has_amount = [&line](const ledger::BankRecord& one) {
      return std::abs(one.amount.minor) == -line.amount.minor;
    };
    // A mangled number can be part of any text, so it needs further evidence.
    if (clues.named.is_exact || line.is_return || clues.payers.contains(invoice.buyer) ||
        invoice.balance == line.amount.minor ||
        std::ranges::any_of(index_.records_on({invoice.document->number}), has_amount))
      add_numbers(invoices, {invoice.document->number});
  }
  if (const auto notes = credit_notes_.find(text, line.day); notes.is_exact)
    for (const std::size_t i : notes.invoices) add_numbers(invoices, {books_.documents[i].document.corrects_number});
  return invoices.empty() ? settlements : invoices;
}

/// A consignor can get the same amount twice. So a recorded payout counts only if no settlement fits that was due on
/// the debit's day.
DocumentNumbers LineFits::by_amount_and_consignor(const Line& line, const Words& words) const {
  std::map<std::pair<NameFit, int>, DocumentNumbers> by_rank;
  for (auto [one, last] = payouts_.equal_range({-line.amount.minor, line.amount.currency}); one != last; ++one) {
    const Expected& payout = one->second;
    const ledger::Statement* first = payout.documents.empty() ? nullptr : index_.find(payout.documents.front());
    if (first == nullptr) continue;
    const NameFit name = std::min(fit_of_party(words, first->document.party), fit_of_name(words, payout.holder));
    const bool is_recent = payout.recorded && std::abs(*payout.recorded - line.day) <= kDaysFromPayout;
    const bool was_due = payout.is_due && day_in_utc(first->document.issued) <= line.day;
    const int rank = was_due ? 0 : payout.is_due || is_recent ? 1 : 2;
    if (name != NameFit::none) add_numbers(by_rank[{name, rank}], payout.documents);
  }
  return by_rank.empty() ? DocumentNumbers() : by_rank.begin()->second;
}

/// A reference such as "May 2027" is also in the text of wages, so the amount or the party must agree too.
DocumentNumbers LineFits::by_typed_reference(const Line& line, const std::vector<std::string>& words) const {
  DocumentNumbers numbers = find_reference(references_, words);
  const auto has_amount = [&line](const ledger::BankRecord& one) {
    return one.amount == line.amount ||
           ledger::covers_with_usual_fee(line.amount, {-one.amount.minor, one.amount.currency});
  };
  std::erase_if(numbers, [&](const std::string& number) {
    const ledger::Statement* one = index_.find(number);
    return one == nullptr || (fit_of_party({words.begin(), words.end()}, one->document.party) == NameFit::none &&
                              std::ranges::none_of(index_.records_on({number}), has_amount));
  });
  return numbers;
}

/// The bank's text for a bounce often has the payer's name and no number.
DocumentNumbers LineFits::by_returned_amount(const Line& line, const Clues& clues) const {
  const auto returns = [&line](ledger::Amount paid) {
    return ledger::covers_with_usual_fee(line.amount, {-paid, line.amount.currency});
  };
  DocumentNumbers numbers;
  DocumentNumbers unpaid;
  for (const std::size_t i : invoices_of_payers(line, clues)) {
    const Receivable& invoice = receivables_.invoices[i];
    if (returns(invoice.balance)) unpaid.push_back(invoice.document->number);
    for (const ledger::BankRecord& one : index_.records_on({invoice.document->number}))
      if (returns(one.amount.minor)) add_numbers(numbers, index_.documents_of(one.id));
  }
  for (const UnbookedCredit& credit : credits_of_payee(line, clues))
    if (returns(credit.amount.minor)) add_numbers(numbers, credit.invoices);
  // Staff may import the payment's statement later.
  return numbers.empty() ? unpaid : numbers;
}

/// Some banks write only "DEPOSITED ITEM RETURNED". The latest payments come first, because a line's list is limited.
DocumentNumbers LineFits::by_amount_alone(const Line& line) const {
  const Money paid{-line.amount.minor, line.amount.currency};
  const auto fits = [&](Money amount, Day day) {
    return amount == paid && day + kDaysToBounce >= line.day && day <= line.day + kDaysApart;
  };
  DocumentNumbers numbers;
  bool has_unknown_payer = false;
  for (const UnbookedCredit& credit : credits_) {
    if (!fits(credit.amount, credit.day)) continue;
    add_numbers(numbers, credit.invoices);
    has_unknown_payer = has_unknown_payer || credit.invoices.empty();
  }
  for (auto one = receivables_.transfers.rbegin(); one != receivables_.transfers.rend(); ++one) {
    const ReceivedTransfer& transfer = one->second;
    if (!fits(transfer.amount, transfer.day)) continue;
    // A reversal from about the same day can be this line's own.
    if (transfer.is_reversed && day_in_utc(index_.records().at(transfer.id).reversed) + kDaysApart < line.day) continue;
    add_numbers(numbers, index_.documents_of(transfer.id));
  }
  if (has_unknown_payer)
    for (const Receivable& invoice : receivables_.invoices)
      if (Money{invoice.balance, invoice.document->currency} == paid) add_numbers(numbers, {invoice.document->number});
  return numbers;
}

/// A buyer can also be an employee, so only the exact amount counts.
DocumentNumbers LineFits::by_overpayment(const Line& line, const Clues& clues) const {
  DocumentNumbers numbers;
  const auto add_if_overpaid = [&](const DocumentNumbers& invoices, ledger::Amount unbooked) {
    ledger::Amount balance = -unbooked;
    for (const std::string& number : invoices) balance += index_.share_of(number).open;
    if (balance == line.amount.minor) add_numbers(numbers, invoices);
  };
  DocumentNumbers overpaid;
  for (const std::size_t i : invoices_of_payers(line, clues))
    if (const Receivable& one = receivables_.invoices[i]; one.balance < 0) overpaid.push_back(one.document->number);
  for (const std::string& number : overpaid) add_if_overpaid({number}, 0);
  add_if_overpaid(overpaid, 0);
  std::map<DocumentNumbers, ledger::Amount> sums;
  for (const UnbookedCredit& credit : credits_of_payee(line, clues))
    add_if_overpaid(credit.invoices, sums[credit.invoices] += credit.amount.minor);
  return numbers;
}

/// The ledger pays the buyer's other invoices with an excess, so no balance may show it any more.
DocumentNumbers LineFits::by_moved_excess(const Line& line, const Clues& clues) const {
  DocumentNumbers numbers;
  for (const std::size_t i : invoices_of_payers(line, clues)) {
    const std::string& invoice = receivables_.invoices[i].document->number;
    if (index_.moved_excess(invoice).empty()) continue;
    DocumentNumbers involved{invoice};
    ledger::Amount excess = 0;
    for (const std::string& number : index_.with_reissues({invoice})) {
      excess += std::max<ledger::Amount>(-index_.share_of(number).open, 0);
      for (const ledger::TransferPart& moved : index_.moved_excess(number)) {
        excess += moved.amount;
        involved.push_back(moved.document);
      }
    }
    if (excess == -line.amount.minor) add_numbers(numbers, involved);
  }
  return numbers;
}

/// A second payment may be booked on another invoice, and a refund may precede its credit note. So the debit also fits
/// the amount of a payment or of a recorded refund. A part of a payment needs a text that names a refund.
DocumentNumbers LineFits::by_recent_payment(const Line& line, const Clues& clues) const {
  const ledger::Amount size = -line.amount.minor;
  const auto is_recent = [&line](WallTime time) { return day_in_utc(time) + kDaysFromPayment >= line.day; };
  DocumentNumbers equal;
  DocumentNumbers paid;
  ledger::Amount sum = 0;
  const auto add = [&](ledger::Amount amount, const DocumentNumbers& invoices) {
    if (std::abs(amount) == size) add_numbers(equal, invoices);
    if (amount <= 0) return;
    add_numbers(paid, invoices);
    sum += amount;
  };
  for (const UnbookedCredit& credit : credits_of_payee(line, clues)) add(credit.amount.minor, credit.invoices);
  const InvoiceList invoices = invoices_of_payers(line, clues);
  for (auto i = invoices.rbegin(); i != invoices.rend(); ++i) {
    const std::string& number = receivables_.invoices[*i].document->number;
    for (const ledger::Payment& row : index_.find(number)->payments)
      if (row.state == ledger::PaymentState::made && is_recent(row.time)) add(row.amount, {number});
    for (const ledger::BankRecord& whole : index_.records_on({number}))
      if (std::abs(whole.amount.minor) == size && is_recent(whole.time)) add_numbers(equal, {number});
  }
  return equal.empty() && sum >= size && (line.is_return || names_refund(clues.words)) ? paid : equal;
}

DocumentNumbers LineFits::by_refund(const Line& line, const Clues& clues) const {
  DocumentNumbers numbers = by_overpayment(line, clues);
  if (numbers.empty()) numbers = by_moved_excess(line, clues);
  if (numbers.empty()) numbers = by_recent_payment(line, clues);
  return numbers;
}

std::vector<std::uint64_t> LineFits::by_total(const Line& line) const {
  std::vector<std::uint64_t> ids;
  for (const payouts::PayoutRun& run : books_.runs)
    if (run.total == Money{-line.amount.minor, line.amount.currency} && line.day >= day_in_utc(run.created) - 1 &&
        (run.state == payouts::RunState::open || line.day <= parse_day(run.day, "ymd").value_or(0) + kDaysFromPayout))
      ids.push_back(run.run);
  return ids;
}

LineFit LineFits::fit_of(const Line& line) const {
  const Clues clues(line, receivables_);
  const std::string text = line.text + ' ' + line.extra_text + ' ' + line.name;
  const std::vector<std::string> words = words_in(text + ' ' + line.reference);
  LineFit fit;
  if (line.amount.minor > 0) {
    if (clues.names_payout) {
      for (const std::size_t i : clues.settlements) add_numbers(fit.documents, {receivables_.settlements[i]->number});
      if (fit.documents.empty()) fit.documents = find_reference(references_, words);
    } else if (clues.named.is_exact) {
      for (const std::size_t i : clues.named.invoices)
        add_numbers(fit.documents, {receivables_.invoices[i].document->number});
    }
    return fit;
  }

  // A run's reference ends with the time of its creation, which no other run has.
  const auto named = std::ranges::find_if(books_.runs, [&words](const payouts::PayoutRun& run) {
    return std::ranges::count(words, run.reference.substr(run.reference.find('-') + 1)) > 0;
  });
  const bool names_run = named != books_.runs.end();
  fit.documents = names_run ? find_reference(references_, words) : DocumentNumbers();
  if (fit.documents.empty()) fit.documents = by_number(line, clues, text);
  if (fit.documents.empty()) fit.documents = by_amount_and_consignor(line, {words.begin(), words.end()});
  if (fit.documents.empty()) fit.documents = by_typed_reference(line, words);
  if (fit.documents.empty() && line.is_return) fit.documents = by_returned_amount(line, clues);
  if (fit.documents.empty() && !names_run) fit.documents = by_refund(line, clues);
  if (names_run && (fit.documents.empty() || named->total.minor == -line.amount.minor)) {
    fit.runs = {named->run};
  } else if (fit.documents.empty() || clues.names_payout) {
    fit.runs = by_total(line);
    // The text of a sum can list some of its settlements. A single transfer belongs to the settlement that it names.
    if (!fit.documents.empty())
      std::erase_if(fit.runs, [&](std::uint64_t id) { return !is_sum_with(id, fit.documents); });
  }
  if (fit.documents.empty() && fit.runs.empty() && line.is_return && !clues.has_full_name)
    fit.documents = by_amount_alone(line);
  return fit;
}

LineFits::Closeness LineFits::closeness_of(const Line& debit) const {
  const LineFit fit = fit_of(debit);
  if (fit.documents.empty() && fit.runs.empty()) return Closeness::none;
  const ledger::Amount size = -debit.amount.minor;
  std::set<ledger::Amount> amounts;
  ledger::Amount sum = 0;
  for (const std::string& number : fit.documents) {
    const ledger::Amount open = std::abs(index_.share_of(number).open);
    amounts.insert(open);
    sum += open;
  }
  for (const ledger::BankRecord& one : index_.records_on(fit.documents)) amounts.insert(std::abs(one.amount.minor));
  for (const std::uint64_t id : fit.runs) amounts.insert(index_.run(id)->total.minor);
  return sum == size || amounts.contains(size) ? Closeness::same_amount : Closeness::other_amount;
}

void LineFits::separate_included_fee(Line& line) const {
  if (line.possible_fee == 0 || line.possible_fee >= -line.amount.minor) return;
  Line rest = line;
  rest.amount.minor += line.possible_fee;
  rest.fee += line.possible_fee;
  rest.possible_fee = 0;
  if (closeness_of(rest) > closeness_of(line)) line = std::move(rest);
}

bool LineFits::is_sum_with(std::uint64_t id, const DocumentNumbers& settlements) const {
  const payouts::PayoutRun& run = *index_.run(id);
  const auto is_of_run = [&run](const ledger::BankRecord& one) { return one.reference.starts_with(run.reference); };
  const auto pays_first = [&settlements](const payouts::Payout& one) {
    return std::ranges::count(one.parts, settlements.front(), &payouts::PayoutPart::settlement) > 0;
  };
  return run.count > 1 && (std::ranges::any_of(run.transfers, pays_first) ||
                           std::ranges::any_of(index_.records_on(settlements), is_of_run));
}

}  // namespace gavel::bank
