#include "node/access/cashier.hpp"

#include "common/wire/family.hpp"
#include "common/wire/ledger/bank.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/ledger/payouts.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::access {
namespace {

const char* cashiers_limit(const sale::IssueInvoices& issue) {
  return issue.bidder.empty() || issue.reissue ? "invoice one buyer at a time, and cannot reissue invoices" : nullptr;
}

const char* cashiers_limit(const ledger::RecordPayment& payment) {
  const bool is_plain = !payment.refund && !payment.allow_excess && !payment.force && payment.date == WallTime{};
  return is_plain ? nullptr : "record today's payments up to the balance, and cannot record refunds";
}

const char* cashiers_limit(const ledger::RecordTransfer& transfer) {
  return transfer.date == WallTime{} ? nullptr : "record today's payments";
}

const char* cashiers_limit(const ledger::AddExtra& add) {
  return ledger::is_cashiers_line(add.extra) ? nullptr : "add a donation or shipping for a buyer";
}

const char* cashiers_limit(const ledger::RemoveExtra& /*remove*/) { return nullptr; }

const char* cashiers_limit(const ledger::MarkLots& mark) {
  return mark.allow_unpaid || mark.force ? "hand over lots that are paid for and not on hold" : nullptr;
}

template <class Message, class Family>
std::string limit_cashiers(Bytes& body) {
  const wire::Decoded<Family> command(body);
  auto* message = command.template get_if<Message>();
  if (message == nullptr) return "malformed message";
  if (const char* limit = cashiers_limit(*message))
    return "a cashier can only " + std::string(limit) + ". Ask an admin";
  if constexpr (requires { message->by_clerk; }) {
    message->by_clerk = true;
    body = wire::encode_as<Family>(*message);
  }
  return {};
}

template <class Message, class Family>
void name_cashier_in(Bytes& body, const std::string& account) {
  const wire::Decoded<Family> command(body);
  auto* message = command.template get_if<Message>();
  if (message == nullptr || message->recorded_by == account) return;
  message->recorded_by = account;
  body = wire::encode_as<Family>(*message);
}

}  // namespace

void name_cashier(Bytes& message, const std::string& account) {
  switch (wire::claimed_kind(message).value_or(0)) {
    case ledger::RecordPayment::kKind:
      return name_cashier_in<ledger::RecordPayment, ledger::Command>(message, account);
    case ledger::BookBankLines::kKind:
      return name_cashier_in<ledger::BookBankLines, ledger::BankCommand>(message, account);
    case payouts::ConfirmPayoutRun::kKind:
      return name_cashier_in<payouts::ConfirmPayoutRun, payouts::Command>(message, account);
    case payouts::ReturnPayout::kKind:
      return name_cashier_in<payouts::ReturnPayout, payouts::Command>(message, account);
    case ledger::RecordTransfer::kKind:
      return name_cashier_in<ledger::RecordTransfer, ledger::TransferCommand>(message, account);
    case ledger::ReverseTransfer::kKind:
      return name_cashier_in<ledger::ReverseTransfer, ledger::TransferCommand>(message, account);
    default:
      return;
  }
}

std::string limit_cashier(Bytes& message) {
  switch (wire::claimed_kind(message).value_or(0)) {
    case sale::IssueInvoices::kKind:
      return limit_cashiers<sale::IssueInvoices, sale::Command>(message);
    case ledger::RecordPayment::kKind:
      return limit_cashiers<ledger::RecordPayment, ledger::Command>(message);
    case ledger::RecordTransfer::kKind:
      return limit_cashiers<ledger::RecordTransfer, ledger::TransferCommand>(message);
    case ledger::AddExtra::kKind:
      return limit_cashiers<ledger::AddExtra, ledger::OfficeCommand>(message);
    case ledger::RemoveExtra::kKind:
      return limit_cashiers<ledger::RemoveExtra, ledger::OfficeCommand>(message);
    case ledger::MarkLots::kKind:
      return limit_cashiers<ledger::MarkLots, ledger::OfficeCommand>(message);
    default:
      return {};
  }
}

}  // namespace gavel::access
