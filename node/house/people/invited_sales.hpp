// The sales to which each guest is invited, and the sale that each link leads to. Both tables are empty below feature
// level 6, where a guest has an invitation to only one sale.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/wire/people/links.hpp"
#include "common/wire/people/person.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::people {

struct InvitedSaleRow {
  static constexpr std::string_view kTable = "invited_sales";
  static constexpr std::size_t kKeys = 2;
  static constexpr std::size_t kFixed = 2;
  PersonId person = 0;
  std::string sale = {};
  SignInAddress address = {};
  WallTime until = {};
  GAVEL_FIELDS(person, sale, address, until);
};

struct LinkSaleRow {
  static constexpr std::string_view kTable = "invitation_link_sales";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 2;
  LinkToken hash = {};
  std::string sale = {};
  bool resent = false;  ///< A visitor caused the link, and not staff.
  GAVEL_FIELDS(hash, sale, resent);
};

class InvitedSales {
 public:
  InvitedSales(SQLite::Database& database, shop::RowSum& sum)
      : sales_(database, sum,
               "CREATE INDEX IF NOT EXISTS invited_sales_by_address ON invited_sales (address);"
               "CREATE INDEX IF NOT EXISTS invited_sales_by_end ON invited_sales (until);"),
        links_(database, sum),
        first_(database, "ORDER BY until, person, sale LIMIT ?"),
        of_person_(database, "WHERE person = ? ORDER BY sale"),
        latest_at_(database, "WHERE address = ? ORDER BY until DESC, person, sale LIMIT 1") {}

  std::optional<InvitedSaleRow> find(PersonId person, const std::string& sale) const {
    return sales_.find(person, sale);
  }
  std::vector<InvitedSaleRow> of_person(PersonId person) const { return of_person_.all(person); }
  std::optional<InvitedSaleRow> latest_at(const SignInAddress& address) const { return latest_at_.first(address); }
  std::optional<InvitedSaleRow> first_to_end() const { return first_.first(1); }
  std::optional<LinkSaleRow> of_link(const LinkToken& hash) const { return links_.find(hash); }

  void put(const InvitedSaleRow& row) {
    if (const auto before = find(row.person, row.sale)) sales_.remove(*before);
    sales_.insert(row);
  }
  void add_link(const LinkSaleRow& row) { links_.insert_if_new(row); }

  void remove_person(PersonId person) {
    for (const InvitedSaleRow& row : of_person_.all(person)) sales_.remove(row);
  }
  void remove_link(const LinkToken& hash) {
    if (const auto row = links_.find(hash)) links_.remove(*row);
  }
  /// Returns the rows that it has removed.
  std::vector<InvitedSaleRow> remove_expired(WallTime now, std::size_t limit) {
    std::vector<InvitedSaleRow> expired = first_.all(limit);
    std::erase_if(expired, [now](const InvitedSaleRow& row) { return row.until > now; });
    for (const InvitedSaleRow& row : expired) sales_.remove(row);
    return expired;
  }

  std::uint64_t count() const { return sales_.count() + links_.count(); }

 private:
  shop::Table<InvitedSaleRow> sales_;
  shop::Table<LinkSaleRow> links_;
  shop::Selection<InvitedSaleRow> first_;
  shop::Selection<InvitedSaleRow> of_person_;
  shop::Selection<InvitedSaleRow> latest_at_;
};

}  // namespace gavel::people
