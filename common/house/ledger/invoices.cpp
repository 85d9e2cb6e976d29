// Compares a sale's results with its invoices.
#include <algorithm>
#include <map>
#include <set>

#include "common/house/ledger/checks.hpp"
#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/fixed_terms.hpp"
#include "common/house/ledger/lines.hpp"
#include "common/house/ledger/reductions.hpp"
#include "common/house/ledger/sellerless_lots.hpp"
#include "common/house/sale/mistakes.hpp"

namespace gavel::ledger {
namespace {

/// A line that should stand on an invoice.
struct Charge {
  Paddle paddle = 0;
  const Party* buyer = nullptr;
  WallTime supplied = {};
  Line line = {};
  /// The same, priced with the buyer's details on the invoice that has it. A change to those corrects nothing.
  Line as_billed = {};
};

/// The status that staff agreed on. Otherwise, an exemption certificate counts in sales that use the tax table.
std::string tax_status_of(const std::string& agreed, const Party& buyer, bool uses_table) {
  return agreed.empty() && uses_table && !buyer.tax_exemption.empty() ? "exempt" : agreed;
}

/// Fails if the table no longer has a rule for the status, because the buyer would silently pay domestic tax.
Result<std::string> agreed_status(const TaxTable& table, const std::map<Paddle, const Agreement*>& agreements,
                                  Paddle paddle, const Party& buyer) {
  const auto found = agreements.find(paddle);
  if (found == agreements.end() || !is_same_buyer(found->second->party, buyer)) return std::string();
  const std::string& status = found->second->tax_status;
  if (status == kDomestic || std::ranges::count(table.rules, status, &TaxRule::buyer) != 0) return status;
  return fail(
      "tax_rule_missing"_code,
      "paddle " + std::to_string(paddle) + " has the tax status '" + status +
          "', but the tax table has no rule for it. Add one with gavel ledger tax rule, or change the status with "
          "gavel ledger buyer");
}

/// Every line that the results and the extras call for: lots in their order, and then extras.
Result<std::vector<Charge>> charges_of(const Books& books, const StandingLines& standing, bool reissue) {
  const FixedTerms fixed(books, DocumentKind::invoice, reissue);
  std::map<Paddle, const Agreement*> agreements;
  for (const Agreement& one : books.agreements)
    if (one.paddle != 0 && !one.tax_status.empty()) agreements[one.paddle] = &one;
  const bool uses_table =
      !books.terms.tax_treatment.empty() ||
      std::ranges::any_of(books.results, [](const LotResult& lot) { return !lot.billing.tax_treatment.empty(); });
  std::vector<Charge> charges;
  const auto add = [&](Paddle paddle, const Party& buyer, WallTime supplied, const FixedTerms::Tax& tax,
                       const auto& price) -> Result<void> {
    const auto agreed = agreed_status(*tax.table, agreements, paddle, buyer);
    if (!agreed) return fail(agreed.error().refusal, agreed.error().message);
    const auto price_for = [&](const Party& party) {
      return price(Pricing(*tax.table, books.terms, tax_status_of(*agreed, party, uses_table),
                           language_of(party, books.settings)));
    };
    Result<Line> line = price_for(buyer);
    if (!line) return fail(line.error().refusal, line.error().message);
    if (line->kind == LineKind::royalty && line->amount == 0) return {};
    line->terms = tax.terms;
    const auto billed = standing.find(item_of(*line));
    Result<Line> as_billed = billed == standing.end() ? line : price_for(billed->second.statement->document.party);
    if (!as_billed) return fail(as_billed.error().refusal, as_billed.error().message);
    charges.push_back({paddle, &buyer, supplied, *std::move(line), *std::move(as_billed)});
    return {};
  };

  std::map<Paddle, const Party*> buyers;
  for (const LotResult* lot : in_lot_order(books.results)) {
    if (lot->state != sale::State::sold) continue;
    buyers[lot->paddle] = &lot->buyer;
    const FixedTerms::Tax tax = fixed.tax_of(*lot);
    auto added = add(lot->paddle, lot->buyer, lot->ended, tax, [lot](const Pricing& by) { return by.purchase(*lot); });
    // Giving a lot without a seller to the house is no reason for a reissue, because the ledger rebooks it.
    if (added && has(books.level, Feature::fixed_terms) && belongs_to_house(*lot) && lot->consignor.account.empty())
      if (const auto billed = standing.find({LineKind::lot, lot->lot, 0});
          billed != standing.end() && billed->second.line->ownership == Ownership::consigned)
        charges.back().as_billed.ownership = Ownership::consigned;
    if (added && lot->billing.resale_right == ResaleRight::buyer)
      added = add(lot->paddle, lot->buyer, lot->ended, tax, [lot](const Pricing& by) { return by.royalty(*lot); });
    if (!added) return fail(added.error().refusal, added.error().message);
  }
  for (const Extra& extra : books.extras) {
    if (extra.paddle == 0) continue;
    const Party& buyer = *buyers.try_emplace(extra.paddle, &extra.party).first->second;
    if (!is_same_buyer(buyer, extra.party)) continue;
    if (auto added =
            add(extra.paddle, buyer, {}, fixed.tax_of(extra), [&extra](const Pricing& by) { return by.extra(extra); });
        !added)
      return fail(added.error().refusal, added.error().message);
  }
  return charges;
}

bool has_same_premium(const Line& was, const Line& is) {
  return was.premium == is.premium || was.premium + was.premium_tax == is.premium + is.premium_tax;
}

/// A line changes with its price and its tax treatment. Rates and ownership count only if staff ask for a reissue.
bool is_unchanged(const Line& was, const Line& is, bool reissue) {
  if (was.kind == LineKind::discount) return true;
  if (was.kind == LineKind::royalty && was.extra == 0 && !reissue) return true;
  if (was.amount != is.amount || was.treatment.name != is.treatment.name) return false;
  if (!reissue && !sale::broken(sale::Mistake::rate_reissues)) return true;
  const auto rates_of = [](const Line& line) {
    return std::tuple(line.treatment.hammer_tax(), line.treatment.premium_tax(), line.treatment.included);
  };
  return was.ownership == is.ownership && rates_of(was) == rates_of(is) && has_same_premium(was, is);
}

bool still_holds(const Books& books, const StandingLine& billed, const Charge& charge, bool reissue) {
  const Line& was = *billed.line;
  const Line& is = charge.as_billed;
  const Document& invoice = billed.statement->document;
  if (!is_billed_to(invoice, charge.paddle, *charge.buyer)) return false;
  if (has(books.level, Feature::ledger_corrections)) return is_unchanged(was, is, reissue);
  if (was.kind == LineKind::royalty && was.extra == 0) return true;
  if (was.amount != is.amount || was.ownership != is.ownership || was.treatment.name != is.treatment.name) return false;
  if (was.treatment.name.empty()) return was.premium == is.premium && was.tax() == is.tax();
  return has_same_premium(was, is);
}

struct Differences {
  std::vector<StandingLine> outdated = {};
  std::vector<Charge> unbilled = {};
};

Result<Differences> differences_of(const Books& books, bool reissue = false) {
  StandingLines standing = standing_lines(books.statements, DocumentKind::invoice);
  auto charges = charges_of(books, standing, reissue);
  if (!charges) return fail(charges.error().refusal, charges.error().message);
  Differences differences;
  std::string changed_lot;
  for (Charge& charge : *charges) {
    const auto billed = standing.find(item_of(charge.line));
    const bool is_lot = charge.line.kind == LineKind::lot;
    // A royalty follows its lot's line, and is issued again with it.
    const bool follows_change = !is_lot && !charge.line.lot.empty() && charge.line.lot == changed_lot;
    if (billed != standing.end() && !follows_change && still_holds(books, billed->second, charge, reissue)) {
      standing.erase(billed);
      continue;
    }
    if (is_lot) changed_lot = charge.line.lot;
    differences.unbilled.push_back(std::move(charge));
  }
  for (const auto& [item, billed] : standing) differences.outdated.push_back(billed);
  return differences;
}

/// Gives all new charges of a person the same paddle, so that they get one invoice. A lot that is issued again keeps
/// the paddle of its earlier invoice, because its handover is recorded under that paddle.
void join_paddles(const Books& books, std::vector<Charge>& charges) {
  std::map<std::pair<std::uint64_t, std::string_view>, Paddle> billed_under;  // By person and lot.
  for (const Statement& one : books.statements) {
    const auto holder = books.people.find(one.document.paddle);
    if (one.document.kind != DocumentKind::invoice || holder == books.people.end()) continue;
    for (const Line& line : one.document.lines)
      if (line.kind == LineKind::lot) billed_under[{holder->second, line.lot}] = one.document.paddle;
  }
  std::map<std::uint64_t, Paddle> chosen;
  for (Charge& charge : charges) {
    const auto holder = books.people.find(charge.paddle);
    if (holder == books.people.end() || holder->second != charge.buyer->key.person) continue;
    const auto earlier = billed_under.find({holder->second, charge.line.lot});
    const bool is_reissue = earlier != billed_under.end();
    if (is_reissue) charge.paddle = earlier->second;
    const Paddle common = chosen.try_emplace(holder->second, charge.paddle).first->second;
    if (!is_reissue) charge.paddle = common;
  }
}

}  // namespace

bool share_invoices(const Books& books, Paddle one, Paddle other) {
  const auto first = books.people.find(one);
  const auto second = books.people.find(other);
  return one == other ||
         (first != books.people.end() && second != books.people.end() && first->second == second->second);
}

Result<std::vector<Document>> invoices_due(const Books& books, Paddle only, WallTime now, bool reissue) {
  auto differences = differences_of(books, reissue);
  if (!differences) return fail(differences.error().refusal, differences.error().message);
  join_paddles(books, differences->unbilled);
  const auto is_selected = [&](Paddle paddle) { return only == 0 || share_invoices(books, only, paddle); };
  std::map<Paddle, std::vector<const Charge*>> to_bill;
  std::set<Item> rebilled;
  for (const Charge& charge : differences->unbilled) {
    if (!is_selected(charge.paddle)) continue;
    to_bill[charge.paddle].push_back(&charge);
    rebilled.insert(item_of(charge.line));
  }
  std::map<const Statement*, std::vector<const Line*>> to_credit;  // The keys point into one vector, in order of issue.
  for (const auto& [statement, line] : differences->outdated)
    if (is_selected(statement->document.paddle) || rebilled.contains({LineKind::lot, line->lot, 0}) ||
        (statement->document.party.key.is_set() && rebilled.contains(item_of(*line))))
      to_credit[statement].push_back(line);
  if (sale::broken(sale::Mistake::never_credits)) to_credit.clear();

  std::vector<Document> drafts;
  for (const auto& [statement, lines] : to_credit) drafts.push_back(cancelling(books, *statement, lines, {}, now));
  for (const auto& [paddle, charges] : to_bill) {
    Document head = draft_for(books, DocumentKind::invoice, *charges.front()->buyer, now);
    head.paddle = paddle;
    head.due = now + std::chrono::hours(24) * books.settings.issuer.due_days;
    std::vector<Line> lines;
    for (const Charge* charge : charges) {
      head.supplied = std::max(head.supplied, charge->supplied);
      lines.push_back(charge->line);
    }
    if (head.supplied == WallTime{}) head.supplied = now;
    append_drafts(drafts, head, lines);
  }
  if (has(books.level, Feature::ledger_corrections)) return with_reductions(books, std::move(drafts), only, now);
  return drafts;
}

std::set<DocumentId> outdated_invoices(const Books& books) {
  std::set<DocumentId> outdated;
  if (const auto differences = differences_of(books))
    for (const StandingLine& billed : differences->outdated) outdated.insert(billed.statement->document.id);
  return outdated;
}

bool is_outdated(const Books& books, DocumentId invoice) { return outdated_invoices(books).contains(invoice); }

Document shop_invoice(const Settings& settings, const Party& buyer, const std::string& item, std::uint32_t quantity,
                      Money price, WallTime now) {
  return {.currency = price.currency,
          .issued = now,
          .supplied = now,
          .issuer = settings.issuer,
          .party = buyer,
          .lines = {shop_line(settings, buyer, item, quantity, price.minor)}};
}

Line shop_line(const Settings& settings, const Party& buyer, const std::string& item, std::uint32_t quantity,
               Amount price) {
  Line line{.kind = LineKind::goods, .description = item, .quantity = quantity};
  if (const Treatment* treatment = find_treatment(settings.tax, settings.tax.shop))
    line.treatment = in_language(*treatment, language_of(buyer, settings));
  line.amount_tax = tax_within(price, line.treatment.hammer_tax());
  line.amount = price - line.amount_tax;
  return line;
}

}  // namespace gavel::ledger
