// The cluster that the user has chosen with `gavel cluster use`, in the state directory.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/print/cluster_error.hpp"
#include "client/print/settings.hpp"
#include "common/wire/fields.hpp"

namespace gavel::cli {

struct SavedCluster {
  std::string name;
  ClusterId id;
  std::vector<std::string> nodes;  ///< From --node. Discovered addresses are not saved, because they change.
  std::string key;                 ///< An absolute path, or empty.
  std::string beacon_interface;    ///< Empty for all interfaces.
  std::string beacon_address;
  std::uint32_t beacon_port = 0;
  GAVEL_FIELDS(name, id, nodes, key, beacon_interface, beacon_address, beacon_port);

  /// Such as "'gavel' (ID 5b1c90fe2277d40a)".
  std::string label() const;
  /// A key that the settings already have takes precedence.
  void apply_to(Settings& settings) const;
};

inline constexpr const char* kHowToChooseAgain =
    "Choose again with `gavel cluster use`, or run `gavel cluster use --forget`";

ClusterResult<std::optional<SavedCluster>> load_saved_cluster();
ClusterResult<void> save_cluster(const SavedCluster& choice);
/// Returns whether there was a choice.
ClusterResult<bool> forget_saved_cluster();

/// The name under which the user's logins and trusted key are stored. Most clusters are named "gavel", so that of a
/// chosen cluster includes its ID.
std::string credentials_name(const Settings& settings);

}  // namespace gavel::cli
