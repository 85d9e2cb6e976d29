#include "common/wire/ledger/files.hpp"

GAVEL_CODECS(, gavel::filing::Command);
GAVEL_CODECS(, gavel::filing::Reply);
GAVEL_CODECS(, gavel::filing::Question);
GAVEL_CODECS(, gavel::filing::Answer);
