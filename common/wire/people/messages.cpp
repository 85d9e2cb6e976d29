#include "common/wire/people/messages.hpp"

GAVEL_CODECS(, gavel::people::Command);
GAVEL_CODECS(, gavel::people::Reply);
GAVEL_CODECS(, gavel::people::Question);
GAVEL_CODECS(, gavel::people::Answer);
