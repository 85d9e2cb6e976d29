#include "common/wire/ledger/bank.hpp"

GAVEL_CODECS(, gavel::ledger::BankCommand);
GAVEL_CODECS(, gavel::ledger::BankReply);
GAVEL_CODECS(, gavel::ledger::BankQuestion);
GAVEL_CODECS(, gavel::ledger::BankAnswer);
