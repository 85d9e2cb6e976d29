#include "common/wire/ledger/handover.hpp"

GAVEL_CODECS(, gavel::handover::Command);
GAVEL_CODECS(, gavel::handover::Reply);
GAVEL_CODECS(, gavel::handover::Question);
GAVEL_CODECS(, gavel::handover::Answer);
