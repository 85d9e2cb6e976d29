// The name that documents and screens show for a buyer or a consignor.
#pragma once

#include <string>

#include "common/ledger/totals.hpp"

namespace gavel::office {

/// A bidder who signed up with only an e-mail address has never seen the user name that Gavel generated.
inline const std::string& recipient_name(const ledger::Party& party) {
  const std::string& name = ledger::display_name(party);
  const bool is_generated =
      name.starts_with("bidder-") && name.size() == 16 && name.find_last_not_of("0123456789") == 6;
  return name == party.account && is_generated && !party.email.empty() ? party.email : name;
}

}  // namespace gavel::office
