// The gateway's rules for sales (kSaleRules), and those of them that other code uses.
#pragma once

#include <string>

#include "common/wire/sale/parties.hpp"
#include "node/access/rules.hpp"

namespace gavel::access {

/// Bidders act only in their own name, and staff in any name. Returns why the request is refused, or an empty string.
std::string attribute_in_sale(Bytes& body, const customers::SessionNow* log_in, const directory::HouseRules& rules,
                              bool from_web = false);

/// Call it after the rules have seen the request.
sale::Trust trust_in(const Claimant& claimant);

/// Puts the account's person into a sale::Enrol. Returns what the account lacks for registering, if anything.
std::string check_enrolment(Bytes& body, const customers::SessionNow* log_in);

}  // namespace gavel::access
