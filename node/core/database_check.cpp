#include "node/core/database_check.hpp"

#include "common/base/print.hpp"
#include "common/order/applier.hpp"
#include "node/accounts/customers.hpp"
#include "node/host/database_machine.hpp"
#include "node/house/ledger/ledger_service.hpp"
#include "node/house/people/people_service.hpp"
#include "node/shop/products.hpp"

namespace gavel::host {

Result<void> check_database(const wire::SnapshotRecord& snapshot, const std::string& path) {
  database::RowCheck rows;
  if (snapshot.service == static_cast<std::uint16_t>(ServiceKind::ledger)) rows = rows_match<ledger::LedgerService>;
  if (snapshot.service == static_cast<std::uint16_t>(ServiceKind::products)) rows = rows_match<ProductsService>;
  if (snapshot.service == static_cast<std::uint16_t>(ServiceKind::customers)) rows = rows_match<CustomersService>;
  if (snapshot.service == static_cast<std::uint16_t>(ServiceKind::people)) rows = rows_match<people::PeopleService>;
  if (!rows) return fail(ErrorCode::corrupt, "its group runs a service that has no database");
  const auto state = wire::decode<order::AppliedState>(*snapshot.state.joined());
  const auto expected = state ? wire::decode<database::Place>(*state->machine.joined()) : fail("");
  if (!expected) return fail(ErrorCode::corrupt, "its snapshot cannot be read");
  const auto reached = database::verify_file(path, rows);
  if (!reached) return tl::unexpected<Error>(reached.error());
  if (*reached == *expected) return {};
  return fail(ErrorCode::corrupt,
              "it does not match its snapshot, which is of the state at log index " + print(expected->slot));
}

}  // namespace gavel::host
