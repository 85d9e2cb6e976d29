// Commands that change a sale's terms and catalogue. A command validates all of its lots before it changes any.
#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "common/house/sale/charges.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "node/house/sale/consignments.hpp"
#include "node/house/sale/legacy/released_words.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

std::string catalogue_changed() {
  return worded(released::kCatalogueChanged, "another user changed the catalogue at the same time; try again");
}

std::string too_many_lots() {
  return worded(released::kTooManyLots, "a sale can have at most {0} lots; put the other lots in another sale",
                {kMaxLots});
}

/// Whether bidders may already rely on the lot's terms, so that a correction needs a public reason.
bool is_on_offer(const Lot& lot) { return lot.state() != State::planned || lot.size() > 0; }

/// Whether the paddle has a valid bid on the lot, or has bought it from the floor or by an entered result.
bool has_bid_or_bought(const Lot& lot, Paddle paddle) {
  const LotRecord& record = lot.record();
  return paddle == record.buyer || lot.highest_of(paddle) != 0 ||
         (paddle == record.floor && !lot.is_voided(record.floor_bid));
}

/// A change must not give the proceeds to a party that has raised the price.
Result<void> check_seller_has_not_bid(const SaleBook& book, const Lot& lot, const LotTerms& after, Level level) {
  const bool donors_bid = has(level, Feature::gala_corrections);
  if (donors_bid && after.billing.ownership == Ownership::donated) return {};
  if (donors_bid && lot.terms().billing.ownership == Ownership::donated) {
    std::vector<Paddle> paddles = lot.paddles();
    paddles.insert(paddles.end(), {lot.record().buyer, lot.record().floor});
    for (const Paddle paddle : paddles)
      if (paddle != 0 && book.has_paddle(paddle) && has_bid_or_bought(lot, paddle) &&
          is_own_lot(book, paddle, after, level))
        return fail("seller_has_bid"_code,
                    "lot " + after.number + " must stay donated: its seller, paddle " + std::to_string(paddle) +
                        ", has bid on it or bought it. Void those bids or correct the result first");
  }
  // A merge can make a bidder the seller, which must not block other corrections.
  const auto becomes_seller = [&](Paddle paddle) {
    if (!book.record().parties.keyed) return is_seller(book.bidder(paddle).name, after);
    return after.seller != lot.terms().seller && is_own_lot(book, paddle, after, level);
  };
  for (const Paddle paddle : lot.paddles())
    if (becomes_seller(paddle) && lot.highest_of(paddle) != 0)
      return fail("seller_has_bid"_code,
                  worded(released::kSellerHasBid, "lot {0}: the new seller has bid on this lot; void those bids first",
                         {after.number}));
  return {};
}

bool is_correction(LotTerms before, const LotTerms& after) {
  before.picture_files = after.picture_files;
  return before != after;
}

Result<void> check_put(const SaleBook& book, const LotTerms& after, const std::string& reason, bool imported,
                       Level level) {
  if (auto sound = check_lot(after, book.terms()); !sound) return sound;
  if (!after.picture_hash.empty() && book.pictures().find(after.picture_hash).empty())
    return fail(
        "upload_expired"_code,
        worded(released::kPictureMissing, "lot {0}: its picture was not uploaded; upload it again", {after.number}));
  const auto known = book.find(after.number);
  // A restore can lose a lot that has moved since.
  if (auto why = known ? "" : why_gone(book, after.number); !why.empty()) return fail("lot_moved"_code, std::move(why));
  if (!known || !is_correction(book.lot(*known).terms(), after)) return {};
  const Lot& lot = book.lot(*known);
  if (auto fits = (imported ? check_imported : check_correction)(lot.terms(), lot.state(), lot.size() > 0, after);
      !fits)
    return fits;
  if (after.is_live() && !lot.terms().is_live() && lot.record().end != WallTime{} && lot.size() > 0)
    return fail("lot_has_bids"_code, "cannot sell lot " + after.number +
                                         " live: its bidders rely on its closing time. Withdraw it and add a new lot");
  const Bands& usual = book.terms().premium;
  if (lot.size() > 0 && is_dearer(after.billing.premium.value_or(usual), lot.terms().billing.premium.value_or(usual)))
    return fail("lot_has_bids"_code, "cannot raise the buyer's premium of lot " + after.number +
                                         ": it already has bids; you can only lower it");
  if (auto fair = check_seller_has_not_bid(book, lot, after, level); !fair) return fair;
  if (is_on_offer(lot) && !is_reason(reason)) return fail("reason_required"_code, reason_required());
  if (lot.record().notes.size() >= kMaxNotes)
    return fail("audit_trail_full"_code, worded(released::kTooManyCorrections,
                                                "cannot correct lot {0}: its audit trail is full", {after.number}));
  return {};
}

