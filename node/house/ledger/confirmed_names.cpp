#include "node/house/ledger/confirmed_names.hpp"

#include <algorithm>
#include <utility>

#include "common/house/sale/parties.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {
namespace {

constexpr std::size_t kMostRecalledKeys = 16;

/// The typed name that the party is or was. Empty if there is none.
std::string typed_name_of(const SaleParty& party) {
  for (const PartyKey& key : party.former)
    if (key.kind == PartyKind::name) return key.name;
  return party.key.kind == PartyKind::name ? party.key.name : std::string();
}

/// No typed name contains a line break.
std::string name_in_archive(const SaleParty& party) {
  return '\n' + (party.paddle == 0 ? sale::folded_seller(party.name) : std::string());
}

void add_former_key(SaleParty& party, const PartyKey& key) {
  if (!sale::has_had(party, key)) party.former.push_back(key);
}

}  // namespace

void ConfirmedNames::remember(const std::string& sale_id, const std::vector<SaleParty>& parties) {
  for (SaleParty party : parties) {
    const std::string name = typed_name_of(party);
    if (name.empty() || party.former.empty()) continue;
    recall_typed_name(sale_id, party);
    put_row(rows_, rows_.find(sale_id, party.paddle, name), Row{sale_id, party.paddle, name, {wire::encode(party)}});
    indexes_.discard(sale_id);
  }
}

void ConfirmedNames::remember_for_archive(const std::string& sale_id, const SaleParty& party) {
  const std::string name = name_in_archive(party);
  const auto before = rows_.find(sale_id, party.paddle, name);
  SaleParty known = party;
  if (before && party.paddle != 0) {
    const auto earlier = decoded<SaleParty>(before->party);
    for (const PartyKey& key : earlier.former) add_former_key(known, key);
    add_former_key(known, earlier.key);
  }
  put_row(rows_, before, Row{sale_id, party.paddle, name, {wire::encode(known)}});
  indexes_.discard(sale_id);
}

std::vector<SaleParty> ConfirmedNames::reassigned_paddles(const std::string& sale_id) const {
  std::vector<SaleParty> holders;
  of_paddles_.each([&holders](const Row& row) { holders.push_back(decoded<SaleParty>(row.party)); }, sale_id,
                   name_in_archive({}));
  return holders;
}

bool ConfirmedNames::is_reassigned(const std::string& sale_id, std::uint32_t paddle) const {
  return paddle != 0 && rows_.find(sale_id, paddle, name_in_archive({paddle})).has_value();
}

void ConfirmedNames::recall(const std::string& sale_id, SaleParty& party) const {
  recall_typed_name(sale_id, party);
  const auto row = rows_.find(sale_id, party.paddle, name_in_archive(party));
  if (!row) return;
  const auto known = decoded<SaleParty>(row->party);
  // A reopened sale takes over the new holder of a paddle. Staff can then give the paddle back to its first holder.
  if (party.paddle == 0 ? sale::has_had(known, party.key) : party.key == known.key || known.succeeds(party)) {
    if (party.key != known.key) party.former.push_back(std::exchange(party.key, known.key));
    party.unconfirmed = false;
  } else if (std::ranges::any_of(party.former, [&known](const PartyKey& key) { return sale::has_had(known, key); })) {
    party.former.push_back(known.key);
  }
}

void ConfirmedNames::recall_typed_name(const std::string& sale_id, SaleParty& party) const {
  const std::string name = typed_name_of(party);
  const auto row = name.empty() ? std::nullopt : rows_.find(sale_id, party.paddle, name);
  if (!row) return;
  auto known = decoded<SaleParty>(row->party);
  if (party.former.empty()) party.key = known.key;
  known.former.push_back(known.key);
  for (const PartyKey& key : known.former)
    if (!sale::has_had(party, key) && party.former.size() < kMostRecalledKeys) party.former.push_back(key);
}

void ConfirmedNames::follow_links(const ResolveKey& resolve) {
  for (const Row& row : all_.all()) {
    auto party = decoded<SaleParty>(row.party);
    const SaleParty before = party;
    if (row.paddle != 0 && row.name == name_in_archive(party)) {
      // A reopened sale replays the links that it has missed, so its paddle may pass through any of these people.
      party.key = resolve(party.key);
      for (const PartyKey& key : before.former) add_former_key(party, resolve(key));
    } else if (party.key.kind == PartyKind::account && resolve(party.key) != party.key) {
      party.former.push_back(std::exchange(party.key, resolve(party.key)));
    }
    if (party != before) rows_.update(row, {row.sale, row.paddle, row.name, {wire::encode(party)}});
  }
  indexes_.discard_restored_sales();  // Only their rosters recall these rows.
}

}  // namespace gavel::ledger
