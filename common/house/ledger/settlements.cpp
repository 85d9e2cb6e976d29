// Compares a sale's invoiced lots with its settlements.
#include <algorithm>
#include <map>

#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/fixed_terms.hpp"
#include "common/house/ledger/lines.hpp"
#include "common/house/ledger/reductions.hpp"
#include "common/house/ledger/tax_rounding.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/house/sale/parties.hpp"

namespace gavel::ledger {
namespace {

bool is_selected(const SettleOptions& options, const Party& party) {
  return !options.only || is_same_consignor(*options.only, party);
}

bool has_same_tax_rates(const Line& was, const Line& is) {
  return was.treatment.hammer_tax() == is.treatment.hammer_tax() &&
         was.treatment.premium_tax() == is.treatment.premium_tax() && was.treatment.included == is.treatment.included;
}

/// Leaves the fees for a later settlement, unless the lots on this one cover them.
void postpone_uncovered_fees(std::vector<Line>& lines) {
  // The tax on a hammer price does not count, because it depends on details that the ledger loads later.
  Amount payout = 0;
  for (const Line& line : lines) payout += line.total() - (line.kind == LineKind::lot ? line.amount_tax : 0);
  if (payout < 0) std::erase_if(lines, [](const Line& line) { return line.extra != 0; });
}

/// The lines for each consignor's next settlement, in the order in which the consignors first appear.
class Consignors {
 public:
  struct Entry {
    const Party* party = nullptr;
    WallTime supplied = {};
    std::vector<Line> lines = {};
  };

  Entry& of(const Party& party) {
    // A party without a key is compared by name, so it can match any entry.
    all_have_keys_ = all_have_keys_ && party.key.is_set();
    if (all_have_keys_) {
      const std::string key = party.key.text();
      const auto [entry, is_new] =
          by_key_.try_emplace(party.key.kind == PartyKind::name ? sale::folded_seller(key) : key, all_.size());
      return is_new ? all_.emplace_back(Entry{&party}) : all_[entry->second];
    }
    const auto found =
        std::ranges::find_if(all_, [&](const Entry& one) { return is_same_consignor(*one.party, party); });
    return found == all_.end() ? all_.emplace_back(Entry{&party}) : *found;
  }
  std::vector<Entry>& all() { return all_; }

 private:
  std::vector<Entry> all_;
  std::map<std::string, std::size_t> by_key_;
  bool all_have_keys_ = true;
};

class Settler {
 public:
  Settler(const Books& books, const SettleOptions& options)
      : books_(books),
        options_(options),
        fixed_(books, DocumentKind::settlement, options.reissue),
        invoiced_(standing_lines(books.statements, DocumentKind::invoice)),
        settled_(standing_lines(books.statements, DocumentKind::settlement)) {}

  Result<std::vector<Document>> drafts(WallTime now) {
    for (const LotResult* lot : in_lot_order(books_.results))
      if (auto added = add(*lot); !added) return fail(added.error().refusal, added.error().message);
    for (const Extra& extra : books_.extras)
      if (auto added = add(extra); !added) return fail(added.error().refusal, added.error().message);
    for (const auto& [item, standing] : settled_)
      if (is_selected(options_, standing.statement->document.party)) cancel(standing);

    std::vector<Document> drafts;
    for (const auto& [statement, lines] : to_cancel_) drafts.push_back(cancelling(books_, *statement, lines, {}, now));
    for (auto& [party, supplied, lines] : consignors_.all()) {
      if (has_waiting_lots(*party)) postpone_uncovered_fees(lines);
      if (std::ranges::all_of(lines, [](const Line& line) { return line.kind == LineKind::unsold; })) continue;
      Document head = draft_for(books_, DocumentKind::settlement, *party, now);
      head.supplied = supplied == WallTime{} ? now : supplied;
      append_drafts(drafts, head, lines);
      for (const LotResult* lot : unsettled_)
        if (is_same_consignor(lot->consignor, *party)) drafts.back().waiting.push_back(lot->lot);
    }
    for (Document& draft : drafts) {
      if (draft.corrects != 0 || !has(books_.level, Feature::ledger_corrections)) continue;
      tax_discounts_as_commission(books_, draft);
      round_tax(draft);
    }
    return drafts;
  }

