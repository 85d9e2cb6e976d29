// Plans an import of bidders or consignors: compares a spreadsheet with the stored people, and reports what would be
// added or changed, and what is wrong. Importing the same file again changes nothing.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "client/house/office/import/catalogue.hpp"
#include "common/wire/people/bank_accounts.hpp"
#include "common/wire/people/messages.hpp"

namespace gavel::office {

struct PersonLine : PlannedLine {
  people::Put put = {};          ///< Its ID is 0 for a new person.
  sale::Paddle paddle = 0;       ///< The paddle that the row chooses, or 0.
  bool found_by_number = false;  ///< By the customer number or the ID, and not by the name and a contact.
  /// As the row has them. They are not part of the record, so staff::plan_payee_details checks them.
  people::BankAccount bank_account = {};
  std::string commission = {};
  std::string unlinks = {};  ///< The account that loses the record, as staff::plan_changed_addresses decides.
};

struct PeoplePlan : ColumnPlan {
  std::vector<PersonLine> lines;
  bool skips_bad = false;

  std::size_t count(Finding finding) const;
  bool can_be_imported() const;
  /// Removes the bad lines, so that the others can be saved.
  void drop_bad_lines();
};

/// A row is a stored person if it has their ID or reference, or their name and one of their contacts, or exactly
/// their details. An empty cell keeps the stored value, and "-" clears it.
/// `bidders` are those of the sale in which the people are to be registered, if there is one.
Result<PeoplePlan> compare_people(const CatalogueFile& file, const std::vector<people::Person>& present,
                                  const std::vector<sale::BidderEntry>* bidders);

/// A registration under a merged ID or under the account's name counts too.
bool is_registration_of(const people::Person& person, const sale::BidderEntry& entry);
/// Prefers the one with the person's own ID. Null if they have none.
const sale::BidderEntry* registration_of(const people::Person& person, const std::vector<sale::BidderEntry>& bidders);

}  // namespace gavel::office
