// Injected bugs for the shop and accounts, which prove that the model tests can fail (see also
// common/order/mistakes.hpp). Without GAVEL_MUTANTS, `broken(m)` is a constant false, so the release build contains
// none of them.
#pragma once

#include "common/base/injected_bugs.hpp"

namespace gavel::shop {

#define GAVEL_SHOP_MISTAKES(X)                                                                   \
  X(oversells, "the last units are sold to everybody who asks for them")                         \
  X(keeps_stock, "what was set aside for a purchase that came to nothing is never sold again")   \
  X(frees_stock_early, "stock is sold to others while its charge may still be approved")         \
  X(pays_refunded, "goods are given out for a charge that is refunded")                          \
  X(charges_again, "a purchase that is said again is made again")                                \
  X(finds_sold_out, "a search finds what nobody can buy any more")                               \
  X(forgets_the_sum, "a row is changed, and the sum that the replicas compare is not")           \
  X(never_silent, "a session goes on however long nobody was heard")                             \
  X(rates_twice, "who bought an item can give feedback for it as often as they like")            \
  X(locks_everybody, "wrong passwords from one place keep the owner out of the account as well") \
  X(forgets_saved_cart, "a session begins with an empty cart although one was saved")

// tests/property/cards_model.cpp looks for these.
#define GAVEL_CARD_MISTAKES(X)                                                         \
  X(ignores_checkout, "a reservation ends while its checkout is still open")           \
  X(loses_late_payment, "money that arrives after a cancellation is not booked")       \
  X(revives_failed_refund, "a delayed response makes a failed refund count again")     \
  X(ignores_other_refunds, "a refund ignores what other methods paid back")            \
  X(hides_excess, "the provider pays back more than was paid, and nothing is flagged") \
  X(ignores_receipts, "a payment that a restore has lost is not found again")

// tests/property/sign_in_cases.cpp looks for these.
#define GAVEL_SIGN_IN_MISTAKES(X)                 \
  X(accepts_used_code, "a TOTP code works again") \
  X(accepts_used_link, "a reset link works again")

// tests/property/house/house_test.cpp looks for these.
#define GAVEL_BANK_MISTAKES(X)                                         \
  X(drops_unmatched_debits, "a debit that fits nothing is not stored") \
  X(hides_unmatched_debits, "the list of open lines omits the debits that fit nothing")

enum class Mistake {
#define X(name, text) name,
  GAVEL_SHOP_MISTAKES(X) GAVEL_CARD_MISTAKES(X) GAVEL_SIGN_IN_MISTAKES(X) GAVEL_BANK_MISTAKES(X)
#undef X
      none
};

using gavel::broken;

}  // namespace gavel::shop
