// Records the successful commands of staff and operators in the accounts' group, as their rows say (common/requests).
// No command waits for its entry, so an entry is lost if this node dies right after it has responded. A client that
// retries restores it.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/hosting/gathered.hpp"
#include "common/wire/shop/customers.hpp"
#include "node/access/permissions.hpp"
#include "node/gateway/log_ins.hpp"
#include "node/gateway/passing.hpp"
#include "node/gateway/request_ids.hpp"

namespace gavel::gateway {

/// The sender of a request that may be logged.
struct Actor {
  std::string account = {};  ///< An admin or a clerk. Empty for an operator without such a login.
  bool operates = false;
  /// A login that the request did not need. The log checks it, so that the request does not wait for that.
  std::optional<shop::Caller> unchecked = {};
};
/// Returns nothing if the request is never logged, or its sender can be neither staff nor an operator.
std::optional<Actor> actor_of(const requests::Row& row, const access::Sender& sender,
                              const std::optional<shop::Caller>& log_in);

class StaffLog {
 public:
  struct Entry {
    Actor actor;
    customers::RecordChange command;
    std::uint64_t reply_kind = 0;                ///< The reply to a call that succeeds.
    std::vector<std::string> row_subjects = {};  ///< As in requests::LogEntry.
  };

  StaffLog(host::Placement& placement, Passing& passing, Gathered& gathered, LogIns& log_ins)
      : placement_(placement), passing_(passing), gathered_(gathered), log_ins_(log_ins) {}

  /// The entry for a call to a group, if it needs one.
  std::optional<Entry> entry_for(Now now, const Actor& actor, const wire::Call& call, host::NodeEffects& effects);
  /// The entry for a request without a session. A client's equal requests with one `id` share an entry.
  std::optional<Entry> entry_for(Now now, const Actor& actor, const requests::LogEntry& logged, ClientId client,
                                 std::uint64_t id, host::NodeEffects& effects);
  /// Adds the entry of a request that has succeeded.
  void record(Entry entry);
  /// Keeps the entry until its call has a response.
  void expect(order::SubmitId call, Entry entry) { expected_.emplace(call, std::move(entry)); }
  /// Records the call's expected entry, if there is one and the call has succeeded.
  void finish(order::SubmitId call, const wire::Answer& response);
  /// The accounts' response to an entry.
  void on_answer(order::SubmitId id, const wire::Answer& response);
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

  std::optional<Entry> describe(Now now, Actor actor, const requests::LogEntry& logged, host::NodeEffects& effects);
  void check_login(Now now, Actor& actor, host::NodeEffects& effects);
  void record_rows(Entry batch, BytesView reply);
  void add(Bytes command);
  std::optional<GroupId> accounts_group() const;

  host::Placement& placement_;
  Passing& passing_;
  Gathered& gathered_;
  LogIns& log_ins_;
  std::vector<Entry> unchecked_;  ///< These wait for the check of a login.
  std::uint64_t last_request_ = 0;
  std::map<order::SubmitId, Entry> expected_;  ///< `Calls` bounds their number.
  std::map<order::SubmitId, Unconfirmed> unconfirmed_;
  RequestIds<Requester::staff_log> ids_;
};

}  // namespace gavel::gateway
