#include "common/wire/ledger/office.hpp"

GAVEL_CODECS(, gavel::ledger::OfficeCommand);
GAVEL_CODECS(, gavel::ledger::OfficeReply);
GAVEL_CODECS(, gavel::ledger::OfficeQuestion);
GAVEL_CODECS(, gavel::ledger::OfficeAnswer);
