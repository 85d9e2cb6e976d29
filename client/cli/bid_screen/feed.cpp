#include "client/cli/bid_screen/feed.hpp"

#include "client/cli/bid_screen/selection.hpp"
#include "client/cli/house/sale/login_watch.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli::bid_screen {
namespace {

/// The screen cannot change while a read waits, so it shows a warning after this time.
constexpr Duration kSnapshotStaleAfter = 2s;
constexpr Duration kDetailsInterval = 100ms;
constexpr Duration kListInterval = 1s;

/// Describes the latest change of the gateway or of the selection's leader.
class FailoverNotice {
 public:
  void observe(Cluster& cluster, const std::string& gateway, const std::string& selected, Uid leader) {
    if (std::exchange(selected_, selected) != selected) leader_ = {};
    // If the gateway was also the leader, the change of leader is the better description.
    if (!gateway.empty() && !gateway_.empty() && gateway != gateway_ && bus::steady_now() >= leader_shown_until_)
      show("Reconnected from " + gateway_ + " to " + gateway + ". Bidding continues.");
    if (leader && leader_ && leader != leader_) {
      const Names names = cluster.names().value_or(Names());
      // A client cannot tell a failover from a planned leadership transfer, so these words are true of both.
      show("Leader " + names.of(leader) + " took over from " + names.of(leader_) + ". Bids continue.");
      leader_shown_until_ = until_;
    }
    if (!gateway.empty()) gateway_ = gateway;
    if (leader) leader_ = leader;
  }

  std::string text() const { return bus::steady_now() < until_ ? text_ : ""; }

 private:
  void show(const std::string& change) {
    text_ = change;
    until_ = bus::steady_now() + 30s;
  }

  std::string gateway_;
  std::string selected_;
  Uid leader_;
  std::string text_;
  TimePoint leader_shown_until_ = kLongAgo;
  TimePoint until_ = kLongAgo;
};

/// Keeps the countdown correct when this machine's clock or the cluster's time is set.
class ClusterTimeOffset {
 public:
  Duration update(Connection& connection) {
    const bool is_due = std::chrono::abs(bus::wall_now() - asked_at_) >= 5s;
    if (!is_due || !connection.client().welcomed()) return offset_;
    const auto outcome = connection.status();
    asked_at_ = bus::wall_now();
    if (outcome.kind != client::OutcomeKind::ok) return offset_;
    const auto report = wire::decode<wire::StatusReport>(outcome.body);
    if (report && report->time != WallTime{}) offset_ = report->time - asked_at_;
    return offset_;
  }

 private:
  WallTime asked_at_;  ///< By the system clock, so that a large step causes a new request immediately.
  Duration offset_{};
};

}  // namespace

Feed::Feed(const Settings& settings, std::string selected)
    : selected_(std::move(selected)), thread_([this, settings] { run(settings); }) {}

Feed::~Feed() {
  stopping_ = true;
  thread_.join();
}

void Feed::select(const std::string& id) {
  const std::lock_guard lock(mutex_);
  selected_ = id;
}

void Feed::note_response(const std::string& id) {
  const std::lock_guard lock(mutex_);
  responses_.insert(id);
}

std::set<std::string> Feed::take_responses() {
  const std::lock_guard lock(mutex_);
  return std::exchange(responses_, {});
}

std::string Feed::selection() const {
  const std::lock_guard lock(mutex_);
  return selected_;
}

Snapshot Feed::snapshot() const {
  const std::lock_guard lock(mutex_);
  Snapshot shown = snapshot_;
  if (published_at_ < bus::steady_now() - kSnapshotStaleAfter && shown.connection.ink != Ink::bad)
    shown.connection = {"May be out of date: waiting for the cluster to respond", Ink::bad};
  return shown;
}

void Feed::publish(const Snapshot& latest) {
  const std::lock_guard lock(mutex_);
  snapshot_ = latest;
  published_at_ = bus::steady_now();
}

void Feed::run(const Settings& settings) {
  auto cluster = Cluster::at(settings);
  if (!cluster) return publish({.connection = {cluster.error().message, Ink::bad}});
  Connection& connection = cluster->connection();
  ListingWatch listings(*cluster);
  std::optional<SelectionWatch> details;
  FailoverNotice failover;
  Snapshot latest;
  publish(latest);
  ClusterTimeOffset clock_offset;
  LoginWatch login(*cluster);
  std::uint64_t listed_changes = 0;
  for (TimePoint list_at = kLongAgo; !stopping_;) {
    const std::string selected = selection();
    const auto logged_in = login.catch_up();
    if (std::exchange(latest.user, login.user().name) != login.user().name) details.reset();
    latest.login_problem = login.problem();
    for (const std::string& id : take_responses()) listings.reread_own_lots(id);
    const auto listed = listings.catch_up(selected, login.user());
    if (!details || details->id() != selected) details.emplace(*cluster, login.user(), selected);
    auto read = selected.empty() ? listed : details->catch_up(listings);
    if (read) read = listed ? logged_in : listed;
    if (bus::steady_now() >= list_at || listings.changes() != listed_changes) {
      if (auto all = listings.listings(selected); listed || latest.listings || !all.empty())
        latest.listings = std::make_shared<const Listings>(std::move(all));
      listed_changes = listings.changes();
      list_at = bus::steady_now() + kListInterval;
    }
    latest.clock_offset = clock_offset.update(connection);
    latest.details = details->details();
    latest.gateway = connection.client().welcomed() ? connection.client().gateway_name() : "";
    failover.observe(*cluster, latest.gateway, selected, details->leader());
    const std::string trouble = connection.outage().empty() && !read ? read.error().message : connection.outage();
    latest.connection = trouble.empty() ? screen::Span{failover.text(), Ink::warning}
                                        : screen::Span{"May be out of date, retrying: " + trouble, Ink::bad};
    publish(latest);
    for (const TimePoint until = bus::steady_now() + kDetailsInterval; bus::steady_now() < until;)
      connection.turn(until);
  }
}

}  // namespace gavel::cli::bid_screen
