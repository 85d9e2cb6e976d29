// The metadata group's rules for machine reports and for the place of the payment service.
#pragma once

#include "node/directory/directory_state.hpp"

namespace gavel {

directory::Reply record_machine(DirectoryState& state, const directory::MachineSetup& machine);
directory::Reply set_payment_host(DirectoryState& state, const directory::PaymentHost& host);
/// Omits the machines whose nodes have left the cluster.
directory::Deployment current_deployment(const DirectoryState& state);

}  // namespace gavel
