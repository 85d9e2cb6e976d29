#include "client/house/office/bank/kept_lines.hpp"

#include <algorithm>
#include <utility>

#include "client/house/office/bank/line_fits.hpp"
#include "client/house/office/bank/values.hpp"
#include "common/base/plain_text.hpp"
#include "common/base/utf8.hpp"
#include "common/wire/limits.hpp"

namespace gavel::bank {
namespace {

using ledger::BankLineState;
using ledger::StatementLine;

std::string storable_text(std::string text, std::size_t most) {
  text.resize(utf8_prefix(text, most).size());
  text.erase(text.find_last_not_of(' ') + 1);
  if (!is_plain_text(text, 0, most))
    std::ranges::replace_if(
        text, [](char c) { return c < ' ' || c > '~'; }, '?');
  return is_plain_text(text, 0, most) ? text : std::string();
}

bool is_in_books(const Proposal& proposal) {
  return proposal.status == Status::imported || proposal.status == Status::booked ||
         proposal.status == Status::linked || proposal.was_reversed;
}

/// Whether `other` has the name of `one`, or its text if it has no name.
bool repeats_words_of(const Line& one, const Line& other) {
  return std::ranges::includes(word_set(other.name + ' ' + other.text + ' ' + other.extra_text),
                               word_set(one.name.empty() ? one.text : one.name));
}

class LineKeeper {
 public:
  LineKeeper(std::vector<Proposal>& proposals, const LedgerView& books)
      : proposals_(proposals),
        books_(books),
        receivables_(books),
        index_(books),
        fits_(books, receivables_, index_, proposals) {
    for (const StatementLine& line : books.lines) {
      by_key_[line.key] = &line;
      Original& original = originals_[line.duplicate_of != 0 ? line.duplicate_of : line.id];
      original.sources[line.source] = line.date_order;
      if (line.duplicate_of != 0) continue;
      original.line = &line;
      original.day = parse_day(line.day, "ymd").value_or(0);
      // The matcher finds the duplicates of booked payments.
      if ((line.state != BankLineState::reconciled || !line.transfers.empty()) && !ledger::is_unmatched_debit(line))
        by_amount_.emplace(std::pair(line.amount.minor, original.day), &original);
    }
  }

  void run() {
    std::vector<Line> lines;
    for (Proposal& proposal : proposals_) {
      proposal.kept = {};
      proposal.is_new = false;
      proposal.state.reset();
      proposal.has_due_amount = false;
      proposal.people.clear();
      lines.push_back(proposal.line);
    }
    for (const bool is_duplicate : {false, true})
      for (Proposal& proposal : proposals_) find_by_key(proposal, is_duplicate);
    for (Proposal& proposal : proposals_)
      if (!proposal.state || proposal.is_unmatched_debit()) describe(proposal);
    const DuplicateDates dates(lines);
    for (const bool needs_same_day : {true, false})
      for (Proposal& proposal : proposals_)
        if (proposal.is_new && proposal.kept.duplicate_of == 0) find_duplicate(proposal, dates, needs_same_day);
    predict_links();
    for (Proposal& proposal : proposals_) conclude(proposal);
  }

 private:
  struct Original {
    const StatementLine* line = nullptr;
    Day day = 0;
    SeenSources sources = {};
    bool is_taken = false;  ///< The file has it.
  };

  /// If the file has both a line and its supposed duplicate, they are two transfers.
  void find_by_key(Proposal& proposal, bool is_duplicate) {
    const auto found = by_key_.find(proposal.line.key);
    if (found == by_key_.end() || (found->second->duplicate_of != 0) != is_duplicate) return;
    const StatementLine& stored = *found->second;
    Original& original = originals_.at(is_duplicate ? stored.duplicate_of : stored.id);
    if (original.line == nullptr || std::exchange(original.is_taken, true)) return;
    proposal.kept = stored;
    proposal.state = original.line->state;
  }

  /// Whether another statement has booked this credit with the same date. With another date, staff decide.
  bool repeats_imported_payment(const Proposal& proposal) const {
    return !proposal.recorded.empty() && std::ranges::all_of(proposal.recorded, [&](ledger::TransferId id) {
      const ReceivedTransfer& transfer = receivables_.transfers.at(id);
      return !transfer.sources.empty() && transfer.day == proposal.line.day;
    });
  }

