// node.json: what tools on this machine are told of a node's present life, and where its next life looks for the name
// and the ports of this one. No replicated data depends on it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/ids.hpp"
#include "common/base/result.hpp"
#include "common/bus/endpoint.hpp"

namespace gavel::node {

struct Settings;

struct Card {
  Uid uid;
  std::string name;
  std::string cluster;
  bool durable = true;
  bus::Endpoints endpoints;  ///< what others are told
  bus::Endpoints bound;      ///< where it listens
  std::string metrics;       ///< their URL; empty: none
  std::string listen;        ///< The value of --listen.
  std::string key;           ///< The fingerprint of --key, or empty.
};

std::string as_json(const Card& card);
/// The name that this file's node was given; empty if it had none, or it is no card.
std::string former_name(const std::string& file);
/// The address that this file's node advertised, without the port. Empty if the file is missing or invalid.
std::string former_address(const std::string& file);
/// The first port at which this node listened in the life that this file is of; 0 if it is another node's, or no card.
std::uint16_t former_port(const std::string& file, Uid uid);
/// Returns a warning for --listen and for --key, if the run that wrote this file had the option and this run does not.
/// Fails instead if the key is missing and plaintext was not chosen.
Result<std::vector<std::string>> dropped_options(const std::string& file, const Settings& settings);

}  // namespace gavel::node
