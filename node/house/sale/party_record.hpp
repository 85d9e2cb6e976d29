// What a sale keeps about its parties besides the bidders themselves. All of it is empty below feature level 4.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "common/wire/party.hpp"

namespace gavel::sale {

struct MergedId {
  std::uint64_t id = 0;
  std::uint64_t into = 0;  ///< Never an ID that was merged itself.
  GAVEL_FIELDS(id, into);
  bool operator==(const MergedId&) const = default;
};

struct PartyRecord {
  static constexpr std::size_t kMostRecent = 1'024;

  bool keyed = false;                   ///< A command has given a key, so all nodes understand keys.
  std::uint64_t version = 0;            ///< Of the people group.
  std::vector<MergedId> merges = {};    ///< By ID.
  std::vector<SaleParty> sellers = {};  ///< By folded name. A name such as "person:17" needs no entry.
  /// The latest changes of people's accounts. They can overtake a command whose gateway did not know them yet.
  std::vector<PersonLinks> recent = {};
  GAVEL_FIELDS(keyed, version, merges, sellers, recent);
  bool operator==(const PartyRecord&) const = default;

  std::uint64_t resolve(std::uint64_t person) const {
    const auto found = std::ranges::lower_bound(merges, person, {}, &MergedId::id);
    return found != merges.end() && found->id == person ? found->into : person;
  }
};

}  // namespace gavel::sale
