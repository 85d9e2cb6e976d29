// Finds the codec of a message by its number, so that the caller does not compile that codec again.
#pragma once

#include <cstdint>

#include "common/wire/codec.hpp"
#include "common/wire/layout.hpp"

namespace gavel::requests {

// Both return null if no service has such a message.
const wire::FamilyTable* family_of(std::uint64_t kind);
const wire::Layout* layout_of(std::uint64_t kind);

}  // namespace gavel::requests