 private:
  void cancel(const StandingLine& standing) { to_cancel_[standing.statement].push_back(standing.line); }

  bool has_waiting_lots(const Party& party) const {
    return std::ranges::any_of(waiting_, [&party](const Party* one) { return is_same_consignor(*one, party); });
  }

  /// Removes an item from those that are left to cancel.
  std::optional<StandingLine> take(const Item& item) {
    auto node = settled_.extract(item);
    return node ? std::optional(node.mapped()) : std::nullopt;
  }

  Pricing pricing_for(const Party& party, const FixedTerms::Tax& tax) const {
    return {*tax.table, books_.terms, {}, language_of(party, books_.settings)};
  }

  /// Whether a settled line is still right. A change to the consignor's details corrects nothing, and a change
  /// to their standing terms needs a reissue.
  bool is_current(const StandingLine& settled, LotResult lot) const {
    const Line& was = *settled.line;
    const Document& settlement = settled.statement->document;
    if (was.amount != lot.hammer || !is_same_consignor(settlement.party, lot.consignor)) return false;
    if (!has(books_.level, Feature::fixed_terms) || sale::broken(sale::Mistake::keeps_old_treatment)) return true;
    const std::string& own = lot.billing.tax_treatment;
    if (was.treatment.name != (own.empty() ? books_.terms.tax_treatment : own)) return false;
    lot.consignor.vat_id = settlement.party.vat_id;
    if (options_.reissue) {
      const auto is = fixed_.proceeds_of(lot);
      return is && has_same_tax_rates(was, *is) && was.premium == is->premium;
    }
    // A settlement follows an invoice that was issued again with other rates.
    const auto billed = invoiced_.find(item_of(was));
    if (billed == invoiced_.end() || !billed->second.line->terms || billed->second.statement < settled.statement)
      return true;
    const Treatment& invoiced = billed->second.line->treatment;
    if (invoiced.name.empty() && invoiced.commission_tax() == was.treatment.premium_tax()) return true;
    const auto is =
        pricing_for(lot.consignor, fixed_.tax_of(lot)).proceeds(lot, {}, was.terms ? was.terms->vat : std::nullopt);
    return is && has_same_tax_rates(was, *is);
  }

  /// Whether `paid_only` could cancel this line without a replacement, and so reclaim money that is still owed.
  bool is_paid_out(const StandingLine& settled, const LotResult& lot) const {
    return options_.paid_only && has(books_.level, Feature::fixed_terms) && paid_of(*settled.statement) > 0 &&
           is_same_consignor(settled.statement->document.party, lot.consignor);
  }

  Result<void> add(const LotResult& lot) {
    const bool was_listed = take({LineKind::unsold, lot.lot, 0}).has_value();
    if (lot.billing.ownership != Ownership::consigned) return {};
    if (lot.consignor.account.empty()) return {};
    const bool is_wanted = is_selected(options_, lot.consignor);
    if (lot.state != sale::State::sold) {
      if (is_wanted && !was_listed && sale::has_ended(lot.state))
        consignors_.of(lot.consignor)
            .lines.push_back({.kind = LineKind::unsold, .lot = lot.lot, .description = lot.title});
      return {};
    }

    const Item item{LineKind::lot, lot.lot, 0};
    const Item royalty{LineKind::royalty, lot.lot, 0};
    const bool owes_royalty = lot.billing.resale_right == ResaleRight::seller;
    const auto settled = settled_.find(item);
    const bool holds = settled != settled_.end() && is_current(settled->second, lot);
    if (holds) {
      settled_.erase(settled);
      if (!owes_royalty || take(royalty)) return {};
    }
    if (!is_wanted) return {};
    if (!holds) {
      // A line that was paid out stays until its replacement is ready.
      const bool was_paid_out = settled != settled_.end() && is_paid_out(settled->second, lot);
      const bool waits = !is_ready(lot);
      // Another consignor's lines go too, so that the lot is never on two settlements.
      for (const Item& one : {item, royalty})
        if (const auto old = take(one); old && !(waits && was_paid_out)) cancel(*old);
      if (waits) {
        if (options_.paid_only && has(books_.level, Feature::fixed_terms)) waiting_.push_back(&lot.consignor);
        if (!was_paid_out && has(books_.level, Feature::waiting_lots)) unsettled_.push_back(&lot);
        return {};
      }
    }

    auto& entry = consignors_.of(lot.consignor);
    entry.supplied = std::max(entry.supplied, lot.ended);
    if (!holds) {
      auto line = fixed_.proceeds_of(lot);
      if (!line) return fail(line.error().refusal, line.error().message);
      entry.lines.push_back(*std::move(line));
    }
    if (owes_royalty) {
      const FixedTerms::Tax tax = fixed_.tax_of(lot);
      auto line = pricing_for(lot.consignor, tax).royalty(lot);
      if (!line) return fail(line.error().refusal, line.error().message);
      line->terms = tax.terms;
      if (line->amount != 0) entry.lines.push_back(negated(*std::move(line)));
    }
    return {};
  }