/// The audit trail is public, so this names the changed fields without their values.
std::string words_for_correction(const LotTerms& a, const LotTerms& b) {
  std::string what;
  const auto name = [&](const char* part, bool differs) {
    if (differs) what.append(what.empty() ? "" : ", ").append(part);
  };
  name("title", a.title != b.title);
  name("description", a.description != b.description);
  name("estimate", a.estimate_low != b.estimate_low || a.estimate_high != b.estimate_high);
  name("picture", a.picture != b.picture || a.picture_hash != b.picture_hash);
  name("maker", a.maker != b.maker);
  name("category", a.category != b.category);
  name("condition report", a.condition != b.condition);
  name("fair market value", a.fair_value != b.fair_value);
  name("live or timed", a.live != b.live);
  name("marks", a.marks != b.marks);
  name("start price", a.start_price != b.start_price);
  name("reserve", a.reserve != b.reserve);
  name("price to buy now", a.buy_now != b.buy_now);
  name("steps", a.steps != b.steps || a.floor != b.floor || a.fall != b.fall || a.every != b.every);
  name("seller", a.seller != b.seller);
  name("quantity", a.quantity != b.quantity);
  name("tax", a.taxed != b.taxed || a.billing.tax_treatment != b.billing.tax_treatment);
  name("premium", a.billing.premium != b.billing.premium);
  name("resale right", a.billing.resale_right != b.billing.resale_right);
  name("consignment terms", a.billing.commission != b.billing.commission || a.billing.ownership != b.billing.ownership);
  return what + " corrected";
}

/// A client of level 2 cannot send the fields that came later, so the lot keeps those that it has.
LotTerms with_newer_fields(const SaleBook& book, LotTerms lot) {
  const auto known = book.find(lot.number);
  if (!known) return lot;
  constexpr std::size_t kOld = LotTerms::fields_at(2);
  [&]<std::size_t... I>(std::index_sequence<I...>) {
    ((std::get<kOld + I>(lot.fields()) = std::get<kOld + I>(book.lot(*known).terms().fields())), ...);
  }
  (std::make_index_sequence<LotTerms::fields_at(kLevel) - kOld>{});
  return lot;
}

void drop_unused_pictures(SaleBook& book) {
  if (book.pictures().empty()) return;
  std::set<Bytes> shown;
  for (LotIndex i = 0; i < book.size(); ++i) shown.insert(book.lot(i).terms().picture_hash);
  book.pictures().keep_only(shown);
}

}  // namespace

