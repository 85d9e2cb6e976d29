#include "client/house/office/bank/line_fits.hpp"

#include <algorithm>
#include <iterator>
#include <numeric>

#include "client/house/office/bank/values.hpp"
#include "common/house/ledger/parties.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::bank {
namespace {

/// Without its reference, a debit must be this close to the day of its payout, or of its confirmed or cancelled run.
constexpr Day kDaysFromPayout = 14;

Day day_in_utc(WallTime time) { return static_cast<Day>(time.micros / 86'400'000'000); }

/// Banks shorten first names to initials, as in "C ROE".
bool has_whole_name(const Words& text, const Words& name) {
  return std::ranges::find_first_of(name, text) != name.end() && std::ranges::all_of(name, [&](const auto& word) {
           return text.contains(word) || text.contains(word.substr(0, 1));
         });
}

/// Whether consecutive words of the text are the whole name, in any order.
bool spells_whole_name(const std::vector<std::string>& text, const Words& name) {
  for (auto first = text.begin(); text.end() - first >= std::ssize(name); ++first)
    if (has_whole_name(Words(first, first + std::ssize(name)), name)) return true;
  return false;
}

/// Whether the debit has the amount of this payment or refund. A return may also include the bank's fee.
bool has_amount_of(const Line& debit, ledger::Amount paid) {
  return std::abs(paid) == -debit.amount.minor ||
         (debit.is_return && ledger::covers_with_usual_fee(debit.amount, {-paid, debit.amount.currency}));
}

/// A run's reference ends with the time of its creation, which no other run has.
bool has_reference_of(const std::vector<std::string>& words, const payouts::PayoutRun& run) {
  return std::ranges::count(words, run.reference.substr(run.reference.find('-') + 1)) > 0;
}

std::string whole_text_of(const Line& line) { return line.text + ' ' + line.extra_text + ' ' + line.name; }

}  // namespace

LineFits::LineFits(const LedgerView& books, const Receivables& receivables, const BookIndex& index,
                   const std::vector<Proposal>& proposals)
    : books_(books), receivables_(receivables), index_(index) {
  for (std::size_t i = 0; i < books.documents.size(); ++i) {
    const ledger::Document& document = books.documents[i].document;
    if (document.kind == ledger::DocumentKind::credit_note) credit_notes_.add(document.number, i);
    if (document.kind == ledger::DocumentKind::settlement)
      add_payee(document.party, ledger::recipient_of(document).person, {document.number});
  }
  for (const auto& [person, party] : books.consignors) add_payee(party, person, {});
  for (const auto& [id, record] : index.records()) add_reference(record.reference, index.documents_of(id));
  for (const payouts::PayoutRun& run : books.runs)
    for (std::size_t i = 0; i < run.transfers.size(); ++i)
      add_reference(run.reference_of(i + 1), settlements_of(run.transfers[i]));
  // The books are from before the import, so they also lack the credits that it has booked.
  std::set<std::string> keys;
  for (const Proposal& one : proposals) {
    keys.insert(one.line.key);
    if (one.status != Status::imported && one.recorded.empty() && !one.was_reversed) add_credit(one.line, one.shares);
  }
  for (const ledger::StatementLine& one : books.lines)
    if (one.state == ledger::BankLineState::open && !keys.contains(one.key)) add_credit(line_from(one), {});
  find_debited_runs(proposals);
}

void LineFits::find_debited_runs(const std::vector<Proposal>& proposals) {
  std::multimap<ledger::Amount, const payouts::PayoutRun*> confirmed;
  for (const payouts::PayoutRun& run : books_.runs)
    if (books_.explains_debits && run.state == payouts::RunState::confirmed) confirmed.emplace(-run.total.minor, &run);
  for (const ledger::StatementLine& one : books_.lines)
    for (auto [run, end] = confirmed.equal_range(one.amount.minor); run != end; ++run)
      if (one.state == ledger::BankLineState::reconciled && std::ranges::count(one.runs, run->second->run) > 0)
        debited_runs_.emplace(run->second->run, one.key);
  for (const Proposal& one : proposals)
    for (auto [run, end] = confirmed.equal_range(one.line.amount.minor); run != end; ++run)
      if (has_reference_of(words_in(whole_text_of(one.line) + ' ' + one.line.reference), *run->second))
        debited_runs_.emplace(run->second->run, one.line.key);
}

void LineFits::add_payee(const ledger::Party& party, people::PersonId person, const DocumentNumbers& settlements) {
  std::set<Words> names{name_words(ledger::display_name(party)), name_words(party.name)};
  if (const auto holder = books_.holders.find(person); holder != books_.holders.end())
    names.insert(name_words(holder->second));
  for (const Words& name : names) {
    Payee& payee = payees_[name];
    payee.settlements.insert(payee.settlements.end(), settlements.begin(), settlements.end());
    if (person != 0) payee.people.insert(person);
    for (const std::string& word : name) payees_by_word_[word].insert(name);
  }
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
    std::ranges::copy_if(invoices_of_payers(line, clues), std::back_inserter(invoices),
                         [this](const std::string& number) { return index_.share_of(number).open > 0; });
  for (const std::string& number : invoices) credits_by_invoice_.emplace(number, credits_.size());
  if (const Words name = word_set(line.name); !name.empty() && !invoices.empty())
    credits_by_name_.emplace(name, credits_.size());
  credits_.push_back({line.amount, std::move(invoices), line.day});
}

DocumentNumbers LineFits::invoices_of_payers(const Line& line, const Clues& clues) const {
  DocumentNumbers numbers;
  for (const std::size_t payer : clues.payers)
    for (const std::size_t i : receivables_.buyers[payer].invoices)
      if (const ledger::Document& invoice = *receivables_.invoices[i].document;
          invoice.currency == line.amount.currency)
        numbers.push_back(invoice.number);
  return numbers;
}

void LineFits::add_reference(const std::string& reference, const DocumentNumbers& documents) {
  if (const std::string key = searchable_reference(reference); !key.empty()) add_numbers(references_[key], documents);
}

LineFit LineFits::by_number(const Line& line, const Clues& clues, const std::string& text) const {
  DocumentNumbers settlements;
  for (const std::size_t i : receivables_.settlement_numbers.find(text).invoices)
    add_numbers(settlements, {receivables_.settlements[i]->number});
  DocumentNumbers invoices;
  // A mangled number can be part of any text, so it needs further evidence.
  for (const std::size_t i : clues.named.invoices)
    if (clues.named.is_exact || line.is_return || clues.payers.contains(receivables_.invoices[i].buyer))
      add_numbers(invoices, {receivables_.invoices[i].document->number});
  if (const auto notes = credit_notes_.find(text, line.day); notes.is_exact)
    for (const std::size_t i : notes.invoices) add_numbers(invoices, {books_.documents[i].document.corrects_number});
  // A payout can name the invoices that it deducts.
  if (settlements.empty() || (line.is_return && !invoices.empty())) return {.documents = invoices};
  return {.documents = settlements, .is_by_settlement_number = true};
}

/// A reference such as "May 2027" is also in the text of wages, so the amount must agree too.
DocumentNumbers LineFits::by_typed_reference(const Line& line, const std::vector<std::string>& words) const {
  DocumentNumbers numbers = find_reference(references_, words);
  const auto has_amount = [&line](const ledger::BankRecord& one) {
    return one.amount == line.amount ||
           ledger::covers_with_usual_fee(line.amount, {-one.amount.minor, one.amount.currency});
  };
  std::erase_if(numbers, [&](const auto& one) { return std::ranges::none_of(index_.records_on({one}), has_amount); });
  return numbers;
}

bool LineFits::has_due_amount(const Line& debit) const {
  const std::string zone = books_.documents.empty() ? "" : books_.documents.back().document.zone;
  return !index_.held_by_amount({.date = noon_in_zone(debit.day, zone), .amount = debit.amount}).empty();
}

/// A confirmed run would close the line, although its amount may as well be a cheque for a due settlement.
std::vector<std::uint64_t> LineFits::by_total(const Line& line) const {
  std::vector<std::uint64_t> ids;
  for (const payouts::PayoutRun& run : books_.runs)
    if (run.total == Money{-line.amount.minor, line.amount.currency} && line.day >= day_in_utc(run.created) - 1 &&
        (run.state == payouts::RunState::open || line.day <= parse_day(run.day, "ymd").value_or(0) + kDaysFromPayout) &&
        (run.state != payouts::RunState::confirmed || !has_due_amount(line)))
      ids.push_back(run.run);
  // The bank debits a run only once. Another debit of that amount can be an advance.
  std::erase_if(ids, [&](std::uint64_t id) { return debited_runs_.contains(id) && debited_runs_.at(id) != line.key; });
  return ids;
}

/// A payee can have further words, such as a middle name, but "Miller Supplies" is not the consignor "Miller".
LineFits::Payee LineFits::payee_of(const Line& line) const {
  const bool in_text = line.name.empty();
  const auto words = words_without_titles(in_text ? line.text + ' ' + line.extra_text : line.name);
  const Words written(words.begin(), words.end());
  Payee all;
  for (const std::string& word : written) {
    if (!payees_by_word_.contains(word)) continue;
    const std::set<Words>& names = payees_by_word_.at(word);
    for (const Words& name : names) {
      if (!(in_text ? spells_whole_name(words, name)
                    : has_whole_name(written, name) && (name.size() > 1 || written.size() == 1)))
        continue;
      // Banks cut names, so "Peter Hansen" can also be "Peter Hansen Antiques".
      for (const Words& longer : names) {
        if (!std::ranges::includes(longer, name)) continue;
        const Payee& payee = payees_.at(longer);
        add_numbers(all.settlements, payee.settlements);
        all.people.insert(payee.people.begin(), payee.people.end());
      }
    }
  }
  return all;
}

/// The ledger links reversals and cheques of any age, but only a number shows that an old one is this line's own.
DocumentNumbers LineFits::without_old_links(const Line& line, DocumentNumbers numbers, Day days) const {
  std::erase_if(numbers, [&](const std::string& number) {
    const ledger::StatementLine alone{.date = noon_in_zone(line.day, ""), .amount = line.amount, .documents = {number}};
    ledger::LinkFacts facts = index_.facts_for(alone);
    if (line.is_return) facts.fees_after = 0;
    return std::ranges::any_of(ledger::explaining_records(alone, facts), [&](ledger::TransferId id) {
      return day_in_utc(index_.records().at(id).time) + days < line.day;
    });
  });
  return numbers;
}

/// The payee's unpaid settlements, after those with a recorded payout of this amount, which the ledger can link.
LineFit LineFits::by_consignor(const Line& line, const DocumentNumbers& settlements) const {
  DocumentNumbers recorded;
  DocumentNumbers unpaid;
  std::vector<ledger::Amount> due;
  for (const std::string& number : settlements) {
    const ledger::Statement& one = *index_.find(number);
    const ledger::Amount balance = ledger::balance_of(one);
    if (one.document.currency != line.amount.currency) continue;
    if (balance > 0) unpaid.push_back(number);
    if (std::ranges::count(index_.records_on({number}), line.amount, &ledger::BankRecord::amount) > 0)
      recorded.push_back(number);
    if (balance > 0 && one.document.issued <= noon_in_zone(line.day, one.document.zone) + std::chrono::hours(12))
      due.push_back(-balance);
  }
  // From level 10, the line can stay open as an advance, which an old cheque of the same amount must not close.
  if (unpaid.empty())
    return {.documents = books_.explains_debits ? without_old_links(line, recorded, kDaysFromPayout) : recorded};
  // A consignor can get the same amount twice, so a record must not explain the payout of a due settlement.
  const bool was_due =
      std::ranges::count(due, line.amount.minor) > 0 || std::reduce(due.begin(), due.end()) == line.amount.minor;
  if (was_due) recorded.clear();
  const bool is_by_name_alone = !was_due && recorded.empty();
  add_numbers(recorded, unpaid);
  return {.documents = without_old_links(line, recorded, kDaysFromPayout), .is_by_name_alone = is_by_name_alone};
}

/// The payee is the buyer, or someone who has paid for the buyer. A return of no known amount fits all their invoices.
DocumentNumbers LineFits::by_buyer(const Line& line, const Clues& clues) const {
  const DocumentNumbers invoices = invoices_of_payers(line, clues);
  std::set<std::size_t> credits;
  const auto add_credits = [&credits](const auto& range) {
    for (auto one = range.first; one != range.second; ++one) credits.insert(one->second);
  };
  add_credits(credits_by_name_.equal_range(word_set(line.name)));
  DocumentNumbers numbers;
  std::map<DocumentNumbers, ledger::Amount> unbooked;
  for (const std::string& number : invoices) {
    add_credits(credits_by_invoice_.equal_range(number));
    unbooked[{number}] = 0;
    for (const ledger::Payment& row : index_.find(number)->payments)
      if (row.state == ledger::PaymentState::made && has_amount_of(line, row.amount)) add_numbers(numbers, {number});
    for (const ledger::BankRecord& whole : index_.records_on({number}))
      if (has_amount_of(line, whole.amount.minor)) add_numbers(numbers, index_.documents_of(whole.id));
  }
  for (const std::size_t i : credits) {
    const UnbookedCredit& credit = credits_[i];
    if (credit.amount.currency != line.amount.currency) continue;
    if (has_amount_of(line, credit.amount.minor)) add_numbers(numbers, credit.invoices);
    unbooked[credit.invoices] += credit.amount.minor;
  }
  add_numbers(numbers, by_overpayment(line, unbooked));
  return numbers.empty() && line.is_return ? DocumentNumbers(invoices.rbegin(), invoices.rend()) : numbers;
}

/// The ledger pays the buyer's other invoices with an excess, so the balance alone may not show it.
DocumentNumbers LineFits::by_overpayment(const Line& line,
                                         const std::map<DocumentNumbers, ledger::Amount>& unbooked) const {
  DocumentNumbers numbers;
  for (const auto& [invoices, credited] : unbooked) {
    DocumentNumbers involved = invoices;
    ledger::Amount excess = credited;
    for (const std::string& number : index_.with_reissues(invoices)) {
      excess -= index_.share_of(number).open;
      for (const ledger::TransferPart& moved : index_.moved_excess(number)) {
        excess += moved.amount;
        involved.push_back(moved.document);
      }
    }
    if (excess == -line.amount.minor) add_numbers(numbers, involved);
  }
  return numbers;
}

/// Some banks write only "DEPOSITED ITEM RETURNED". The latest payments come first, because a line's list is limited.
DocumentNumbers LineFits::by_amount_alone(const Line& line) const {
  const Money paid{-line.amount.minor, line.amount.currency};
  const auto fits = [&](Money amount, Day day) { return amount == paid && day <= line.day + kDaysApart; };
  DocumentNumbers numbers;
  bool has_unknown_payer = false;
  for (const UnbookedCredit& credit : credits_) {
    if (!fits(credit.amount, credit.day)) continue;
    add_numbers(numbers, credit.invoices);
    has_unknown_payer = has_unknown_payer || credit.invoices.empty();
  }
  for (const Receivable& invoice : receivables_.invoices)
    if (has_unknown_payer && Money{invoice.balance, invoice.document->currency} == paid)
      add_numbers(numbers, {invoice.document->number});
  for (auto one = receivables_.transfers.rbegin(); one != receivables_.transfers.rend(); ++one) {
    const ReceivedTransfer& transfer = one->second;
    if (!fits(transfer.amount, transfer.day)) continue;
    // A reversal from about the same day can be this line's own.
    if (transfer.is_reversed && day_in_utc(index_.records().at(transfer.id).reversed) + kDaysApart < line.day) continue;
    add_numbers(numbers, index_.documents_of(transfer.id));
  }
  return without_old_links(line, std::move(numbers), kDaysApart);
}

LineFit LineFits::fit_of(const Line& line) const {
  const Clues clues(line, receivables_);
  const std::string text = whole_text_of(line);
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

  const auto named = std::ranges::find_if(
      books_.runs, [&words](const payouts::PayoutRun& run) { return has_reference_of(words, run); });
  const bool names_run = named != books_.runs.end();
  fit.documents = names_run ? find_reference(references_, words) : DocumentNumbers();
  if (fit.documents.empty()) fit = by_number(line, clues, text);
  const Payee payee = names_run ? Payee() : payee_of(line);
  if (fit.documents.empty() && !names_run) {
    fit = by_consignor(line, payee.settlements);
    if (fit.documents.empty()) fit = {.documents = by_typed_reference(line, words)};
    add_numbers(fit.documents, by_buyer(line, clues));
  }
  // A number does not outweigh the name, because staff reuse the text of an earlier transfer.
  if (books_.explains_debits) fit.people.assign(payee.people.begin(), payee.people.end());
  if (names_run && (fit.documents.empty() || named->total.minor == -line.amount.minor)) {
    fit.runs = {named->run};
  } else {
    fit.runs = by_total(line);
    // The text of a sum can name some of its settlements or payees. A single transfer belongs to what it names.
    if (!fit.documents.empty()) std::erase_if(fit.runs, [&](std::uint64_t id) { return !is_sum_with(id, fit); });
  }
  if (fit.documents.empty() && fit.runs.empty() && line.is_return && !clues.has_full_name)
    fit.documents = by_amount_alone(line);
  return fit;
}

LineFits::Closeness LineFits::closeness_of(const Line& debit) const {
  const LineFit fit = fit_of(debit);
  if (fit.documents.empty() && fit.runs.empty())
    return has_due_amount(debit) ? Closeness::same_amount : Closeness::none;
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

bool LineFits::is_sum_with(std::uint64_t id, const LineFit& fit) const {
  const payouts::PayoutRun& run = *index_.run(id);
  const auto is_of_run = [&run](const ledger::BankRecord& one) { return one.reference.starts_with(run.reference); };
  const auto pays_first = [&fit](const payouts::Payout& one) {
    return std::ranges::count(one.parts, fit.documents.front(), &payouts::PayoutPart::settlement) > 0;
  };
  return run.count > 1 && (fit.is_by_name_alone || std::ranges::any_of(run.transfers, pays_first) ||
                           std::ranges::any_of(index_.records_on(fit.documents), is_of_run));
}

}  // namespace gavel::bank
