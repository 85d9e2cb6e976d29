// What the jobs that issue documents need from other groups: the parties' details, and facts about the cluster.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/wire/ledger/records.hpp"
#include "node/outbox/sequence.hpp"

namespace gavel::outbox {

/// Adds the details that the people group has, as a step of `job` if that group exists. A party without a person keeps
/// only its name. `then` receives as many of the first parties as fit into one command, and at least one.
void look_up_parties(Sequence& job, const View& view, const std::vector<ledger::Party>& parties,
                     const std::function<void(std::vector<ledger::Party>)>& then);

std::string cluster_zone(const View& view);
bool is_restored_cluster(const View& view);

}  // namespace gavel::outbox
