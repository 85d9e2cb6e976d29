// What holds for every command of the program: whom to talk to, as whom, and how to print.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/ids.hpp"
#include "common/base/time.hpp"

namespace gavel::cli {

enum class Format { table, json, jsonl };

/// Where a client discovers nodes.
enum class DiscoveryScope : std::uint8_t {
  none,       ///< It uses only Settings::nodes.
  interface,  ///< At Settings::beacon_interface.
  machine,    ///< On loopback, including this machine's network nodes.
  networks    ///< On every interface.
};

struct Settings {
  std::string cluster = "gavel";
  /// Set for a cluster that was chosen with `gavel cluster use`. It is 0 while that command asks a node for the ID.
  std::optional<ClusterId> chosen_id = {};
  DiscoveryScope discovery = DiscoveryScope::interface;
  /// Says where the client looks for the cluster and why, for the error if no node responds.
  std::string search_note = {};
  /// "host:port" of gateways, as the user wrote them.
  std::vector<std::string> nodes;
  /// Where beacons are heard: an own address, the broadcast or multicast address (empty: chosen from the former), a
  /// port.
  std::string beacon_interface = "127.0.0.1";
  std::string beacon_address;
  std::uint16_t beacon_port = 7420;
  /// A file with the cluster's public key, or with the operators' key; empty: the one that was accepted before, if any.
  std::string key;
  /// How long a call may take, all attempts together.
  Duration timeout = 5s;
  /// As whom bids and items are made.
  std::string as;
  /// That was asked for; otherwise it is the user's name.
  bool as_given = false;
  /// What sniffers call this client. If it is empty, they show the program's name and a short client ID.
  std::string label = {};
  /// Who is logged in, and the id of that log-in, which nothing prints; empty: nobody.
  std::string account;
  std::string log_in;
  Format format = Format::table;
  /// The program will be there for a while, and may be sent to another gateway.
  bool stays = false;
  /// It is a web server.
  bool for_visitors = false;
  /// Tell on stderr what the client does about gateways and sessions.
  bool verbose = false;
};

}  // namespace gavel::cli
