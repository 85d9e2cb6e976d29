#include "node/house/people/parts.hpp"

#include <utility>

#include "node/house/people/bank_accounts.hpp"
#include "node/house/people/invitations.hpp"
#include "node/house/people/link_changes.hpp"
#include "node/house/people/links.hpp"
#include "node/house/people/mail_queue.hpp"
#include "node/house/people/record_changes.hpp"

namespace gavel::people {

std::vector<std::unique_ptr<Part>> make_parts(SQLite::Database& database, shop::RowSum& sum, Records& records) {
  auto queue = std::make_unique<mail::Queue>(database, sum, records);
  auto links = std::make_unique<Links>(database, sum, records, *queue);
  auto banks = bank_accounts(database, sum, records, *queue);
  auto invitations = guest_invitations(database, sum, records, *queue, *links);
  std::vector<std::unique_ptr<Part>> parts;
  parts.push_back(std::move(queue));
  parts.push_back(std::move(links));
  parts.push_back(std::move(invitations));
  parts.push_back(link_change_log(database, sum, records));
  parts.push_back(std::move(banks));
  parts.push_back(record_change_log(database, sum, records));
  return parts;
}

}  // namespace gavel::people
