#include "client/house/office/bank/open_lines.hpp"

#include <algorithm>
#include <functional>

#include "client/house/office/bank/book_index.hpp"
#include "client/house/office/bank/receivables.hpp"
#include "client/house/office/bank/values.hpp"
#include "client/print/output.hpp"
#include "common/base/digest.hpp"
#include "common/house/ledger/books.hpp"
#include "common/house/ledger/parties.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/text/text.hpp"

namespace gavel::bank {
namespace {

/// Plans one line that is not a buyer's payment. Each plan has no action if the line does not allow it.
class LinePlanner {
 public:
  /// `chosen` has the documents that staff have named, if any.
  LinePlanner(const LedgerView& books, const BookIndex& index, const ledger::StatementLine& line,
              const DocumentNumbers& chosen)
      : books_(books), index_(index), line_(line), is_chosen_(!chosen.empty()), size_(std::abs(line.amount.minor)) {
    if (is_chosen_ && chosen != line.documents) {
      line_.documents = chosen;
      line_.runs.clear();
    }
    if (!is_chosen_) add_later_settlements();
    facts_ = index.facts_for(line_);
    candidates_ = is_chosen_ ? line_.documents : index.with_reissues(line_.documents);
    if (line_.amount.minor < 0) follow_moved_excess();
    add_deducted_advances();
  }

  LinePlan plan(LineAction action) const {
    switch (action) {
      case LineAction::payout:
        return payout(true);
      case LineAction::refund:
        return refund(true);
      case LineAction::reversal:
        return reversal(true);
      case LineAction::run:
        return run(true);
      case LineAction::link:
        return link(true);
      case LineAction::payment:
        return nothing();
      case LineAction::none:
        break;
    }
    for (const LinePlan& one : {link(false), run(false)})
      if (one.action != LineAction::none) return one;
    // An old record of this amount can be this line's, or that of an earlier instalment.
    if (!explaining_records(true).empty()) return nothing();
    if (LinePlan paid = payout(false); paid.action != LineAction::none) return paid;
    // A debit on a paid invoice can be a refund or a bounce, so only the balance and the bank's text decide.
    const LinePlan refunded = refund(false);
    const LinePlan returned = ledger::may_include_fee(line_) ? reversal(false) : nothing();
    if (refunded.action == LineAction::none)
      return returned.action == LineAction::none ? refund_of_moved_excess() : returned;
    return returned.action == LineAction::none ? refunded : nothing();
  }

 private:
  using Limit = std::function<ledger::Amount(const ledger::Statement&)>;

  /// An advance precedes its settlement. Staff may since have recorded it there.
  void add_later_settlements() {
    const bool has_documents = !line_.documents.empty();
    if (has_documents && !line_.is_advance) return;
    for (const ledger::Statement* one : index_.settlements_to_people(line_)) {
      const DocumentNumbers number{one->document.number};
      const bool is_recorded = !has_documents && std::ranges::count(index_.records_on(number), line_.amount,
                                                                    &ledger::BankRecord::amount) > 0;
      if ((line_.is_advance || one->document.issued + std::chrono::hours(12) > line_.date) &&
          (ledger::balance_of(*one) > 0 || is_recorded))
        add_numbers(line_.documents, number);
    }
  }

  /// A cheque can be cashed after its advance is deducted. Its debit must not pay the consignor's next settlement.
  void add_deducted_advances() {
    ledger::StatementLine payees{.amount = line_.amount, .people = line_.people};
    for (const std::string& number : line_.documents)
      if (const ledger::Statement* one = index_.find(number); one != nullptr && is_for_consignor(one->document.kind))
        if (const auto person = ledger::recipient_of(one->document).person) payees.people.push_back(person);
    for (const ledger::Statement* one : index_.settlements_to_people(payees))
      for (const ledger::BankRecord& record : index_.records_on({one->document.number}))
        if (record.amount == line_.amount && record.time < one->document.issued && record.is_reversible() &&
            !std::ranges::contains(facts_.records, record.id, &ledger::BankRecord::id))
          facts_.records.push_back(record);
  }

