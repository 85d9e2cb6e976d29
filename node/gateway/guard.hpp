// What a client may do, and how much of it. The guard knows who a connection is (its key, its log-in), holds it to the
// rates, asks the table of permissions, and has names put in (node/access). What it lets pass is believed by everything
// behind it, on other nodes too.
#pragma once

#include <functional>
#include <map>
#include <optional>

#include "node/access/name_matcher.hpp"
#include "node/access/permissions.hpp"
#include "node/gateway/clients.hpp"
#include "node/gateway/log_ins.hpp"
#include "node/gateway/party_lookups.hpp"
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

  // Of the frame that is being handled.
  /// Notes by which key a new client has come.
  void identify(Client& client) const;
  /// False: it has the client's routing id, and another key.
  bool comes_from(const Client& client) const;
  /// False: the client sends far more than it was told it may, and the frame is not worth reading.
  bool heeds(TimePoint at, Client& client, std::size_t bytes);

  void on_credential(Now now, Client& client, const wire::Credential& credential, host::NodeEffects& effects);

  /// Whether the sender of the frame may call for visitors.
  bool may_serve_visitors() const;
  /// The client is that visitor while `calls` runs.
  void as_visitor(Client& client, const wire::Visitor& visitor, const std::function<void()>& calls) const;
  /// Of who makes the call that is being handled; empty: not known.
  std::string address_of(const Client& client) const;

  /// Each returns what the client is told instead; nothing: it passes. Of a request to the gateway itself:
  std::optional<wire::Answer> check(TimePoint at, Client& client, std::uint64_t kind, std::uint64_t id);
  /// Of a call to a group, which may be rewritten.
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

  /// Keeps the log-ins of those alive who are connected. Now and then.
  void run(Now now, const Clients& clients, host::NodeEffects& effects);

 private:
  class Admission;  ///< The steps that one call passes (guard_admission.cpp).

  static constexpr Duration kRound = 20s;

  access::Sender sender_of(const Client& client) const;
  bool is_limited(const Client& client) const;
  std::uint32_t heeded_rate() const;
  std::optional<wire::Answer> charge(TimePoint at, Client& client, const wire::Call& call);
  std::optional<wire::Answer> charge_visitor(TimePoint at, const Client& client, const wire::Call& call);
  std::optional<wire::Answer> forbid(const Client& client, const wire::Call& call, RefusalCode code, std::string why,
                                     bool needs_log_in = false);
  wire::Answer wait(const wire::Call& call, std::string_view why);
  /// A node that has just started may not have applied yet that accounts are required.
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
  std::optional<wire::Answer> check_draft(Now now, const Client& client, const wire::Call& call,
                                          host::NodeEffects& effects);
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
  std::map<Bytes, Allowances> keys_;  ///< Those of the last round, including visitors and addresses.
  std::optional<Actor> actor_;
  bool knows_rules_ = false;
  TimePoint round_at_ = kLongAgo;
};

}  // namespace gavel::gateway
