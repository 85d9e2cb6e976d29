// Finds the cluster that `make up` has started in a source checkout. It has a random name and beacon port.
#pragma once

#include <string_view>

#include "client/print/settings.hpp"

namespace gavel::cli {

/// Points default settings at the running cluster of the checkout around the working directory, and reports that on
/// stderr. Does nothing if the default cluster responds. Call it before you read saved logins and keys, because they
/// are stored by cluster name.
void fall_back_to_checkout_cluster(Settings& settings, std::string_view program);

}  // namespace gavel::cli
