// Checks the placement of replicas across failure domains, in each state of the metadata group. The checks count nodes
// and labels themselves, and do not use the code that places replicas.
#pragma once

#include <string>
#include <vector>

#include "node/directory/directory_state.hpp"

namespace gavel::sim {

/// Tells whether more than half of the members are outside each failure domain.
bool survives_any_domain(const DirectoryState& state, const std::vector<Uid>& members);

/// Throws a Violation if a group could be placed so that it survives the loss of any domain, and is not. Also throws if
/// a group has more replicas than were chosen, or fewer although there is a safe place for the chosen number.
void check_domains(const DirectoryState& state);

/// Throws a Violation if replicas moved only because a node went down.
void check_no_flapping(const DirectoryState& before, const DirectoryState& after);

}  // namespace gavel::sim