  /// Finds the invoices that have the excess of the line's own. Staff may have recorded the refund there.
  void follow_moved_excess() {
    for (const std::string& number : index_.with_reissues(line_.documents))
      for (const ledger::TransferPart& moved : index_.moved_excess(number))
        for (const std::string& other : index_.with_reissues({moved.document})) moved_excess_[other] += moved.amount;
    for (const auto& [number, amount] : moved_excess_)
      for (const ledger::BankRecord& one : index_.records_on({number}))
        if (one.amount.minor < 0 && !one.is_reversal &&
            std::ranges::count(facts_.records, one.id, &ledger::BankRecord::id) == 0)
          facts_.records.push_back(one);
  }

  std::vector<ledger::TransferId> explaining_records(bool allows_old_records) const {
    ledger::LinkFacts facts = facts_;
    facts.fees_after = 0;
    facts.allows_old_records = allows_old_records;
    return ledger::explaining_records(line_, facts);
  }

  LinePlan listing(LineAction action, const DocumentNumbers& numbers) const {
    LinePlan made{line_, action};
    for (const std::string& number : numbers) made.shares.push_back(index_.share_of(number));
    return made;
  }
  LinePlan nothing() const { return listing(LineAction::none, line_.documents); }

  /// Gives each document up to its limit. With `allows_excess`, the last one gets the rest.
  LinePlan spread(LineAction action, const DocumentNumbers& numbers, ledger::DocumentKind kind, const Limit& limit,
                  bool allows_excess) const {
    std::vector<const ledger::Statement*> all;
    for (const std::string& number : numbers)
      if (const ledger::Statement* one = index_.find(number);
          one != nullptr && one->document.kind == kind && one->document.currency == line_.amount.currency)
        all.push_back(one);
    const auto equal = std::ranges::find_if(all, [&](const ledger::Statement* one) { return limit(*one) == size_; });
    if (equal != all.end() && !is_chosen_) all = {*equal};
    LinePlan made{line_, action};
    ledger::ReconcileBankLine command{line_.id};
    ledger::Amount rest = size_;
    for (const ledger::Statement* one : all) {
      const ledger::Amount amount =
          allows_excess && one == all.back() ? rest : std::clamp<ledger::Amount>(limit(*one), 0, rest);
      if (amount == 0) continue;
      const Share& share = made.shares.emplace_back(index_.share_of(one->document.number, amount));
      command.parts.push_back({share.invoice, amount, share.open});
      rest -= amount;
    }
    made.booking = std::move(command);
    return rest == 0 ? made : nothing();
  }

  /// If the debit of a payout by hand has taken one of a run's records, the run's sum has paid that consignor again.
  LinePlan repeated_in_run() const {
    for (const std::string& reference : facts_.run_references) {
      LinePlan made{line_, LineAction::payout};
      ledger::ReconcileBankLine command{line_.id};
      ledger::Amount sum = 0;
      for (const ledger::BankRecord& one : facts_.records) {
        if (one.is_reversal || !one.reference.starts_with(reference + '-')) continue;
        sum -= one.amount.minor;
        if (facts_.is_linked(one.id))
          made.shares.push_back(index_.share_of(index_.documents_of(one.id).back(), -one.amount.minor));
        else
          command.recorded.push_back(one.id);
      }
      for (const Share& share : made.shares) command.parts.push_back({share.invoice, share.amount, share.open});
      made.booking = std::move(command);
      if (sum == size_ && !made.shares.empty()) return made;
    }
    return nothing();
  }

