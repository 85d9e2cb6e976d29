// Compares a sale's invoiced lots with its settlements.
#include <algorithm>
#include <map>

#include "common/ledger/drafts.hpp"
#include "common/ledger/lines.hpp"
#include "common/ledger/reductions.hpp"
#include "common/ledger/tax_rounding.hpp"
#include "common/ledger/totals.hpp"
#include "common/ledger/write_offs.hpp"

namespace gavel::ledger {
namespace {

bool is_selected(const SettleOptions& options, const Party& party) {
  return !options.only || is_same_consignor(*options.only, party);
}

const Bands& commission_of(const Books& books, const LotResult& lot) {
  if (lot.billing.commission) return *lot.billing.commission;
  // If both records of a merged consignor had an agreement, each lot keeps the one that was made for it.
  const Bands* agreed = nullptr;
  for (const Agreement& one : books.agreements) {
    if (one.paddle != 0 || !one.commission || !is_same_consignor(one.party, lot.consignor)) continue;
    if (have_same_name(one.party, lot.consignor)) return *one.commission;
    if (agreed == nullptr) agreed = &*one.commission;
  }
  return agreed != nullptr ? *agreed : books.terms.commission;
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
    const auto found =
        std::ranges::find_if(all_, [&](const Entry& one) { return is_same_consignor(*one.party, party); });
    return found == all_.end() ? all_.emplace_back(Entry{&party}) : *found;
  }
  const std::vector<Entry>& all() const { return all_; }

 private:
  std::vector<Entry> all_;
};

class Settler {
 public:
  Settler(const Books& books, const SettleOptions& options)
      : books_(books),
        options_(options),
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
    for (const auto& [party, supplied, lines] : consignors_.all()) {
      if (std::ranges::all_of(lines, [](const Line& line) { return line.kind == LineKind::unsold; })) continue;
      Document head = draft_for(books_, DocumentKind::settlement, *party, now);
      head.supplied = supplied == WallTime{} ? now : supplied;
      append_drafts(drafts, head, lines);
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

  /// Removes an item from those that are left to cancel.
  std::optional<StandingLine> take(const Item& item) {
    auto node = settled_.extract(item);
    return node ? std::optional(node.mapped()) : std::nullopt;
  }

  Pricing pricing_for(const Party& party) const {
    return {books_.settings.tax, books_.terms, {}, language_of(party, books_.settings)};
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
    const bool holds = settled != settled_.end() && settled->second.line->amount == lot.hammer &&
                       is_same_consignor(settled->second.statement->document.party, lot.consignor);
    if (holds) {
      settled_.erase(settled);
      if (!owes_royalty || take(royalty)) return {};
    }
    if (!is_wanted) return {};
    if (!holds) {
      // Another consignor's lines go too, so that the lot is never on two settlements.
      for (const Item& one : {item, royalty})
        if (const auto old = take(one)) cancel(*old);
      if (!is_ready(lot)) return {};
    }

    auto& entry = consignors_.of(lot.consignor);
    entry.supplied = std::max(entry.supplied, lot.ended);
    if (!holds) {
      auto line = proceeds_of(books_, lot);
      if (!line) return fail(line.error().refusal, line.error().message);
      entry.lines.push_back(*std::move(line));
    }
    if (owes_royalty) {
      auto line = pricing_for(lot.consignor).royalty(lot);
      if (!line) return fail(line.error().refusal, line.error().message);
      if (line->amount != 0) entry.lines.push_back(negated(*std::move(line)));
    }
    return {};
  }

  /// The lot's buyer has an invoice for its current result.
  bool is_ready(const LotResult& lot) const {
    const auto billed = invoiced_.find({LineKind::lot, lot.lot, 0});
    if (billed == invoiced_.end()) return false;
    const auto& [invoice, line] = billed->second;
    return line->amount == lot.hammer && is_billed_to(invoice->document, lot.paddle, lot.buyer) &&
           (line->ownership == Ownership::consigned || has(books_.level, Feature::ledger_corrections)) &&
           (!options_.paid_only || (balance_of(*invoice) <= 0 && !is_bad_debt(*invoice)));
  }

  Result<void> add(const Extra& extra) {
    if (extra.paddle != 0 || take({extra.kind, "", extra.id}) || !is_selected(options_, extra.party)) return {};
    // A result has the consignor's details, which an extra line may lack.
    const auto lot = std::ranges::find_if(
        books_.results, [&](const LotResult& one) { return is_same_consignor(one.consignor, extra.party); });
    const Party& party = lot == books_.results.end() ? extra.party : lot->consignor;
    auto line = pricing_for(party).extra(extra);
    if (!line) return fail(line.error().refusal, line.error().message);
    consignors_.of(party).lines.push_back(negated(*std::move(line)));
    return {};
  }

  const Books& books_;
  const SettleOptions& options_;
  const StandingLines invoiced_;
  StandingLines settled_;  ///< What remains here after all lots and extras is outdated.
  std::map<const Statement*, std::vector<const Line*>> to_cancel_;
  Consignors consignors_;
};

}  // namespace

Result<Line> proceeds_of(const Books& books, const LotResult& lot) {
  return Pricing(books.settings.tax, books.terms, {}, language_of(lot.consignor, books.settings))
      .proceeds(lot, commission_of(books, lot));
}

Result<std::vector<Document>> settlements_due(const Books& books, const SettleOptions& options, WallTime now) {
  return Settler(books, options).drafts(now);
}

}  // namespace gavel::ledger
