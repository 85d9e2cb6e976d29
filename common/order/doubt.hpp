// What an operator is told of a node whose data are in doubt (admission.hpp), and what can be done about it.
#pragma once

#include <functional>
#include <string>

#include "common/order/admission.hpp"

namespace gavel::order {

/// Goes on from the node's name: "takes no part, as ...". Empty: nobody objects, and no old copy is in its way.
std::string words_of_doubt(const Admission& admission, TimePoint now, const std::function<std::string(Uid)>& name_of);

}  // namespace gavel::order
