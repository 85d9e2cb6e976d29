// What the services accept as photographs, and as the house's profile.
#pragma once

#include <functional>
#include <optional>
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
/// A photograph that occurs twice keeps its first place, and new copies of an original take the place of outdated ones.
/// If `order` is not empty, only the photographs that it names remain.
Result<Photos> changed_photos(const Photos& present, const Photos& given, bool append, Level level = kLevel,
                              const std::vector<PhotoRef>& order = {});

/// The fields of one SetPhotos or SetItemPhotos command.
struct PhotoChange {
  Photos photos = {};
  bool append = true;
  std::vector<files::Receipt> receipts = {};
  std::vector<PhotoRef> order = {};
  bool removes = false;  ///< It removes or replaces a photograph, so a lot may need a reason.
  /// The photographs that the command expects to find. It is not set if the command only appends.
  std::optional<std::vector<PhotoRef>> seen = {};
};
/// The commands that turn `present` into `wanted`. Each fits into a request. A photograph is removed as late as
/// possible, so an interruption does not leave the owner without any.
std::vector<PhotoChange> photo_changes(Photos present, const Photos& wanted,
                                       const std::vector<files::Receipt>& receipts);

/// The profile after the command.
Result<directory::HouseProfile> changed_profile(directory::HouseProfile profile, const directory::SetHouseProfile& set,
                                                WallTime now);

}  // namespace gavel
