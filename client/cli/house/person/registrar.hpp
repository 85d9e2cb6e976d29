// Registers people for a sale.
#pragma once

#include <string>

#include "client/cli/house/sale/command.hpp"
#include "client/house/staff/registrar.hpp"

namespace gavel::cli {

/// Reads "17", "person:17" or the name of an account.
people::PersonRef person_named(const std::string& typed);
/// Reads --paddle. Returns 0 if it was not given.
sale::Paddle typed_paddle(const TypedWords& typed);

inline staff::Registrar registrar_for(Context& context, OpenedSale& opened) {
  return need(staff::Registrar::open(context.cluster(), opened.sale));
}

/// After a merge or a link, gives the person's paddle in each open sale their present ID and account.
void update_paddles(Context& context, const people::Person& person);

}  // namespace gavel::cli
