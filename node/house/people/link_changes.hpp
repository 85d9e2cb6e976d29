// Records which people were merged, linked or unlinked, and carries that to the ledger and to every open sale. Each
// receiver stores how far it has got, so one that was restored from a backup receives the missing changes again.
#pragma once

#include <memory>

#include "node/house/people/records.hpp"
#include "node/outbox/job.hpp"

namespace gavel::people {

std::unique_ptr<Part> link_change_log(SQLite::Database& database, shop::RowSum& sum, const Records& records);
std::unique_ptr<outbox::Source> link_change_jobs();

}  // namespace gavel::people
