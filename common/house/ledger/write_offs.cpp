#include "common/house/ledger/write_offs.hpp"

#include <algorithm>
#include <cstdlib>

#include "common/base/plain_text.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::ledger {
namespace {

Payment write_off_entry(const Document& document, Amount amount, const std::string& reason, WallTime time) {
  return {.document = document.id,
          .time = time,
          .amount = amount,
          .method = Method::offset,
          .reference = std::string(kWriteOff),
          .reason = reason};
}

}  // namespace

Result<WallTime> booking_time(const Document& document, WallTime date, WallTime now) {
  if (date == WallTime{}) return now;
  // Clients send noon for a day, so today's date can be up to 12 hours ahead.
  if (date > now + std::chrono::hours(12))
    return fail("payment_date_invalid"_code, "the date is in the future; record the payment after it is made");
  if (date < document.issued + -sale::kMaxSpan)
    return fail("payment_date_invalid"_code,
                "the date is more than a year before " + document.number + " was issued; check the year");
  return std::min(date, now);
}

Result<Payment> write_off_for(const Statement& statement, const WriteOff& command, WallTime now) {
  const Document& document = statement.document;
  if (!is_plain_text(command.reason, 1, kMaxLabel))
    return fail("reason_required"_code,
                "a write-off needs a reason in plain text of at most " + std::to_string(kMaxLabel) + " bytes");
  const auto time = booking_time(document, command.date, now);
  if (!time) return fail(time.error().refusal, time.error().message);
  const Amount whole = command.undo ? -written_off_of(statement) : balance_of(statement);
  if (whole == 0)
    return fail("nothing_to_write_off"_code,
                document.number + (command.undo ? " has no write-off to undo" : " has no balance to write off"));
  const Amount most = std::abs(whole);
  const std::string printed = format({most, document.currency});
  if (command.amount < 0 || command.amount > most)
    return fail("amount_invalid"_code, "the amount must be between 0 and " + printed);
  if (command.amount == 0 && most > kSmallBalance && !command.undo)
    return fail("write_off_needs_amount"_code,
                "the balance of " + printed + " is not small. To write it off anyway, specify the amount");
  const Amount amount = command.amount == 0 ? most : command.amount;
  if (statement.payments.size() >= kMaxPayments && (command.undo || amount != most))
    return fail("too_many_payments"_code,
                document.number + " has reached its limit of payments; you can only write off its whole balance");
  return write_off_entry(document, whole < 0 ? -amount : amount, command.reason, *time);
}

std::optional<Payment> write_off_reversal(const Statement& statement, WallTime now) {
  const Amount written_off = written_off_of(statement);
  const Amount amount =
      std::clamp(balance_of(statement), std::min<Amount>(-written_off, 0), std::max<Amount>(-written_off, 0));
  if (amount == 0) return {};
  return write_off_entry(statement.document, amount, "reversed after the balance changed", now);
}

}  // namespace gavel::ledger
