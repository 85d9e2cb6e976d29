#include "client/house/office/people/party_review.hpp"

#include <map>
#include <set>

#include "client/house/office/people/person_json.hpp"
#include "client/house/office/people/person_search.hpp"
#include "common/house/sale/parties.hpp"

namespace gavel::office {
namespace {

class PeopleByKey {
 public:
  explicit PeopleByKey(const std::vector<people::Person>& everyone) {
    for (const people::Person& person : everyone) {
      by_key_[PartyKey::of_person(person.id).text()] = &person;
      for (const people::PersonId id : person.merged_ids) by_key_[PartyKey::of_person(id).text()] = &person;
      if (!person.account.empty()) by_key_[PartyKey::of_account(person.account).text()] = &person;
    }
  }
  const people::Person* find(const SaleParty* party) const {
    const auto found = party == nullptr ? by_key_.end() : by_key_.find(party->key.text());
    return found == by_key_.end() ? nullptr : found->second;
  }

 private:
  std::map<std::string, const people::Person*> by_key_;
};

/// The number of lots of each seller.
std::map<std::string, std::uint32_t> lots_by_seller(const SalePeople& sale) {
  std::map<std::string, std::uint32_t> counts;
  for (const sale::LotEntry& lot : sale.lots)
    if (!lot.terms.seller.empty()) ++counts[lot.terms.seller];
  return counts;
}

void add_name_links(const SalePeople& sale, std::vector<PartyFinding>& findings) {
  std::map<std::string, std::string> accounts;
  for (const std::string& account : sale.accounts) accounts[sale::folded_seller(account)] = account;
  for (const SaleParty& party : sale.parties)
    if (const auto same = accounts.find(sale::folded_seller(party.name)); party.unconfirmed && same != accounts.end())
      findings.push_back({"name_only", party.paddle, party.name, same->second,
                          "only the name links it to the account " + same->second});
}

/// A visitor can choose a consignor's name or customer number as the name of their account.
void add_ambiguous_sellers(const SalePeople& sale, const sale::Roster& roster, const PeopleByKey& records,
                           std::vector<PartyFinding>& findings) {
  const ConsignorIndex index(sale.people);
  for (const auto& [name, lots] : lots_by_seller(sale)) {
    const SaleParty* seller = roster.seller(name);
    if (seller == nullptr || seller->key.kind == PartyKind::name || people::id_in(name) != 0) continue;
    for (const people::Person* person : index.find(name))
      if (person != records.find(seller))
        findings.push_back({"ambiguous", 0, name, people::name_for(person->id),
                            "is an account, but also matches person " + std::to_string(person->id)});
  }
}

void add_consignor_lookalikes(const SalePeople& sale, const sale::Roster& roster, const PeopleByKey& records,
                              std::vector<PartyFinding>& findings) {
  // Each consignor is in the index twice: with their details, and with their company as the name.
  DuplicateIndex index;
  std::vector<const SaleParty*> sellers;
  for (const auto& [name, lots] : lots_by_seller(sale)) {
    if (roster.seller(name) == nullptr) continue;
    const people::Person* person = records.find(sellers.emplace_back(roster.seller(name)));
    index.add(person != nullptr ? person->details : people::Details{.name = name});
    index.add({.name = person != nullptr ? person->details.company : ""});
  }
  for (const SaleParty& bidder : sale.parties) {
    if (bidder.paddle == 0) continue;
    const people::Person* person = records.find(&bidder);
    const people::Details details = person != nullptr ? person->details : people::Details();
    std::set<const SaleParty*> seen;
    // The names are also tried alone, because a consignor who wants to bid unnoticed gives another address.
    for (const people::Details& probe :
         {details, people::Details{.name = details.name}, people::Details{.name = details.company},
          people::Details{.name = bidder.name}}) {
      for (const Resemblance& one : index.similar_to(probe)) {
        const SaleParty* seller = sellers[one.index / 2];
        const people::Person* consignor = records.find(seller);
        if (seller->key == bidder.key || (person != nullptr && person == consignor) || !seen.insert(seller).second)
          continue;
        findings.push_back({"like_consignor", bidder.paddle, bidder.name, seller->name,
                            "has the " + one.reason.text() + " as the consignor " + seller->name});
      }
    }
  }
}

}  // namespace

std::vector<SellerMatch> match_sellers(const SalePeople& sale) {
  const sale::Roster roster(sale.parties);
  const PeopleByKey records(sale.people);
  const ConsignorIndex index(sale.people);
  std::vector<SellerMatch> matches;
  for (const auto& [name, lots] : lots_by_seller(sale)) {
    if (sale::typed_seller(name).kind == PartyKind::person) continue;
    SellerMatch& match = matches.emplace_back(SellerMatch{name, lots});
    // Below feature level 4, a seller is the account that has its name.
    const SaleParty by_name{0, name, PartyKey::of_account(name)};
    const SaleParty* seller = roster.empty() ? &by_name : roster.seller(name);
    match.is_account = roster.empty() ? std::ranges::count(sale.accounts, name) > 0
                                      : seller != nullptr && seller->key.kind != PartyKind::name;
    auto found = index.find(name);
    const bool is_number = !found.empty() && found.front()->staff.reference == name;
    if (const people::Person* holder = records.find(seller); holder != nullptr && !is_number) found = {holder};
    if (found.size() == 1) {
      match.person = found.front()->id;
      match.name = display_name(*found.front());
      continue;
    }
    for (const people::Person* person : found.empty() ? index.find_unverified(name) : found)
      match.candidates.push_back(person->id);
    match.what = !found.empty()             ? "several people match"
                 : match.candidates.empty() ? "no person matches"
                                            : "person " + std::to_string(match.candidates.front()) +
                                                  " has an account and this name; confirm with gavel person confirm";
  }
  return matches;
}

std::vector<PartyFinding> review_parties(const SalePeople& sale) {
  const sale::Roster roster(sale.parties);
  const PeopleByKey records(sale.people);
  std::vector<PartyFinding> findings;
  add_name_links(sale, findings);
  add_ambiguous_sellers(sale, roster, records, findings);
  add_consignor_lookalikes(sale, roster, records, findings);
  for (const sale::LotEntry& lot : sale.lots) {
    if (lot.terms.billing.ownership == sale::Ownership::donated) continue;  // A donor may bid on their gift.
    const SaleParty* leader = roster.holder(lot.view.leader);
    const people::Person* person = records.find(leader);
    if (leader != nullptr && person != nullptr && person == records.find(roster.seller(lot.terms.seller)))
      findings.push_back({"own_lot", leader->paddle, leader->name, lot.terms.number,
                          "has the highest bid on their own lot " + lot.terms.number});
  }
  return findings;
}

}  // namespace gavel::office
