#include "common/house/ledger/drafts.hpp"

#include <algorithm>

#include "common/base/ascii.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/house/sale/parties.hpp"

namespace gavel::ledger {

namespace {

bool both_have_keys(const Party& one, const Party& other) { return one.key.is_set() && other.key.is_set(); }

}  // namespace

bool is_same_party(const Party& one, const Party& other) {
  if (one.key.kind == PartyKind::name && other.key.kind == PartyKind::name)
    return sale::folded_seller(one.key.name) == sale::folded_seller(other.key.name);
  if (both_have_keys(one, other)) return one.key == other.key;
  return one.person != 0 && other.person != 0 ? one.person == other.person : have_same_name(one, other);
}

bool have_same_name(const Party& one, const Party& other) { return equal_ignoring_case(one.account, other.account); }

bool is_same_consignor(const Party& one, const Party& other) {
  return both_have_keys(one, other) ? is_same_party(one, other) : have_same_name(one, other);
}

bool is_billed_to(const Document& invoice, Paddle paddle, const Party& buyer) {
  return (invoice.paddle == paddle || both_have_keys(invoice.party, buyer)) && is_same_buyer(invoice.party, buyer);
}

bool is_same_buyer(const Party& one, const Party& other) {
  if (both_have_keys(one, other)) return one.key == other.key;
  return have_same_name(one, other) || is_same_party(one, other);
}

std::vector<const LotResult*> in_lot_order(const std::vector<LotResult>& results) {
  std::vector<const LotResult*> ordered;
  for (const LotResult& result : results) ordered.push_back(&result);
  std::ranges::stable_sort(ordered, sale::LotNumberLess(),
                           [](const LotResult* result) { return std::string_view(result->lot); });
  return ordered;
}

const std::string& language_of(const Party& party, const Settings& settings) {
  return party.language.empty() ? settings.issuer.party.language : party.language;
}

Document draft_for(const Books& books, DocumentKind kind, const Party& party, WallTime now) {
  return {.kind = kind,
          .sale = books.terms.sale,
          .sale_title = books.terms.title,
          .letterhead = books.terms.letterhead,
          .zone = books.terms.zone,
          .currency = books.terms.currency,
          .issued = now,
          .issuer = books.settings.issuer,
          .party = party};
}

void append_drafts(std::vector<Document>& drafts, const Document& head, const std::vector<Line>& lines) {
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (i % kMaxLines == 0) drafts.push_back(head);
    drafts.back().lines.push_back(lines[i]);
  }
}

Document draft_correction(const Document& original, const std::string& reason, WallTime now) {
  Document draft = original;
  draft.id = 0;
  draft.number.clear();
  draft.position = 0;
  draft.kind = is_for_consignor(original.kind) ? DocumentKind::settlement_correction : DocumentKind::credit_note;
  draft.corrects = original.id;
  draft.corrects_number = original.number;
  draft.reason = reason;
  draft.issued = now;
  draft.due = {};
  draft.lines.clear();
  draft.waiting.clear();
  return draft;
}

}  // namespace gavel::ledger
