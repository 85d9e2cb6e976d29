// Reads other groups for the gateway's decision on a command. If this node has no current replica, it queries the
// group, and keeps the response until the client repeats its command.
#pragma once

#include <map>
#include <optional>
#include <utility>

#include "common/hosting/gathered.hpp"
#include "node/access/house/cross_group_rules.hpp"
#include "node/gateway/passing.hpp"
#include "node/gateway/request_ids.hpp"

namespace gavel::gateway {

class PartyLookups {
 public:
  PartyLookups(const host::Replicas& replicas, host::Placement& placement, Passing& passing, Gathered& gathered)
      : replicas_(replicas), placement_(placement), passing_(passing), gathered_(gathered) {}

  /// Completes a command for which access::names_party() is true. With `metadata`, it also applies the rules of
  /// cross_group_rules.hpp.
  access::Identification identify(Now now, wire::Call& call, const customers::SessionNow* log_in,
                                  const DirectoryState* metadata, host::NodeEffects& effects);
  /// For a query to `group`. Returns nothing while a response is missing.
  std::optional<AccountLinks> links_of(Now now, GroupId group, const std::string& account, host::NodeEffects& effects);
  void on_answer(order::SubmitId id, const wire::Answer& answer);

 private:
  static constexpr std::size_t kMostCommands = 1'024;
  static constexpr Duration kKept = 5s;
  static constexpr Duration kKeptForResults = 30s;  ///< Passing results needs several syncs in each of two groups.
  static constexpr Duration kSilentAfter = 2s;

  struct Query {
    order::SubmitId id = {};
    std::optional<Bytes> response = {};
  };
  struct Waiting {
    TimePoint since = {};
    std::map<Bytes, Query> queries = {};
    Duration kept = kKept;
  };

  /// Whether this node's replica may respond. It can lack a command that another node has just acknowledged.
  enum class Freshness : std::uint8_t { recent, latest };

  std::optional<Bytes> read(Now now, ServiceKind service, const Bytes& question, Waiting& waiting,
                            host::NodeEffects& effects, Freshness freshness = Freshness::recent);
  std::optional<Bytes> read(Now now, const std::string& sale, const Bytes& question, Waiting& waiting,
                            host::NodeEffects& effects);
  std::optional<Bytes> read(Now now, GroupId group, const Bytes& question, Waiting& waiting, host::NodeEffects& effects,
                            Freshness freshness = Freshness::recent);
  /// Sends PassResults to the sale once, and returns whether that command has finished.
  bool pass_results(Now now, GroupId sale, Waiting& waiting, host::NodeEffects& effects);

  const host::Replicas& replicas_;
  host::Placement& placement_;
  Passing& passing_;
  Gathered& gathered_;
  /// By session and request number, so that no command uses a response that is older than itself.
  std::map<std::tuple<GroupId, SessionId, RequestNumber>, Waiting> waiting_;
  RequestIds<Requester::party_lookups> ids_;
};

}  // namespace gavel::gateway
