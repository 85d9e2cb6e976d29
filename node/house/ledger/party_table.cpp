#include "node/house/ledger/party_table.hpp"

#include <algorithm>
#include <map>

#include "common/house/sale/mistakes.hpp"
#include "common/wire/people/person.hpp"
#include "node/house/ledger/document_table.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {
namespace {

/// The person in the row of an account that staff have unlinked.
constexpr std::uint64_t kUnlinkedPerson = 0;

bool is_of_seller(const DocumentRow& row) { return row.paddle == 0 && !row.for_account; }

/// Below level 4, a typed name got the person of any account with that name. So that person is not trusted.
PartyKey key_in_fields(const DocumentRow& row) {
  if (is_of_seller(row)) return sale::typed_seller(row.account);
  if (row.for_account || people::id_in(row.account) != 0) return PartyKey::of_account(row.account, row.person);
  return PartyKey::of_name(row.account);
}

}  // namespace

PartyTable::PartyTable(SQLite::Database& database, shop::RowSum& sum, SaleIndexes& indexes)
    : indexes_(indexes),
      merged_(database, sum, "CREATE INDEX IF NOT EXISTS merged_people_by_person ON merged_people (person);"),
      accounts_(database, sum, "CREATE INDEX IF NOT EXISTS linked_accounts_by_person ON linked_accounts (person);"),
      owners_(database, sum,
              "CREATE INDEX IF NOT EXISTS document_owners_by_person ON document_owners (person);"
              "CREATE INDEX IF NOT EXISTS document_owners_by_name ON document_owners (name);"),
      version_(database, sum),
      merged_into_(database, "WHERE person = ? ORDER BY id"),
      accounts_of_(database, "WHERE person = ? ORDER BY account"),
      owned_by_(database, "WHERE name = ? AND kind = ? ORDER BY id") {}

// People.

std::uint64_t PartyTable::survivor(std::uint64_t person) const {
  const auto merged = person == 0 ? std::nullopt : merged_.find(person);
  return merged ? merged->person : person;
}

PartyKey PartyTable::resolve(const PartyKey& key) const {
  if (key.kind == PartyKind::person) return PartyKey::of_person(survivor(key.person));
  const auto linked = key.kind == PartyKind::account ? accounts_.find(key.name) : std::nullopt;
  return linked && linked->person != kUnlinkedPerson ? PartyKey::of_person(linked->person) : key;
}

ResolveKey PartyTable::resolver() const {
  return [this, known = std::map<std::string, PartyKey>()](const PartyKey& key) mutable {
    const auto [entry, is_new] = known.try_emplace(key.text());
    if (is_new) entry->second = resolve(key);
    return entry->second;
  };
}

std::vector<std::uint64_t> PartyTable::ids_of(std::uint64_t person) const {
  std::vector<std::uint64_t> ids{survivor(person)};
  for (const MergedRow& row : merged_into_.all(ids.front())) ids.push_back(row.id);
  std::ranges::sort(ids);
  return ids;
}

void PartyTable::merge(std::uint64_t duplicate, std::uint64_t into) {
  const std::uint64_t from = survivor(duplicate);
  const std::uint64_t to = survivor(into);
  if (from == to || sale::broken(sale::Mistake::ignores_merges)) return;
  for (const MergedRow& row : merged_into_.all(from)) merged_.update(row, {row.id, to});
  for (const AccountRow& row : accounts_of_.all(from)) accounts_.update(row, {row.account, to});
  merged_.insert({from, to});
  new_owners_.push_back(PartyKey::of_person(to));
  indexes_.on_party_changed(PartyKey::of_person(from));
}

void PartyTable::link(std::uint64_t person, const std::string& account, std::vector<Unlinked>& unlinked) {
  const std::uint64_t id = survivor(person);
  if (id == kUnlinkedPerson) return;
  for (const AccountRow& row : accounts_of_.all(id)) {
    if (row.account == account) continue;
    accounts_.update(row, {row.account, kUnlinkedPerson});
    indexes_.on_party_changed(PartyKey::of_account(row.account));
    // An archived sale has not learned of the link, so its documents still have the account's key.
    for (const OwnerRow& owner : owned_by_.all(row.account, PartyKind::account)) {
      if (owner.unconfirmed) continue;
      assign(owner.id, PartyKey::of_person(id));
      unlinked.push_back({owner.id, row.account});
    }
  }
  if (account.empty()) return;
  const auto before = accounts_.find(account);
  put_row(accounts_, before, AccountRow{account, id});
  new_owners_.push_back(PartyKey::of_person(id));
  if (!before || before->person != id) indexes_.on_party_changed(PartyKey::of_account(account));
}

