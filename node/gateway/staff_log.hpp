// Records the successful commands of staff in the accounts' group. The client's response does not wait for the entry,
// so an entry is lost if this node dies right after it has responded. A client that retries restores it.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "common/wire/shop/customers.hpp"
#include "node/gateway/gathered.hpp"
#include "node/gateway/passing.hpp"

namespace gavel::gateway {

/// Describes a command for the log. Returns nothing for one that is not worth an entry.
std::optional<customers::Change> change_made_by(BytesView command);

class StaffLog {
 public:
  StaffLog(const host::Replicas& replicas, host::Placement& placement, Passing& passing, Gathered& gathered)
      : replicas_(replicas), placement_(placement), passing_(passing), gathered_(gathered) {}

  /// The entry for a call, if it needs one. `account` is empty for the operator key.
  std::optional<customers::RecordChange> entry_for(const std::string& account, const wire::Call& call) const;
  /// Keeps the entry until its call has a response.
  void expect(order::SubmitId call, customers::RecordChange entry) { expected_.emplace(call, std::move(entry)); }
  /// Call it with each final response.
  void on_response(order::SubmitId id, const wire::Answer& response) {
    if (!expected_.empty() || !unconfirmed_.empty()) settle(id, response);
  }
  /// A node without a replica of the accounts passes its entries on as queries, because commands need a session.
  static bool is_passed_entry(const wire::Call& call);
  void take_passed(const wire::Call& call);
  /// Submits the entries that are new, and again those without a response.
  void run(Now now, host::NodeEffects& effects);

 private:
  static constexpr std::size_t kMostUnconfirmed = 4096;
  static constexpr Duration kRetryAfter = 2s;

  struct Unconfirmed {
    Bytes command;
    TimePoint sent = kLongAgo;
  };

  void settle(order::SubmitId id, const wire::Answer& response);
  void add(Bytes command);
  std::optional<GroupId> accounts_group() const;

  const host::Replicas& replicas_;
  host::Placement& placement_;
  Passing& passing_;
  Gathered& gathered_;
  std::map<order::SubmitId, customers::RecordChange> expected_;  ///< `Calls` bounds their number.
  std::map<order::SubmitId, Unconfirmed> unconfirmed_;
  std::uint64_t last_id_ = 0;
};

}  // namespace gavel::gateway
