// What a clerk or a cashier may do with each request that their role allows. An admin has no such limits.
#pragma once

#include <string>

#include "common/base/bytes.hpp"
#include "common/requests/row.hpp"

namespace gavel::access {

/// Whether the row's role admits clerks or cashiers, but clerk_limits.cpp does not list it. A test forbids that.
bool lacks_clerk_limit(const requests::Row& row);

/// Returns why a clerk's or a cashier's request needs an admin, or an empty string. It may mark `body` as a clerk's.
std::string limit_clerk(const requests::Row& row, Bytes& body, const std::string& account);

}  // namespace gavel::access
