#include "node/house/ledger/bank_lines.hpp"

#include <ranges>
#include <set>

#include "common/base/plain_text.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/ledger/write_offs.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/text/text.hpp"
#include "common/wire/family.hpp"
#include "common/wire/visit.hpp"

namespace gavel::ledger {
namespace {

constexpr std::size_t kBankLinesPerPage = 2'000;
constexpr std::size_t kMaxBankKeyBytes = 64;

}  // namespace

BankLines::BankLines(SQLite::Database& database, shop::RowSum& sum, Store& store, Transfers& transfers)
    : store_(store),
      transfers_(transfers),
      rows_(database, sum, "CREATE INDEX IF NOT EXISTS bank_lines_by_line ON bank_lines (line)"),
      of_line_(database, "WHERE line = ? ORDER BY id"),
      page_(database, "WHERE id > ? ORDER BY id LIMIT ?"),
      last_id_(database, "SELECT max(id) FROM bank_lines"),
      layouts_(database, sum) {}

std::optional<Bytes> BankLines::apply(const Context& context, BytesView bytes) {
  if (!wire::claims_to_be<BankCommand>(bytes)) return {};
  const wire::Decoded<BankCommand> command(bytes, context.level);
  if (!command) return {};
  return wire::visit<std::optional<Bytes>>(
      *command,
      [&](const StoreBankLayout& store) { return wire::encode_any(layouts_.store(store.layout, context.level)); },
      [&](const ForgetBankLayout& forget) { return wire::encode_any(layouts_.forget(forget.id)); },
      [&](const BookBankLines& lines) { return book_all(context, lines); },
      // Reconciliation::apply handles these.
      [](const wire::OneOf<KeepBankLines, ReconcileBankLine, DismissBankLines, ReopenBankLine, MarkAdvance> auto&) {
        return std::nullopt;
      });
}

Bytes BankLines::book_all(const Context& context, const BookBankLines& command) {
  std::size_t parts = 0;
  for (const BankBooking& line : command.lines) parts += line.parts.size() + line.recorded.size();
  if (std::max(parts, command.lines.size()) > kMaxBankParts)
    return wire::encode_as<Reply>(
        with_code("batch_too_large"_code,
                  Refused{"cannot book more than " + std::to_string(kMaxBankParts) + " payments in one request"}));
  if (const auto sure = store_.check_doubts(); !sure)
    return wire::encode_as<Reply>(refusal_from<Refused>(sure.error()));
  BankLinesBooked reply;
  std::set<std::string> overpaid_sales;
  PaymentTimes causes;
  for (std::uint32_t index = 0; index < command.lines.size(); ++index) {
    const BankBooking& line = command.lines[index];
    if (const auto booked = book(context, line, command.recorded_by); !booked) {
      reply.refused.push_back({index, booked.error().message, booked.error().refusal.name});
      continue;
    }
    for (const BankPart& part : line.parts) {
      if (part.amount <= part.open) continue;
      const DocumentRow invoice = store_.documents().row(part.invoice).value();
      overpaid_sales.insert(invoice.sale);
      causes[invoice.id] = store_.closing().open_time(line.date, context.time);
    }
  }
  for (const std::string& id : overpaid_sales)
    if (!id.empty()) store_.offset(context, id, causes);
  return wire::encode_as<BankReply>(reply);
}

std::vector<TransferId> BankLines::transfers_of(const std::string& key) const {
  return of_line_.all(key) | std::views::transform(&Row::transfer) | std::ranges::to<std::vector>();
}

Result<void> BankLines::check(const BankBooking& line) const {
  if (!is_plain_text(line.key, 1, kMaxBankKeyBytes) || !is_plain_text(line.source, 0, kMaxBankKeyBytes) ||
      line.parts.empty() == line.recorded.empty())
    return fail("bank_line_invalid"_code, "a bank line needs a key, and either invoices or recorded transfers");
  for (const Row& row : of_line_.all(line.key))
    if ((!line.again || !transfers_.is_reversed(row.transfer)) && !sale::broken(sale::Mistake::forgets_bank_lines))
      return fail("bank_line_known"_code, "this line is already imported");
  for (const TransferId transfer : line.recorded)
    if (transfers_.rows_of(transfer).empty() || transfers_.is_reversed(transfer))
      return fail("bank_preview_outdated"_code,
                  "the recorded payment was reversed or does not exist. Import the file again");
  return {};
}

Result<Payment> BankLines::check_part(const Context& context, const BankBooking& line, const BankPart& part) const {
  const auto statement = store_.find(part.invoice);
  if (!statement || statement->document.kind != DocumentKind::invoice)
    return fail("unknown_document"_code, "there is no invoice " + gavel::quoted(part.invoice));
  const Document& invoice = statement->document;
  if (invoice.currency != line.currency || part.amount <= 0)
    return fail("bank_line_invalid"_code,
                invoice.number + " needs an amount above 0 in " + std::string(invoice.currency.code()));
  // A colleague may have typed the same transfer, or imported it from another format, where it has another key.
  if (balance_of(*statement) != part.open && !sale::broken(sale::Mistake::books_outdated_preview))
    return fail("bank_preview_outdated"_code,
                "the balance of " + invoice.number + " has changed since the preview. Import the file again");
  return booking_time(invoice, line.date, context.time).and_then([&](WallTime time) {
    return store_.check_payment(context, *statement,
                                {.amount = part.amount, .reference = line.reference, .allow_excess = true},
                                store_.closing().open_time(time, context.time));
  });
}

Result<void> BankLines::book(const Context& context, const BankBooking& line, const std::string& recorded_by) {
  if (auto valid = check(line); !valid) return valid;
  std::vector<Payment> payments;
  for (const BankPart& part : line.parts) {
    auto payment = check_part(context, line, part);
    if (!payment) return fail(payment.error().refusal, payment.error().message);
    if (std::ranges::count(payments, payment->document, &Payment::document) > 0)
      return fail("bank_line_invalid"_code, "the line lists " + part.invoice + " twice");
    payments.push_back(*std::move(payment));
  }
  std::vector<TransferId> linked = line.recorded;
  if (!payments.empty()) linked.push_back(transfers_.add(context, payments, recorded_by).transfer);
  for (const TransferId transfer : linked)
    rows_.insert({last_id_.value_or(std::uint64_t{0}) + 1, line.key, line.source, line.date, transfer});
  return {};
}

std::optional<Bytes> BankLines::query(BytesView bytes) const {
  if (!wire::claims_to_be<BankQuestion>(bytes)) return {};
  const wire::Decoded<BankQuestion> question(bytes);
  if (!question) return {};
  return wire::visit<std::optional<Bytes>>(
      *question, [this](const AskBankLayouts& ask) { return wire::encode_as<BankAnswer>(layouts_.page(ask.after)); },
      [this](const AskBankLines& ask) {
        KnownBankLines page;
        for (const Row& row : page_.all(ask.after, kBankLinesPerPage)) {
          page.lines.push_back({row.line, row.source, row.time, row.transfer});
          if (page.lines.size() == kBankLinesPerPage) page.next = row.id;
        }
        return wire::encode_as<BankAnswer>(page);
      },
      // Reconciliation::query handles these.
      [](const wire::OneOf<AskStatementLines, AskDebitedLots> auto&) { return std::nullopt; });
}

}  // namespace gavel::ledger
