#include "node/access/house/clerk_limits.hpp"

#include <algorithm>
#include <array>

#include "common/wire/family.hpp"
#include "common/wire/ledger/bank.hpp"
#include "common/wire/ledger/dated_payments.hpp"
#include "common/wire/ledger/files.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/people/record_changes.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/shop/approvals.hpp"
#include "common/wire/shop/customers.hpp"

namespace gavel::access {
namespace {

// A cashier may take money, but may not reduce a debt or pay anything out. Each function returns what a cashier can
// only do, or null if the request stays within that.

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

/// Only the ledger knows the line, so it applies the limit when it sees `by_clerk`.
const char* cashiers_limit(const ledger::RemoveExtra& /*remove*/) { return nullptr; }

const char* cashiers_limit(const ledger::MarkLots& mark) {
  return mark.allow_unpaid || mark.force ? "hand over lots that are paid for and not on hold" : nullptr;
}

const char* cashiers_limit(const sale::IssueInvoices& issue) {
  return issue.bidder.empty() || issue.reissue ? "invoice one buyer at a time, and cannot reissue invoices" : nullptr;
}

template <class Message, class Family>
std::string limit_cashier(Bytes& body) {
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

std::string mark_clerks_results(Bytes& body) {
  const wire::Decoded<sale::Command> command(body);
  auto* results = command.get_if<sale::EnterResults>();
  if (results == nullptr) return "malformed message";
  results->by_clerk = true;
  body = wire::encode_as<sale::Command>(*results);
  return {};
}

std::string limit_intervention(Bytes& body) {
  const wire::Decoded<sale::Command> command(body);
  const auto* intervention = command.get_if<sale::Intervene>();
  if (intervention == nullptr || intervention->action <= sale::Action::resume) return {};
  return "a clerk can only pause and resume lots. Ask an admin to end, withdraw, reopen or offer a lot";
}

/// A clerk may add an e-mail address, but not change one.
std::string protect_email_addresses(Bytes& body) {
  const wire::Decoded<people::Command> command(body);
  auto* put = command.get_if<people::PutPeople>();
  if (put == nullptr) return "malformed message";
  put->keeps_emails = true;
  body = wire::encode_as<people::Command>(*put);
  return {};
}

std::string limit_to_own_payments(Bytes& body, const std::string& account) {
  const wire::Decoded<ledger::DatedPaymentsQuestion> question(body);
  auto* ask = question.get_if<ledger::AskDatedPayments>();
  if (ask == nullptr || account.empty()) return "malformed message";
  ask->cashier = account;
  body = wire::encode_as<ledger::DatedPaymentsQuestion>(*ask);
  return {};
}

struct ClerkLimit {
  std::uint64_t kind = 0;
  std::string (*check)(Bytes& body) = nullptr;  ///< Null if the role alone decides.
};

template <class Message, class Family>
constexpr ClerkLimit kCashierLimit{Message::kKind, limit_cashier<Message, Family>};
template <class Message>
constexpr ClerkLimit kNoLimit{Message::kKind};

constexpr std::array kClerkLimits{
    // Role::clerk
    ClerkLimit{sale::EnterResults::kKind, mark_clerks_results},
    ClerkLimit{sale::Intervene::kKind, limit_intervention},
    kNoLimit<sale::Register>,
    kNoLimit<sale::RegisterBidders>,
    kNoLimit<sale::Desk>,
    kNoLimit<sale::KnockDown>,
    kNoLimit<sale::AskBidders>,
    kNoLimit<sale::AskCatalogue>,
    kNoLimit<sale::AskBook>,
    kNoLimit<sale::AskBookPage>,
    kNoLimit<sale::AskDesk>,
    kNoLimit<ledger::AddPledge>,
    kNoLimit<ledger::RemovePledge>,
    kNoLimit<ledger::AskPledges>,
    // Role::cashier
    kCashierLimit<sale::IssueInvoices, sale::Command>,
    kCashierLimit<ledger::RecordPayment, ledger::Command>,
    kCashierLimit<ledger::RecordTransfer, ledger::TransferCommand>,
    kCashierLimit<ledger::AddExtra, ledger::OfficeCommand>,
    kCashierLimit<ledger::RemoveExtra, ledger::OfficeCommand>,
    kCashierLimit<ledger::MarkLots, ledger::OfficeCommand>,
    kNoLimit<sale::PassResults>,
    kNoLimit<filing::SendReceipt>,
    kNoLimit<ledger::AskBuyerAccount>,
    kNoLimit<ledger::AskBuyerSales>,
    kNoLimit<ledger::AskDebitedLots>,
    kNoLimit<ledger::AskDatedPayments>,  // See limit_clerk().
    // Role::staff
    ClerkLimit{people::PutPeople::kKind, protect_email_addresses},
    kNoLimit<people::ApprovePerson>,
    kNoLimit<people::AskPeople>,
    kNoLimit<people::AskListedPeople>,
    kNoLimit<people::AskChangedPeople>,
    kNoLimit<customers::AskAccounts>,
    kNoLimit<customers::AskAccountsWithoutRole>,
};

}  // namespace

bool lacks_clerk_limit(const requests::Row& row) {
  using enum requests::Role;
  const requests::Role role = row.permission.role;
  return (role == clerk || role == cashier || role == staff) &&
         std::ranges::count(kClerkLimits, row.kind, &ClerkLimit::kind) == 0;
}

std::string limit_clerk(const requests::Row& row, Bytes& body, const std::string& account) {
  if (row.kind == ledger::AskDatedPayments::kKind) return limit_to_own_payments(body, account);
  for (const ClerkLimit& limit : kClerkLimits)
    if (limit.kind == row.kind) return limit.check != nullptr ? limit.check(body) : std::string();
  return lacks_clerk_limit(row) ? std::string(row.permission.deed) + " needs an admin account" : std::string();
}

}  // namespace gavel::access
