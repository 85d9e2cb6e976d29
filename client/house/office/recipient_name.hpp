// The name that documents and screens show for a buyer or a consignor.
#pragma once

#include <string>

#include "common/house/ledger/totals.hpp"
#include "common/text/generated_names.hpp"

namespace gavel::office {

/// A bidder who signed up with only an e-mail address has never seen the user name that Gavel generated.
inline const std::string& recipient_name(const ledger::Party& party) {
  const std::string& name = ledger::display_name(party);
  return name == party.account && is_generated_name(name) && !party.email.empty() ? party.email : name;
}

}  // namespace gavel::office
