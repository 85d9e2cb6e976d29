// The requests about a customer's money across documents and sales. declare.hpp explains the columns.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/ledger/transfers.hpp"

namespace gavel::requests {

GAVEL_REQUEST(ledger::RecordTransfer, ledger::TransferBooked, Group::ledger, needs(Role::cashier, "keeping the books"),
              kNoSubject, log_as("record_payment", request.parts.empty() ? "" : request.parts.front().document),
              secret_except("method"), post("/api/ledger/transfers", "Record one payment for several invoices"));
GAVEL_REQUEST(ledger::ReverseTransfer, ledger::TransferBooked, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("reverse_payment", request.document), secret_except("document"),
              post("/api/ledger/reversals", "Reverse a whole payment, refund or payout"));
GAVEL_REQUEST(ledger::OffsetBalances, ledger::TransferBooked, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("offset_balances", request.document), secret_except("document"),
              post("/api/ledger/offsets", "Offset a customer's open documents against each other"));
GAVEL_REQUEST(ledger::PayOwnInvoice, ledger::Done, Group::ledger, needs(Role::guest, "using an account"),
              kSubject<&ledger::PayOwnInvoice::account>, kNotLogged, secret_except("document"),
              post("/api/ledger/pay", "Pay your invoice through the payment service, also in an archived sale"));
GAVEL_REQUEST(ledger::RecordAdvance, ledger::Done, Group::ledger, needs(Role::house, "keeping the books"), kNoSubject,
              log_as("record_advance", person_name(request.person)), secret_except("method"),
              post("/api/ledger/advances", "Record an advance to a consignor"));
GAVEL_REQUEST(ledger::RemoveAdvance, ledger::Done, Group::ledger, needs(Role::house, "keeping the books"), kNoSubject,
              log_as("remove_advance", std::to_string(request.id)), secret_except("id"),
              post("/api/ledger/advances/remove", "Remove an advance that is not deducted yet"));
GAVEL_REQUEST(ledger::SendDeferredMail, ledger::Done, Group::ledger, kInternal, kNoSubject, kNotLogged, kAllSecret,
              kNoRoute);

GAVEL_REQUEST(ledger::AskBalance, ledger::CustomerBalance, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, secret_except("document after"),
              get("/api/ledger/balance", "List a customer's open documents in all sales"));
GAVEL_REQUEST(ledger::AskAdvances, ledger::Advances, Group::ledger, needs(Role::house, "keeping the books"), kNoSubject,
              kNotLogged, kAllSecret, get("/api/ledger/advances", "List the advances that are not deducted yet"));
GAVEL_REQUEST(ledger::AskTransfers, ledger::TransferredPayments, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, secret_except("after"), kNoRoute);
GAVEL_REQUEST(ledger::AskBuyerSales, ledger::BuyerSales, Group::ledger, needs(Role::cashier, "the cashier's desk"),
              kNoSubject, kNotLogged, secret_except("sale"), kNoRoute);

}  // namespace gavel::requests
