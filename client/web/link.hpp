// The one connection to the cluster, driven by the loop; with the cluster's clock, where its groups are, and the
// answers that are the same for everybody, which are asked for once however many want them.
#pragma once

#include <map>

#include "client/remote/connection.hpp"
#include "client/web/api/spare_sessions.hpp"
#include "client/web/archive_list.hpp"
#include "client/web/http/exchange.hpp"
#include "client/web/http/loop.hpp"
#include "common/requests/row.hpp"
#include "common/wire/family.hpp"
#include "common/wire/services/directory.hpp"

namespace gavel::web {

/// Of an outcome that is not ok.
Response refusal_for(const client::Outcome& outcome);

/// Whether the cluster did not respond. Otherwise it has accepted or refused the request.
bool is_outage(const client::Outcome& outcome);
/// Whether the node warns that its response to a local read may be outdated.
bool is_outdated(const client::Outcome& outcome);
/// The response in place of "not found" or an empty list, while the node's view may be outdated.
Response outdated_view();
/// The response to a request that needs a feature that some nodes lack.
Response needs_upgrade(const std::string& feature);

/// Nothing if the call failed, or was answered otherwise.
template <class Wanted, class Family>
std::optional<Wanted> answer_in(const client::Outcome& outcome) {
  const wire::Decoded<Family> answer(outcome.body);
  auto* wanted = answer.template get_if<Wanted>();
  return wanted ? std::optional(std::move(*wanted)) : std::nullopt;
}

class Link {
 public:
  using Done = cli::Connection::Done;
  static constexpr Duration kTimeout = 5s;

  Link(Loop& loop, std::unique_ptr<cli::Connection> connection);

  /// To begin something with, at once.
  cli::Connection& connection();
  SpareSessions& spare_sessions() { return spare_sessions_; }
  WallTime now() const;
  /// False only if the cluster is known to run at a lower feature level.
  bool has_level(Level level) const {
    return !connection_->client().welcomed() || connection_->client().level() >= level;
  }
  /// A sale's time zone, which is the cluster's unless the sale has its own.
  std::string zone_of(const std::string& own) const { return own.empty() ? zone_ : own; }

  /// With an answer that was asked for at most `age` ago, or is on its way.
  void look(GroupId group, const Bytes& question, Duration age, Done done);
  /// Whether look() would now use a response that was requested earlier.
  bool would_share(GroupId group, const Bytes& question, Duration age) const;
  void forget(GroupId group, const Bytes& question);

  /// What a visitor is to be told, if there is none.
  template <class T>
  using Found = std::function<void(tl::expected<T, Response>)>;
  /// The archived sales that are in the file store.
  ArchiveList& archives() { return archives_; }
  /// The query for all other sales.
  Bytes sales_query() const;
  /// The published sales that archives() does not list.
  void unstored_sales(const Found<std::vector<directory::Sale>>& found, Duration age = 1s);
  /// The published sales that are not archived.
  void sales(const Found<std::vector<directory::Sale>>& found, Duration age = 1s);
  /// Also finds an archived sale. Only a miss needs the quorum of the metadata group.
  void find_sale(const std::string& id, const Found<GroupId>& found, Duration age = 1s);
  /// The group of a sale that find_sale() has found within the last 50 ms. This spares a bid the list of all sales.
  std::optional<GroupId> recent_sale(const std::string& id) const;
  /// `opens` it if it is not there yet.
  void find_standing(requests::Group which, bool opens, const Found<GroupId>& found);

 private:
  static constexpr std::size_t kMostKeptBytes = std::size_t{256} << 20U;

  struct Kept {
    TimePoint asked = kLongAgo;
    TimePoint until = kLongAgo;
    TimePoint used = kLongAgo;
    std::shared_ptr<const client::Outcome> outcome;
    std::vector<Done> waiting;
  };

  void turn();
  void set_clock();
  void sweep();
  /// Reads the list of built-in groups linearizably, which also brings the node's other metadata up to date. Callers
  /// that arrive during one read share the next.
  void confirm_metadata(Done done);
  void begin_confirmation();
  void find_archived_sale(const std::string& id, const Found<GroupId>& found, Duration age);

  std::unique_ptr<cli::Connection> connection_;
  Timer turn_;
  Timer upkeep_;
  WallTime time_;
  TimePoint time_at_;
  std::string zone_;
  std::string trouble_;  ///< that was last told
  std::map<std::pair<GroupId, Bytes>, Kept> kept_;
  std::size_t kept_bytes_ = 0;
  ArchiveList archives_{*this};
  std::map<std::string, std::pair<GroupId, TimePoint>> recent_sales_;  ///< With the time of the lookup.
  std::vector<Done> unconfirmed_;
  SpareSessions spare_sessions_;
};

}  // namespace gavel::web
