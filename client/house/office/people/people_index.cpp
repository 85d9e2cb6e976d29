#include "client/house/office/people/people_index.hpp"

#include "client/house/office/people/person_search.hpp"
#include "common/unicode/search_terms.hpp"

namespace gavel::office {
namespace {

std::set<std::string> review_keys_of(const people::Person& person) {
  std::set<std::string> keys = ConsignorIndex::keys_of_person(person);
  keys.insert(PartyKey::of_person(person.id).text());
  for (const people::PersonId id : person.merged_ids) keys.insert(PartyKey::of_person(id).text());
  if (!person.account.empty()) keys.insert(PartyKey::of_account(person.account).text());
  return keys;
}

std::set<std::string> review_keys_in(const SalePeople& sale) {
  std::set<std::string> sellers;
  for (const sale::LotEntry& lot : sale.lots)
    if (!lot.terms.seller.empty()) sellers.insert(lot.terms.seller);
  std::set<std::string> keys;
  for (const std::string& seller : sellers) {
    for (std::string& key : ConsignorIndex::keys_of_seller(seller)) keys.insert(std::move(key));
    keys.insert(PartyKey::of_account(seller).text());
  }
  for (const SaleParty& party : sale.parties) keys.insert(party.key.text());
  return keys;
}

}  // namespace

void PeopleIndex::put(people::Person person) {
  const people::PersonId id = person.id;
  if (const auto stored = entries_.find(id); stored != entries_.end() && stored->second.person == person) return;
  remove(id);
  for (const std::string& key : review_keys_of(person)) keys_.emplace(key, id);
  Entry& entry = entries_[id];
  entry.words = unicode::findable_words(searchable_text(person));
  entry.person = std::move(person);
}

void PeopleIndex::remove(people::PersonId id) {
  const auto stored = entries_.find(id);
  if (stored == entries_.end()) return;
  for (const std::string& key : review_keys_of(stored->second.person)) keys_.erase({key, id});
  entries_.erase(stored);
}

void PeopleIndex::replace_all(std::vector<people::Person> records) {
  std::set<people::PersonId> missing;
  for (const auto& [id, entry] : entries_) missing.insert(missing.end(), id);
  for (people::Person& person : records) {
    missing.erase(person.id);
    put(std::move(person));
  }
  for (const people::PersonId id : missing) remove(id);
}

people::People PeopleIndex::search(const PeopleQuery& query) const {
  const unicode::SearchTerms terms(query.words);
  people::People found;
  for (auto next = entries_.upper_bound(query.after); next != entries_.end(); ++next) {
    const Entry& entry = next->second;
    if (!terms.occur_in(entry.words) || (query.excludes && query.excludes(entry.person))) continue;
    if (found.people.size() == query.limit) {
      found.next = found.people.back().id;
      break;
    }
    found.people.push_back(entry.person);
  }
  return found;
}

std::vector<people::Person> PeopleIndex::related_to(const SalePeople& sale) const {
  std::set<people::PersonId> ids;
  for (const std::string& key : review_keys_in(sale))
    for (auto next = keys_.lower_bound({key, 0}); next != keys_.end() && next->first == key; ++next)
      ids.insert(next->second);
  std::vector<people::Person> related;
  for (const people::PersonId id : ids) related.push_back(entries_.at(id).person);
  return related;
}

std::vector<people::Person> PeopleIndex::everyone() const {
  std::vector<people::Person> all;
  all.reserve(entries_.size());
  for (const auto& [id, entry] : entries_) all.push_back(entry.person);
  return all;
}

}  // namespace gavel::office
