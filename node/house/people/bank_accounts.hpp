// Keeps consignors' bank accounts. Each change queues an e-mail in the same transaction, so none goes unreported.
#pragma once

#include <memory>

#include "node/house/people/mail_queue.hpp"

namespace gavel::people {

std::unique_ptr<Part> bank_accounts(SQLite::Database& database, shop::RowSum& sum, const Records& records,
                                    mail::Queue& queue);

}  // namespace gavel::people
