#include "node/shop/item_owners.hpp"

#include <algorithm>
#include <utility>

#include "common/text/house/photo_rules.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/consigned.hpp"
#include "common/wire/shop/lot_category.hpp"
#include "common/wire/visit.hpp"

namespace gavel::shop {

enum class Custody : std::uint8_t {
  held = 0,
  claimed = 1,                 ///< The lot's sale has not handed it over yet.
  claimed_before_upgrade = 2,  ///< The same, for an item from before feature level 4.
  gone = 3                     ///< The lot was recalled, or its sale refused to hand it over.
};

struct OwnerRow {
  static constexpr std::string_view kTable = "item_owners";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 3;
  std::uint64_t item = 0;
  bool of_house = false;
  std::string lot = {};
  Custody custody = Custody::held;
  Blob consignment = {};
  std::uint64_t returned = 0;  ///< The latest purchase of the lot that was credited in full.
  GAVEL_FIELDS(item, of_house, lot, custody, consignment, returned);

  bool is_claimed() const { return custody == Custody::claimed || custody == Custody::claimed_before_upgrade; }
};

/// The shop's decision about one move.
struct ArrivalRow {
  static constexpr std::string_view kTable = "arrived_lots";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::string key = {};
  std::uint64_t item = 0;
  std::string refusal = {};
  std::uint32_t photos = 0;  ///< How many have arrived.
  GAVEL_FIELDS(key, item, refusal, photos);
};

namespace {

/// If the sale never handed the lot over, this has only the sale's ID and the lot's number.
handover::Consignment consignment_in(const OwnerRow& row) {
  const std::size_t slash = row.lot.find('/');
  if (row.consignment.bytes.empty()) return {{row.lot.substr(0, slash)}, {row.lot.substr(slash + 1)}};
  auto consignment = wire::decode<handover::Consignment>(row.consignment.bytes);
  if (!consignment) throw SQLite::Exception("the table item_owners has a corrupt row");
  return *std::move(consignment);
}

}  // namespace

class ItemOwners::State : private Parts {
 public:
  State(SQLite::Database& database, RowSum& sum, const Parts& parts)
      : Parts(parts),
        owners(database, sum,
               "CREATE INDEX IF NOT EXISTS owners_by_lot ON item_owners (lot) WHERE lot != '';"
               "CREATE INDEX IF NOT EXISTS claimed_lots ON item_owners (item) WHERE custody IN (1, 2)"),
        arrivals(database, sum),
        by_lot_(database, "WHERE lot != '' AND lot = ? AND custody != 3 ORDER BY item"),
        lots_(database, "WHERE lot != '' AND custody != 3 ORDER BY lot, item"),
        claimed_(database, "WHERE custody IN (1, 2) ORDER BY item LIMIT 64"),
        buyer_(database,
               "SELECT max(purchase) FROM purchase_lines JOIN purchases ON number = purchase "
               "WHERE seller = ? AND purchase > ? AND item = ? AND state < ?") {}

  /// Items from before feature level 4 come first, and all later ones have a row.
  std::optional<products::ShopItem> first_unassigned() const {
    const std::uint64_t next = counters.get("assigned_items") + 1;
    return owners.find(next) ? std::nullopt : shelf.find(next);
  }

  std::optional<products::ShopItem> find_lot(const std::string& lot) const {
    if (const auto row = by_lot_.first(lot)) return shelf.find(row->item);
    auto item = shelf.find_lot(lot);
    return item && !owners.find(item->id) ? item : std::nullopt;
  }

  /// The purchase that has reserved or bought the lot, or 0.
  std::uint64_t purchase_of(const OwnerRow& row) const {
    purchases.flush();
    const std::string seller = shelf.find(row.item).value().seller;
    return buyer_.value_or(std::uint64_t{0}, seller, row.returned, row.item, PurchaseState::declined);
  }

  handover::MoveReply on(const handover::TakeLot& take) {
    auto arrival = arrivals.find(take.move.key);
    if (!arrival) arrivals.insert(arrival.emplace(admit(take)));
    // The sale delivers a lot again when staff have corrected its owner.
    if (const auto row = owners.find(arrival->item);
        row && consignment_in(*row).move == take.move.key && consignment_in(*row).version < take.consignment.version)
      change(*row, [&take](OwnerRow& now) { now.consignment = {wire::encode(take.consignment)}; });
    return {arrival->refusal, arrival->item};
  }

  handover::MoveReply on(const handover::TakePhotos& take, Level level) {
    const auto before = arrivals.find(take.key);
    if (!before || !before->refusal.empty() || before->photos != take.offset) return {};
    if (const auto all = changed_photos(galleries.of(before->item), take.photos, true, level))
      galleries.set(before->item, *all);
    arrivals.update(*before,
                    {take.key, before->item, {}, take.offset + static_cast<std::uint32_t>(take.photos.size())});
    return {};
  }