  LinePlan payout(bool is_wanted) const {
    if (line_.amount.minor > 0) return nothing();
    if (LinePlan repeated = repeated_in_run(); is_wanted && repeated.action != LineAction::none) return repeated;
    LinePlan paid = spread(
        LineAction::payout, candidates_, ledger::DocumentKind::settlement,
        [](const ledger::Statement& one) { return ledger::balance_of(one); }, is_wanted);
    if (paid.action == LineAction::none || is_chosen_ || line_.is_advance || has_settlement_number(line_)) return paid;
    // A name alone also fits a wage or a namesake, so it must single out one consignor's whole balances.
    const auto is_rival = [&](const std::string& number) {
      const ledger::Statement& one = *index_.find(number);
      return !ledger::is_same_party(one.document.party, index_.find(paid.shares.front().invoice)->document.party) &&
             ledger::balance_of(one) > 0 && (ledger::balance_of(one) == size_ || paid.shares.front().open != size_);
    };
    const bool is_whole = std::ranges::all_of(paid.shares, [](const Share& one) { return one.amount == one.open; });
    return (is_wanted || is_whole) && std::ranges::none_of(candidates_, is_rival) ? paid : nothing();
  }

  LinePlan refund(bool is_wanted) const {
    const auto kind = line_.amount.minor < 0 ? ledger::DocumentKind::invoice : ledger::DocumentKind::settlement;
    LinePlan of_excess = spread(
        LineAction::refund, candidates_, kind, [](const ledger::Statement& one) { return -ledger::balance_of(one); },
        false);
    if (of_excess.action != LineAction::none || !is_wanted) return of_excess;
    if (LinePlan moved = refund_of_moved_excess(); moved.action != LineAction::none) return moved;
    return spread(
        LineAction::refund, candidates_, kind, [](const ledger::Statement& one) { return ledger::paid_of(one); }, true);
  }

  /// The invoices that the excess has paid are due again, and the overpaid one stays paid.
  LinePlan refund_of_moved_excess() const {
    if (moved_excess_.empty()) return nothing();
    DocumentNumbers numbers = candidates_;
    if (!is_chosen_)
      for (const auto& [number, amount] : moved_excess_) add_numbers(numbers, {number});
    const auto excess_on = [this](const ledger::Statement& one) {
      const auto moved = moved_excess_.find(one.document.number);
      return std::max(-ledger::balance_of(one),
                      moved == moved_excess_.end() ? 0 : std::min(moved->second, ledger::paid_of(one)));
    };
    return spread(LineAction::refund, numbers, ledger::DocumentKind::invoice, excess_on, false);
  }

  /// Whether the debit also fits other invoices than those of `payment`, and an equal credit may be theirs.
  bool may_return_open_credit(const ledger::BankRecord& payment) const {
    const DocumentNumbers own = index_.with_reissues(index_.documents_of(payment.id));
    const auto is_other = [&own](const std::string& number) { return std::ranges::count(own, number) == 0; };
    return payment.amount.minor > 0 && std::ranges::any_of(line_.documents, is_other) &&
           std::ranges::any_of(books_.lines, [&](const ledger::StatementLine& one) {
             return one.state == ledger::BankLineState::open && one.amount == payment.amount && one.day <= line_.day &&
                    (one.documents.empty() || std::ranges::any_of(one.documents, is_other));
           });
  }

  /// Chooses the transfer that leaves the smallest fee, and the latest of equal ones on the same documents.
  LinePlan reversal(bool is_wanted) const {
    const auto covers = is_wanted ? ledger::covers_with_fee : ledger::covers_with_usual_fee;
    const auto fee_of = [this](const ledger::BankRecord& one) { return -one.amount.minor - line_.amount.minor; };
    std::vector<ledger::BankRecord> fitting = facts_.records;
    std::erase_if(fitting, [&](const ledger::BankRecord& one) {
      return !one.is_reversible() || !covers(line_.amount, {-one.amount.minor, one.amount.currency});
    });
    if (fitting.empty()) return nothing();
    std::ranges::sort(fitting, std::greater(), &ledger::BankRecord::id);
    const ledger::BankRecord best = std::ranges::min(fitting, {}, fee_of);
    const DocumentNumbers& paid = index_.documents_of(best.id);
    if (line_.documents.size() > 1 && std::ranges::any_of(fitting, [&](const ledger::BankRecord& one) {
          return one.amount == best.amount && index_.documents_of(one.id) != paid;
        }))
      return nothing();
    if (!is_chosen_ && may_return_open_credit(best)) return nothing();
    LinePlan made = listing(LineAction::reversal, paid);
    made.fee = fee_of(best);
    made.booking = ledger::ReconcileBankLine{.line = line_.id, .reverses = best.id};
    return made;
  }

