// Completes the requests that a sale passes to the ledger, so that a client receives one response from the sale, as it
// did when the sale kept its own invoices. A command waits here until the sale has recorded the ledger's outcome. A
// query is sent on to the ledger. Each entry belongs to a call in `Calls`, which bounds their number.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "common/hosting/gathered.hpp"
#include "node/gateway/passing.hpp"

namespace gavel::gateway {

/// The reply to a command that the sale has deferred. Returns nothing until the ledger has finished it.
std::optional<Bytes> ledger_outcome(const host::Hosted& hosted, std::uint64_t ticket);

class LedgerRelay {
 public:
  LedgerRelay(const host::Replicas& replicas, host::Placement& placement, Passing& passing, Gathered& gathered)
      : replicas_(replicas), placement_(placement), passing_(passing), gathered_(gathered) {}

  /// False if the response to this call cannot refer to the ledger.
  static bool may_take(const wire::Call& call);
  static bool refers_to_ledger(const wire::Answer& response);
  /// Takes over a call whose response refers to the ledger.
  void take(TimePoint at, order::SubmitId id, GroupId group, const wire::Answer& response);
  /// Whether run() has something to do now.
  bool is_due() const { return is_due_; }
  void on_group_changed(GroupId group);
  /// Returns the responses that are final. Their IDs are those of the submissions.
  std::vector<wire::Answer> run(Now now, host::NodeEffects& effects);
  /// Makes run() due if any call waits, so that it can time out.
  void tick() { is_due_ = !waiting_.empty(); }
  /// Call it with the final response of each call that it may take. The log index in it must be the sale's, not the
  /// ledger's.
  void finish(order::SubmitId id, wire::Answer& response);

 private:
  /// After this time, the client is asked to send its request again.
  static constexpr Duration kTimeout = 30s;

  struct Waiting {
    GroupId sale;
    Slot slot;
    std::optional<std::uint32_t> index;
    TimePoint since;
    std::uint64_t ticket = 0;  ///< Of a command.
    Bytes question = {};       ///< Of a query that is not sent yet.
  };

  std::optional<Bytes> outcome(const Waiting& waiting) const;
  std::optional<Bytes> forward(Now now, order::SubmitId id, Waiting& waiting, host::NodeEffects& effects);

  const host::Replicas& replicas_;
  host::Placement& placement_;
  Passing& passing_;
  Gathered& gathered_;
  std::map<order::SubmitId, Waiting> waiting_;
  bool is_due_ = false;
};

}  // namespace gavel::gateway
