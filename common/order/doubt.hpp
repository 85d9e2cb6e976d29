// Explains to an operator why a node's data may be stale (admission.hpp), and how to resolve it.
#pragma once

#include <functional>
#include <string>

#include "common/order/admission.hpp"

namespace gavel::order {

/// Returns the text that follows the node's name, such as "takes no part, as ...". It is empty if no peer objects to
/// the node's data, and no peer with older data makes the node wait.
std::string words_of_doubt(const Admission& admission, TimePoint now, const std::function<std::string(Uid)>& name_of);

}  // namespace gavel::order
