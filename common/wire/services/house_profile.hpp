// How the auction house presents itself on its site. All of it is public.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/services/photo.hpp"

namespace gavel::directory {

/// Limits in bytes. One page and all the short fields fit into one command.
inline constexpr std::size_t kMaxProfileLine = 200;
inline constexpr std::size_t kMaxProfileLines = 1'000;
inline constexpr std::size_t kMaxProfilePage = 60'000;

/// Every text is plain text, and empty if the house has not set it.
struct HouseProfile {
  std::string name = {};
  std::string tagline = {};
  std::string colour = {};   ///< "#rrggbb"
  std::string address = {};  ///< Several lines, which may include opening hours.
  std::string email = {};
  std::string phone = {};
  std::string legal = {};    ///< The legal notice.
  std::string privacy = {};  ///< The privacy policy.
  std::optional<Photo> logo = {};
  GAVEL_FIELDS(name, tagline, colour, address, email, phone, legal, privacy, logo);
  bool operator==(const HouseProfile&) const = default;
};

/// Changes the fields that are given. An empty text clears its field. The reply is Done.
struct SetHouseProfile {
  static constexpr std::uint64_t kKind = 1550;
  static constexpr Level kSince = 3;
  std::optional<std::string> name = {};
  std::optional<std::string> tagline = {};
  std::optional<std::string> colour = {};
  std::optional<std::string> address = {};
  std::optional<std::string> email = {};
  std::optional<std::string> phone = {};
  std::optional<std::string> legal = {};
  std::optional<std::string> privacy = {};
  std::optional<Photo> logo = {};
  bool remove_logo = false;
  std::vector<files::Receipt> receipts = {};  ///< For each file that is new here.
  std::string seen = {};                      ///< If set, the command fails unless this is still the SettingsVersion.
  GAVEL_FIELDS(name, tagline, colour, address, email, phone, legal, privacy, logo, remove_logo, receipts, seen);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::checked_edits) ? 12 : 11; }
};
struct AskHouseProfile {
  static constexpr std::uint64_t kKind = 1551;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
struct HouseProfileNow {
  static constexpr std::uint64_t kKind = 1552;
  static constexpr Level kSince = 3;
  HouseProfile profile = {};
  GAVEL_FIELDS(profile);
};

/// The version covers the profile, the rules and archiving. Read it before the settings that you edit.
struct AskSettingsVersion {
  static constexpr std::uint64_t kKind = 1558;
  static constexpr Level kSince = level_of(Feature::checked_edits);
  GAVEL_FIELDS();
};
struct SettingsVersion {
  static constexpr std::uint64_t kKind = 1559;
  static constexpr Level kSince = level_of(Feature::checked_edits);
  std::string version = {};
  GAVEL_FIELDS(version);
};

/// Makes a draft sale public, permanently. The reply is Done.
struct PublishSale {
  static constexpr std::uint64_t kKind = 1553;
  static constexpr Level kSince = 3;
  std::string sale = {};
  GAVEL_FIELDS(sale);
};

}  // namespace gavel::directory
