#include "client/house/serve/house.hpp"

#include <unistd.h>

#include <fstream>

#include "common/keys/key_file.hpp"

namespace gavel::serve {

Words House::peers() const {
  Words addresses;
  std::ifstream in(peers_file());
  for (std::string address; in >> address;) addresses.push_back(address);
  return addresses;
}

std::optional<User> House::user(const std::string& role) const {
  const bool is_requested = !config.list("users.node").empty();
  if (is_requested && ::geteuid() != 0)
    fail_with(Exit::usage, "only root can run programs as other users; start as root, or remove users.node from " +
                               settings_file().string());
  if (!is_requested && (::geteuid() != 0 || program_folder() != "/usr/bin")) return {};
  const std::string name = config["users." + role];
  if (auto found = find_user(name)) return found;
  fail_with(Exit::usage, "the user " + name + " does not exist; install its package, or set users." + role + " in " +
                             settings_file().string());
}

keys::Key House::cluster_key() const { return or_fail(keys::read_key(run() / "cluster.key")).key; }

cli::Settings House::operator_settings() const {
  cli::Settings settings;
  settings.nodes = {bus::to_text(config.address(Port::node))};
  settings.key = run() / "operator.key";
  settings.as = "gavel-serve";
  return settings;
}

House started_house(const std::string& folder) {
  House house{fs::weakly_canonical(fs::absolute(folder))};
  const fs::path file = house.run() / "house.toml";
  if (!fs::exists(file))
    fail_with(Exit::not_found,
              "no house has been started in " + folder + "; name the folder that you gave to gavel serve");
  house.config = Config(read_small_file(file), file);
  return house;
}

}  // namespace gavel::serve
