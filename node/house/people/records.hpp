// The table of people. Every change goes through `save`, which notifies the service's parts and schedules the update
// of the person's account.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/wire/people/messages.hpp"
#include "node/house/people/part.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::people {

inline constexpr std::size_t kMaxMergedIds = 100;

class Records {
 public:
  Records(SQLite::Database& database, shop::RowSum& sum);
  ~Records();

  void notify(Part& part) { parts_.push_back(&part); }

  /// Follows merges. A deleted person is found too, with the state `deleted` and no details.
  std::optional<Person> find(PersonId id) const;
  std::optional<Person> find(const PersonRef& ref) const;
  std::optional<Person> of_account(const std::string& account) const;
  /// The people who are not deleted, by ID.
  std::vector<Person> after(PersonId id, std::size_t limit) const;
  std::vector<Person> being_deleted() const;

  /// Adds the person if the ID is 0, and returns the stored record. The caller has validated the details.
  Person save(const Context& context, Person person);
  /// Removes `duplicate`, and makes its IDs refer to `into`.
  void merge(const Context& context, const Person& duplicate, Person into);

  std::vector<AccountUpdate> account_updates(std::size_t limit) const;
  /// See RecheckAddresses. Returns false if no person was left to check.
  bool recheck_addresses(const Context& context);
  bool has_update(const std::string& account) const;
  bool is_being_removed(const std::string& account) const;
  /// Returns false if the account has changed again since that version.
  bool finish_update(const std::string& account, std::uint64_t version);

  /// How many people have been deleted.
  std::uint64_t deletions() const;
  std::uint64_t count() const;

 private:
  struct Tables;

  void schedule_update(const Context& context, const std::string& account, bool remove);

  std::unique_ptr<Tables> tables_;
  std::vector<Part*> parts_;
};

}  // namespace gavel::people