  WallTime noon_of(Day day, const DocumentNumbers& numbers) const {
    const ledger::Statement* named = numbers.empty() ? nullptr : index_.find(numbers.front());
    if (named == nullptr && !books_.documents.empty()) named = &books_.documents.back();
    return noon_in_zone(day, named == nullptr ? "" : named->document.zone);
  }

  /// Describes a new line, or refits an open debit that has fitted nothing so far.
  void describe(Proposal& proposal) const {
    fits_.separate_included_fee(proposal.line);
    const Line& line = proposal.line;
    if (line.amount.minor == 0 || std::abs(line.amount.minor) > sale::kMaxAmount) return;
    if (proposal.status != Status::booked && proposal.status != Status::linked &&
        (is_in_books(proposal) || repeats_imported_payment(proposal)))
      return;
    LineFit fit = fits_.fit_of(line);
    fit.documents.resize(std::min(fit.documents.size(), ledger::kMaxLineItems));
    fit.runs.resize(std::min(fit.runs.size(), ledger::kMaxLineItems));
    fit.people.resize(std::min(fit.people.size(), ledger::kMaxLineItems));
    const std::uint64_t id = proposal.kept.id;
    proposal.kept = {.id = id,
                     .key = line.key,
                     .source = line.source,
                     .date_order = line.date_order,
                     .day = print_day(line.day),
                     .date = noon_of(line.day, fit.documents),
                     .amount = line.amount,
                     .name = storable_text(line.name, ledger::kMaxLineNameBytes),
                     .text = storable_text(line.text, ledger::kMaxLineTextBytes),
                     .is_return = line.is_return,
                     .has_unknown_word = line.amount.minor > 0 && !line.unknown_words.empty(),
                     .resembles_import = proposal.reason == Reason::other_statement,
                     .documents = fit.documents,
                     .runs = fit.runs,
                     .people = fit.people};
    // A suggestion needs the number, which may be in an unused column or beyond the limit.
    if (fit.is_by_settlement_number && !has_settlement_number(proposal.kept))
      proposal.kept.text = storable_text(fit.documents.front() + ' ' + line.text, ledger::kMaxLineTextBytes);
    proposal.is_new = !ledger::is_unmatched_debit(proposal.kept) || id == 0;
    if (proposal.is_new) proposal.state = BankLineState::open;
  }

  /// The amounts and dates already agree.
  bool has_same_party(const Proposal& proposal, const Original& original) const {
    const StatementLine& stored = *original.line;
    const StatementLine& line = proposal.kept;
    if (!line.runs.empty() && !stored.runs.empty())
      return std::ranges::find_first_of(line.runs, stored.runs) != line.runs.end();
    if (!line.documents.empty() && !stored.documents.empty()) {
      // Staff may have booked the line on other documents than those that it fitted.
      DocumentNumbers known = stored.documents;
      for (const ledger::TransferId id : stored.transfers)
        if (index_.records().contains(id)) add_numbers(known, index_.documents_of(id));
      return std::ranges::find_first_of(line.documents, index_.with_reissues(known)) != line.documents.end();
    }
    if (line.amount.minor < 0) return std::ranges::find_first_of(line.people, stored.people) != line.people.end();
    const Line earlier = line_from(stored);
    if (!(earlier.name + earlier.text).empty() && !(line.name + line.text).empty())
      return repeats_words_of(earlier, proposal.line) || repeats_words_of(proposal.line, earlier);
    // A closed credit has no words left, so only another format or reading of its date explains the new key.
    const auto source = original.sources.find(line.source);
    if (original.day == proposal.line.day) return source == original.sources.end();
    return std::ranges::count(proposal.line.other_days, original.day) > 0 ||
           (source != original.sources.end() && source->second != line.date_order);
  }

  void find_duplicate(Proposal& proposal, const DuplicateDates& dates, bool needs_same_day) {
    constexpr std::size_t kMaxLinesPerDay = 1'000;
    const Line& line = proposal.line;
    if (by_key_.contains(line.key)) return;
    std::vector<Day> days{line.day};
    if (!needs_same_day) {
      days = line.other_days;
      for (Day apart = 1; apart <= kDaysApart; ++apart) days.insert(days.end(), {line.day - apart, line.day + apart});
      days.push_back(with_day_and_month_swapped(line.day));
    }
    for (const Day day : days) {
      auto [one, last] = by_amount_.equal_range({line.amount.minor, day});
      for (std::size_t tried = 0; one != last && tried < kMaxLinesPerDay; ++one, ++tried) {
        const Original& original = *one->second;
        if (original.is_taken || original.line->amount != line.amount ||
            !dates.may_be_same(line, day, original.sources) || !has_same_party(proposal, original))
          continue;
        proposal.kept.duplicate_of = original.line->id;
        proposal.state = original.line->state;
        by_amount_.erase(one);
        return;
      }
    }
  }

