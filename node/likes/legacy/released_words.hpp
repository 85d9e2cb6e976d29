// The texts of version 1.0.0, which replicas must produce below feature level 3 (see common/text/wording.hpp).
// Never edit them: replica digests depend on every byte.
#pragma once

namespace gavel::released {

constexpr auto kInvalidLikeTarget = "{0} is neither an item nor an auction: lot-7, or lot-7.2 for its second auction";
constexpr auto kInvalidLikeCount = "{0} likes at once are not taken, 1 to {1} are";
constexpr auto kTooManyLiked = "{0} things have likes already, more are not counted";
constexpr auto kLikeOverflow = "{0} has {1} likes, and room for {2} more";
constexpr auto kMalformedLikesCommand = "not a command of the likes: {0}";

}  // namespace gavel::released
