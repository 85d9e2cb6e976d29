#include "node/house/ledger/shop_credits.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/plain_text.hpp"
#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/lines.hpp"
#include "common/house/ledger/shop_documents.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/wire/family.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {

std::vector<Line> ShopCredits::rests_of(const Document& invoice) const {
  std::vector<Line> lines = invoice.lines;
  for (std::uint32_t i = 0; i < lines.size(); ++i) {
    if (const auto rest = rests_.find(invoice.id, i)) {
      lines[i].amount = rest->amount;
      lines[i].amount_tax = rest->tax;
    }
  }
  return lines;
}

Result<Document> ShopCredits::credit(const Context& context, const Document& invoice, const std::vector<Line>& parts,
                                     const std::string& reason) {
  Document draft = draft_correction(invoice, reason, context.time);
  for (const Line& part : parts)
    if (part.total() != 0) draft.lines.push_back(negated(part));
  auto issued = store_.issue(context, std::move(draft));
  std::vector<Line> rests = rests_of(invoice);
  for (std::uint32_t i = 0; issued && i < parts.size(); ++i) {
    if (parts[i].total() == 0) continue;
    rests[i].amount -= parts[i].amount;
    rests[i].amount_tax -= parts[i].amount_tax;
    put_row(rests_, rests_.find(invoice.id, i), RestRow{invoice.id, i, rests[i].amount, rests[i].amount_tax});
    proceeds_.on_credited(context, invoice.id, i, rests[i], reason);
  }
  return issued;
}

void ShopCredits::on_refund(const Context& context, const std::string& document, Amount amount) {
  const auto found = has(context.level, Feature::lot_handover) ? store_.find(document) : std::nullopt;
  if (!found || !found->document.sale.empty() || found->document.kind != DocumentKind::invoice) return;
  const Document& invoice = found->document;
  const Amount uncredited = std::min({amount, balance_of(*found), total_of(invoice) - found->credited});
  // The money has moved in any case. If the credit note is refused, the invoice stays open and a health finding
  // appears.
  if (uncredited > 0) (void)credit(context, invoice, refunded_parts(rests_of(invoice), uncredited), {});
}

Result<Document> ShopCredits::correct(const Context& context, const Document& original,
                                      const CorrectDocument& command) {
  if (original.corrects != 0)
    return fail(
        "document_is_correction"_code,
        original.number + " is itself a correction; use the document that it corrects, " + original.corrects_number);
  if (!is_plain_text(command.reason, 1, kMaxLabel))
    return fail("reason_required"_code,
                "a correction needs a reason in plain text of at most " + std::to_string(kMaxLabel) + " bytes");
  if (original.kind == DocumentKind::settlement) {
    if (command.amount == 0 && command.lots.empty()) return proceeds_.cancel(context, original, command.reason);
    return fail("correction_not_supported"_code,
                "a shop settlement can only be cancelled as a whole. To lower it, credit the buyer's invoice");
  }
  std::vector<Line> lines = rests_of(original);
  std::set<std::string> wanted(command.lots.begin(), command.lots.end());
  Amount left = 0;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (!command.lots.empty() && wanted.erase(std::to_string(i + 1)) == 0) lines[i].amount = lines[i].amount_tax = 0;
    left += lines[i].total();
  }
  if (!wanted.empty())
    return fail("unknown_line"_code,
                original.number + " has no such line. Give line numbers between 1 and " + std::to_string(lines.size()));
  if (left == 0)
    return fail("already_cancelled"_code, "these lines of " + original.number + " are already credited in full");
  if (command.amount < 0 || command.amount > left)
    return fail("credit_out_of_range"_code, "the amount must be above 0, and at most the " +
                                                format({left, original.currency}) + " that can still be credited");
  if (const auto sure = store_.check_doubts(); !sure) return fail(sure.error());
  return credit(context, original, refunded_parts(std::move(lines), command.amount == 0 ? left : command.amount),
                command.reason);
}

std::optional<Bytes> ShopCredits::apply(const Context& context, BytesView command) {
  if (!has(context.level, Feature::lot_handover) || wire::claimed_kind(command) != CorrectDocument::kKind) return {};
  const wire::Decoded<OfficeCommand> message(command, context.level);
  const auto* wanted = message.get_if<CorrectDocument>();
  const auto original = wanted ? store_.find(wanted->document) : std::nullopt;
  if (!original || !original->document.sale.empty()) return {};
  const auto issued = correct(context, original->document, *wanted);
  if (!issued) return wire::encode_as<OfficeReply>(refusal_from<OfficeRefused>(issued.error()));
  return wire::encode_as<OfficeReply>(OfficeDone{.document = issued->number});
}

}  // namespace gavel::ledger
