#include "node/house/ledger/reservations.hpp"

#include "common/house/sale/mistakes.hpp"
#include "node/house/ledger/customers.hpp"

namespace gavel::ledger {

Reservations::Reservations(SQLite::Database& database, shop::RowSum& sum, const DocumentTable& documents)
    : documents_(documents), rows_(database, sum), any_(database, "LIMIT 1"), of_run_(database, "WHERE run = ?") {}

void Reservations::release(std::uint64_t run) {
  for (const Row& row : of_run_.all(run)) rows_.remove(row);
}

std::optional<Reservations::Row> Reservations::covering(const DocumentRow& settlement) const {
  if (const auto own = rows_.find(settlement.id)) return own;
  for (const DocumentRow& other : documents_of_customer(documents_, customer_of(documents_, settlement)))
    if (const auto row = other.sale == settlement.sale ? rows_.find(other.id) : std::nullopt) return row;
  return {};
}

Result<void> Reservations::check_unreserved(const Document& document) const {
  if (document.kind != DocumentKind::settlement || !any_.first() || sale::broken(sale::Mistake::ignores_reservations))
    return {};
  const auto row = covering(documents_.row(document.id).value_or(DocumentRow{}));
  if (!row) return {};
  return fail("settlement_reserved"_code, "settlement " + document.number + " is reserved for payout run " +
                                              std::to_string(row->run) + ". Confirm or cancel that run first");
}

}  // namespace gavel::ledger
