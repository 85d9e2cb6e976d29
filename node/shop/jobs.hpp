// The outbox jobs of the shop, which the leader of the products group delivers: the steps of each purchase (see
// purchasing.hpp), feedback that the products have not counted yet, and an order for the winner of each auction.
#pragma once

#include <string_view>

#include "common/wire/shop/account.hpp"
#include "node/outbox/job.hpp"

namespace gavel::shop {

/// Computes the form under which the customers group finds a name. It needs ICU, which the services do not link.
using LikenessOf = Likeness (*)(std::string_view name);

outbox::Sources job_sources(LikenessOf likeness_of);

}  // namespace gavel::shop