  handover::MoveReply on(const handover::GiveUpLot& give_up) {
    const ArrivalRow recalled{give_up.key, 0, "the lot was recalled"};
    const auto arrival = arrivals.find(give_up.key);
    if (arrival && !arrival->refusal.empty()) return {};
    auto row = owners.find(arrival ? arrival->item : give_up.item);
    if (row && !arrival && (row->lot != give_up.lot || !row->is_claimed())) row.reset();
    if (const std::uint64_t purchase = row ? purchase_of(*row) : 0)
      return {"the shop has sold or reserved it in purchase " + std::to_string(purchase) +
                  ". If the buyer returns it, refund that purchase first",
              row->item};
    if (row) remove(*row);
    arrival ? arrivals.update(*arrival, recalled) : arrivals.insert(recalled);
    return {};
  }

  void on(const consigned::AssignOwners& assign) {
    constexpr int kAtOnce = 200;  // Bids on this node wait while an entry is applied.
    for (int i = 0; i < kAtOnce; ++i) {
      const auto item = first_unassigned();
      if (!item) return;
      const std::string lot = shelf.listing_of(item->id).lot;
      const bool of_house =
          std::ranges::count(assign.admins, item->seller) > 0 || (!lot.empty() && assign.accounts_required);
      owners.insert({item->id, of_house, lot, lot.empty() ? Custody::held : Custody::claimed_before_upgrade});
      counters.set("assigned_items", item->id);
    }
  }

  void on(const consigned::ClaimEnded& ended) {
    const auto row = owners.find(ended.item);
    if (!row || !row->is_claimed()) return;
    if (ended.refused) return remove(*row);
    change(*row, [](OwnerRow& now) { now.custody = Custody::held; });
  }

  void on(const consigned::LotReturned& returned) {
    if (const auto row = owners.find(returned.item); row && purchase_of(*row) == returned.purchase)
      change(*row, [&](OwnerRow& now) { now.returned = returned.purchase; });
  }

  consigned::OwnerWork work() const {
    consigned::OwnerWork due{first_unassigned().has_value()};
    claimed_.each([&due](const OwnerRow& row) {
      const handover::Consignment named = consignment_in(row);
      due.claims.push_back({row.item, named.terms.sale, named.lot.lot, row.custody == Custody::claimed_before_upgrade});
    });
    return due;
  }

  consigned::GoodsOwners owners_in(std::uint64_t number) const {
    consigned::GoodsOwners found{!first_unassigned()};
    const auto purchase = purchases.find(number);
    if (!purchase || !unrecorded.pays_sellers(number)) return found;
    for (std::uint32_t line = 0; line < purchase->lines.size(); ++line) {
      const OwnerRow row = owners.find(purchase->lines[line].item).value_or(OwnerRow{});
      if (!row.lot.empty())
        found.owners.push_back({number, line, consignment_in(row)});
      else if (!row.of_house)
        found.owners.push_back({number, line});
    }
    return found;
  }

  /// Once the ledger has recorded a lot's purchase, it reports what the consignor is owed.
  products::Items consigned_by(const consigned::AskConsignedItem& ask) const {
    for (const OwnerRow& row : lots_.all()) {
      const ledger::LotResult lot = consignment_in(row).lot;
      const PartyKey& owner = lot.consignor.key;
      const bool is_theirs = owner.kind == PartyKind::person ? std::ranges::count(ask.people, owner.person) > 0
                                                             : owner == PartyKey::of_account(ask.account);
      if (!is_theirs || lot.billing.ownership != sale::Ownership::consigned) continue;
      products::ShopItem item = shelf.find(row.item).value();
      const auto purchase = purchases.find(purchase_of(row));
      if (purchase ? purchase->state != PurchaseState::done || unrecorded.contains(purchase->number) : item.units > 0)
        return {{std::move(item)}, {}};
    }
    return {};
  }

  Table<OwnerRow> owners;
  Table<ArrivalRow> arrivals;

 private:
  template <class Edit>
  void change(const OwnerRow& before, const Edit& edit) {
    OwnerRow now = before;
    edit(now);
    owners.update(before, now);
  }

  void remove(const OwnerRow& row) {
    shelf.edit(shelf.find(row.item).value(), {.listed = false});
    change(row, [](OwnerRow& now) { now.custody = Custody::gone; });
  }

  /// The sale has checked the lot's texts, and they fit an item.
  ArrivalRow admit(const handover::TakeLot& take) {
    const handover::LotMove& move = take.move;
    const std::string lot = move.sale + '/' + move.lot;
    const Blob consignment{wire::encode(take.consignment)};
    if (const auto known = by_lot_.first(lot)) {
      change(*known, [&](OwnerRow& now) {
        now.custody = Custody::held;
        now.consignment = consignment;
      });
      return {move.key, known->item, {}, galleries.of(known->item).empty() ? 0 : take.photos};
    }
    if (move.to.lister.empty()) return {move.key, 0, "the shop no longer has the lot's item"};
    products::ShopItem item;
    item.seller = move.to.lister;
    item.name = take.terms.title;
    item.category = products::category_for_lot(take.terms.category);
    item.condition = products::Condition::used;
    item.price = {move.to.price, take.terms.start_price.currency};
    item.units = 1;
    for (const Objection& wrong : {check_account("account", item.seller), check_price(item.price)})
      if (wrong) return {move.key, 0, wrong->message};
    shelf.add(item, {0, take.terms.description, lot});
    shelf.index_more(1);
    owners.insert({item.id, !move.to.lister_manages, lot, Custody::held, consignment});
    return {move.key, item.id};
  }

