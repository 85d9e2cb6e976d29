// The requests about bank statements. declare.hpp explains the columns.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/ledger/bank.hpp"

namespace gavel::requests {

GAVEL_REQUEST(ledger::BookBankLines, ledger::BankLinesBooked, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("import_bank_statement"), kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::AskBankLines, ledger::KnownBankLines, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, secret_except("after"), kNoRoute);
GAVEL_REQUEST(ledger::StoreBankLayout, ledger::Done, Group::ledger, needs(Role::house, "keeping the books"), kNoSubject,
              log_as("store_bank_layout", std::to_string(request.layout.id)), kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::ForgetBankLayout, ledger::Done, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("forget_bank_layout", std::to_string(request.id)), secret_except("id"),
              post("/api/ledger/bank/layouts/forget", "Forget how a bank's files are read"));
GAVEL_REQUEST(ledger::AskBankLayouts, ledger::StoredBankLayouts, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, secret_except("after"),
              get("/api/ledger/bank/layouts", "List how each bank's files are read"));

}  // namespace gavel::requests