  LinePlan link(bool is_wanted) const {
    std::vector<ledger::TransferId> ids = explaining_records(false);
    if (is_wanted && ids.empty()) ids = explaining_records(true);
    for (const ledger::BankRecord& one : facts_.records)
      if (is_wanted && ids.empty() && !facts_.is_linked(one.id) &&
          (one.is_reversal ? ledger::covers_with_fee(line_.amount, one.amount)
                           : one.amount == line_.amount && (!one.is_buyers || one.amount.minor < 0)))
        ids = {one.id};
    if (ids.empty()) return nothing();
    DocumentNumbers numbers;
    ledger::Amount sum = 0;
    for (const ledger::TransferId id : ids) {
      add_numbers(numbers, index_.documents_of(id));
      sum += index_.records().at(id).amount.minor;
    }
    LinePlan made = listing(LineAction::link, numbers);
    made.fee = sum - line_.amount.minor;
    made.booking = ledger::ReconcileBankLine{.line = line_.id, .recorded = ids};
    return made;
  }

  static bool shows_transfer(const ledger::StatementLine& line, const payouts::Payout& transfer) {
    return line.state == ledger::BankLineState::open && transfer.amount() == -line.amount.minor &&
           std::ranges::find_first_of(line.documents, settlements_of(transfer)) != line.documents.end();
  }

  /// A single transfer can be a payout by hand, so a suggestion needs the run's reference or all of its transfers.
  bool is_part_of(const payouts::PayoutRun& one, bool is_wanted) const {
    if (std::ranges::count(line_.runs, one.run) > 0) return one.total == Money{size_, line_.amount.currency};
    if (!line_.runs.empty() || one.state != payouts::RunState::open ||
        std::ranges::none_of(one.transfers, [this](const auto& transfer) { return shows_transfer(line_, transfer); }))
      return false;
    if (is_wanted || line_.text.find(one.reference) != std::string::npos) return true;
    return line_.date + std::chrono::days(1) > one.created &&
           std::ranges::all_of(one.transfers, [this](const auto& transfer) {
             return std::any_of(books_.lines.rbegin(), books_.lines.rend(),
                                [&](const auto& line) { return shows_transfer(line, transfer); });
           });
  }

  LinePlan run(bool is_wanted) const {
    for (const auto state : {payouts::RunState::open, payouts::RunState::cancelled}) {
      const auto fits = [&](const payouts::PayoutRun& one) { return one.state == state && is_part_of(one, is_wanted); };
      if (std::ranges::count_if(books_.runs, fits) > 1) break;
      const auto found = std::ranges::find_if(books_.runs, fits);
      if (found == books_.runs.end()) continue;
      LinePlan made = listing(LineAction::run, line_.documents);
      const WallTime date = std::max(line_.date, found->created);
      made.confirmation = payouts::ConfirmPayoutRun{
          found->run, books_.closed.contains(date) ? books_.closed.end + std::chrono::hours(12) : date};
      return made;
    }
    return nothing();
  }

