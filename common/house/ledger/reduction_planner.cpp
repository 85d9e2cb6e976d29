// Decides which invoice or credit note gets each discount, and carries reductions over to a reissued invoice.
#include <algorithm>
#include <map>
#include <set>

#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/lines.hpp"
#include "common/house/ledger/reductions.hpp"
#include "common/house/ledger/tax_rounding.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/mistakes.hpp"

namespace gavel::ledger {
namespace {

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
      if (only_ == 0 || share_invoices(books_, only_, discount.paddle) || bills_buyer_of(discount)) grant(discount);

    drafts.clear();
    for (std::size_t i = books_.statements.size(); i < statements_.size(); ++i)
      drafts.push_back(std::move(statements_[i].document));
    for (Document& invoice : invoices_) round_tax(drafts.emplace_back(std::move(invoice)));
    return drafts;
  }

 private:
  /// The cashier bills a buyer's paddles one by one, and the discount may be on a paddle without purchases.
  bool bills_buyer_of(const Extra& discount) const {
    return has(books_.level, Feature::customer_balances) && std::ranges::any_of(invoices_, [&](const Document& one) {
             return is_billed_to(one, discount.paddle, discount.party);
           });
  }

  /// The credit note that cancels a line also reverses its reductions, so the latest one lists what to grant again.
  /// `notes` have cancelled the line, and the latest is first.
  std::vector<Line> former_reductions(const Document& invoice, const Line& line,
                                      std::vector<const Document*> notes) const {
    std::erase_if(notes, [&](const Document* one) { return !is_billed_to(*one, invoice.paddle, invoice.party); });
    if (notes.empty()) return {};
    std::vector<Line> reductions = Reductions(*notes.front()).on(line);
    if (!has(books_.level, Feature::merged_invoices)) return reductions;
    // The latest invoice lacks the allowance if its buyer was linked or merged with this one only afterwards.
    const auto is_allowance = [](const Line& one) { return one.kind == LineKind::allowance; };
    for (std::size_t i = 1; i < notes.size() && std::ranges::none_of(reductions, is_allowance); ++i)
      std::ranges::copy_if(Reductions(*notes[i]).on(line), std::back_inserter(reductions), is_allowance);
    return reductions;
  }

  void carry_over() {
    std::map<Item, std::vector<const Document*>> cancelled_by;
    for (auto one = statements_.rbegin(); one != statements_.rend(); ++one)
      if (one->document.kind == DocumentKind::credit_note)
        for (const Line& line : one->document.lines) cancelled_by[item_of(line)].push_back(&one->document);
    for (Document& invoice : invoices_) {
      for (const Line& line : std::exchange(invoice.lines, {})) {
        Document reduced{.lines = {line}};
        for (const Line& was : former_reductions(invoice, line, cancelled_by[item_of(line)])) {
          if (was.kind == LineKind::discount && !extras_.contains(was.extra)) continue;
          const Reductions granted(reduced);
          const Amount amount = std::min(size_for(was.kind, was), granted.room_for(was.kind, {&line}));
          append(reduced,
                 granted.spread({.id = was.extra, .kind = was.kind, .description = was.description, .amount = amount},
                                {&line}, books_.level));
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
      if (!affected.contains(invoice.id) || (only_ != 0 && !share_invoices(books_, only_, invoice.paddle))) continue;
      const Reductions granted(invoice, statements_);
      std::vector<Line> reversed;
      for (const Line* lot : lots_on(invoice, {}))
        for (const Line& reduction : granted.on(*lot))
          if (is_removed(reduction)) reversed.push_back(negated(reduction));
      correct(invoice, reversed);
    }
  }

  /// One document gets the whole discount, so storing only the first few drafts never loses a part of it. If no invoice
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
    return discount.amount <= granted.room_for(discount.kind, lots) ? granted.spread(discount, lots, books_.level)
                                                                    : std::vector<Line>();
  }

  /// A discount on shipping and fees is an ordinary extra line with their treatment.
  std::vector<Line> on_services(const Extra& discount, const Document& invoice, const std::string& treatment) const {
    std::map<std::string, Line> sums;
    for (const Line& line : invoice.lines) {
      if (!line.lot.empty() || line.kind == LineKind::royalty || line.kind == LineKind::donation) continue;
      if (const auto [sum, is_first] = sums.try_emplace(line.treatment.name, line); !is_first)
        add_amounts(sum->second, line);
    }
    for (const auto& [name, sum] : sums)
      if ((treatment.empty() || name == treatment) && discount.amount <= size_for(discount.kind, sum))
        return Reductions(Document()).spread(discount, {&sum}, books_.level);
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

std::vector<Document> with_reductions(const Books& books, std::vector<Document> drafts, Paddle only, WallTime now) {
  return ReductionPlanner(books, only, now).complete(std::move(drafts));
}

}  // namespace gavel::ledger
