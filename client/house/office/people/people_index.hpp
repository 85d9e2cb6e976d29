// The people's records in memory. Each record is folded once, when it is stored.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "client/house/office/people/party_review.hpp"
#include "common/wire/people/messages.hpp"

namespace gavel::office {

struct PeopleQuery {
  std::string words = {};  ///< As for matches_search().
  people::PersonId after = 0;
  std::size_t limit = people::kPage;  ///< At least 1.
  std::function<bool(const people::Person&)> excludes = {};
};

/// All lists are in the order of the IDs.
class PeopleIndex {
 public:
  void put(people::Person person);
  void remove(people::PersonId id);
  void replace_all(std::vector<people::Person> records);

  people::People search(const PeopleQuery& query) const;
  /// The people whom the sale's parties and sellers can mean. Its review gives the same result as with everyone.
  std::vector<people::Person> related_to(const SalePeople& sale) const;
  std::vector<people::Person> everyone() const;

 private:
  struct Entry {
    people::Person person = {};
    std::string words = {};
  };

  std::map<people::PersonId, Entry> entries_;
  std::set<std::pair<std::string, people::PersonId>> keys_;
};

}  // namespace gavel::office
