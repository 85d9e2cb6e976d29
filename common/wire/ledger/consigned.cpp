#include "common/wire/ledger/consigned.hpp"

GAVEL_CODECS(, gavel::consigned::Command);
GAVEL_CODECS(, gavel::consigned::Question);
GAVEL_CODECS(, gavel::consigned::Answer);
GAVEL_CODECS(, gavel::consigned::ShopCommand);
GAVEL_CODECS(, gavel::consigned::ShopQuestion);
GAVEL_CODECS(, gavel::consigned::ShopAnswer);
