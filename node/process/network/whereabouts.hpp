// Where a node listens and what others are told of that, found out from what a person typed: an address, a name, an
// interface, or 0.0.0.0 for all of them. At boot the network may come later than the node, which waits for it.
#pragma once

#include <optional>
#include <string>

#include "common/base/result.hpp"
#include "common/bus/endpoint.hpp"
#include "common/process/signals.hpp"
#include "node/process/log.hpp"

namespace gavel::node {

struct Settings;

struct Whereabouts {
  bus::Address listen;    ///< port 0: three free ones
  std::string advertise;  ///< "a.b.c.d" or "a.b.c.d:port"; empty: `listen`
  std::string own;        ///< the address that beacons are sent from
};

/// Whether a socket can have this address. Asked of the kernel, which knows of more than interfaces.
bool is_here(const std::string& address);

/// Returns when the machine has the addresses that the node is to listen at, for metrics too; says once what it waits
/// for. Nothing: a signal came first. Error: it can never be, and what would be right.
/// A node that has followed a change of address passes its `subnet`, and gets an address in it.
/// On 0.0.0.0, `last_address` from the node's previous run chooses among several addresses.
Result<std::optional<Whereabouts>> find_whereabouts(const Settings& settings, const std::string& subnet,
                                                    const std::string& last_address, const Signals& signals, Log& log);

}  // namespace gavel::node
