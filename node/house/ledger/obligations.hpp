// What keeps a person's details from being deleted: money that is still owed, and documents that are still to be
// issued.
#pragma once

#include <string>

#include "node/house/ledger/store.hpp"

namespace gavel::ledger {

/// Such as "the payment of invoice winter-0004". Empty if there is none.
std::string first_obligation(const Store& store, const CheckUnpaid& check, Level level);

}  // namespace gavel::ledger
