#include "common/ledger/standing_terms.hpp"

#include <algorithm>
#include <set>

namespace gavel::ledger {

void add_standing_terms(Books& books, const StandingTermsList& standing) {
  std::set<std::uint64_t> seen;
  for (const LotResult& lot : books.results) {
    const std::uint64_t person = lot.consignor.key.is_set() ? lot.consignor.key.person : lot.consignor.person;
    const auto found = std::ranges::lower_bound(standing.terms, person, {}, &StandingTerms::person);
    if (found == standing.terms.end() || found->person != person || !seen.insert(person).second) continue;
    const auto& commission = found->commission;
    if (!commission || (commission->size() > 1 && found->currency != books.terms.currency.code())) continue;
    books.standing.push_back({.sale = books.terms.sale, .party = lot.consignor, .commission = commission});
  }
}

}  // namespace gavel::ledger
