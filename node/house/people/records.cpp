#include "node/house/people/records.hpp"

#include <algorithm>
#include <utility>

#include "common/text/house/person_details.hpp"
#include "common/wire/recovery.hpp"
#include "node/house/people/mistakes.hpp"

namespace gavel::people {

struct PersonRow {
  static constexpr std::string_view kTable = "people";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  PersonId id = 0;
  std::string account = {};
  std::string email_key = {};
  State state = State::active;
  shop::Blob record = {};  ///< The encoded Person.
  GAVEL_FIELDS(id, account, email_key, state, record);
};
struct MergedIdRow {
  static constexpr std::string_view kTable = "merged_ids";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  PersonId id = 0;
  PersonId person = 0;
  GAVEL_FIELDS(id, person);
};
/// An account that the accounts' group must update.
struct AccountUpdateRow {
  static constexpr std::string_view kTable = "account_updates";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::string account = {};
  std::uint64_t version = 0;
  bool remove = false;
  GAVEL_FIELDS(account, version, remove);
};
/// How far RecheckAddresses has come. The table has at most one row.
struct AddressCheckRow {
  static constexpr std::string_view kTable = "address_check";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint32_t id = 1;
  PersonId last_checked = 0;
  GAVEL_FIELDS(id, last_checked);
};
struct PeopleCountsRow {
  static constexpr std::string_view kTable = "people_counts";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint32_t id = 1;
  PersonId last_id = 0;
  std::uint64_t last_version = 0;
  std::uint64_t deletions = 0;
  std::uint64_t last_id_slot = 0;  ///< The log index at which `last_id` was assigned.
  GAVEL_FIELDS(id, last_id, last_version, deletions, last_id_slot);
};

namespace {

/// After a restore or a recovery, sales and the ledger may hold IDs that this group has lost. It skips so many.
constexpr PersonId kIdsSkipped = 100'000;

constexpr const char* kPeopleIndexes =
    "CREATE INDEX IF NOT EXISTS people_by_account ON people (account);"
    "CREATE INDEX IF NOT EXISTS people_by_email ON people (email_key);"
    "CREATE INDEX IF NOT EXISTS people_by_state ON people (state);";

PersonRow row_for(const Person& person) {
  return {person.id, person.account, email_key(person.details.email), person.state, {wire::encode(person)}};
}

Person person_in(const PersonRow& row) {
  auto person = wire::decode<Person>(row.record.bytes);
  if (!person) throw SQLite::Exception("the record of person " + std::to_string(row.id) + " cannot be decoded");
  return *std::move(person);
}

std::vector<Person> people_in(const std::vector<PersonRow>& rows) {
  std::vector<Person> people;
  for (const PersonRow& row : rows) people.push_back(person_in(row));
  return people;
}

template <class Row>
void put_row(shop::Table<Row>& table, const std::optional<Row>& before, const Row& row) {
  if (before)
    table.update(*before, row);
  else
    table.insert(row);
}

bool has_nameless_address(const Details& details) {
  return details.billing.is_complete() && details.name.empty() && details.company.empty();
}

AccountUpdate update_for(const Person& person, Level level = kLevel) {
  return {.name = person.account,
          .person = person.id,
          .email_verified = person.email_verified,
          .has_address = person.details.billing.is_complete(),
          .approved = person.approved,
          .state = person.state,
          .nameless = has(level, Feature::account_safeguards) && has_nameless_address(person.details)};
}

}  // namespace

struct Records::Tables {
  Tables(SQLite::Database& database, shop::RowSum& sum)
      : people(database, sum, kPeopleIndexes),
        merged_ids(database, sum),
        updates(database, sum),
        counts(database, sum),
        address_check(database, sum),
        by_account(database, "WHERE account = ?"),
        by_state(database, "WHERE state = ? ORDER BY id"),
        page(database, "WHERE id > ? AND +state != ? ORDER BY id LIMIT ?"),
        oldest_updates(database, "ORDER BY version LIMIT ?") {}

  /// Returns the counts after the change.
  template <class Change>
  PeopleCountsRow change_counts(const Change& change) {
    const auto before = counts.find(PeopleCountsRow{}.id);
    PeopleCountsRow row = before.value_or(PeopleCountsRow{});
    change(row);
    put_row(counts, before, row);
    return row;
  }

