#include "common/wire/sale/messages.hpp"

GAVEL_SERVICE_CODECS(, sale);
