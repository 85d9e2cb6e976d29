// Searches people's records and finds likely duplicates. Both run in the client, so that a search term never enters a
// log and no node spends time on it.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/base/phrase.hpp"
#include "common/unicode/search.hpp"
#include "common/wire/people/person.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::office {

using unicode::contains_words;

/// All fields in which a search looks.
std::string searchable_text(const people::Person& person);
/// Whether every word of the text occurs in the record.
bool matches_search(const people::Person& person, const std::string& text);

/// Refers to no record if the paddle belongs to a name that staff typed.
people::PersonRef holder_of_paddle(const sale::BidderEntry& bidder);

/// A name in the form in which names are compared. Case, punctuation and the order of the words do not count.
std::string name_key(const people::Details& details);

/// Why two records are probably the same person.
struct Resemblance {
  std::size_t index = 0;  ///< Of the other record, in the order in which the records were added.
  Phrase reason;          ///< Such as "same name and e-mail address".
  bool same_name = false;
  bool same_contact = false;  ///< The e-mail address, the phone number, the postal address or the VAT number.
};

class DuplicateIndex {
 public:
  void add(const people::Details& details);
  /// Records with the same name and a shared contact come first. A name alone counts only if the records do not
  /// contradict each other, because two John Smiths with different addresses are two people.
  std::vector<Resemblance> similar_to(const people::Details& details) const;

 private:
  std::vector<std::vector<std::string>> keys_;  ///< For each record, one key for each kind of evidence.
  std::multimap<std::string, std::size_t> by_key_;
};

struct DuplicatePair {
  const people::Person* older;
  const people::Person* newer;
  std::string reason;
};
std::vector<DuplicatePair> likely_duplicates(const std::vector<people::Person>& everyone);

/// Finds the people whom the seller column of a catalogue means.
class ConsignorIndex {
 public:
  explicit ConsignorIndex(const std::vector<people::Person>& everyone);
  /// Tries customer numbers first, then e-mail addresses, and then names and companies. The holder of an account can
  /// type any details, so only their customer number and a verified address count.
  std::vector<const people::Person*> find(const std::string& seller) const;
  /// The holders of accounts whose name, company or account resembles the seller.
  std::vector<const people::Person*> find_unverified(const std::string& seller) const;

  /// A person can match a seller only if they share one of these keys.
  static std::set<std::string> keys_of_person(const people::Person& person);
  static std::vector<std::string> keys_of_seller(const std::string& seller);

 private:
  std::map<std::string, std::vector<const people::Person*>> by_key_;
};

}  // namespace gavel::office
