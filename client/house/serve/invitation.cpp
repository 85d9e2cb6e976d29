#include "client/house/serve/invitation.hpp"

#include "client/house/serve/store_setting.hpp"
#include "client/remote/cluster.hpp"
#include "common/keys/key_text.hpp"

namespace gavel::serve {

Invitation invite_to(const House& house, bool store_is_shared) {
  if (house.config.list("machine.address").empty())
    fail_with(Exit::rejected,
              "other machines cannot reach this house, because its node listens on loopback. Set machine.address in " +
                  house.settings_file().string() + " to this machine's IP address, and restart gavel serve");
  // The node's user can edit the running copy of the settings, and must not choose another machine's users.
  const Config trusted(read_small_file(house.settings_file()), house.settings_file());
  Invitation invitation{
      keys::text_of(house.cluster_key()), {}, trusted.for_another_machine(), trusted.machine_settings()};
  cli::Cluster cluster = cli::need(cli::Cluster::at(house.operator_settings()));
  invitation.nodes = cluster.settings().nodes;
  const auto nodes = cli::need(cluster.nodes_now());
  // A house that already has several machines must be able to replace one.
  if (nodes.size() == 1) require_store_for_machines(house, cluster, store_is_shared);
  for (const directory::NodeRecord& node : nodes)
    if (const auto address = bus::parse_endpoint(node.endpoints.client);
        address && node.name != house.config["machine.name"])
      invitation.nodes.push_back(bus::to_text(*address));
  return invitation;
}

void write_invitation(const fs::path& file, const Invitation& invitation) {
  const cli::Row json{{"gavel_invitation", 1},
                      {"nodes", invitation.nodes},
                      {"cluster_key", invitation.cluster_key},
                      {"settings", invitation.config.text()}};
  write_file(file, json.dump(2) + "\n");
}

Invitation read_invitation(const fs::path& file) {
  const std::string advice = file.string() + " is not a complete invitation; write one with: gavel cluster invite";
  try {
    // Copies of deeply nested JSON would overflow the stack.
    const auto is_shallow = [](int depth, cli::Row::parse_event_t /*event*/, cli::Row& /*value*/) { return depth < 3; };
    const cli::Row json = cli::Row::parse(read_small_file(file), is_shallow);
    Invitation invitation{json.at("cluster_key").get<std::string>(), json.at("nodes").get<Words>(),
                          Config(json.at("settings").get<std::string>(), file)};
    if (json.at("gavel_invitation") != 1 || invitation.nodes.empty() || !keys::parse_key(invitation.cluster_key))
      fail_with(Exit::usage, advice);
    return invitation;
  } catch (const cli::Row::exception&) {
    fail_with(Exit::usage, advice);
  }
}

}  // namespace gavel::serve
