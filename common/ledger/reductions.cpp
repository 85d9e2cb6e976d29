#include "common/ledger/reductions.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "common/ledger/drafts.hpp"
#include "common/ledger/lines.hpp"
#include "common/ledger/tax_rounding.hpp"
#include "common/ledger/totals.hpp"
#include "common/sale/charges.hpp"
#include "common/sale/mistakes.hpp"

namespace gavel::ledger {
namespace {

/// An allowance has the `lot` and `extra` of the line that it reduces. A discount has the `lot`, and its own `extra`.
bool reduces(const Line& reduction, const Line& line) {
  if (reduction.lot != line.lot) return false;
  if (reduction.kind == LineKind::discount) return line.kind == LineKind::lot;
  return (line.kind == LineKind::lot || line.lot.empty()) && reduction.extra == line.extra;
}

void add_amounts(Line& sum, const Line& one) {
  sum.amount += one.amount;
  sum.premium += one.premium;
  sum.amount_tax += one.amount_tax;
  sum.premium_tax += one.premium_tax;
}

bool counts_tax(LineKind reduction, const Line& line) {
  return reduction == LineKind::allowance || line.treatment.included;
}

/// A line's amount as this kind of reduction measures it.
Amount size_for(LineKind reduction, const Line& line) {
  return counts_tax(reduction, line) ? line.total() : line.amount + line.premium;
}

/// The house bears a reduction, so it does not lower a royalty.
bool is_reducible(const Line& line) { return line.kind != LineKind::royalty && line.total() > 0; }

class ReductionPlanner {
 public:
  ReductionPlanner(const Books& books, Paddle only, WallTime now)
      : books_(books), only_(only), now_(now), statements_(books.statements) {
    for (const Extra& extra : books.extras) extras_.insert(extra.id);
  }

  std::vector<Document> complete(std::vector<Document> drafts) {
    for (Document& draft : drafts) {
      if (draft.corrects != 0) {
        statements_.push_back({std::move(draft)});
        continue;
      }
      std::erase_if(draft.lines, [](const Line& line) { return line.kind == LineKind::discount; });
      if (!draft.lines.empty()) invoices_.push_back(std::move(draft));
    }
    for (const auto& [item, standing] : standing_lines(statements_, DocumentKind::invoice))
      standing_.emplace(standing.statement->document.id, item);
    if (!sale::broken(sale::Mistake::drops_reductions)) carry_over();
    take_back_removed_discounts();
    for (const Extra& discount : waiting_discounts(books_.extras, statements_))
      if (only_ == 0 || only_ == discount.paddle) grant(discount);

    drafts.clear();
    for (std::size_t i = books_.statements.size(); i < statements_.size(); ++i)
      drafts.push_back(std::move(statements_[i].document));
    for (Document& invoice : invoices_) round_tax(drafts.emplace_back(std::move(invoice)));
    return drafts;
  }

 private:
  /// The credit note that cancels a line also reverses its reductions, so the latest one lists what to grant again.
  void carry_over() {
    std::map<Item, std::vector<const Document*>> cancelled_by;
    for (auto one = statements_.rbegin(); one != statements_.rend(); ++one)
      if (one->document.kind == DocumentKind::credit_note)
        for (const Line& line : one->document.lines) cancelled_by[item_of(line)].push_back(&one->document);
    for (Document& invoice : invoices_) {
      for (const Line& line : std::exchange(invoice.lines, {})) {
        Document reduced{.lines = {line}};
        const auto& notes = cancelled_by[item_of(line)];
        const auto note = std::ranges::find_if(
            notes, [&](const Document* one) { return is_billed_to(*one, invoice.paddle, invoice.party); });
        for (const Line& was : note == notes.end() ? std::vector<Line>() : Reductions(**note).on(line)) {
          if (was.kind == LineKind::discount && !extras_.contains(was.extra)) continue;
          const Reductions granted(reduced);
          const Amount amount = std::min(size_for(was.kind, was), granted.room_for(was.kind, {&line}));
          append(reduced,
                 granted.spread({.id = was.extra, .kind = was.kind, .description = was.description, .amount = amount},
                                {&line}));
        }
        append(invoice, reduced.lines);
      }
    }
  }

