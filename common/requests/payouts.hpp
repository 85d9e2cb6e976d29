// The requests for payout runs. declare.hpp explains the columns.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/ledger/payouts.hpp"

namespace gavel::requests {

GAVEL_REQUEST(payouts::SetHouseAccount, payouts::HouseAccountNow, Group::ledger,
              needs(Role::house, "keeping the books"), kNoSubject, log_as("change_house_account"), kAllSecret,
              kNoRoute);
GAVEL_REQUEST(payouts::CreatePayoutRun, payouts::PayoutRun, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("create_payout_run"), kAllSecret, kNoRoute);
GAVEL_REQUEST(payouts::ConfirmPayoutRun, payouts::PayoutRun, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("confirm_payout_run", std::to_string(request.run)), kAllSecret,
              post("/api/ledger/payout-runs/{run}/confirm", "Book the transfers of a payout run"));
GAVEL_REQUEST(payouts::CancelPayoutRun, payouts::PayoutRun, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("cancel_payout_run", std::to_string(request.run)), kAllSecret,
              post("/api/ledger/payout-runs/{run}/cancel", "Cancel a payout run that the bank has not paid"));
GAVEL_REQUEST(payouts::ReturnPayout, payouts::PayoutRun, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("return_payout", std::to_string(request.run) + "/" + std::to_string(request.transfer)),
              kAllSecret, post("/api/ledger/payout-runs/{run}/return", "Reverse a transfer that the bank returned"));
GAVEL_REQUEST(payouts::CheckRestore, payouts::RestoreStatus, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, request.checked ? log_as("check_payouts") : LogEntry(), kAllSecret,
              post("/api/ledger/restore-check", "Get or clear the warning about payouts after a restore"));
GAVEL_REQUEST(payouts::AskHouseAccount, payouts::HouseAccountNow, Group::ledger,
              needs(Role::house, "keeping the books"), kNoSubject, kNotLogged, kAllSecret,
              get("/api/ledger/house-account", "Get the house's bank account"));
GAVEL_REQUEST(payouts::AskDueSettlements, payouts::DueSettlements, Group::ledger,
              needs(Role::house, "keeping the books"), kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(payouts::AskPayoutRuns, payouts::PayoutRuns, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, kAllSecret, get("/api/ledger/payout-runs", "List the payout runs, newest first"));
GAVEL_REQUEST(payouts::AskPayoutRun, payouts::PayoutRun, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, kAllSecret,
              get("/api/ledger/payout-runs/{run}", "Get a payout run with its transfers"));

GAVEL_REQUEST(payouts::SetPayerAddress, payouts::PayerAddressNow, Group::ledger,
              needs(Role::house, "keeping the books"), kNoSubject, log_as("change_house_account"), kAllSecret,
              post("/api/ledger/payer-address", "Set the house's address for SEPA files"));
GAVEL_REQUEST(payouts::AskPayerAddress, payouts::PayerAddressNow, Group::ledger,
              needs(Role::house, "keeping the books"), kNoSubject, kNotLogged, kAllSecret,
              get("/api/ledger/payer-address", "Get the house's address for SEPA files"));
GAVEL_REQUEST(payouts::AskPayoutChecks, payouts::PayoutChecks, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(payouts::AskDisputedInvoices, payouts::DisputedInvoices, Group::ledger,
              needs(Role::house, "keeping the books"), kNoSubject, kNotLogged, kAllSecret,
              get("/api/ledger/disputed-invoices", "List the invoices whose money is disputed"));
GAVEL_REQUEST(payouts::AskConsignorStatements, payouts::ConsignorStatements, Group::ledger,
              needs(Role::house, "keeping the books"), kNoSubject, kNotLogged, secret_except("after"), kNoRoute);
GAVEL_REQUEST(people::AskBankAccounts, people::ListedBankAccounts, Group::people,
              needs(Role::managers, "reading a bank account"), kNoSubject, kNotLogged, kAllSecret, kNoRoute);

}  // namespace gavel::requests
