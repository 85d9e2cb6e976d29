#include "node/accounts/approvals.hpp"

#include "common/wire/family.hpp"
#include "common/wire/shop/account.hpp"
#include "common/wire/shop/approvals.hpp"
#include "common/wire/visit.hpp"

namespace gavel::shop {

// An account without a role may have no profile, so no index can select it.
static_assert(static_cast<int>(AccountRole::usual) == 0);
ApprovalList::ApprovalList(const SQLite::Database& database)
    : page_(database,
            "SELECT ifnull(role, 0), name, folded_name FROM accounts LEFT JOIN profiles ON account = name "
            "WHERE folded_name > ? ORDER BY folded_name LIMIT ?") {}

std::optional<Bytes> ApprovalList::query(BytesView question) const {
  constexpr std::size_t kScannedPerPage = 1'000;
  if (!wire::claims_to_be<customers::ApprovalQuestion>(question)) return {};
  const wire::Decoded<customers::ApprovalQuestion> asked(question);
  if (!asked) return {};
  return wire::visit<Bytes>(*asked, [&](const customers::AskAccountsWithoutRole& ask) {
    customers::AccountsWithoutRole page;
    std::size_t scanned = 0;
    page_.each(
        [&](const SQLite::Statement& row) {
          if (row.getColumn(0).getInt() == 0) page.names.push_back(row.getColumn(1).getString());
          if (++scanned == kScannedPerPage) page.next = row.getColumn(2).getString();
        },
        ask.after, kScannedPerPage);
    return wire::encode_as<customers::ApprovalAnswer>(page);
  });
}

}  // namespace gavel::shop
