#include "node/accounts/approvals.hpp"

#include "common/wire/family.hpp"
#include "common/wire/shop/account.hpp"
#include "common/wire/shop/approvals.hpp"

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
  static_assert(std::variant_size_v<customers::ApprovalQuestion> == 1,
                "handle the new request, then update this count");
  const wire::Decoded<customers::ApprovalQuestion> asked(question);
  if (!asked) return {};
  customers::AccountsWithoutRole page;
  std::size_t scanned = 0;
  page_.each(
      [&](const SQLite::Statement& row) {
        if (row.getColumn(0).getInt() == 0) page.names.push_back(row.getColumn(1).getString());
        if (++scanned == kScannedPerPage) page.next = row.getColumn(2).getString();
      },
      std::get<customers::AskAccountsWithoutRole>(*asked).after, kScannedPerPage);
  return wire::encode_as<customers::ApprovalAnswer>(page);
}

}  // namespace gavel::shop
