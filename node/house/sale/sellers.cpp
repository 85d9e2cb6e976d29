// Gives each seller of a sale a key when their first lot is entered or arrives.
#include <algorithm>
#include <utility>

#include "common/base/ascii.hpp"
#include "common/house/sale/parties.hpp"
#include "common/text/text.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/party_keys.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

bool precedes_in_any_case(std::string_view one, std::string_view other) {
  const auto lower = [](char c) { return static_cast<unsigned char>(ascii_lower(c)); };
  return std::ranges::lexicographical_compare(one, other, {}, lower, lower);
}

}  // namespace

const SaleParty* entered_seller(const SaleBook& book, const std::string& name) {
  const auto& sellers = book.record().parties.sellers;
  const auto found = std::ranges::lower_bound(sellers, name, precedes_in_any_case, &SaleParty::name);
  return found == sellers.end() || precedes_in_any_case(name, found->name) ? nullptr : &*found;
}

SaleParty& seller_entry(SaleBook& book, const std::string& name) {
  auto& sellers = book.record().parties.sellers;
  const auto place = std::ranges::lower_bound(sellers, name, precedes_in_any_case, &SaleParty::name);
  if (entered_seller(book, name) != nullptr) return *place;
  return *sellers.insert(place, SaleParty{0, name, PartyKey::of_name(name)});
}

std::map<std::string, std::string> sellers_of_lots(const SaleBook& book) {
  std::map<std::string, std::string> sellers;
  for (LotIndex i = 0; i < book.size(); ++i)
    if (const std::string& name = book.lot(i).terms().seller; !name.empty()) sellers.emplace(folded_seller(name), name);
  return sellers;
}

void enter_sellers(SaleBook& book, const std::vector<LotTerms>& lots, const SellerAccounts& accounts) {
  if (!accounts) return;
  book.record().parties.keyed = true;
  const auto lacks_entry = [&book](const LotTerms& lot) {
    return typed_seller(lot.seller).kind == PartyKind::name && entered_seller(book, lot.seller) == nullptr;
  };
  if (std::ranges::none_of(lots, lacks_entry)) return;
  // A seller from before level 4 has lots but no entry. Editing a lot does not confirm that seller.
  const auto present = sellers_of_lots(book);
  const auto enter = [&](const LotTerms& lot, const PartyKey& key) {
    if (lacks_entry(lot) && !present.contains(folded_seller(lot.seller))) seller_entry(book, lot.seller).key = key;
  };
  if (auto& sellers = book.record().parties.sellers; sellers.size() > 2 * kMaxLots)
    std::erase_if(sellers, [&present](const SaleParty& one) {
      return one.former.empty() && !present.contains(folded_seller(one.name));
    });
  for (const auto& [position, person] : *accounts)
    if (position < lots.size())
      enter(lots[position], current_key(book, PartyKey::of_account(lots[position].seller, person)));
  for (const LotTerms& lot : lots) enter(lot, PartyKey::of_name(lot.seller));
}

std::string adopt_seller(SaleBook& book, const std::string& name, const PartyKey& key, const std::string& from_sale) {
  PartyKey party = current_key(book, key);
  if (!party.is_set()) return name;
  book.record().parties.keyed = true;
  if (party.kind == PartyKind::person) return people::name_for(party.person);
  if (party.kind == PartyKind::name) {
    // A typed name identifies a party only in the sale where it was typed. In any other, its key is "SALE/NAME".
    if (folded_seller(party.name) == folded_seller(name))
      party.name = from_sale + '/' + party.name;
    else if (const std::string here = book.terms().sale + '/'; party.name.starts_with(here))
      party.name.erase(0, here.size());
    for (const SaleParty& seller : book.record().parties.sellers)
      if (has_had(seller, party)) return seller.name;
  }
  const auto present = sellers_of_lots(book);
  std::string chosen = name;
  for (int copy = 2; entered_seller(book, chosen) != nullptr || present.contains(folded_seller(chosen)); ++copy) {
    if (seller_key(book, chosen) == party) return chosen;
    const std::string suffix = " (" + std::to_string(copy) + ")";
    chosen = (name.size() + suffix.size() <= kMaxName ? name : "Consignor") + suffix;
  }
  seller_entry(book, chosen).key = party;
  return chosen;
}

}  // namespace gavel::sale
