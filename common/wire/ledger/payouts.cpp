#include "common/wire/ledger/payouts.hpp"

GAVEL_CODECS(, gavel::payouts::Command);
GAVEL_CODECS(, gavel::payouts::Question);
GAVEL_CODECS(, gavel::payouts::Reply);
