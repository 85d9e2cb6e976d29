// Admission control for client requests. The guard identifies a connection by its key and login, enforces rate limits
// and permissions, and fills in the sender's name (node/access). All later stages trust the requests that it admits,
// including those on other nodes.
#pragma once

#include <functional>
#include <map>
#include <optional>

#include "node/access/name_matcher.hpp"
#include "node/access/permissions.hpp"
#include "node/gateway/clients.hpp"
#include "node/gateway/house/party_lookups.hpp"
#include "node/gateway/log_ins.hpp"
#include "node/gateway/staff_log.hpp"

namespace gavel::gateway {

class Guard {
 public:
  Guard(const host::NodeSetup& setup, const host::Replicas& replicas, host::Placement& placement, LogIns& log_ins,
        PartyLookups& parties, host::Counters& counters)
      : setup_(setup),
        replicas_(replicas),
        placement_(placement),
        log_ins_(log_ins),
        parties_(parties),
        counters_(counters) {}

  /// Records a new client's key and address. Like the other identity checks, it uses the frame being handled.
  void identify(Client& client) const;
  /// Returns false if the current frame has this client's routing ID but a different key.
  bool comes_from(const Client& client) const;
  /// Returns false if the client is so far above its rate limit that the frame should be dropped unread.
  bool heeds(TimePoint at, Client& client, std::size_t bytes);

  void on_credential(Now now, Client& client, const wire::Credential& credential, host::NodeEffects& effects);

  /// Whether the current frame's sender may act on behalf of web visitors.
  bool may_serve_visitors() const;
  /// Gives the client the visitor's identity while `calls` runs.
  void as_visitor(Client& client, const wire::Visitor& visitor, const std::function<void()>& calls) const;
  /// The address of the current call's visitor or client, or empty if it is unknown.
  std::string address_of(const Client& client) const;

  /// Checks a request to the gateway itself. Returns the refusal, or nothing if the request is admitted.
  std::optional<wire::Answer> check(TimePoint at, Client& client, std::uint64_t kind, std::uint64_t id);
  /// The same for a call to a group, which it may rewrite.
  std::optional<wire::Answer> check(Now now, Client& client, wire::Call& call, host::NodeEffects& effects);

  /// Who sent the request that was checked last, if the staff log may record it.
  const std::optional<Actor>& actor() const { return actor_; }

  struct Staff {
    bool yes = false;
    std::string_view doubt = {};  ///< Why this is not known yet; empty if it is.
  };
  Staff is_staff(Now now, const Client& client, host::NodeEffects& effects);
  bool is_draft(GroupId group) const;
  /// Whether the group is a draft sale that the client may not see, or whose login cannot be checked now.
  bool hides_draft(Now now, const Client& client, GroupId group, host::NodeEffects& effects);
  /// Returns the response to a call that concerns such a draft.
  std::optional<wire::Answer> check_draft(Now now, const Client& client, const wire::Call& call,
                                          host::NodeEffects& effects);

  /// Call it periodically. It keeps connected clients' logins alive, and drops idle logins and rate limits from memory.
  void run(Now now, const Clients& clients, host::NodeEffects& effects);

 private:
  class Admission;  ///< The steps that one call passes (guard_admission.cpp).

  static constexpr Duration kRound = 20s;

  access::Sender sender_of(const Client& client) const;
  bool is_limited(const Client& client) const;
  std::uint32_t rate_of(const Client& client) const;
  std::optional<wire::Answer> charge(TimePoint at, Client& client, const wire::Call& call);
  std::optional<wire::Answer> charge_visitor(TimePoint at, const Client& client, const wire::Call& call);
  std::optional<wire::Answer> forbid(const wire::Call& call, RefusalCode code, std::string why,
                                     bool needs_log_in = false);
  wire::Answer wait(const wire::Call& call, std::string_view why);
  /// A node that has just started may not yet have applied the rule that requires accounts.
  bool knows_rules(TimePoint at);

  // Archived sales (guard_archives.cpp).
  std::optional<wire::Answer> check_archives_query(Now now, const Client& client, wire::Call& call,
                                                   host::NodeEffects& effects);
  /// The call is a sale::Query.
  std::optional<wire::Answer> add_account_if_archived(Now now, const std::string& account, wire::Call& call,
                                                      host::NodeEffects& effects);

  // Draft sales (guard_drafts.cpp).
  /// After a restart, a sale can serve before the metadata that says whether it is a draft. It counts as one until
  /// then.
  bool is_unlisted_sale(GroupId group) const;
  std::optional<wire::Answer> check_placement_query(Now now, const Client& client, const wire::Call& call,
                                                    host::NodeEffects& effects);
  /// Tells the directory whether its answer may include drafts.
  std::optional<wire::Answer> check_sales_query(Now now, const Client& client, wire::Call& call,
                                                host::NodeEffects& effects);

  const host::NodeSetup& setup_;
  const host::Replicas& replicas_;
  host::Placement& placement_;
  LogIns& log_ins_;
  PartyLookups& parties_;
  host::Counters& counters_;
  access::NameMatcher names_;
  std::map<Bytes, Allowances> keys_;  ///< The rate limits in recent use, by client key, visitor or address.
  std::optional<Actor> actor_;
  bool knows_rules_ = false;
  TimePoint round_at_ = kLongAgo;
};

}  // namespace gavel::gateway
