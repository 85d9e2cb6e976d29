#include "common/wire/ledger/transfers.hpp"

GAVEL_CODECS(, gavel::ledger::TransferCommand);
GAVEL_CODECS(, gavel::ledger::TransferReply);
GAVEL_CODECS(, gavel::ledger::TransferQuestion);
GAVEL_CODECS(, gavel::ledger::TransferAnswer);
