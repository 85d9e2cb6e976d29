// The requests about bank statements. declare.hpp explains the columns.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/ledger/bank.hpp"

namespace gavel::requests {

GAVEL_REQUEST(ledger::BookBankLines, ledger::BankLinesBooked, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("import_bank_statement"), kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::AskBankLines, ledger::KnownBankLines, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, secret_except("after"), kNoRoute);

}  // namespace gavel::requests
