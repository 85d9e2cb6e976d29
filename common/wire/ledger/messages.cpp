#include "common/wire/ledger/messages.hpp"

GAVEL_CODECS(, gavel::ledger::Command);
GAVEL_CODECS(, gavel::ledger::Reply);
GAVEL_CODECS(, gavel::ledger::Question);
GAVEL_CODECS(, gavel::ledger::Answer);
GAVEL_CODECS(, gavel::ledger::ShopQuestion);
GAVEL_CODECS(, gavel::ledger::ShopCommand);
