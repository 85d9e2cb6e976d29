// The messages of a sale that serve e-mail.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/level.hpp"
#include "common/wire/fields.hpp"

namespace gavel::sale {

/// The sale's leader records what the mail queue has accepted. Repeating it has no effect. The reply is Done.
struct MailQueued {
  static constexpr std::uint64_t kKind = 6070;
  static constexpr Level kSince = 3;
  std::uint64_t notices = 0;  ///< All notices up to this number.
  std::uint32_t paddle = 0;   ///< Of the next notice, the recipients up to this paddle.
  /// The watchers of these lots, by the order in which the lots were added.
  std::vector<std::uint32_t> closing = {};
  GAVEL_FIELDS(notices, paddle, closing);
};

/// For gavel-mail: how these lots look to a bidder, or to the public if `bidder` is empty. The answer is Mine, without
/// limits and maximum bids. Unknown lots are left out.
struct AskMailLots {
  static constexpr std::uint64_t kKind = 6071;
  static constexpr Level kSince = 3;
  std::string bidder = {};
  std::vector<std::string> lots = {};
  GAVEL_FIELDS(bidder, lots);
};

}  // namespace gavel::sale