  void take_back_removed_discounts() {
    const auto is_removed = [this](const Line& line) {
      return line.kind == LineKind::discount && !extras_.contains(line.extra);
    };
    std::set<DocumentId> affected;
    for (const Statement& one : books_.statements)
      if (std::ranges::any_of(one.document.lines, is_removed))
        affected.insert({one.document.id, one.document.corrects});
    for (const Statement& one : books_.statements) {
      const Document& invoice = one.document;
      if (!affected.contains(invoice.id) || (only_ != 0 && only_ != invoice.paddle)) continue;
      const Reductions granted(invoice, statements_);
      std::vector<Line> reversed;
      for (const Line* lot : lots_on(invoice, {}))
        for (const Line& reduction : granted.on(*lot))
          if (is_removed(reduction)) reversed.push_back(negated(reduction));
      correct(invoice, reversed);
    }
  }

  /// A discount goes on one document, so that storing only the first few drafts never loses a part of it. If no invoice
  /// has room for it, it waits.
  void grant(const Extra& discount) {
    bool is_used = false;
    const auto is_buyers = [&](const Document& invoice) {
      if (invoice.kind != DocumentKind::invoice || !is_billed_to(invoice, discount.paddle, discount.party))
        return false;
      for (const Line& line : invoice.lines)
        is_used = is_used || (line.treatment.name == discount.treatment && stands(invoice, line));
      return true;
    };
    std::vector<Document*> fresh;
    std::vector<const Document*> issued;
    for (Document& invoice : invoices_)
      if (is_buyers(invoice)) fresh.push_back(&invoice);
    for (auto one = books_.statements.rbegin(); one != books_.statements.rend(); ++one)
      if (is_buyers(one->document)) issued.push_back(&one->document);
    // A tax rule may have replaced the discount's treatment on all of the buyer's lines.
    const std::string treatment = is_used ? discount.treatment : "";
    for (Document* invoice : fresh) {
      auto shares = on_lots(discount, *invoice, treatment);
      if (shares.empty()) shares = on_services(discount, *invoice, treatment);
      if (!shares.empty() && invoice->lines.size() <= kMaxLines) return append(*invoice, shares);
    }
    for (const Document* invoice : issued)
      if (const auto shares = on_lots(discount, *invoice, treatment); !shares.empty()) return correct(*invoice, shares);
  }

  std::vector<Line> on_lots(const Extra& discount, const Document& invoice, const std::string& treatment) const {
    const Reductions granted(invoice, statements_);
    const auto lots = lots_on(invoice, treatment);
    return discount.amount <= granted.room_for(discount.kind, lots) ? granted.spread(discount, lots)
                                                                    : std::vector<Line>();
  }

  /// A discount on shipping and fees is an ordinary extra line with their treatment.
  static std::vector<Line> on_services(const Extra& discount, const Document& invoice, const std::string& treatment) {
    std::map<std::string, Line> sums;
    for (const Line& line : invoice.lines) {
      if (!line.lot.empty() || line.kind == LineKind::royalty || line.kind == LineKind::donation) continue;
      if (const auto [sum, is_first] = sums.try_emplace(line.treatment.name, line); !is_first)
        add_amounts(sum->second, line);
    }
    for (const auto& [name, sum] : sums)
      if ((treatment.empty() || name == treatment) && discount.amount <= size_for(discount.kind, sum))
        return Reductions(Document()).spread(discount, {&sum});
    return {};
  }

  bool stands(const Document& invoice, const Line& line) const {
    return invoice.id == 0 || standing_.contains({invoice.id, item_of(line)});
  }

  std::vector<const Line*> lots_on(const Document& invoice, const std::string& treatment) const {
    std::vector<const Line*> lots;
    for (const Line& line : invoice.lines)
      if (line.kind == LineKind::lot && stands(invoice, line) &&
          (treatment.empty() || line.treatment.name == treatment))
        lots.push_back(&line);
    return lots;
  }

  static void append(Document& draft, const std::vector<Line>& lines) {
    draft.lines.insert(draft.lines.end(), lines.begin(), lines.end());
  }

  void correct(const Document& invoice, const std::vector<Line>& lines) {
    if (lines.empty()) return;
    Document draft = draft_correction(invoice, {}, now_);
    draft.lines = lines;
    round_tax(draft, statements_);
    statements_.push_back({std::move(draft)});
  }

