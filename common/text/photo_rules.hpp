// What the services accept as photographs, and as the house's profile.
#pragma once

#include <functional>
#include <vector>

#include "common/base/result.hpp"
#include "common/wire/services/house_profile.hpp"
#include "common/wire/services/photo.hpp"

namespace gavel {

Result<void> check_photo(const Photo& photo);

/// Fails unless each file is either `in_use` already, or has a receipt that is valid at `now`. A clean-up removes
/// neither kind, so the state never refers to a file that is not stored. The gateway has checked the receipts' seals.
Result<void> check_stored(const Photos& photos, const std::vector<files::Receipt>& receipts, WallTime now,
                          const std::function<bool(const files::Hash&)>& in_use);

/// The photographs of a lot or a shop item after a command. With `append`, they are `present` followed by `given`.
/// A photograph that occurs twice keeps its first place.
Result<Photos> changed_photos(const Photos& present, const Photos& given, bool append);

/// The profile after the command.
Result<directory::HouseProfile> changed_profile(directory::HouseProfile profile, const directory::SetHouseProfile& set,
                                                WallTime now);

}  // namespace gavel
