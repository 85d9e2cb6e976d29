#include "node/house/ledger/sale_index.hpp"

#include <algorithm>
#include <utility>

#include "common/house/ledger/sellerless_lots.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/lot_number.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {
namespace {

SalePart part_of_consignors() { return {.side = SaleSide::consignors}; }

/// The group of an extra line or an agreement, whose paddle identify() may have changed.
SalePart part_of_entry(const Party& party, Paddle entered, Paddle paddle) {
  if (entered == 0) return part_of_consignors().add_consignor(party);
  return SalePart().add_paddle(entered).add_paddle(paddle).add_party(party.key.text());
}

SalePart part_of_recipient(const Document& document) {
  if (is_for_consignor(document.kind)) return part_of_consignors().add_consignor(document.party);
  return SalePart().add_paddle(document.paddle).add_party(document.party.key.text());
}

}  // namespace

SalePart& SalePart::add(const SalePart& other) {
  is_whole = is_whole || other.is_whole;
  if (!is_whole) names.insert(other.names.begin(), other.names.end());
  return *this;
}

SalePart& SalePart::add_paddle(Paddle paddle) {
  names.insert("paddle " + std::to_string(paddle));
  return *this;
}

SalePart& SalePart::add_lot(const std::string& lot) {
  names.insert("lot " + sale::lot_key(lot));
  return *this;
}

SalePart& SalePart::add_extra(std::uint64_t id) {
  names.insert("extra " + std::to_string(id));
  return *this;
}

SalePart& SalePart::add_party(const std::string& key) {
  names.insert("key " + sale::folded_seller(key));
  return *this;
}

SalePart& SalePart::add_consignor(const Party& consignor) {
  names.insert("seller " + sale::folded_seller(consignor.account));
  return add_party(consignor.key.text());
}

// Building the groups.

// Parties without keys are compared by name, and an archived sale takes its keys from all of its documents. Such a sale
// stays undivided.
SaleIndex::SaleIndex(const SaleState& state, const Results& results, Entries entries, ResolveKey resolve, bool divide)
    : terms_(state.terms),
      epoch_(state.epoch),
      is_closed_(state.closed),
      roster_(results.roster_of(terms_.sale)),
      is_divided_(divide && !is_closed_ && !roster_.empty()),
      resolve_(std::move(resolve)),
      agreements_(std::move(entries.agreements)) {
  for (std::size_t i = 0; i < roster_.all().size(); ++i) {
    const SaleParty& party = roster_.all()[i];
    const PartyKey key = this->resolve(party.key);
    if (party.paddle != 0) link(SalePart().add_paddle(party.paddle).add_party(key.text()), {Kind::holder, i});
  }
  add_lots(results.lots_of(terms_.sale));
  for (const Extra& extra : entries.extras) add(extra);
  add_agreements();
}

PartyKey SaleIndex::resolve(const PartyKey& key) {
  if (const auto known = resolved_.find(key.text()); known != resolved_.end()) return known->second;
  PartyKey now = resolve_(key);
  resolved_[key.text()] = now;
  resolved_.emplace(now.text(), now);
  return now;
}

ResolveKey SaleIndex::resolver() {
  return [this](const PartyKey& key) { return resolve(key); };
}

void SaleIndex::add_lots(std::vector<PassedLot> lots) {
  for (auto& [lot, without_account] : lots) {
    const RecordGroups::Record record{Kind::lot, lots_.size()};
    lots_.push_back(wire::encode(lot));
    if (without_account) without_account_.insert(lot.paddle);
    has_house_lots_ = has_house_lots_ || belongs_to_house(lot);
    if (treated_lot_.empty() && !lot.billing.tax_treatment.empty()) treated_lot_.add_lot(lot.lot);

    identify(lot, roster_, resolver());
    SalePart buyer = SalePart().add_lot(lot.lot);
    if (lot.paddle != 0 || lot.state == sale::State::sold) {
      buyer.add_paddle(lot.paddle);
      is_divided_ = is_divided_ && lot.buyer.key.is_set();
    }
    link(buyer, record);
    link(part_of_consignors().add_lot(lot.lot).add_consignor(lot.consignor), record);
  }
}

void SaleIndex::add_agreements() {
  std::set<std::string> certain;
  std::set<std::string> moved;
  for (std::size_t i = 0; i < agreements_.size(); ++i) {
    Agreement one = agreements_[i];
    const bool applies = identify(one.party, one.paddle, roster_, resolver());
    link(part_of_entry(one.party, agreements_[i].paddle, one.paddle), {Kind::agreement, i});
    if (!applies) continue;
    if (one.paddle != agreements_[i].paddle)
      moved.insert(one.tax_status);
    else if (certain.insert(one.tax_status).second)
      status_examples_.insert(i);
  }
  // Whether a moved agreement applies depends on its buyer's invoices, so it cannot be the example of its status.
  is_divided_ = is_divided_ && std::ranges::includes(certain, moved);
}

void SaleIndex::add(const Extra& extra) {
  extras_[extra.id] = wire::encode(extra);
  Extra known = extra;
  identify(known.party, known.paddle, roster_, resolver());
  link(part_of_entry(known.party, extra.paddle, known.paddle).add_extra(extra.id), {Kind::extra, extra.id});
}

void SaleIndex::remove_extra(std::uint64_t id) {
  extras_.erase(id);
  mark_changed(SalePart().add_extra(id));
  mark_changed(part_of_consignors().add_extra(id));
}

