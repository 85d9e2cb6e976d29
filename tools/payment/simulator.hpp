// The simulated provider: what it does by itself, and what a simulated buyer or bank can do to a payment.
#pragma once

#include <string>

#include "tools/payment/entry.hpp"

namespace gavel::payment {

/// Closes a checkout that has ended or expired, and makes every requested refund succeed.
void simulate_provider(Entry& entry, WallTime now);
/// Returns why the incident cannot happen to this payment, or an empty string. A payment may arrive after its checkout
/// has closed, as a slow bank transfer does.
std::string simulate_incident(Entry& entry, Incident incident);

}  // namespace gavel::payment
