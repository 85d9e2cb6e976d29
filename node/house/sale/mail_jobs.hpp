// The outbox jobs that pass a sale's notices, and the lots that close soon, to the mail queue.
#pragma once

#include "common/wire/sale/messages.hpp"
#include "node/outbox/job.hpp"

namespace gavel::sale {

class SaleBook;
class SaleService;

/// Watchers are notified this long before a lot closes, or after three quarters of its time if that is later.
inline constexpr Duration kClosingSoon = std::chrono::hours(1);

/// The sources refer to `sale`. They list nothing in a cluster whose people group is not open.
outbox::Sources with_mail_sources(const SaleService& sale, outbox::Sources sources);

Mine mail_lots(const SaleBook& book, const AskMailLots& ask);

}  // namespace gavel::sale