  const LedgerView& books_;
  const BookIndex& index_;
  ledger::StatementLine line_;
  bool is_chosen_;
  ledger::Amount size_;
  ledger::LinkFacts facts_;
  DocumentNumbers candidates_;
  std::map<std::string, ledger::Amount> moved_excess_;  ///< By the invoice that it has paid.
};

LinePlan plan_of_payment(const ledger::StatementLine& line, const Proposal& proposal) {
  LinePlan plan{line, LineAction::none, proposal.shares, proposal.reason};
  if (const auto batches = batches_for({proposal}, {.accept = {1}}); batches && !batches->empty()) {
    plan.action = proposal.recorded.empty() ? LineAction::payment : LineAction::link;
    plan.payment = batches->front().command;
  }
  return plan;
}

/// If a typed payment has bounced, its invoices are due again. Its own credit must not pay them a second time.
LinePlan unless_bounced(LinePlan plan, const LedgerView& books, const BookIndex& index) {
  if (plan.action != LineAction::payment) return plan;
  DocumentNumbers invoices;
  for (const Share& share : plan.shares) invoices.push_back(share.invoice);
  for (const ledger::BankRecord& record : index.records_on(index.with_reissues(invoices))) {
    const auto shows_bounce = [&](const ledger::StatementLine& one) {
      return one.day >= plan.line.day && std::ranges::count(one.transfers, record.reversed_by) > 0;
    };
    if (record.amount != plan.line.amount || record.reversed_by == 0 || index.is_linked(record.id) ||
        std::ranges::count(books.known, record.id, &ledger::KnownBankLine::transfer) > 0 ||
        std::ranges::none_of(books.lines, shows_bounce))
      continue;
    return {.line = plan.line,
            .action = LineAction::link,
            .shares = plan.shares,
            .reason = Reason::reversed,
            .booking = ledger::ReconcileBankLine{.line = plan.line.id, .recorded = {record.id}}};
  }
  return plan;
}

bool is_buyers_credit(const ledger::StatementLine& line, const DocumentNumbers& numbers, const BookIndex& index) {
  const ledger::Statement* first = numbers.empty() ? nullptr : index.find(numbers.front());
  return line.amount.minor > 0 && (first == nullptr || !ledger::is_for_consignor(first->document.kind));
}

LinePlan with_booking_day(LinePlan plan, const LedgerView& books) {
  if (plan.action != LineAction::none && plan.action != LineAction::link && plan.line.day <= books.closed.last_day)
    plan.moved_to = books.closed.first_open_day;
  return plan;
}

/// An equal amount only holds. So it is listed, but gives the plan no action.
LinePlan with_holds(LinePlan plan, const ledger::StatementLine& line, const BookIndex& index) {
  if (line.amount.minor > 0) return plan;
  plan.people = index.names_of_people(line);
  plan.fits_nothing = ledger::is_unmatched_debit(line) && index.held_by_amount(line).empty();
  if (line.is_advance) plan.reason = Reason::advance;
  if (plan.action != LineAction::none) return plan;
  index.add_held_shares(line, plan.shares);
  plan.reason = line.is_return && !line.is_advance ? Reason::returned : index.reason_for_holds(line);
  return plan;
}

LinePlan plan_chosen_payment(const LedgerView& books, const ledger::StatementLine& stored, LineAction action,
                             DocumentNumbers numbers) {
  Line line = line_from(stored);
  if (action == LineAction::link) {
    for (const std::string& number : numbers) append_text(line.extra_text, number);
    line.is_return = line.is_distinct_in_source = false;
    return plan_of_payment(stored, match_lines({line}, books).value().front());
  }
  if (numbers.empty() && action == LineAction::payment) numbers = stored.documents;
  if (numbers.empty()) return LinePlan{stored};
  const auto assigned = match_lines({line}, books, {{1, numbers}});
  return assigned ? plan_of_payment(stored, assigned->front()) : LinePlan{stored};
}

Result<DocumentNumbers> check_chosen_documents(const BookIndex& index, const LineChoice& choice, Currency currency) {
  DocumentNumbers numbers;
  std::set<ledger::DocumentKind> kinds;
  for (const std::string& number : choice.documents) {
    const ledger::Statement* found = index.find(number);
    if (found == nullptr || found->document.corrects != 0)
      return fail("unknown_document"_code, "there is no invoice or settlement " + gavel::quoted(number),
                  ErrorCode::not_found);
    kinds.insert(found->document.kind);
    if (found->document.currency != currency || kinds.size() > 1)
      return fail("bank_line_invalid"_code, "choose either invoices or settlements, in the currency of the line");
    add_numbers(numbers, {found->document.number});
  }
  return numbers;
}

/// The settlements that a debit holds, by consignor. One that has the debit's amount stands alone.
std::vector<DocumentNumbers> settlements_to_offer(const LinePlan& plan, const BookIndex& index) {
  std::vector<DocumentNumbers> groups;
  for (const Share& share : plan.shares) {
    const ledger::Statement* one = index.find(share.invoice);
    if (one == nullptr || one->document.kind != ledger::DocumentKind::settlement) continue;
    // A cancelled settlement has passed its lots to its reissue.
    const DocumentNumbers reissues = index.with_reissues({share.invoice});
    DocumentNumbers numbers = reissues;
    std::erase_if(numbers, [&index](const std::string& number) { return index.share_of(number).open <= 0; });
    const auto group = std::ranges::find_if(groups, [&](const DocumentNumbers& other) {
      return ledger::is_same_party(index.find(other.front())->document.party, one->document.party);
    });
    if (group != groups.end())
      add_numbers(*group, numbers);
    else
      groups.push_back(numbers.empty() ? DocumentNumbers{reissues.back()} : numbers);
  }
  for (DocumentNumbers& group : groups) {
    const auto equal = std::ranges::find(group, -plan.line.amount.minor,
                                         [&index](const std::string& number) { return index.share_of(number).open; });
    if (equal != group.end()) group = DocumentNumbers{*equal};
  }
  return groups;
}

/// Tries each command on the planner, so that it offers none that is refused as unclear.
std::string advice_on_plan(const LedgerView& books, const BookIndex& index, const LinePlan& plan) {
  constexpr std::size_t kMaxCommands = 4;
  const std::string book = "gavel ledger bank book " + std::to_string(plan.line.id);
  if (plan.action != LineAction::none) return "To book it, run " + book;
  std::vector<std::string> commands;
  const auto offer = [&](const DocumentNumbers& numbers, LineAction action) {
    if (LinePlanner(books, index, plan.line, numbers).plan(action).action == LineAction::none) return false;
    commands.push_back(book + (numbers.empty() ? "" : " ") + cli::joined(numbers, " ") +
                       (action == LineAction::none ? "" : " --as ") + std::string(words_for(action)));
    return true;
  };
  for (const LineAction action : {LineAction::run, LineAction::reversal, LineAction::refund}) offer({}, action);
  for (const DocumentNumbers& numbers : settlements_to_offer(plan, index)) {
    if (offer(numbers, LineAction::none)) continue;
    offer(numbers, LineAction::link);
    offer(numbers, LineAction::payout);
  }
  if (commands.empty() && !plan.line.people.empty())
    return "Its consignor has no unpaid settlement, so book it after you have settled: " + book + " SETTLEMENT";
  if (commands.empty()) commands.push_back(book + " DOCUMENT --as KIND");
  if (commands.size() > kMaxCommands) {
    commands.resize(kMaxCommands);
    commands.emplace_back("name another settlement");
  }
  return "To book it, run " + cli::joined(commands, " or ");
}

constexpr std::array<std::string_view, kLineActionNames.size()> kWhyNoPlan{
    "it has no single reading. Name its documents, or choose what to book it as, such as --as payout",
    "a payment needs a credit and its invoices. Choose them",
    "a payout needs a debit and its settlements. Choose them",
    "a refund needs a debit and its invoices, or a credit and its settlements. Choose them",
    ("it returns no single recorded transfer by bank or cheque on these documents. "
     "If that transfer's line is still open, book it first. Otherwise choose the document, or book a refund"),
    "it fits no single unconfirmed payout run. Confirm the right run, which links the line",
    "no unlinked transfer on these documents has its amount. Choose another document"};

}  // namespace

std::vector<LinePlan> suggest_for_open_lines(const LedgerView& books) {
  std::vector<const ledger::StatementLine*> open;
  for (const ledger::StatementLine& line : books.lines)
    if (line.state == ledger::BankLineState::open) open.push_back(&line);
  std::ranges::stable_sort(open, {}, &ledger::StatementLine::day);
  std::vector<Line> lines;
  for (const ledger::StatementLine* line : open) lines.push_back(line_from(*line));
  const std::vector<Proposal> proposals = match_lines(lines, books).value();
  const BookIndex index(books);
  std::vector<LinePlan> plans;
  for (const ledger::StatementLine* line : open)
    plans.push_back(
        with_booking_day(is_buyers_credit(*line, line->documents, index)
                             ? unless_bounced(plan_of_payment(*line, proposals[plans.size()]), books, index)
                             : with_holds(LinePlanner(books, index, *line, {}).plan(LineAction::none), *line, index),
                         books));
  return plans;
}

Result<LinePlan> plan_open_line(const LedgerView& books, const LineChoice& choice) {
  const std::string name = "bank line " + std::to_string(choice.line);
  const std::vector<LinePlan> all = suggest_for_open_lines(books);
  const auto suggested = std::ranges::find(all, choice.line, [](const LinePlan& one) { return one.line.id; });
  if (suggested == all.end()) {
    if (std::ranges::count(books.lines, choice.line, &ledger::StatementLine::id) > 0)
      return fail("bank_line_closed"_code, name + " is no longer open. Check the open lines again");
    return fail("unknown_bank_line"_code, "there is no " + name + ". List the lines with gavel ledger bank lines",
                ErrorCode::not_found);
  }
  const auto position =
      static_cast<std::size_t>(std::ranges::find(kLineActionNames, choice.action) - kLineActionNames.begin());
  if (position == kLineActionNames.size())
    return fail("bank_line_invalid"_code, "invalid action: expected payment, payout, refund, reversal, run or link");
  const auto action = static_cast<LineAction>(position);
  const auto is_wanted = [action](const LinePlan& one) {
    return one.action != LineAction::none && (action == LineAction::none || one.action == action);
  };
  if (choice.documents.empty() && is_wanted(*suggested)) return *suggested;

  const ledger::StatementLine& line = *std::ranges::find(books.lines, choice.line, &ledger::StatementLine::id);
  const BookIndex index(books);
  const auto numbers = check_chosen_documents(index, choice, line.amount.currency);
  if (!numbers) return tl::unexpected(numbers.error());
  LinePlan plan;
  if (is_buyers_credit(line, numbers->empty() ? line.documents : *numbers, index))
    plan = plan_chosen_payment(books, line, action, *numbers);
  if (!is_wanted(plan) && (action != LineAction::none || !numbers->empty()))
    plan = LinePlanner(books, index, line, *numbers).plan(action);
  if (is_wanted(plan)) return with_booking_day(std::move(plan), books);
  return fail("bank_line_unclear"_code, "cannot book " + name + ": " + std::string(kWhyNoPlan[position]) +
                                            ". If it is something else, such as " +
                                            (line.amount.minor < 0 ? "a wage" : "interest") + ", dismiss it");
}

std::map<std::uint64_t, std::string> advice_on_booking(const LedgerView& books) {
  std::map<std::uint64_t, std::string> advice;
  const BookIndex index(books);
  for (const ledger::StatementLine& line : books.lines) {
    if (line.state != ledger::BankLineState::open || line.amount.minor > 0) continue;
    const LinePlan plan = with_holds(LinePlanner(books, index, line, {}).plan(LineAction::none), line, index);
    if (!plan.fits_nothing) advice[line.id] = advice_on_plan(books, index, plan);
  }
  return advice;
}

std::string fingerprint_of(const LinePlan& plan) {
  std::string all = std::to_string(plan.line.id) + std::string(words_for(plan.action)) + plan.moved_to;
  if (plan.payment) all += wire::encode(*plan.payment);
  if (plan.confirmation) all += wire::encode(*plan.confirmation);
  if (plan.booking) all += wire::encode(*plan.booking);
  return std::to_string(digest_of(all).value);
}

}  // namespace gavel::bank
