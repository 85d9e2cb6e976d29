#include "common/wire/people/mail.hpp"

GAVEL_CODECS(, gavel::mail::Command);
GAVEL_CODECS(, gavel::mail::Reply);
GAVEL_CODECS(, gavel::mail::Question);
GAVEL_CODECS(, gavel::mail::Answer);
