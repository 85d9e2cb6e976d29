#include "common/house/sale/parties.hpp"

#include <algorithm>
#include <utility>

#include "common/base/ascii.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::sale {

std::string folded_seller(std::string_view seller) { return lower_case(seller); }

PartyKey typed_seller(const std::string& seller) {
  if (seller.empty()) return {};
  const people::PersonId id = people::id_in(folded_seller(seller));
  return id != 0 ? PartyKey::of_person(id) : PartyKey::of_name(seller);
}

bool has_had(const SaleParty& party, const PartyKey& key) {
  return party.key == key || std::ranges::count(party.former, key) > 0;
}

Roster::Roster(std::vector<SaleParty> parties) : parties_(std::move(parties)) {
  for (std::size_t i = 0; i < parties_.size(); ++i) {
    const SaleParty& party = parties_[i];
    if (party.paddle == 0) {
      by_seller_.emplace(folded_seller(party.name), i);
    } else {
      by_paddle_.emplace(party.paddle, i);
      bidders_by_key_.emplace(party.key.text(), i);
    }
  }
  // One bidder's current key takes precedence over another's earlier key.
  for (const auto& [paddle, i] : by_paddle_)
    for (const PartyKey& key : parties_[i].former) bidders_by_key_.emplace(key.text(), i);
}

const SaleParty* Roster::holder(std::uint32_t paddle) const {
  const auto found = by_paddle_.find(paddle);
  return found == by_paddle_.end() ? nullptr : &parties_[found->second];
}

const SaleParty* Roster::seller(std::string_view name) const {
  const auto found = by_seller_.find(folded_seller(name));
  return found == by_seller_.end() ? nullptr : &parties_[found->second];
}

const SaleParty* Roster::bidder(std::uint32_t paddle, const std::vector<PartyKey>& keys) const {
  const SaleParty* same = holder(paddle);
  for (const PartyKey& key : keys)
    if (same != nullptr && has_had(*same, key)) return same;
  for (const PartyKey& key : keys)
    if (const auto found = bidders_by_key_.find(key.text()); found != bidders_by_key_.end())
      return &parties_[found->second];
  return nullptr;
}

}  // namespace gavel::sale