  shop::Table<PersonRow> people;
  shop::Table<MergedIdRow> merged_ids;
  shop::Table<AccountUpdateRow> updates;
  shop::Table<PeopleCountsRow> counts;
  shop::Table<AddressCheckRow> address_check;
  shop::Selection<PersonRow> by_account;
  shop::Selection<PersonRow> by_state;
  shop::Selection<PersonRow> page;
  shop::Selection<AccountUpdateRow> oldest_updates;
};

Records::Records(SQLite::Database& database, shop::RowSum& sum) : tables_(std::make_unique<Tables>(database, sum)) {}
Records::~Records() = default;

std::optional<Person> Records::find(PersonId id) const {
  auto row = tables_->people.find(id);
  if (const auto merged = row ? std::nullopt : tables_->merged_ids.find(id)) row = tables_->people.find(merged->person);
  return row ? std::optional(person_in(*row)) : std::nullopt;
}

std::optional<Person> Records::find(const PersonRef& ref) const {
  const PersonId id = ref.id != 0 ? ref.id : id_in(ref.name);
  return id != 0 ? find(id) : of_account(ref.name);
}

std::optional<Person> Records::of_account(const std::string& account) const {
  const auto row = account.empty() ? std::nullopt : tables_->by_account.first(account);
  return row ? std::optional(person_in(*row)) : std::nullopt;
}

std::vector<Person> Records::after(PersonId id, std::size_t limit) const {
  return people_in(tables_->page.all(id, State::deleted, limit));
}

std::vector<Person> Records::being_deleted() const { return people_in(tables_->by_state.all(State::deleting)); }

Person Records::save(const Context& context, Person person) {
  const auto stored = tables_->people.find(person.id);
  const Person before = stored ? person_in(*stored) : Person{};
  if (!stored) {
    const auto assign_id = [&context](PeopleCountsRow& counts) {
      if (wire::recovered_since(Slot{counts.last_id_slot}, context.slot)) counts.last_id += kIdsSkipped;
      ++counts.last_id;
      counts.last_id_slot = context.slot.value;
    };
    person.id = tables_->change_counts(assign_id).last_id;
    person.created = context.time;
  }
  person.revision = before.revision + 1;
  put_row(tables_->people, stored, row_for(person));
  const bool deleted = person.state == State::deleted;
  if (deleted) tables_->change_counts([](PeopleCountsRow& counts) { ++counts.deletions; });
  if (before.account != person.account) schedule_update(context, before.account, deleted);
  if (update_for(before, context.level) != update_for(person, context.level))
    schedule_update(context, person.account, false);
  for (Part* part : parts_) part->on_change(context, before, person);
  return person;
}

void Records::merge(const Context& context, const Person& duplicate, Person into) {
  if (const auto row = tables_->people.find(duplicate.id)) tables_->people.remove(*row);
  std::vector<PersonId> ids = duplicate.merged_ids;
  ids.push_back(duplicate.id);
  for (const PersonId id : ids) {
    if (id == duplicate.id || !broken(Mistake::loses_merged_id))
      put_row(tables_->merged_ids, tables_->merged_ids.find(id), {id, into.id});
    into.merged_ids.push_back(id);
  }
  std::ranges::sort(into.merged_ids);
  for (Part* part : parts_) part->on_merge(context, duplicate.id, into.id);
  save(context, std::move(into));
}

// Versions follow the clock, so that they also rise after this group has been restored from a backup.
void Records::schedule_update(const Context& context, const std::string& account, bool remove) {
  if (account.empty()) return;
  const auto counts = tables_->change_counts([&context](PeopleCountsRow& row) {
    row.last_version = std::max(row.last_version + 1, static_cast<std::uint64_t>(context.time.micros));
  });
  const auto before = tables_->updates.find(account);
  put_row(tables_->updates, before, {account, counts.last_version, remove || (before && before->remove)});
}

std::vector<AccountUpdate> Records::account_updates(std::size_t limit) const {
  std::vector<AccountUpdate> updates;
  for (const AccountUpdateRow& row : tables_->oldest_updates.all(limit)) {
    AccountUpdate update = update_for(of_account(row.account).value_or(Person{}));
    update.name = row.account;
    update.version = row.version;
    if (row.remove) update.state = State::deleted;
    updates.push_back(std::move(update));
  }
  return updates;
}

bool Records::recheck_addresses(const Context& context) {
  const auto progress = tables_->address_check.find(AddressCheckRow{}.id);
  const std::vector<Person> page = after(progress ? progress->last_checked : 0, kPage);
  if (page.empty()) return false;
  for (const Person& person : page)
    if (has_nameless_address(person.details)) schedule_update(context, person.account, false);
  put_row(tables_->address_check, progress, {.last_checked = page.back().id});
  return true;
}

bool Records::has_update(const std::string& account) const { return tables_->updates.find(account).has_value(); }

bool Records::is_being_removed(const std::string& account) const {
  const auto row = tables_->updates.find(account);
  return row && row->remove;
}

bool Records::finish_update(const std::string& account, std::uint64_t version) {
  const auto row = tables_->updates.find(account);
  if (!row || (row->version != version && !broken(Mistake::drops_newer_update))) return false;
  tables_->updates.remove(*row);
  return true;
}

std::uint64_t Records::deletions() const {
  return tables_->counts.find(PeopleCountsRow{}.id).value_or(PeopleCountsRow{}).deletions;
}

std::uint64_t Records::count() const {
  return tables_->people.count() + tables_->merged_ids.count() + tables_->updates.count() + tables_->counts.count() +
         tables_->address_check.count();
}

}  // namespace gavel::people
