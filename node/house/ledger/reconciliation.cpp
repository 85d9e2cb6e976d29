#include "node/house/ledger/reconciliation.hpp"

#include <algorithm>
#include <cstdlib>

#include "common/base/plain_text.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/ledger/write_offs.hpp"
#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/payouts.hpp"
#include "node/house/ledger/customers.hpp"
#include "node/house/ledger/open_debits.hpp"

namespace gavel::ledger {
namespace {

Bytes done_or_refused(const Result<void>& result) {
  if (result) return wire::encode_as<Reply>(Done{});
  const Error& error = result.error();
  return wire::encode_as<Reply>(Refused{error.message, error.code == ErrorCode::not_found, error.refusal.name});
}

tl::unexpected<Error> too_many_line_items(std::size_t most = kMaxLineItems) {
  return fail("batch_too_large"_code,
              "one request can have at most " + std::to_string(most) + " bank lines, documents or transfers");
}

/// Whether `line` replaces the stored line that has its key.
bool replaces_stored_line(const StatementLine& line, const StatementLine& stored) {
  if (line.duplicate_of != 0) return false;
  // A later statement can show that a supposed duplicate is a transfer of its own.
  if (stored.duplicate_of != 0) return true;
  return stored.state == BankLineState::open && is_unmatched_debit(stored) && line.amount.minor < 0;
}

}  // namespace

std::optional<Bytes> Reconciliation::apply(const Context& context, BytesView bytes) {
  if (!wire::claims_to_be<BankCommand>(bytes)) return {};
  const wire::Decoded<BankCommand> command(bytes, context.level);
  if (const auto* one = command.get_if<ReconcileBankLine>()) return done_or_refused(reconcile(context, *one));
  if (const auto* some = command.get_if<DismissBankLines>()) return done_or_refused(dismiss(*some, context.time));
  if (const auto* one = command.get_if<MarkAdvance>()) return done_or_refused(mark_advance(*one));
  if (const auto* one = command.get_if<ReopenBankLine>()) return done_or_refused(reopen(*one));
  const auto* lines = command.get_if<KeepBankLines>();
  if (lines == nullptr) return {};
  const auto kept = keep(*lines, context.level);
  return kept ? wire::encode_as<BankReply>(BankLinesKept{store_.lines().last_id()}) : done_or_refused(kept);
}

std::optional<Bytes> Reconciliation::query(BytesView bytes) const {
  if (!wire::claims_to_be<BankQuestion>(bytes)) return {};
  const wire::Decoded<BankQuestion> question(bytes);
  if (const auto* ask = question.get_if<AskStatementLines>()) return wire::encode_as<BankAnswer>(page(*ask));
  if (const auto* ask = question.get_if<AskDebitedLots>())
    return wire::encode_as<BankAnswer>(
        DebitedLots{OpenDebits(store_, transfers_, proceeds_, runs_, kLevel).debited_lots(ask->sale)});
  return {};
}

StatementLines Reconciliation::page(const AskStatementLines& ask) const {
  StatementLines found = store_.lines().page({.after = ask.after, .only_open = ask.only_open || ask.only_unexplained});
  if (ask.only_unexplained) {
    if (!unexplained_) unexplained_.emplace(store_);
    found.lines = unexplained_->among(std::move(found.lines));
  }
  for (StatementLine& line : found.lines)
    for (std::uint64_t& person : line.people) person = store_.parties().resolve(PartyKey::of_person(person)).person;
  return found;
}

void Reconciliation::follow(const Context& context, BytesView command, std::uint64_t last_payment) {
  unexplained_.reset();
  if (!has(context.level, Feature::open_bank_lines)) return;
  if (wire::claimed_kind(command) != BookBankLines::kKind) return linker().link_new_payments(last_payment);
  const wire::Decoded<BankCommand> message(command, context.level);
  if (const auto* booking = message.get_if<BookBankLines>())
    for (const BankBooking& line : booking->lines) close_if_paid(line.key);
}

void Reconciliation::close_if_paid(const std::string& key) {
  auto line = payments_.has_booked(key) ? store_.lines().with_key(key) : std::nullopt;
  if (line && line->duplicate_of != 0) line = store_.lines().find(line->duplicate_of);
  if (!line || line->amount.minor < 0) return;
  line->state = BankLineState::reconciled;
  store_.lines().put(*line);
}

Result<StatementLine> Reconciliation::find(std::uint64_t id) const {
  if (auto line = store_.lines().find(id)) return *std::move(line);
  return fail("unknown_bank_line"_code,
              "there is no bank line " + std::to_string(id) + ". List the lines with gavel ledger bank lines",
              ErrorCode::not_found);
}

Result<StatementLine> Reconciliation::find_open(std::uint64_t id) const {
  auto line = find(id);
  if (!line || line->state == BankLineState::open) return line;
  return fail("bank_line_closed"_code,
              "bank line " + std::to_string(id) + " is no longer open. Check the open lines again");
}

// Storing, dismissing and reopening.

bool Reconciliation::is_valid(const StatementLine& line, Level level) const {
  constexpr std::size_t kMaxDigestBytes = 64;
  const Amount amount = line.amount.minor;
  if (!is_plain_text(line.key, 1, kMaxDigestBytes) || !is_plain_text(line.source, 0, kMaxDigestBytes) ||
      !is_plain_text(line.date_order, 0, 3) || !is_plain_text(line.day, 10, 10) ||
      !is_plain_text(line.name, 0, kMaxLineNameBytes) || !is_plain_text(line.text, 0, kMaxLineTextBytes) ||
      amount == 0 || amount > sale::kMaxAmount || amount < -sale::kMaxAmount ||
      std::max({line.documents.size(), line.runs.size(), line.people.size()}) > kMaxLineItems ||
      (!line.people.empty() && (amount > 0 || std::ranges::count(line.people, 0U) > 0)))
    return false;
  for (const std::string& number : line.documents)
    if (const auto row = store_.documents().row(number); !row || row->number != number) return false;
  for (const std::uint64_t run : line.runs)
    if (runs_.contents_of(run).reference.empty()) return false;
  if (line.duplicate_of == 0) return has(level, Feature::kept_debits) || !is_unmatched_debit(line);
  const auto original = store_.lines().find(line.duplicate_of);
  return original && original->duplicate_of == 0 && original->amount == line.amount;
}

Result<void> Reconciliation::keep(const KeepBankLines& command, Level level) {
  LineTable& table = store_.lines();
  if (command.lines.size() > kMaxLineItems) return too_many_line_items();
  // The same transfer has another key in a colleague's file, so the client must have seen every line.
  if (command.last != table.last_id()) return fail("edit_conflict"_code, "another user has just imported a statement");
  const bool keeps_all = has(level, Feature::kept_debits);
  if (!std::ranges::all_of(command.lines, [&](const StatementLine& line) { return is_valid(line, level); }))
    return fail("bank_line_invalid"_code, std::string("a bank line needs a key, a day, an amount and plain text") +
                                              (keeps_all ? "" : ". A debit also needs a document or a run"));
  std::vector<StatementLine> added;
  std::vector<std::string> returned;
  for (StatementLine line : command.lines) {
    if (is_unmatched_debit(line) && shop::broken(shop::Mistake::drops_unmatched_debits)) continue;
    // Clients of version 1.6.0 take a payout for the duplicate of a wage that has the same day and amount.
    if (keeps_all && line.duplicate_of != 0 &&
        (is_unmatched_debit(line) || is_unmatched_debit(table.find(line.duplicate_of).value())))
      line.duplicate_of = 0;
    const auto stored = table.with_key(line.key);
    if (stored && !replaces_stored_line(line, *stored)) continue;
    line.id = stored ? stored->id : table.last_id() + 1;
    line.state = line.duplicate_of != 0 ? BankLineState::duplicate : BankLineState::open;
    line.transfers.clear();
    line.is_advance = false;
    line.dismissed_by_name = {};
    table.put(line);
    close_if_paid(line.key);
    if (!find_open(line.id)) continue;
    if (line.amount.minor < 0)
      added.push_back(std::move(line));
    else
      std::ranges::copy_if(line.documents, std::back_inserter(returned), [this](const std::string& number) {
        return store_.documents().row(number).value().position == 0;
      });
  }
  LineLinker links = linker();
  // A returned payout is also evidence for a debit of an earlier statement.
  links.link_lines_of(returned);
  std::erase_if(added, [this](const StatementLine& line) { return !find_open(line.id); });
  links.link(std::move(added));
  return {};
}

Result<void> Reconciliation::dismiss(const DismissBankLines& command, WallTime now) {
  if (command.lines.size() > kMaxLineItems) return too_many_line_items();
  std::vector<StatementLine> lines;
  for (const std::uint64_t id : command.lines) {
    if (store_.lines().find(id).value_or(StatementLine{}).state == BankLineState::dismissed) continue;
    const auto line = find_open(id);
    if (!line) return tl::unexpected(line.error());
    lines.emplace_back(*line).state = BankLineState::dismissed;
    if (command.by_name && line->amount.minor < 0) lines.back().dismissed_by_name = now;
  }
  for (StatementLine& line : lines) store_.lines().put(std::move(line));
  return {};
}

Result<void> Reconciliation::mark_advance(const MarkAdvance& command) {
  auto line = find(command.line);
  if (line && line->state != BankLineState::dismissed) line = find_open(command.line);
  if (!line) return tl::unexpected(line.error());
  if (line->amount.minor > 0 || command.person == 0)
    return fail("bank_line_invalid"_code, "an advance needs a debit and a person. Check gavel ledger bank lines");
  const PartyKey payee = store_.parties().resolve(PartyKey::of_person(command.person));
  // Only this person's settlements stay, so that no other record can close the line.
  std::erase_if(line->documents, [&](const std::string& number) {
    const DocumentRow row = store_.documents().row(number).value();
    return customer_of(store_.documents(), row) != payee ||
           !is_for_consignor(store_.documents().statement(row).document.kind);
  });
  line->runs.clear();
  line->people = {command.person};
  line->is_advance = true;
  store_.lines().reopen(*std::move(line));
  return {};
}

Result<void> Reconciliation::reopen(const ReopenBankLine& command) {
  auto line = find(command.line);
  if (!line) return tl::unexpected(line.error());
  const auto refuse = [&command](const std::string& why) {
    return fail("bank_line_not_reopenable"_code,
                "cannot reopen bank line " + std::to_string(command.line) + ", because " + why);
  };
  if (line->state == BankLineState::open) return {};
  if (line->amount.minor > 0) return refuse("it is a credit. To book it, import its file again and assign it");
  if (line->duplicate_of != 0)
    return refuse("it repeats bank line " + std::to_string(line->duplicate_of) + ". Reopen that line");
  LineLinker links = linker();
  for (const TransferId transfer : line->transfers) {
    const BankRecord record = links.record_of(transfer).value_or(BankRecord());
    if (record.reversed_by != 0) continue;
    const std::string number = store_.documents().row(transfers_.rows_of(transfer).at(0).document).value().number;
    return refuse(record.is_reversal
                      ? "it has reversed a payment of " + number + ". If that was a mistake, record the payment again"
                      : "it is booked on " + number + ". Reverse that booking first, with gavel ledger reverse");
  }
  store_.lines().reopen(*std::move(line));
  return {};
}

// Booking.

Result<void> Reconciliation::reconcile(const Context& context, const ReconcileBankLine& command) {
  auto line = find_open(command.line);
  if (!line) return tl::unexpected(line.error());
  if (std::max(command.parts.size(), command.recorded.size()) > payouts::kMaxTransfers)
    return too_many_line_items(payouts::kMaxTransfers);
  if ((command.reverses == 0) == (command.parts.empty() && command.recorded.empty()))
    return fail("bank_line_invalid"_code, "give either a transfer to reverse, or documents and recorded transfers");
  const auto recorded = check_records(*line, command);
  if (!recorded) return tl::unexpected(recorded.error());
  line->transfers = command.recorded;
  if (command.reverses != 0 || !command.parts.empty()) {
    const auto booked =
        command.reverses != 0 ? book_reversal(context, *line, command) : book_parts(context, *line, command, *recorded);
    if (!booked) return tl::unexpected(booked.error());
    line->transfers.push_back(*booked);
  }
  line->state = BankLineState::reconciled;
  store_.lines().put(*line);
  return {};
}

Result<Payment> Reconciliation::check_part(const Context& context, const StatementLine& line,
                                           const Statement& statement, const BankLinePart& part) const {
  const Document& document = statement.document;
  const bool is_debit = line.amount.minor < 0;
  if (document.currency != line.amount.currency || part.amount <= 0 || part.amount > std::abs(line.amount.minor) ||
      (!is_debit && document.kind != DocumentKind::settlement))
    return fail("bank_line_invalid"_code, "the line's amount or currency does not fit " + document.number);
  if (balance_of(statement) != part.open)
    return fail("bank_preview_outdated"_code,
                "the balance of " + document.number + " has changed. Check the line again");
  const auto date = booking_time(document, line.date, context.time);
  if (!date) return tl::unexpected(date.error());
  const WallTime time = store_.closing().open_time(*date, context.time);
  const std::string reference = "bank line " + std::to_string(line.id);
  if (!is_debit || document.kind != DocumentKind::settlement)
    return store_.check_payment(context, statement, {.amount = part.amount, .refund = true, .reference = reference},
                                time);
  // The bank has paid, so neither a hold nor the balance stops the payout. An open run would book it again.
  if (const auto unreserved = store_.reservations().check_unreserved(document); !unreserved)
    return tl::unexpected(unreserved.error());
  if (statement.payments.size() >= kMaxPayments && part.amount != part.open)
    return fail("too_many_payments"_code, document.number + " has reached its limit of payments");
  return Payment{.document = document.id, .time = time, .amount = part.amount, .reference = reference};
}

Result<TransferId> Reconciliation::book_parts(const Context& context, const StatementLine& line,
                                              const ReconcileBankLine& command, Amount recorded) {
  std::vector<Payment> rows;
  std::set<std::string> sales;
  std::set<DocumentKind> kinds;
  PaymentTimes causes;
  Amount sum = 0;
  for (const BankLinePart& part : command.parts) {
    const auto statement = store_.find(part.document);
    if (!statement)
      return fail("unknown_document"_code, "there is no invoice or settlement " + gavel::quoted(part.document),
                  ErrorCode::not_found);
    const auto row = check_part(context, line, *statement, part);
    if (!row) return tl::unexpected(row.error());
    rows.push_back(*row);
    sales.insert(statement->document.sale);
    kinds.insert(statement->document.kind);
    causes[row->document] = row->time;
    sum += part.amount;
  }
  if (recorded + (line.amount.minor < 0 ? -sum : sum) != line.amount.minor || causes.size() != rows.size() ||
      kinds.size() != 1)
    return fail("bank_line_invalid"_code, "the parts must add up to the line, on different documents of one kind");
  const TransferId transfer = transfers_.add(context, rows, command.recorded_by).transfer;
  if (kinds.contains(DocumentKind::invoice))
    for (const BankLinePart& part : command.parts) credits_.on_refund(context, part.document, part.amount);
  else
    for (const std::string& id : sales)
      id.empty() ? proceeds_.offset_settlements(context, causes) : store_.offset(context, id, causes);
  return transfer;
}

Result<TransferId> Reconciliation::book_reversal(const Context& context, const StatementLine& line,
                                                 const ReconcileBankLine& command) {
  const auto record = linker().record_of(command.reverses);
  if (!record || record->is_reversal || !covers_with_fee(line.amount, {-record->amount.minor, record->amount.currency}))
    return fail("bank_line_invalid"_code, "the line does not return the whole of that transfer");
  // Staff may have typed the transfer with a later date than the bank's.
  const WallTime date = store_.closing().open_time(std::max(line.date, record->time), context.time);
  const auto booked = transfers_.reverse(context, command.reverses, date, command.recorded_by);
  if (!booked) return tl::unexpected(booked.error());
  return booked->transfer;
}

Result<Amount> Reconciliation::check_records(const StatementLine& line, const ReconcileBankLine& command) const {
  const std::vector<TransferId>& recorded = command.recorded;
  LineLinker links = linker();
  Money sum{0, line.amount.currency};
  bool allows_fee = true;
  for (const TransferId id : recorded) {
    const auto record = links.record_of(id);
    if (!record || record->amount.currency != sum.currency || std::ranges::count(recorded, id) > 1 ||
        store_.lines().is_linked(id))
      return fail("bank_preview_outdated"_code,
                  "the recorded transfer does not exist, or already explains another line. Check the line again");
    sum.minor += record->amount.minor;
    allows_fee = allows_fee && record->is_reversal;
  }
  const bool only_links = command.parts.empty() && command.reverses == 0;
  if (only_links && sum != line.amount && !(allows_fee && covers_with_fee(line.amount, sum)))
    return fail("bank_line_invalid"_code, "the recorded transfers do not add up to the line");
  return sum.minor;
}

}  // namespace gavel::ledger
