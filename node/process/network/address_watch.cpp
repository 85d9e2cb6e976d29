#include "node/process/network/address_watch.hpp"

#include "node/process/settings/settings.hpp"

namespace gavel::node {

AddressWatch::AddressWatch(const Settings& settings, const Whereabouts& place)
    : on_all_interfaces_(bus::is_any(place.listen.host)), durable_(settings.durable) {
  // Behind NAT, no interface has the advertised address, so there is nothing to watch.
  const std::string address =
      on_all_interfaces_ ? bus::parse_address(place.advertise).value_or(bus::Address{}).host : place.listen.host;
  for (const auto& each : bus::interfaces().value_or(std::vector<bus::Interface>()))
    if (each.address == address && !each.loopback) watched_ = each;
  if (!on_all_interfaces_ && bus::parse_host(settings.listen)->host != watched_.name)
    fixed_by_ = "--listen";
  else if (!settings.advertise.empty())
    fixed_by_ = "--advertise";
}

AddressWatch::Change AddressWatch::check() const {
  // Listing the interfaces can wait for a kernel lock, so a working node does not do that.
  if (watched_.address.empty() || is_here(watched_.address)) return {};
  const std::string lost = "this machine no longer has the address " + watched_.address;
  std::string others;
  for (const auto& each : bus::interfaces().value_or(std::vector<bus::Interface>())) {
    if (each.loopback) continue;
    // Another subnet may be a public network. A restart of a node without a log on disk would lose its data.
    const bool same_network = each.subnet == watched_.subnet && (on_all_interfaces_ || each.name == watched_.name);
    if (same_network && fixed_by_.empty() && durable_)
      return {.text = lost + "; restarting at " + each.address, .restarts = true};
    others.append(others.empty() ? " (it has " : ", ").append(each.address).append(" on ").append(each.name);
  }
  return {.text = lost + others + (others.empty() ? "" : ")") + ", so other machines cannot reach this node. " +
                  (fixed_by_.empty() ? "Reconnect " + watched_.name + " to the network " + watched_.subnet +
                                           ", or restart the node to use a new address"
                                     : "Restore that address, or restart the node with the new one in " + fixed_by_)};
}

}  // namespace gavel::node