  /// A reissue, or a lower price after a payout, does not wait for the buyer. The ledger can store the correction in an
  /// earlier step than the replacement, so a cancelled line counts too.
  bool needs_payment(const LotResult& lot) const {
    if (!options_.paid_only) return false;
    const StandingLine last = fixed_.last_settled(lot);
    if (last.line == nullptr || lot.hammer > last.line->amount) return true;
    return lot.hammer == last.line->amount ? !options_.reissue : !is_paid_out(last, lot);
  }

  /// The lot's buyer has an invoice for its current result.
  bool is_ready(const LotResult& lot) const {
    const auto billed = invoiced_.find({LineKind::lot, lot.lot, 0});
    if (billed == invoiced_.end()) return false;
    const auto& [invoice, line] = billed->second;
    return line->amount == lot.hammer && is_billed_to(invoice->document, lot.paddle, lot.buyer) &&
           (line->ownership == Ownership::consigned || has(books_.level, Feature::ledger_corrections)) &&
           (!needs_payment(lot) || received_money(*invoice, books_.disputes, books_.level).is_paid());
  }

  Result<void> add(const Extra& extra) {
    if (extra.paddle != 0) return {};
    const auto settled = take({extra.kind, "", extra.id});
    // A discount has the rate of the commission that it reduces.
    const bool stays = settled && (!options_.reissue || extra.kind == LineKind::discount);
    if (stays || !is_selected(options_, extra.party)) return {};
    // A result has the consignor's details, which an extra line may lack.
    const auto lot = std::ranges::find_if(
        books_.results, [&](const LotResult& one) { return is_same_consignor(one.consignor, extra.party); });
    const Party& party = lot == books_.results.end() ? extra.party : lot->consignor;
    const FixedTerms::Tax tax = fixed_.tax_of(extra);
    auto line = pricing_for(party, tax).extra(extra);
    if (!line) return fail(line.error().refusal, line.error().message);
    if (settled && has_same_tax_rates(*settled->line, *line)) return {};
    if (settled) cancel(*settled);
    line->terms = tax.terms;
    consignors_.of(party).lines.push_back(negated(*std::move(line)));
    return {};
  }

  const Books& books_;
  const SettleOptions& options_;
  const FixedTerms fixed_;
  const StandingLines invoiced_;
  StandingLines settled_;  ///< What remains here after all lots and extras is outdated.
  std::map<const Statement*, std::vector<const Line*>> to_cancel_;
  Consignors consignors_;
  std::vector<const Party*> waiting_;        ///< The consignors of the lots that `paid_only` leaves out.
  std::vector<const LotResult*> unsettled_;  ///< The sold lots that will be on no settlement after these drafts.
};

}  // namespace

Result<std::vector<Document>> settlements_due(const Books& books, const SettleOptions& options, WallTime now) {
  return Settler(books, options).drafts(now);
}

}  // namespace gavel::ledger
