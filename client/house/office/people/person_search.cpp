#include "client/house/office/people/person_search.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "client/house/sheet/text_file.hpp"
#include "common/text/house/person_details.hpp"
#include "common/unicode/names.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::office {
namespace {

/// Limits the work for a placeholder that many records share, such as "none@example.org".
constexpr std::size_t kMostPerKey = 50;

/// The last digits, so that "+49 30 1234567" and "030/1234567" agree.
std::string phone_key(std::string phone) {
  constexpr std::size_t kFewestDigits = 6;
  constexpr std::size_t kComparedDigits = 8;
  std::erase_if(phone, [](char c) { return c < '0' || c > '9'; });
  return phone.size() < kFewestDigits ? "" : phone.substr(phone.size() - std::min(phone.size(), kComparedDigits));
}

std::string compact(const std::string& text) {
  std::string key;
  for (const std::string& word : sheet::split_at(unicode::folded(text), " \n.,-/'")) key += word;
  return key;
}

Phrase name_of_evidence(std::size_t key) {
  static const std::array kNames{Phrase::field("name"), phrase("e-mail address"), phrase("phone number"),
                                 phrase("address"), phrase("VAT number")};
  return kNames.at(key);
}

/// In the order of name_of_evidence(). A key is empty if the record lacks the field.
std::vector<std::string> keys_of(const people::Details& details) {
  const people::Address& address = details.billing;
  std::vector<std::string> keys{
      name_key({.name = unicode::folded_name(details.name), .company = unicode::folded_name(details.company)}),
      people::email_key(details.email), phone_key(details.phone),
      address.street.empty() ? ""
                             : compact(unicode::folded_name(
                                   address.street + (address.postcode.empty() ? address.city : address.postcode))),
      compact(details.vat_number)};
  for (std::size_t i = 0; i < keys.size(); ++i)
    if (!keys[i].empty()) keys[i].insert(0, std::to_string(i) + ":");
  return keys;
}

/// The most reliable key comes first.
std::vector<std::string> identifying_keys(const std::string& seller) {
  return {"reference " + seller, "number " + unicode::folded(seller), "email " + people::email_key(seller)};
}

}  // namespace

std::string searchable_text(const people::Person& person) {
  std::string all = person.account + ' ' + person.staff.reference + ' ' + person.staff.notes;
  for (const people::DetailField& field : people::kDetailFields) all.append(" ").append(field.of(person.details));
  return all;
}

bool matches_search(const people::Person& person, const std::string& text) {
  return contains_words(searchable_text(person), text);
}

people::PersonRef holder_of_paddle(const sale::BidderEntry& bidder) {
  if (bidder.party.kind == PartyKind::name) return {};
  const people::PersonId id = bidder.party.person != 0 ? bidder.party.person : bidder.person;
  if (id != 0) return {id};
  if (bidder.party.kind == PartyKind::account) return {.name = bidder.party.name};
  return {people::id_in(bidder.name), bidder.name};
}

std::string name_key(const people::Details& details) {
  auto words = sheet::split_at(unicode::folded(details.name.empty() ? details.company : details.name), " .,-");
  std::ranges::sort(words);
  std::string key;
  for (const std::string& word : words) key.append(word).append(" ");
  return key;
}

void DuplicateIndex::add(const people::Details& details) {
  keys_.push_back(keys_of(details));
  for (const std::string& key : keys_.back())
    if (!key.empty()) by_key_.emplace(key, keys_.size() - 1);
}

std::vector<Resemblance> DuplicateIndex::similar_to(const people::Details& details) const {
  const std::vector<std::string> keys = keys_of(details);
  std::set<std::size_t> candidates;
  for (const std::string& key : keys) {
    auto [entry, end] = by_key_.equal_range(key);
    for (std::size_t i = 0; entry != end && i < kMostPerKey; ++entry, ++i) candidates.insert(entry->second);
  }
  std::vector<Resemblance> found;
  for (const std::size_t index : candidates) {
    Resemblance one{index, {}};
    bool contradicts = false;
    for (std::size_t i = 0; i < keys.size(); ++i) {
      const std::string& other = keys_[index][i];
      if (keys[i].empty() || other.empty()) continue;
      contradicts = contradicts || keys[i] != other;
      if (keys[i] != other) continue;
      one.reason = one.reason.empty() ? phrase("same {0}", name_of_evidence(i))
                                      : phrase("{0} and {1}", one.reason, name_of_evidence(i));
      (i == 0 ? one.same_name : one.same_contact) = true;
    }
    if (one.same_contact || !contradicts) found.push_back(std::move(one));
  }
  std::stable_partition(found.begin(), found.end(),
                        [](const Resemblance& one) { return one.same_name && one.same_contact; });
  return found;
}

std::vector<DuplicatePair> likely_duplicates(const std::vector<people::Person>& everyone) {
  std::vector<DuplicatePair> pairs;
  DuplicateIndex index;
  for (const people::Person& person : everyone) {
    for (const Resemblance& one : index.similar_to(person.details))
      pairs.push_back({&everyone[one.index], &person, one.reason.text()});
    index.add(person.details);
  }
  return pairs;
}

ConsignorIndex::ConsignorIndex(const std::vector<people::Person>& everyone) {
  for (const people::Person& person : everyone)
    for (const std::string& key : keys_of_person(person)) by_key_[key].push_back(&person);
}

std::set<std::string> ConsignorIndex::keys_of_person(const people::Person& person) {
  std::set<std::string> keys{"reference " + person.staff.reference,
                             "number " + unicode::folded(person.staff.reference)};
  if (person.account.empty() || person.email_verified) keys.insert("email " + people::email_key(person.details.email));
  for (const std::string& name : {person.details.name, person.details.company, person.account})
    if (const std::string key = name_key({.name = name}); !key.empty())
      keys.insert((person.account.empty() ? "name " : "unverified ") + key);
  return keys;
}

std::vector<std::string> ConsignorIndex::keys_of_seller(const std::string& seller) {
  std::vector<std::string> keys = identifying_keys(seller);
  for (const char* kind : {"name ", "unverified "}) keys.push_back(kind + name_key({.name = seller}));
  return keys;
}

std::vector<const people::Person*> ConsignorIndex::find(const std::string& seller) const {
  for (const std::string& key : identifying_keys(seller))
    if (const auto found = by_key_.find(key); found != by_key_.end()) return found->second;
  const auto named = by_key_.find("name " + name_key({.name = seller}));
  if (named == by_key_.end()) return {};
  // A namesake with an account may be the real consignor, so staff must choose.
  std::vector<const people::Person*> all = named->second;
  for (const people::Person* person : find_unverified(seller)) all.push_back(person);
  return all;
}

std::vector<const people::Person*> ConsignorIndex::find_unverified(const std::string& seller) const {
  const auto found = by_key_.find("unverified " + name_key({.name = seller}));
  return found == by_key_.end() ? std::vector<const people::Person*>() : found->second;
}

}  // namespace gavel::office
