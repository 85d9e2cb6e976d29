// Resolves the members' host names at the start, and follows them afterwards.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "common/bus/resolver.hpp"
#include "common/group/seats.hpp"

namespace gavel::group {

/// Fails on a name that does not resolve, unless `wait` is positive or remember_names() has recorded it in `directory`.
/// Blocks for up to `wait` until `self` resolves.
Result<Seats> resolve_members(const std::vector<std::string>& members, const std::string& self,
                              const std::string& directory, Duration wait);

/// Records the names that have resolved. They are not mistyped, so they do not prevent a later start.
Result<void> remember_names(const Seats& seats, const std::string& directory);

/// Returns null if all members have numeric addresses.
std::unique_ptr<bus::Resolver> follow_names(const Seats& seats);

}  // namespace gavel::group