void SaleIndex::add(const Statement& statement, const PartyKey& owner) {
  const Document& document = statement.document;
  const RecordGroups::Record record{Kind::document, document.id};
  documents_.push_back(document.id);
  if (balance_of(statement) < 0) possibly_overpaid_.insert(document.id);
  resolve(owner);  // A later merge or link of this key must discard the index.
  is_divided_ = is_divided_ && document.party.key.is_set();

  SalePart own = part_of_recipient(document);
  for (const Line& line : document.lines) {
    if (line.extra != 0) own.add_extra(line.extra);
    if (!line.lot.empty() || line.extra == 0) own.add_lot(line.lot);
    // A lot's settlement needs its invoice, but not the other lots on that invoice.
    if (own.side == SaleSide::buyers && !line.lot.empty()) link(part_of_consignors().add_lot(line.lot), record);
  }
  link(own, record);

  // Offsets, nettings and the details of a deleted person use a party's documents of both kinds. No draft of the other
  // side changes.
  const std::string key = document.party.key.text();
  const SalePart other =
      SalePart{.side = own.side == SaleSide::buyers ? SaleSide::consignors : SaleSide::buyers}.add_party(key);
  side_of(other).groups.add(other.names, record);
  if (first_side_.try_emplace(sale::folded_seller(key), own.side).first->second != own.side)
    buying_consignors_.add_party(key);
}

void SaleIndex::link(const SalePart& part, RecordGroups::Record record) {
  side_of(part).groups.add(part.names, record);
  mark_changed(part);
}

/// The part must be one group.
void SaleIndex::mark_changed(const SalePart& part) {
  const std::string& name = *part.names.begin();
  side_of(part).drafts.mark_changed(name);
  if (part.side != SaleSide::buyers) return;
  const SalePart group{.names = {name}};
  unbooked_.add(group);
  for (auto& [level, unpriced] : unpriced_) unpriced.add(group);
}

// Reading.

bool SaleIndex::matches(const SaleState& state) const {
  return state.terms == terms_ && state.epoch == epoch_ && state.closed == is_closed_;
}

bool SaleIndex::contains(DocumentId document) const { return std::ranges::binary_search(documents_, document); }

GroupNames SaleIndex::names_to_read(const SalePart& part) const {
  return part.side == SaleSide::buyers ? SalePart(part).add(treated_lot_).names : part.names;
}

std::set<std::uint64_t> SaleIndex::ids_in(const SalePart& part, Kind kind) const {
  const RecordGroups& groups = sides_.at(static_cast<std::size_t>(part.side)).groups;
  std::set<std::uint64_t> ids;
  for (const RecordGroups::Group group : groups.groups_of(names_to_read(part)))
    for (const RecordGroups::Record& record : groups.records_of(group))
      if (record.kind == kind) ids.insert(record.id);
  return ids;
}

std::vector<SaleParty> SaleIndex::holders_of(const SalePart& part) const {
  if (part.is_whole || !is_divided_) return roster_.all();
  std::vector<SaleParty> holders;
  for (const std::uint64_t i : ids_in(part, Kind::holder)) holders.push_back(roster_.all()[i]);
  return holders;
}

std::vector<DocumentId> SaleIndex::documents_of(const SalePart& part) const {
  if (part.is_whole || !is_divided_) return documents_;
  const auto ids = ids_in(part, Kind::document);
  return {ids.begin(), ids.end()};
}

SaleIndex::Records SaleIndex::records_of(const SalePart& part) const {
  Records records;
  if (part.is_whole || !is_divided_) {
    for (const Bytes& lot : lots_) records.results.push_back(decoded<LotResult>({lot}));
    for (const auto& [id, extra] : extras_) records.extras.push_back(decoded<Extra>({extra}));
    records.agreements = agreements_;
    return records;
  }
  for (const std::uint64_t i : ids_in(part, Kind::lot)) records.results.push_back(decoded<LotResult>({lots_[i]}));
  for (const std::uint64_t id : ids_in(part, Kind::extra))
    if (const auto extra = extras_.find(id); extra != extras_.end())
      records.extras.push_back(decoded<Extra>({extra->second}));
  auto agreements = ids_in(part, Kind::agreement);
  agreements.insert(status_examples_.begin(), status_examples_.end());
  for (const std::uint64_t i : agreements) records.agreements.push_back(agreements_[i]);
  return records;
}

// Batches.

SalePart SaleIndex::next_batch(const std::string& request, const SalePart& detailed, std::size_t count) {
  auto& [groups, drafts] = side_of(detailed);
  if (!is_divided_ || !drafts.is_for(request)) return {.side = detailed.side, .is_whole = true};
  for (const std::string& name : detailed.names) drafts.mark_changed(name);
  return {.side = detailed.side, .names = drafts.next_groups(groups, count)};
}

std::size_t SaleIndex::record_batch(const std::string& request, const SalePart& detailed, const SalePart& batch,
                                    const std::vector<Document>& drafts) {
  if (!is_divided_) return 0;
  std::vector<std::string> names;
  names.reserve(drafts.size());
  for (const Document& draft : drafts) names.push_back(*part_of_recipient(draft).names.rbegin());
  Side& side = side_of(batch);
  std::size_t unread = 0;
  if (batch.is_whole)
    side.drafts.start(request, std::move(names));
  else
    unread = side.drafts.record(side.groups, names_to_read(batch), names);
  // The next batch has other details.
  for (const std::string& name : detailed.names) side.drafts.mark_changed(name);
  return unread;
}

}  // namespace gavel::ledger
