// A hash table whose keys are bytes, and in which a BytesView can be looked up without a copy.
#pragma once

#include <functional>
#include <unordered_map>

#include "common/base/bytes.hpp"

namespace gavel {

struct TransparentBytesHash : std::hash<BytesView> {
  using is_transparent = void;
};

template <class Value>
using BytesMap = std::unordered_map<Bytes, Value, TransparentBytesHash, std::equal_to<>>;

}  // namespace gavel
