// What `gavel health` reports about the file store, from the nodes' status reports.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/remote/node_answers.hpp"

namespace gavel::cli {

/// Set if the cluster has a store and no responding node can read it.
std::optional<std::string> store_unreadable(const std::vector<NodeAnswer>& nodes);
/// Set if the nodes run on several machines and the store is a directory that only one of them has.
std::optional<std::string> store_on_one_machine(const std::vector<NodeAnswer>& nodes);
/// Whether the store is in S3, or in a directory that several machines read.
bool store_survives_a_machine(const std::vector<NodeAnswer>& nodes);

}  // namespace gavel::cli
