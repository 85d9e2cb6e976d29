// The two addresses on the loopback interface at which clients discover the nodes of their own machine.
#pragma once

namespace gavel::bus {

inline constexpr const char* kLoopbackAddress = "127.0.0.1";
/// Nodes that listen on loopback discover each other here.
inline constexpr const char* kLoopbackBroadcast = "127.255.255.255";
/// All other nodes repeat their beacons in this multicast group, which is joined only on the loopback interface. At the
/// broadcast address, loopback nodes would join their cluster. tools/cluster/network_node.py has this address too.
inline constexpr const char* kMachineBeaconGroup = "239.255.74.20";

}  // namespace gavel::bus