  const Books& books_;
  const Paddle only_;
  const WallTime now_;
  std::vector<Statement> statements_;  ///< Those of the books, followed by the new credit notes.
  std::vector<Document> invoices_;     ///< The new invoices.
  std::set<std::uint64_t> extras_;
  std::set<std::pair<DocumentId, Item>> standing_;
};

}  // namespace

Reductions::Reductions(const Document& document, const std::vector<Statement>& statements) {
  std::ranges::copy_if(document.lines, std::back_inserter(lines_), is_reduction);
  for (const Statement& one : statements)
    if (document.id != 0 && one.document.corrects == document.id)
      std::ranges::copy_if(one.document.lines, std::back_inserter(lines_), is_reduction);
}

std::vector<Line> Reductions::on(const Line& line) const {
  std::map<Item, Line> sums;
  for (const Line& one : lines_) {
    if (!reduces(one, line)) continue;
    const Line empty{.kind = one.kind,
                     .lot = one.lot,
                     .description = one.kind == LineKind::discount ? one.description : "",
                     .treatment = one.treatment,
                     .extra = one.extra};
    add_amounts(sums.try_emplace(item_of(one), empty).first->second, one);
  }
  std::vector<Line> found;
  for (auto& [item, sum] : sums)
    if (size_for(sum.kind, sum) != 0) found.push_back(std::move(sum));
  return found;
}

Line Reductions::rest_of(const Line& line) const {
  Line rest{.lot = line.lot, .description = line.description, .treatment = line.treatment, .extra = line.extra};
  if (!is_reducible(line)) return rest;
  add_amounts(rest, line);
  for (const Line& one : on(line)) add_amounts(rest, one);
  return rest;
}

Amount Reductions::room_for(LineKind kind, const std::vector<const Line*>& lines) const {
  Amount room = 0;
  for (const Line* line : lines) room += size_for(kind, rest_of(*line));
  return room;
}

std::vector<Line> Reductions::spread(const Extra& reduction, const std::vector<const Line*>& lines) const {
  Amount amount = reduction.amount;
  Amount room = room_for(reduction.kind, lines);
  // Each part takes its share of what remains, so the parts add up to the amount exactly.
  const auto take_share = [&](Amount& part) {
    room -= std::exchange(part, sale::scaled(part, amount, room));
    amount -= part;
  };
  std::vector<Line> shares;
  for (const Line* line : lines) {
    Line share = rest_of(*line);
    share.kind = reduction.kind;
    if (reduction.kind == LineKind::discount) {
      share.description = reduction.description;
      share.extra = reduction.id;
    }
    if (counts_tax(reduction.kind, share)) {
      for (Amount* part : {&share.amount, &share.amount_tax, &share.premium, &share.premium_tax}) take_share(*part);
    } else {
      for (Amount* part : {&share.amount, &share.premium}) take_share(*part);
      share.amount_tax = sale::tax_on(share.amount, share.treatment.hammer_tax());
      share.premium_tax = sale::tax_on(share.premium, share.treatment.premium_tax());
    }
    if (share.total() != 0) shares.push_back(negated(std::move(share)));
  }
  return shares;
}

std::vector<Document> with_reductions(const Books& books, std::vector<Document> drafts, Paddle only, WallTime now) {
  return ReductionPlanner(books, only, now).complete(std::move(drafts));
}

std::vector<Extra> waiting_discounts(const std::vector<Extra>& extras, const std::vector<Statement>& statements) {
  // A discount on lots is granted once. If a lot is cancelled, its share lapses.
  std::set<std::uint64_t> granted;
  for (const Statement& one : statements) {
    for (const Line& line : one.document.lines) {
      if (line.kind != LineKind::discount) continue;
      if (is_reduction(line) || one.document.corrects == 0)
        granted.insert(line.extra);
      else
        granted.erase(line.extra);
    }
  }
  std::vector<Extra> waiting;
  for (const Extra& extra : extras)
    if (extra.kind == LineKind::discount && extra.paddle != 0 && !granted.contains(extra.id)) waiting.push_back(extra);
  return waiting;
}

void tax_discounts_as_commission(const Books& books, Document& settlement) {
  const auto largest = std::ranges::min_element(settlement.lines, {}, &Line::premium);
  if (largest == settlement.lines.end() || largest->premium >= 0) return;
  const TaxRate rate = largest->treatment.premium_tax();
  for (Line& line : settlement.lines) {
    if (line.kind != LineKind::discount) continue;
    const auto extra = std::ranges::find(books.extras, line.extra, &Extra::id);
    if (extra == books.extras.end() || !extra->treatment.empty()) continue;
    line.treatment = largest->treatment;
    line.treatment.set_line_rates(rate, rate);
    line.amount_tax = sale::tax_on(line.amount, rate);
  }
}

}  // namespace gavel::ledger
