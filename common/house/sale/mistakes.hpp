// Injected bugs for sales and billing, which prove that the tests can fail (see also common/order/mistakes.hpp).
// Without GAVEL_MUTANTS, `broken(m)` is a constant false, so the release build contains none of them.
#pragma once

#include "common/base/injected_bugs.hpp"

namespace gavel::sale {

#define GAVEL_SALE_MISTAKES(X)                                                                    \
  X(later_of_equals, "of two equal maxima the later one leads")                                   \
  X(step_above_row, "a price on a row's lower bound gets the step of the row below")              \
  X(pays_maximum, "the leader pays the maximum, whatever others bid")                             \
  X(outbids_herself, "who raises her own maximum raises the price")                               \
  X(forgets_reserve, "a lot is sold below its reserve")                                           \
  X(raise_extends, "raising one's own maximum puts the end off")                                  \
  X(no_cap, "the end is put off beyond the cap")                                                  \
  X(keeps_voided, "a voided bid goes on counting")                                                \
  X(falls_below_floor, "the last step of a falling price goes below the floor")                   \
  X(first_sealed_counts, "a bidder's first sealed bid counts, not the last")                      \
  X(pays_own_bid, "the winner of a second price sale pays the own bid")                           \
  X(forgets_won, "lots that were won do not count against a bidder's limit")                      \
  X(limit_by_price, "a lot that is led counts against the limit with its price, not the maximum") \
  X(pause_costs_time, "a paused lot ends as if it had gone on")                                   \
  X(publishes_maxima, "the public history shows the amounts that were bid")                       \
  X(bids_after_hammer, "a lot accepts bids after it was knocked down")                            \
  X(void_drops_entry, "voiding a bid replaces the result that staff entered")                     \
  X(outage_costs_time, "lots end while nobody can bid")

// The simulator looks for these.
#define GAVEL_BILLING_MISTAKES(X)                                                            \
  X(never_credits, "a lot stays billed to who no longer has it")                             \
  X(rewrites_invoices, "an issued invoice takes on a new letterhead")                        \
  X(charges_twice, "an invoice is charged again while the payment service has not answered") \
  X(repeats_requests, "the ledger runs a sale's request again when it arrives twice")        \
  X(misses_corrections, "the ledger keeps a result that the sale has corrected")             \
  X(loses_credit, "a credit note does not reduce the balance of its invoice")                \
  X(skips_numbers, "the ledger leaves a gap after each document number")                     \
  X(needs_no_receipt, "a lot refers to a file without a valid receipt of the file store")

// The tests of corrections look for these.
#define GAVEL_CORRECTION_MISTAKES(X)                                              \
  X(rate_reissues, "a changed rate reissues an invoice")                          \
  X(forgets_tax_rates, "a correction uses today's tax table")                     \
  X(forgets_commission, "a correction uses today's standing commission")          \
  X(keeps_old_treatment, "a corrected treatment does not reach the settlement")   \
  X(ignores_lost_dispute, "a lost dispute releases the payout")                   \
  X(bills_cancelled_lot, "a lot whose sale was cancelled is billed again")        \
  X(unbalanced_document, "the tax of a new document is not its rate of its base") \
  X(drops_reductions, "a reissued invoice loses its reductions")                  \
  X(ignores_idempotency_key, "a command is booked again although it has the same idempotency key")

#define GAVEL_OUTAGE_MISTAKES(X)                                                                \
  X(postpones_extended_end, "a postponement adds its days to a closing time that was extended") \
  X(counts_before_opening, "the time before a lot's opening makes an outage a long one")        \
  X(moves_distant_closing, "a lot that opens late moves although it closes hours later")        \
  X(reopens_billed_lots, "a lot is reopened with others although it has an invoice")

#define GAVEL_HANDOVER_MISTAKES(X)                                                      \
  X(moved_lot_stays, "a moved lot stays for sale at its source")                        \
  X(recall_needs_no_reply, "a recall frees a lot before the target has withdrawn it")   \
  X(restore_forgets_moves, "a restored sale offers lots that left it after its backup") \
  X(shop_keeps_proceeds, "the shop's proceeds go to the house")

// The simulator's lockout mode looks for these.
#define GAVEL_LOCKOUT_MISTAKES(X)                                               \
  X(forgets_web_bidders, "a sale does not record that its bidders use the web") \
  X(closes_unreleased, "a restored lot closes before staff have released it")   \
  X(releases_without_time, "a released lot has only the time that it had left")

// The model test of the whole house looks for these.
#define GAVEL_PARTY_MISTAKES(X)                                                          \
  X(reversal_keeps_offsets, "a reversal leaves the money on a reissued invoice")         \
  X(names_span_sales, "a typed name has one balance in all sales")                       \
  X(cashier_misses_sales, "the cashier does not see the uninvoiced lots of other sales") \
  X(stores_outdated_layout, "a bank layout overwrites a colleague's change")             \
  X(forgets_bank_lines, "a line of a bank statement is booked again")                    \
  X(books_outdated_preview, "a bank line is booked although its invoice was paid since") \
  X(debit_holds_no_lots, "an open debit holds only the settlement that it names")        \
  X(links_record_twice, "one recorded payout explains two debits")                       \
  X(counts_credits_as_money, "a lot is paid out of a credited amount")                   \
  X(forgets_earlier_payouts, "a lot is paid out again after its seller is corrected")    \
  X(overlooks_reversals, "a run's file leaves after a payment was taken back")           \
  X(books_in_closed_period, "a typed date in the closed period is accepted")             \
  X(keeps_closed_dates, "a bank line or a payout run keeps its closed date")             \
  X(passes_unnamed_doubts, "a doubtful command passes without naming its doubts")        \
  X(ignores_merges, "the ledger ignores a merge")                                        \
  X(ignores_reservations, "a settlement in a payout run can be paid again")              \
  X(trusts_namesakes, "an account gets a typed namesake's documents")

// The comparison of a merged person with a single paddle looks for these.
#define GAVEL_PADDLE_MISTAKES(X)                                                 \
  X(paddles_compete, "a bid is stored under the paddle that the request names")  \
  X(limits_one_paddle, "a limit from before a merge covers only its own paddle") \
  X(sums_one_paddle, "the bids of a person's other paddles do not count against the limit")

enum class Mistake {
#define X(name, text) name,
  GAVEL_SALE_MISTAKES(X) GAVEL_BILLING_MISTAKES(X) GAVEL_PARTY_MISTAKES(X) GAVEL_HANDOVER_MISTAKES(X)
      GAVEL_CORRECTION_MISTAKES(X) GAVEL_PADDLE_MISTAKES(X) GAVEL_OUTAGE_MISTAKES(X) GAVEL_LOCKOUT_MISTAKES(X)
#undef X
          none
};

using gavel::broken;

}  // namespace gavel::sale