  Selection<OwnerRow> by_lot_;
  Selection<OwnerRow> lots_;
  Selection<OwnerRow> claimed_;
  Statement buyer_;
};

ItemOwners::ItemOwners(SQLite::Database& database, RowSum& sum, const Parts& parts)
    : state_(std::make_unique<State>(database, sum, parts)) {}

ItemOwners::~ItemOwners() = default;

std::optional<Bytes> ItemOwners::apply(const Context& context, BytesView command) {
  if (context.session || !has(context.level, Feature::lot_handover)) return {};
  if (wire::claims_to_be<consigned::ShopCommand>(command)) {
    const wire::Decoded<consigned::ShopCommand> decoded(command, context.level);
    if (!decoded) return {};
    std::visit([this](const auto& one) { state_->on(one); }, *decoded);
    return wire::encode_as<products::Reply>(products::Done{});
  }
  if (!wire::claims_to_be<handover::Command>(command)) return {};
  // An older item may be the same lot.
  if (state_->first_unassigned())
    return wire::encode_as<products::Reply>(products::Refused{Refusal::wait, "the shop is being upgraded; try again"});
  const wire::Decoded<handover::Command> decoded(command, context.level);
  if (const auto* take = decoded.get_if<handover::TakeLot>())
    return wire::encode_as<handover::Reply>(state_->on(*take));
  if (const auto* take = decoded.get_if<handover::TakePhotos>())
    return wire::encode_as<handover::Reply>(state_->on(*take, context.level));
  if (const auto* give_up = decoded.get_if<handover::GiveUpLot>())
    return wire::encode_as<handover::Reply>(state_->on(*give_up));
  return {};
}

std::optional<Bytes> ItemOwners::query(BytesView question) const {
  if (!wire::claims_to_be<consigned::ShopQuestion>(question)) return {};
  const wire::Decoded<consigned::ShopQuestion> asked(question);
  if (!asked) return {};
  const auto answer = wire::encode_as<consigned::ShopAnswer>;
  return wire::visit<Bytes>(
      *asked, [&](const consigned::AskGoodsOwners& ask) { return answer(state_->owners_in(ask.purchase)); },
      [&](const consigned::AskConsignedItem& ask) {
        return wire::encode_as<products::Answer>(state_->consigned_by(ask));
      },
      [&](const consigned::AskOwnerWork&) { return answer(state_->work()); });
}

void ItemOwners::add(std::uint64_t item, bool of_house, const std::string& lot) {
  state_->owners.insert({item, of_house, lot, lot.empty() ? Custody::held : Custody::claimed});
}

bool ItemOwners::is_of_house(std::uint64_t item) const {
  return state_->owners.find(item).value_or(OwnerRow{}).of_house;
}

std::optional<products::ShopItem> ItemOwners::find_lot(const std::string& lot) const { return state_->find_lot(lot); }

std::optional<std::string> ItemOwners::third_party(const Line& line) const {
  OwnerRow row = state_->owners.find(line.item).value_or(OwnerRow{});
  if (!row.lot.empty()) return std::move(row.lot);
  return row.of_house ? std::nullopt : std::optional(line.seller);
}

Objection ItemOwners::check_purchase(std::uint64_t item) const {
  if (const auto row = state_->owners.find(item); !row || !row->is_claimed()) return {};
  return Reason{Refusal::not_enough, "cannot buy item " + std::to_string(item) +
                                         " yet: it is still moving from its sale to the shop. Try again in a moment"};
}

Objection ItemOwners::check_restock(const products::ShopItem& item, std::uint64_t more) const {
  const auto row = state_->owners.find(item.id);
  if (!row || row->lot.empty()) return {};
  const std::string subject = "cannot restock item " + std::to_string(item.id) + ": lot " + row->lot;
  if (row->custody == Custody::gone)
    return with_code("item_recalled"_code,
                     Reason{Refusal::conflict, subject + " is back in its sale. List it again with gavel lot shop"});
  if (more == 0) return {};
  if (item.units + more > 1)
    return with_code("item_unique"_code,
                     Reason{Refusal::conflict, subject + " exists only once. List further units as another item"});
  if (const std::uint64_t purchase = state_->purchase_of(*row))
    return with_code("item_sold"_code, Reason{Refusal::conflict,
                                              subject + " is sold or reserved in purchase " + std::to_string(purchase) +
                                                  ". If the buyer returns it, refund that purchase first"});
  return {};
}

std::uint64_t ItemOwners::count() const { return state_->owners.count() + state_->arrivals.count(); }

}  // namespace gavel::shop
