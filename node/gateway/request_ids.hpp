// Allocates the IDs under which the gateway submits requests to groups. The high bits name the part of the gateway
// that waits for the response. The IDs are not stored, and another node only echoes them.
#pragma once

#include <cstdint>

#include "common/order/replica.hpp"
#include "node/host/proposals.hpp"

namespace gavel::gateway {

enum class Requester : std::uint8_t {
  calls,  ///< The requests of clients, which Calls numbers itself.
  sale_lists,
  party_lookups,
  logins,
  staff_log,
  accounts_watch,
  nobody  ///< The response is dropped.
};

inline constexpr std::uint64_t kIdsPerRequester = std::uint64_t{1} << 60U;

constexpr Requester requester_of(order::SubmitId id) { return static_cast<Requester>(id.value / kIdsPerRequester); }

template <Requester kRequester>
class RequestIds {
 public:
  constexpr order::SubmitId next() { return {kFirst + ++count_}; }

 private:
  static constexpr std::uint64_t kFirst = kIdsPerRequester * static_cast<std::uint64_t>(kRequester);
  static_assert(kFirst + kIdsPerRequester <= host::kProposalBit,
                "the host's own proposals use the IDs from kProposalBit on");

  std::uint64_t count_ = 0;
};

inline constexpr order::SubmitId kUnansweredProposal = RequestIds<Requester::nobody>().next();

}  // namespace gavel::gateway
