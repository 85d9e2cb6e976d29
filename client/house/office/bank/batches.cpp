// Turns the proposals that staff have confirmed into commands.
#include <algorithm>

#include "client/house/office/bank/matcher.hpp"
#include "client/house/office/bank/values.hpp"
#include "common/base/digest.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/reversals.hpp"

namespace gavel::bank {
namespace {

/// `booked` has what earlier lines of this import pay on each invoice.
ledger::BankBooking booking_for(const Proposal& proposal, std::map<std::string, ledger::Amount>& booked) {
  const Line& line = proposal.line;
  ledger::BankBooking booking{.key = line.key,
                              .source = line.source,
                              .date = noon_in_zone(line.day, proposal.zone),
                              .currency = line.amount.currency,
                              .reference = std::string(proposal.reason == Reason::none ? ledger::kMatchedReference
                                                                                       : ledger::kImportedReference) +
                                           line.key.substr(std::max<std::size_t>(line.key.size(), 10) - 10),
                              .recorded = proposal.recorded,
                              .again = proposal.was_reversed};
  for (const Share& share : proposal.shares) {
    if (share.amount == 0) continue;
    booking.parts.push_back({share.invoice, share.amount, share.open - booked[share.invoice]});
    booked[share.invoice] += share.amount;
  }
  return booking;
}

Result<void> check_choices(const std::vector<Proposal>& proposals, const Choices& choices) {
  for (const auto* numbers : {&choices.accept, &choices.skip})
    for (const std::size_t number : *numbers)
      if (number == 0 || number > proposals.size()) return fail("the file has no line " + std::to_string(number));
  for (const std::size_t number : choices.accept)
    if (const Status status = proposals[number - 1].status; status == Status::unmatched || status == Status::debit)
      return fail("line " + std::to_string(number) +
                  " has no suggestion to accept. If it is a payment, assign it to an invoice");
  return {};
}

}  // namespace

std::vector<ledger::Payment> imported_payments(const ledger::Statement& invoice) {
  std::vector<ledger::Payment> imported;
  for (const ledger::Payment& payment : invoice.payments)
    if (invoice.document.kind == ledger::DocumentKind::invoice &&
        ledger::classify(payment).kind == ledger::PaymentKind::imported && !ledger::is_reversed(invoice, payment))
      imported.push_back(payment);
  return imported;
}

std::string fingerprint_of(const std::vector<Proposal>& proposals) {
  std::string all;
  for (const Proposal& proposal : proposals) {
    all.append(proposal.line.key).append(words_for(proposal.status)).append(group_of(proposal));
    for (const ledger::TransferId transfer : proposal.recorded) all += std::to_string(transfer) + ' ';
    for (const Share& share : proposal.shares)
      if (share.amount != 0)
        all += share.invoice + ' ' + std::to_string(share.amount) + ' ' + std::to_string(share.open) + ' ';
  }
  return std::to_string(digest_of(all).value);
}

Result<std::vector<Batch>> batches_for(const std::vector<Proposal>& proposals, const Choices& choices) {
  if (const auto valid = check_choices(proposals, choices); !valid) return fail(valid.error().message);
  std::vector<std::size_t> chosen;
  std::map<std::string, ledger::Amount> total;
  for (std::size_t i = 0; i < proposals.size(); ++i) {
    const Status status = proposals[i].status;
    if (status == Status::imported || choices.skip.contains(i + 1) ||
        (status != Status::match && !choices.accept.contains(i + 1)))
      continue;
    chosen.push_back(i);
    for (const Share& share : proposals[i].shares) total[share.invoice] += share.amount;
  }
  // The ledger moves an excess to the buyer's other invoices, which would outdate the lines that pay those.
  std::stable_partition(chosen.begin(), chosen.end(), [&](std::size_t i) {
    return std::ranges::all_of(proposals[i].shares,
                               [&](const Share& share) { return total[share.invoice] <= share.open; });
  });
  std::vector<Batch> batches;
  std::map<std::string, ledger::Amount> booked;
  std::size_t size = 0;
  for (const std::size_t i : chosen) {
    ledger::BankBooking booking = booking_for(proposals[i], booked);
    const std::size_t parts = booking.parts.size() + booking.recorded.size();
    if (batches.empty() || size + parts > ledger::kMaxBankParts) {
      batches.emplace_back();
      size = 0;
    }
    size += parts;
    batches.back().command.lines.push_back(std::move(booking));
    batches.back().proposals.push_back(i);
  }
  return batches;
}

}  // namespace gavel::bank
