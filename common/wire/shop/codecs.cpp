#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/products.hpp"

GAVEL_SERVICE_CODECS(, products);
GAVEL_CODECS(, gavel::customers::Command);
GAVEL_CODECS(, gavel::customers::Reply);
GAVEL_CODECS(, gavel::customers::Question);
GAVEL_CODECS(, gavel::customers::Answer);
