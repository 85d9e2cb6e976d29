// Finds ports that are free at this moment. Each function throws cli::Failure if there are too few.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace gavel::bench {

/// A random UDP port.
std::uint16_t free_beacon_port();
/// The first of `count` consecutive TCP ports on loopback.
std::uint16_t first_of_free_ports(int count);
/// "HOST:PORT" for three members of a group, each with all the ports that it needs. The first one bootstraps the group.
std::vector<std::string> free_member_addresses();

}  // namespace gavel::bench
