// The house's name, logo, colour, contact details and legal pages.
#pragma once

#include "client/web/link.hpp"
#include "client/web/route.hpp"

namespace gavel::web {

/// Every page shows the profile, and pages must load while the cluster does not respond. So this keeps the last
/// profile that it has read.
class ProfileCache {
 public:
  /// `link` is null for a recording, which has an empty profile.
  ProfileCache(Loop& loop, Link* link);

  /// Calls `task` when profile() is at most a second old, or after half a second without a response.
  void when_read(Task task);
  const directory::HouseProfile& profile() const { return profile_; }
  /// The profile without the text of its pages.
  const std::string& json();
  /// The logo's address without the base path. It is empty if the house has no logo.
  std::string logo_address(std::string_view size) const;
  /// "none" if the shop has never been used, "empty" if it has nothing for sale, and otherwise "open".
  std::string_view shop() const { return shop_; }
  /// The currency that all published sales share, or else the one in the settings. The pages choose regional words by
  /// it.
  std::string currency() const { return std::string(currency_.code()); }

  static void add_routes(Routes& routes);

 private:
  void read_shop();
  void read_currency();
  void read_usual_currency();
  /// Releases the waiting tasks if no read is outstanding.
  void finish_read();
  void release();

  Link* link_;
  directory::HouseProfile profile_;
  std::string json_;  ///< Empty until json() is called for the current profile.
  TimePoint fresh_until_ = kLongAgo;
  std::string_view shop_ = "none";
  Currency currency_;
  bool reading_ = false;
  bool reading_currency_ = false;
  bool reading_shop_ = false;
  std::vector<Task> waiting_;
  Timer patience_;
};

}  // namespace gavel::web
