#include "client/remote/saved_cluster.hpp"

#include <filesystem>

#include "client/remote/private_file.hpp"
#include "client/remote/state_place.hpp"
#include "common/base/print.hpp"
#include "common/wire/envelope.hpp"

namespace gavel::cli {
namespace {

std::string saved_cluster_file() { return state_file("saved-cluster"); }

}  // namespace

std::string SavedCluster::label() const { return "'" + name + "' (ID " + hex(id.value) + ")"; }

void SavedCluster::apply_to(Settings& settings) const {
  settings.cluster = name;
  settings.chosen_id = id;
  settings.nodes = nodes;
  if (settings.key.empty()) settings.key = key;
  settings.discovery = beacon_interface.empty() ? DiscoveryScope::networks : DiscoveryScope::interface;
  if (!beacon_interface.empty()) settings.beacon_interface = beacon_interface;
  settings.beacon_address = beacon_address;
  settings.beacon_port = static_cast<std::uint16_t>(beacon_port);
}

ClusterResult<std::optional<SavedCluster>> load_saved_cluster() {
  const std::string file = saved_cluster_file();
  if (std::error_code error; !std::filesystem::exists(file, error)) return std::nullopt;
  const auto bytes = read_private(file, "see which cluster you use");
  if (!bytes) return fail(ErrorKind::internal, bytes.error().message + ". " + kHowToChooseAgain);
  auto choice = wire::decode<SavedCluster>(bytes->value_or(Bytes()));
  if (!choice || !choice->id || !wire::checked_cluster_name(choice->name))
    return fail(ErrorKind::internal, "cannot use the saved cluster: " + file + " is corrupt. " + kHowToChooseAgain);
  return *std::move(choice);
}

ClusterResult<void> save_cluster(const SavedCluster& choice) {
  const std::string file = saved_cluster_file();
  if (file.empty())
    return fail(ErrorKind::internal, "cannot save the choice: set HOME or XDG_STATE_HOME to a directory that you own");
  return write_private(file, wire::encode(choice));
}

ClusterResult<bool> forget_saved_cluster() {
  const std::string file = saved_cluster_file();
  std::error_code error;
  const bool removed = std::filesystem::remove(file, error);
  if (error) return fail(ErrorKind::internal, "cannot remove " + file + ": " + error.message());
  return removed;
}

std::string credentials_name(const Settings& settings) {
  return settings.chosen_id ? settings.cluster + "@" + hex(settings.chosen_id->value) : settings.cluster;
}

}  // namespace gavel::cli
