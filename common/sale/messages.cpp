#include "common/sale/messages.hpp"

GAVEL_SERVICE_CODECS(, sale);
