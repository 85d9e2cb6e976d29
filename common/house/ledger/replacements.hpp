// Recognizes the document that takes the place of a credited one.
#pragma once

#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

/// Whether `later`, which may be a draft, states an item of `earlier` for the same recipient.
bool replaces(const Document& later, const Document& earlier);

}  // namespace gavel::ledger
