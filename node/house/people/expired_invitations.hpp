// The invitations that have expired unused. Their guests can still request a link, which works for an hour.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/features.hpp"
#include "node/house/people/invited_sales.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::people {

/// How long an invitation is kept after it has expired.
inline constexpr Duration kExpiredInvitationRetention = std::chrono::hours(24 * 183);

struct ExpiredInvitationRow {
  static constexpr std::string_view kTable = "expired_invitations";
  static constexpr Level kTableLevel = level_of(Feature::lasting_invitations);
  static constexpr std::size_t kKeys = 2;
  static constexpr std::size_t kFixed = 2;
  PersonId person = 0;
  std::string sale = {};
  SignInAddress address = {};
  WallTime link_until = {};  ///< When the latest link stops working, or has stopped.
  WallTime kept_until = {};
  GAVEL_FIELDS(person, sale, address, link_until, kept_until);
};

class ExpiredInvitations {
 public:
  ExpiredInvitations(SQLite::Database& database, shop::RowSum& sum)
      : rows_(database, sum,
              "CREATE INDEX IF NOT EXISTS expired_invitations_by_address ON expired_invitations (address);"
              "CREATE INDEX IF NOT EXISTS expired_invitations_by_end ON expired_invitations (kept_until);"),
        first_(database, "ORDER BY kept_until, person, sale LIMIT ?"),
        of_person_(database, "WHERE person = ? ORDER BY kept_until DESC, sale"),
        latest_at_(database, "WHERE address = ? ORDER BY kept_until DESC, person, sale LIMIT 1") {}

  std::optional<ExpiredInvitationRow> find(PersonId person, const std::string& sale) const {
    return rows_.find(person, sale);
  }
  std::optional<ExpiredInvitationRow> latest_of(PersonId person) const { return of_person_.first(person); }
  std::optional<ExpiredInvitationRow> latest_at(const SignInAddress& address) const {
    return latest_at_.first(address);
  }
  std::optional<ExpiredInvitationRow> first_to_end() const { return first_.first(1); }

  /// Replaces an earlier invitation of this guest to the same sale.
  void keep(const InvitedSaleRow& invitation) {
    if (const auto before = find(invitation.person, invitation.sale)) rows_.remove(*before);
    rows_.insert({.person = invitation.person,
                  .sale = invitation.sale,
                  .address = invitation.address,
                  .link_until = invitation.until,
                  .kept_until = invitation.until + kExpiredInvitationRetention});
  }
  void record_link(const ExpiredInvitationRow& before, WallTime until) {
    ExpiredInvitationRow after = before;
    after.link_until = until;
    rows_.update(before, after);
  }

  void remove_person(PersonId person) {
    for (const ExpiredInvitationRow& row : of_person_.all(person)) rows_.remove(row);
  }
  void remove_ended(WallTime now, std::size_t limit) {
    for (const ExpiredInvitationRow& row : first_.all(limit))
      if (row.kept_until <= now) rows_.remove(row);
  }

  std::uint64_t count() const { return rows_.count(); }

 private:
  shop::Table<ExpiredInvitationRow> rows_;
  shop::Selection<ExpiredInvitationRow> first_;
  shop::Selection<ExpiredInvitationRow> of_person_;
  shop::Selection<ExpiredInvitationRow> latest_at_;
};

}  // namespace gavel::people