Reply SaleService::on(const Context& context, const SetTerms& set, Events& events) {
  auto& record = book_->record();
  Terms after = set.terms;
  after.sale = record.terms.sale;
  after.secret = record.terms.secret;
  after.endorsement = record.terms.endorsement;
  if (set.from_level_2) {
    after.full_disclosure = record.terms.full_disclosure;
    after.tax_treatment = record.terms.tax_treatment;
  }
  if (after.tax == record.terms.tax && after.tax_tenths == 0 && !set.clears_tax_tenths)
    after.tax_tenths = record.terms.tax_tenths;
  if (after == record.terms) return Done{};
  if (auto sound = check_terms(after); !sound) return done_if(sound);
  if (set.revision != record.revision)
    return refused("edit_conflict"_code, worded(released::kTermsChanged,
                                                "another user changed the sale's terms at the same time; try again"));
  if (book_->size() + book_->bidders() > 0 && after.limit.currency != record.terms.limit.currency)
    return refused(
        "currency_fixed"_code,
        worded(released::kCurrencyFixed,
               "cannot change the currency: the sale already has lots or bidders; create a new sale instead"));
  if (book_->offers() > 0 && after.steps != record.terms.steps)
    return refused("sale_has_bids"_code,
                   worded(released::kIncrementsFixed, "cannot change the bid increments: the sale already has bids"));
  if (book_->offers() > 0 && is_dearer(after.premium, record.terms.premium))
    return refused("sale_has_bids"_code,
                   worded(released::kPremiumOnlyFalls,
                          "cannot raise the buyer's premium: the sale already has bids; you can only lower it"));
  for (LotIndex i = 0; i < book_->size() && after.cap != record.terms.cap; ++i)
    if (book_->lot(i).state() != State::planned)
      return refused("lot_already_opened"_code,
                     worded(released::kCapFixed, "cannot change the soft-close cap: lots have already opened"));
  if ((book_->offers() > 0 || !set.reason.empty()) && !is_reason(set.reason))
    return refused("reason_required"_code, reason_required());
  if (context.level >= 3) book_->billing().freeze(record.terms);
  const bool discloses = after.full_disclosure && !record.terms.full_disclosure;
  update_consignments(*book_, after);
  record.terms = std::move(after);
  ++record.revision;
  push_note(context, discloses ? "terms changed to full disclosure" : "terms changed", set.reason, events);
  return Done{};
}

Reply SaleService::on(const Context& context, const PutLot& put, Events& events) {
  if (put.edition && put.edition != book_->record().edition) return refused("edit_conflict"_code, catalogue_changed());
  return put_lots(context, {put.from_level_2 ? with_newer_fields(*book_, put.lot) : put.lot}, put.reason, false, events,
                  put.seller_accounts);
}

Reply SaleService::on(const Context& context, const RecordOwner& owner, Events& events) {
  const auto index = book_->find(owner.lot);
  if (!index) return refused("there is no lot " + gavel::quoted(owner.lot), Verdict::unknown_lot);
  LotTerms lot = book_->lot(*index).terms();
  if (!lot.seller.empty() || lot.billing.ownership != Ownership::consigned)
    return refused("edit_conflict"_code, "lot " + lot.number + " already has an owner. To change it, correct that lot");
  lot.seller = owner.seller;
  lot.billing.ownership = owner.ownership;
  return put_lots(context, {std::move(lot)}, "Owner recorded", false, events, owner.seller_accounts);
}

Reply SaleService::on(const Context& context, const Import& part, Events& events) {
  Import& import = book_->record().import;
  if (part.part == 0) {
    import = {};
    import.token = part.token;
    if (part.seller_accounts) import.seller_accounts.emplace();
    if (!part.last) drop_unused_pictures(*book_);  // An abandoned import may have left some.
  }
  if (part.token != import.token || part.part != import.part)
    return refused("import_in_progress"_code,
                   worded(released::kImportInterrupted,
                          "another user started an import at the same time; try again when it has finished"));
  if (import.lots.size() + part.lots.size() > kMaxLots) return refused("too_many_lots"_code, too_many_lots());
  for (const LotTerms& lot : part.lots)
    if (auto sound = check_lot(lot, book_->terms()); !sound) return done_if(sound);
  if (import.seller_accounts && part.seller_accounts)
    for (const auto& [position, person] : *part.seller_accounts)
      import.seller_accounts->push_back({static_cast<std::uint32_t>(import.lots.size()) + position, person});
  for (const LotTerms& lot : part.lots) import.lots.push_back(part.from_level_2 ? with_newer_fields(*book_, lot) : lot);
  ++import.part;
  if (!part.last) return Done{};
  Import whole = std::exchange(import, {});
  if (part.edition != book_->record().edition) return refused("edit_conflict"_code, catalogue_changed());
  const auto first_new = static_cast<LotIndex>(book_->size());
  Reply reply = put_lots(context, std::move(whole.lots), part.reason, true, events, whole.seller_accounts);
  auto& imported = book_->record().moves.imported;
  // Without a seller, equal lots are usually the house's stock and not one object.
  for (LotIndex i = first_new; i < book_->size() && has(context.level, Feature::lot_handover); ++i)
    if (const LotTerms& lot = book_->lot(i).terms();
        (part.copies_sale || !lot.seller.empty()) && imported.size() < Moves::kMost)
      imported.push_back({lot.number, part.copies_sale});
  return reply;
}

