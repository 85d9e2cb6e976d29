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
GAVEL_REQUEST(ledger::KeepBankLines, ledger::BankLinesKept, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("keep_bank_lines"), kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::ReconcileBankLine, ledger::Done, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, log_as("book_bank_line", std::to_string(request.line)), secret_except("line"), kNoRoute);
GAVEL_REQUEST(ledger::DismissBankLines, ledger::Done, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject,
              log_as("dismiss_bank_lines", request.lines.size() == 1 ? std::to_string(request.lines[0]) : ""),
              kAllSecret, kNoRoute);
GAVEL_REQUEST(ledger::ReopenBankLine, ledger::Done, Group::ledger, needs(Role::house, "keeping the books"), kNoSubject,
              log_as("reopen_bank_line", std::to_string(request.line)), secret_except("line"),
              post("/api/ledger/bank/lines/reopen",
                   "Reopen a debit that is dismissed, or whose bookings are reversed"));
GAVEL_REQUEST(ledger::MarkAdvance, ledger::Done, Group::ledger, needs(Role::house, "keeping the books"), kNoSubject,
              log_as("mark_advance", std::to_string(request.line)), secret_except("line"), kNoRoute);
GAVEL_REQUEST(ledger::AskStatementLines, ledger::StatementLines, Group::ledger, needs(Role::house, "keeping the books"),
              kNoSubject, kNotLogged, secret_except("after only_open only_unexplained"), kNoRoute);
GAVEL_REQUEST(ledger::AskDebitedLots, ledger::DebitedLots, Group::ledger, needs(Role::cashier, "the cashier's desk"),
              kNoSubject, kNotLogged, secret_except("sale"),
              get("/api/ledger/debited-lots", "List a sale's lots whose payment an open debit may take back"));

}  // namespace gavel::requests
