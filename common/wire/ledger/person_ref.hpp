// Where the people group has a party's details.
#pragma once

#include "common/wire/ledger/records.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::ledger {

/// The reference of a typed name is empty, and finds no person.
inline people::PersonRef person_ref(const Party& party) {
  if (!party.key.is_set()) return {party.person, party.account};
  return {party.key.person, party.key.kind == PartyKind::account ? party.key.name : std::string()};
}

}  // namespace gavel::ledger
