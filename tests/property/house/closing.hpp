// Closed periods: the dates that staff type, and the rule that a closed period's totals stay the same.
#pragma once

#include "tests/property/house/actions.hpp"

namespace gavel::house {

Actions closing_actions();
void check_closed_period(World& world);

/// Such as "2023-11-14".
std::string today_in(const World& world);
/// Sometimes sends a command with a recent date. If the ledger refuses that date, staff send it again without one.
Response with_typed_date(World& world, const std::function<Response(WallTime)>& send);

template <class Family, class Command>
Response send_dated(World& world, Command command) {
  return with_typed_date(world, [&](WallTime date) {
    command.date = date;
    return world.client.send<Family>(ServiceKind::ledger, command);
  });
}

}  // namespace gavel::house
