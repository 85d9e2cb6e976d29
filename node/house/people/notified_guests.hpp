// The sales about which each guest has had a message. It outlasts the invitation, so that a guest who has accepted one
// gets no notice about the same sale.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/features.hpp"
#include "common/wire/people/person.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::people {

struct NotifiedGuestRow {
  static constexpr std::string_view kTable = "notified_guests";
  static constexpr Level kTableLevel = level_of(Feature::returning_guests);
  static constexpr std::size_t kKeys = 2;
  static constexpr std::size_t kFixed = 2;
  PersonId person = 0;
  std::string sale = {};
  WallTime notified = {};
  GAVEL_FIELDS(person, sale, notified);
};

class NotifiedGuests {
 public:
  NotifiedGuests(SQLite::Database& database, shop::RowSum& sum)
      : rows_(database, sum), of_person_(database, "WHERE person = ? ORDER BY sale") {}

  bool contains(PersonId person, const std::string& sale) const { return rows_.find(person, sale).has_value(); }
  void add(WallTime now, PersonId person, const std::string& sale) {
    rows_.insert_if_new({.person = person, .sale = sale, .notified = now});
  }
  void forget(PersonId person) {
    for (const NotifiedGuestRow& row : of_person_.all(person)) rows_.remove(row);
  }
  void merge(PersonId duplicate, PersonId into) {
    for (const NotifiedGuestRow& row : of_person_.all(duplicate)) add(row.notified, into, row.sale);
    forget(duplicate);
  }

  std::uint64_t count() const { return rows_.count(); }

 private:
  shop::Table<NotifiedGuestRow> rows_;
  shop::Selection<NotifiedGuestRow> of_person_;
};

}  // namespace gavel::people