Reply SaleService::on(const Context& /*context*/, const PutPicture& put, Events& /*events*/) {
  return done_if(book_->pictures().put(put));
}

Reply SaleService::put_lots(const Context& context, std::vector<LotTerms> lots, const std::string& reason,
                            bool imported, Events& events, const SellerAccounts& accounts) {
  std::set<std::string> seen;
  std::size_t added = 0;
  for (LotTerms& lot : lots) {
    if (const auto known = book_->find(lot.number))
      lot.number = book_->lot(*known).terms().number;  // Keep the original spelling.
    else
      ++added;
    if (const auto known = book_->find(lot.number); known && !lot.live) lot.live = book_->lot(*known).terms().live;
    if (!lot.is_live()) lot.live.reset();
    if (const auto known = book_->find(lot.number); known && !lot.picture_files)
      lot.picture_files = book_->lot(*known).terms().picture_files;
    if (lot.picture_files && lot.picture_files->empty()) lot.picture_files.reset();
    if (auto fits = check_put(*book_, lot, reason, imported, context.level); !fits) return done_if(fits);
    if (const auto known = book_->find(lot.number); known && has(context.level, Feature::lot_handover))
      if (auto reaches = check_consignment_change(*book_, book_->lot(*known).terms(), lot); !reaches)
        return done_if(reaches);
    if (!seen.insert(lot_key(lot.number)).second)
      return refused(
          "lot_number_repeated"_code,
          worded(released::kDuplicateLot, "lot {0} appears twice; give each lot its own number", {lot.number}));
  }
  if (book_->size() + added > kMaxLots) return refused("too_many_lots"_code, too_many_lots());
  enter_sellers(*book_, lots, accounts);
  bool changed = added > 0;
  std::set<LotIndex> late;
  for (const LotTerms& lot : lots) {
    const auto known = book_->find(lot.number);
    if (!lot.is_live() && (!known || book_->lot(*known).terms().is_live()))
      late.insert(known.value_or(static_cast<LotIndex>(book_->size())));
    if (!known) identify_new_lot(*book_, book_->add(lot), context.time);
    if (!known || book_->lot(*known).terms() == lot) continue;
    if (!is_correction(book_->lot(*known).terms(), lot)) {
      book_->change(*known, [&](Lot& one) { one.correct(lot); });
      continue;
    }
    Note note{context.slot, context.time, words_for_correction(book_->lot(*known).terms(), lot), reason};
    if (lot.is_live() && !book_->lot(*known).terms().is_live()) leave_to_clerk(*known);
    book_->change(*known, [&](Lot& one) { one.correct(lot); });
    update_consignment(*book_, lot);
    if (is_on_offer(book_->lot(*known))) tell(context, *known, events, std::move(note));
    changed = true;
  }
  if (has(context.level, Feature::sale_preparation)) schedule_late_lots(late);
  ++book_->record().edition;
  drop_unused_pictures(*book_);
  if (changed)
    events.push_back({wire::encode_any(Event{SaleNews{{context.slot, context.time, "catalogue changed", {}}}})});
  return lots.size() == 1 ? done(*book_->find(lots.front().number)) : Done{};
}

}  // namespace gavel::sale
