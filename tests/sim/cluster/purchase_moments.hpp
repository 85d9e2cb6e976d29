// The moments between the steps of a purchase: at each of them a node may die, or the payment service. By name, for the
// statistics.
#pragma once

#include <cstddef>
#include <cstdint>

namespace gavel::sim {

#define GAVEL_PURCHASE_MOMENTS(X)                                             \
  X(reserved, "a purchase is decided, and its stock is set aside")            \
  X(charging, "the payment service is about to be asked for the money")       \
  X(charged, "the payment service has charged, and has told nobody")          \
  X(told, "a node is about to hear what the payment service did")             \
  X(paid, "the charge is decided")                                            \
  X(recorded, "the customers have the record")                                \
  X(done, "the end is decided")                                               \
  X(declined, "a purchase comes to nothing, and its stock is back")           \
  X(cancelling, "a purchase took too long")                                   \
  X(refunding, "the payment service is about to be asked for the money back") \
  X(refunded, "the payment service has given it back, and has told nobody")   \
  X(expired, "a purchase that took too long is over, and its stock is back")  \
  X(due, "an auction's winner owes its price")

enum class PurchaseMoment : std::uint8_t {
#define X(name, text) name,
  GAVEL_PURCHASE_MOMENTS(X)
#undef X
};
#define X(name, text) +1  // NOLINT(bugprone-macro-parentheses): a term of the sum
inline constexpr std::size_t kPurchaseMoments = 0 GAVEL_PURCHASE_MOMENTS(X);
#undef X

const char* name_of(PurchaseMoment moment);
const char* text_of(PurchaseMoment moment);

}  // namespace gavel::sim