std::uint64_t PartyTable::follow(const LinkChanges& changes, std::vector<Unlinked>& unlinked) {
  const auto before = version_.find(VersionRow{}.id);
  if (const std::uint64_t reached = before ? before->version : 0; !changes.continues(reached)) return reached;
  for (const PersonLinks& links : changes.people) {
    for (const std::uint64_t id : links.merged_ids) merge(id, links.person);
    if (!links.deleted) link(links.person, links.account, unlinked);
  }
  put_row(version_, before, VersionRow{.version = changes.through});
  return changes.through;
}

bool PartyTable::may_end_link(const LinkChanges& changes) const {
  return std::ranges::any_of(changes.people, [this](const PersonLinks& links) {
    return !links.merged_ids.empty() || !accounts_of_.all(survivor(links.person)).empty();
  });
}

// A merge is final, so late news of one is still true. That does not hold for a link, which only follow() records.
void PartyTable::learn(const Party& looked_up) {
  if (looked_up.key.kind == PartyKind::person && looked_up.person != 0) merge(looked_up.key.person, looked_up.person);
}

// Documents.

PartyKey PartyTable::key_of(const DocumentRow& row) const {
  if (const auto owner = owners_.find(row.id)) return resolve(owner->key());
  const PartyKey issued_to = key_in_fields(row);
  const PartyKey now = resolve(issued_to);
  return now == issued_to ? PartyKey() : now;
}

SaleParty PartyTable::recipient(const DocumentRow& row) const {
  if (const auto owner = owners_.find(row.id)) return {row.paddle, row.account, owner->key(), {}, owner->unconfirmed};
  const PartyKey key = key_in_fields(row);
  return {row.paddle, row.account, key, {}, key.kind != PartyKind::person};
}

bool PartyTable::belongs_to(const DocumentRow& row, const std::string& account, std::uint64_t person) const {
  if (sale::broken(sale::Mistake::trusts_namesakes) && row.account == account) return true;
  const PartyKey reader = resolve(PartyKey::of_account(account, person));
  const auto is_reader = [&](const PartyKey& key) {
    return key == PartyKey::of_account(account) || resolve(key) == reader;
  };
  const auto owner = owners_.find(row.id);
  if (owner && is_reader(owner->key())) return true;
  if (owner && !owner->unconfirmed) return false;
  if (row.for_account && row.account == account) return true;
  return (row.for_account || row.person != 0) && is_reader(PartyKey::of_account(row.account, row.person));
}

bool PartyTable::is_withheld_from(const DocumentRow& row, const std::string& account) const {
  return owners_.find(row.id) && !belongs_to(row, account, 0);
}

void PartyTable::assign(DocumentId document, const PartyKey& key, bool unconfirmed) {
  const OwnerRow row{document, key.kind, key.person, key.name, unconfirmed};
  const auto before = owners_.find(document);
  if (!key.is_set() || before == row) return;
  put_row(owners_, before, row);
  new_owners_.push_back(key);
  indexes_.on_owner_changed(document);
}

void PartyTable::inherit(DocumentId correction, DocumentId original) {
  if (const auto owner = owners_.find(original)) assign(correction, owner->key(), owner->unconfirmed);
}

void PartyTable::follow(const DocumentRow& row, const sale::Roster& roster) {
  const auto stored = owners_.find(row.id);
  const bool is_older = !stored || stored->unconfirmed;
  const PartyKey owner = stored ? stored->key() : key_in_fields(row);
  // A restored sale can give a paddle or a name to someone else, so the same place in the sale is not enough.
  const auto is_successor = [&](const SaleParty& party) {
    if (sale::has_had(party, owner)) return true;
    if (party.paddle != 0 && party.name != row.account) return false;
    return is_older || sale::folded_seller(resolve(party.key).text()) == sale::folded_seller(resolve(owner).text());
  };
  const SaleParty* party = is_of_seller(row) ? roster.seller(row.account) : roster.holder(row.paddle);
  if (party != nullptr && !is_successor(*party)) party = nullptr;
  if (party == nullptr && !is_of_seller(row)) {
    std::vector<PartyKey> keys{owner};
    if (is_older && row.for_account) keys.push_back(PartyKey::of_account(row.account));
    party = roster.bidder(row.paddle, keys);
    // An account's former person still lists its key, but has no claim to what the account bought after the unlink.
    const bool was_linked = !is_older && owner.kind == PartyKind::account && accounts_.find(owner.name);
    if (party != nullptr && was_linked && resolve(party->key) != resolve(owner)) party = nullptr;
  }
  assign(row.id, party != nullptr ? party->key : owner, is_older && (party == nullptr || party->unconfirmed));
}

}  // namespace gavel::ledger
