#include "node/access/house/ledger_rules.hpp"

#include <variant>

#include "common/house/sale/proof.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/bank.hpp"
#include "common/wire/ledger/files.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/payouts.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "common/wire/people/messages.hpp"
#include "node/access/house/people_rules.hpp"
#include "node/access/rules.hpp"

namespace gavel::access {
namespace {

template <class Message, class Family>
void name_cashier_in(Bytes& body, const std::string& account) {
  const wire::Decoded<Family> command(body);
  auto* message = command.template get_if<Message>();
  if (message == nullptr || message->recorded_by == account) return;
  message->recorded_by = account;
  body = wire::encode_as<Family>(*message);
}

template <class Family, class Message>
void hash_payment_token(Bytes& body) {
  auto message = wire::decode_any<Family>(body);
  if (!message) return;
  std::string& token = std::get<Message>(*message).token;
  token = sale::hash_of(token);
  body = wire::encode_any(*message);
}

Ruling check_ledger_request(const Request& request) {
  hash_link_secrets(request.body);
  if (request.kind != filing::PayByLink::kKind && request.kind != ledger::PayOwnInvoice::kKind) return {};
  return require_payment_service(request);
}

Ruling attribute_ledger_request(const Request& request) {
  const auto* log_in = request.log_in;
  if (is_own_person_message(request.kind))
    return forbid_if("sender_not_allowed"_code, attribute_to_account(request.kind, request.body, log_in));
  if (request.claimant != nullptr) {
    const wire::Decoded<ledger::TransferCommand> command(request.body);
    if (const auto* pay = command.get_if<ledger::PayOwnInvoice>())
      return pay->account.empty() || people::id_in(pay->account) != 0 ? refuse_name(request, pay->account)
                                                                      : check_name(request, pay->account);
  }
  if (log_in && request.kind == ledger::PayOwnInvoice::kKind) name_payer(request.body, log_in->account);
  name_cashier(request.body, log_in ? log_in->account : "");
  return {};
}

}  // namespace

const ServiceRules kLedgerRules{check_ledger_request, attribute_ledger_request};

void name_cashier(Bytes& message, const std::string& account) {
  switch (wire::claimed_kind(message).value_or(0)) {
    case ledger::RecordPayment::kKind:
      return name_cashier_in<ledger::RecordPayment, ledger::Command>(message, account);
    case ledger::BookBankLines::kKind:
      return name_cashier_in<ledger::BookBankLines, ledger::BankCommand>(message, account);
    case ledger::ReconcileBankLine::kKind:
      return name_cashier_in<ledger::ReconcileBankLine, ledger::BankCommand>(message, account);
    case payouts::ConfirmPayoutRun::kKind:
      return name_cashier_in<payouts::ConfirmPayoutRun, payouts::Command>(message, account);
    case payouts::ReturnPayout::kKind:
      return name_cashier_in<payouts::ReturnPayout, payouts::Command>(message, account);
    case ledger::RecordTransfer::kKind:
      return name_cashier_in<ledger::RecordTransfer, ledger::TransferCommand>(message, account);
    case ledger::ReverseTransfer::kKind:
      return name_cashier_in<ledger::ReverseTransfer, ledger::TransferCommand>(message, account);
    case ledger::RecordAdvance::kKind:
      return name_cashier_in<ledger::RecordAdvance, ledger::TransferCommand>(message, account);
    default:
      return;
  }
}

void name_payer(Bytes& body, const std::string& account) {
  const wire::Decoded<ledger::TransferCommand> command(body);
  if (const auto* pay = command.get_if<ledger::PayOwnInvoice>())
    body = wire::encode_as<ledger::TransferCommand>(ledger::PayOwnInvoice{account, pay->document, true});
}

void hash_link_secrets(Bytes& body) {
  const auto kind = wire::claimed_kind(body);
  if (kind == filing::PayByLink::kKind) hash_payment_token<filing::Command, filing::PayByLink>(body);
  if (kind == filing::AskLinkedInvoice::kKind) hash_payment_token<filing::Question, filing::AskLinkedInvoice>(body);
}

}  // namespace gavel::access