  void predict_links() {
    std::vector<Proposal*> open;
    for (Proposal& one : proposals_)
      if (one.is_new && one.kept.duplicate_of == 0 &&
          (one.status == Status::debit || one.reason == Reason::payout_returned))
        open.push_back(&one);
    std::ranges::stable_sort(open, {}, [](const Proposal* one) { return ledger::link_rank(one->kept); });
    for (const bool allows_fee : {false, true})
      for (Proposal* one : open) {
        if (one->state != BankLineState::open) continue;
        ledger::LinkFacts facts = index_.facts_for(one->kept);
        if (allows_fee && ledger::may_include_fee(one->kept)) facts.fees_after = 0;
        const auto records = ledger::explaining_records(one->kept, facts);
        index_.mark_linked(records);
        if (!records.empty()) one->state = BankLineState::reconciled;
      }
  }

  void add_further_holds(Proposal& proposal) const {
    const StatementLine& line = proposal.kept;
    proposal.has_due_amount = !index_.held_by_amount(line).empty();
    proposal.people = index_.names_of_people(line);
    index_.add_held_shares(line, proposal.shares);
    if (line.is_advance || proposal.reason == Reason::none) proposal.reason = index_.reason_for_holds(line);
  }

  void conclude(Proposal& proposal) const {
    if (is_in_books(proposal)) {
      proposal.state = BankLineState::reconciled;
    } else if (proposal.state == BankLineState::dismissed && proposal.reason != Reason::assigned &&
               proposal.reason != Reason::second_payment &&
               (proposal.status == Status::match || proposal.status == Status::suggestion)) {
      proposal.status = Status::suggestion;
      proposal.reason = Reason::dismissed;
      proposal.has_name_and_amount = proposal.is_early_match = false;
    } else if (proposal.status == Status::debit && proposal.state && !ledger::is_unmatched_debit(proposal.kept) &&
               (proposal.shares.empty() || proposal.reason == Reason::payout)) {
      proposal.shares.clear();
      for (const std::string& number : proposal.kept.documents) proposal.shares.push_back(index_.share_of(number));
      const ledger::Statement* first = proposal.shares.empty() ? nullptr : index_.find(proposal.shares.front().invoice);
      if (proposal.reason == Reason::none &&
          (first == nullptr ? !proposal.kept.runs.empty() : ledger::is_for_consignor(first->document.kind)))
        proposal.reason = Reason::payout;
    }
    if (proposal.status == Status::debit && proposal.state == BankLineState::open) add_further_holds(proposal);
  }

  std::vector<Proposal>& proposals_;
  const LedgerView& books_;
  Receivables receivables_;
  BookIndex index_;
  LineFits fits_;
  std::map<std::string, const StatementLine*> by_key_;
  std::map<std::uint64_t, Original> originals_;
  std::multimap<std::pair<ledger::Amount, Day>, const Original*> by_amount_;
};

}  // namespace

void compare_with_kept_lines(std::vector<Proposal>& proposals, const LedgerView& books) {
  LineKeeper(proposals, books).run();
}

std::vector<ledger::KeepBankLines> lines_to_keep(const std::vector<Proposal>& proposals) {
  std::vector<ledger::KeepBankLines> commands;
  std::size_t bytes = 0;
  for (const Proposal& proposal : proposals) {
    if (!proposal.is_new) continue;
    if (commands.empty() || commands.back().lines.size() == ledger::kMaxLineItems ||
        bytes > wire::kMaxRequestBytes / 2) {
      commands.emplace_back();
      bytes = 0;
    }
    StatementLine& line = commands.back().lines.emplace_back(proposal.kept);
    // The ledger's log is not overwritten, so it gets no words that the ledger would not store.
    if (is_in_books(proposal) || line.duplicate_of != 0 || ledger::is_unmatched_debit(line)) {
      line.name.clear();
      line.text.clear();
    }
    bytes += wire::encode(line).size();
  }
  return commands;
}

}  // namespace gavel::bank
