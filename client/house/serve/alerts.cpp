#include "client/house/serve/alerts.hpp"

#include <algorithm>
#include <atomic>
#include <mutex>
#include <thread>

#include "client/health/health_check.hpp"
#include "client/house/serve/alert_delivery.hpp"
#include "client/house/serve/alert_state.hpp"
#include "client/house/serve/findings.hpp"
#include "client/house/serve/machine_checks.hpp"
#include "client/house/serve/peer_calls.hpp"
#include "client/house/serve/start_alert.hpp"
#include "client/house/serve/supervisor.hpp"
#include "common/bus/clock.hpp"

namespace gavel::serve {

struct AlertReport {
  std::string name = {};
  bool can_send = false;
  bool has_smtp = false;
  SentAlerts sent = {};
  Words settings = {};
  std::uint8_t domain_certificate = 0;  ///< A CertificateState.
  GAVEL_FIELDS(name, can_send, has_smtp, sent, settings, domain_certificate);

  bool sends_before(const AlertReport& other) const {
    return can_send && (has_smtp != other.has_smtp ? has_smtp : name < other.name);
  }
};

namespace {

constexpr int kChecksPerMonitorRequest = 4;
constexpr int kChecksPerRetry = 10;
/// Finding the admins reads every account, so a large house does it less often.
constexpr std::size_t kAccountsPerCheck = 500;
/// A machine whose checks are stuck for this long leaves the sending to the next one.
constexpr Duration kStuckCheck = 10min;
constexpr Duration kWebServerAbsence = 30s;
constexpr Duration kLongestBackup = 6h;
constexpr const char* kNoWebServer =
    "the web server does not start, so this machine serves no visitors. Read the log lines that start with web";
constexpr const char* kNoVerifiedAdmin =
    "no admin has a verified e-mail address. Log in as an admin, enter an address on the account page, and open the "
    "link that you receive";

/// The responses of another machine's agent.
struct PeerReport {
  AlertReport alerts;
  std::optional<bool> accepts_bids;  ///< Version 1.3.0 does not say.
};

/// The findings of the whole cluster, as this machine sees it.
struct ClusterCheck {
  Problems problems;
  std::size_t nodes_up = 0;
};

cli::Cluster connect_for_alerts(const House& house, const AlertState& state) {
  cli::Settings settings = house.operator_settings();
  settings.nodes.insert(settings.nodes.end(), state.other_nodes.begin(), state.other_nodes.end());
  return cli::need(cli::Cluster::at(settings));
}

}  // namespace

class Alerts::Watch {
 public:
  explicit Watch(const House& house)
      : house_(house),
        key_(house.cluster_key()),
        interval_(std::clamp<Duration>(house.config.duration("alerts.after") / 5, 1s, 30s)),
        history_(house.config.duration("alerts.after")),
        state_(read_alert_state_at_start(house)),
        saved_(wire::encode(state_)),
        own_{house.config["machine.name"], false, house.config.has("mail.smtp"), state_.sent, shared_settings(house)},
        thread_([this](const std::stop_token& stop) { run(stop); }) {}

  AlertReport report() const {
    const std::lock_guard lock(mutex_);
    AlertReport current = own_;
    current.can_send = own_.can_send && bus::steady_now() < published_ + kStuckCheck;
    return current;
  }

  bool accepts_bids() const {
    const std::lock_guard lock(mutex_);
    return accepts_bids_ && bus::steady_now() < published_ + kStuckCheck;
  }

  void note_current_backup() { backup_current_at_ = bus::steady_now(); }

 private:
  void run(const std::stop_token& stop) {
    TimePoint check_site_at = kLongAgo;
    TimePoint check_house_at = bus::steady_now() + std::min<Duration>(interval_, 5s);
    for (; !stop.stop_requested() && !cli::interrupted(); std::this_thread::sleep_for(100ms)) {
      if (bus::steady_now() >= check_site_at) {
        attempt("check the site", [this] { check_site(); });
        check_site_at = bus::steady_now() + (site_is_up_ ? interval_ : Duration(1s));
      }
      if (bus::steady_now() < check_house_at) continue;
      attempt("check the backups", [this] { check_backup_delay(); });
      attempt("check the house", [this] { check_house(); });
      check_house_at = bus::steady_now() + interval_;
    }
  }

  /// Logs a failure only if it differs from the last one.
  bool attempt(const std::string& what, const std::function<void()>& work) {
    const std::string failure = failure_of(work);
    if (std::exchange(failures_[what], failure) != failure && !failure.empty() && !cli::interrupted())
      log("alerts", "cannot " + what + ": " + failure);
    return failure.empty();
  }

  void check_site() {
    const bool listens = static_cast<bool>(connect_to(house_.config.web_address()));
    if (listens) {
      web_seen_ = bus::steady_now();
      clear_finding(house_, wire::finding::kCannotStart, "site");
    } else if (bus::steady_now() > web_seen_ + kWebServerAbsence) {
      raise_finding(house_, wire::finding::kCannotStart, kNoWebServer, "site");
    }
    certificates_ = check_certificates(house_, domain_elsewhere_, !state_.other_nodes.empty());
    site_is_up_ = certificates_.are_sufficient && listens;
  }

  /// It must not touch the backup disk.
  void check_backup_delay() const {
    const Duration every = house_.config.duration("backups.every");
    const Duration allowed = std::min(every, kLongestBackup) + house_.config.duration("machine.backup-command-timeout");
    if (every == Duration{} || bus::steady_now() < backup_current_at_.load() + allowed ||
        fs::exists(findings_folder(house_) / wire::finding::kBackupFailed))
      return clear_finding(house_, wire::finding::kBackupFailed, "overdue");
    raise_finding(house_, wire::finding::kBackupFailed,
                  "the backup is overdue. Check that the disk of backups.folder and the file store respond, and read "
                  "the log lines that start with backup",
                  "overdue");
  }

  void check_house() {
    cli::Cluster cluster = connect_for_alerts(house_, state_);
    const ClusterCheck found = check_cluster(cluster);
    const bool is_serving = !has_bidding_stopped(found.problems);
    check_bidding(is_serving);
    // If these fail, the stored lists remain, and a finding has the reason.
    failure_of([&] { find_other_nodes(cluster); });
    if (bus::steady_now() >= find_admins_at_ && (is_serving || state_.recipients.empty()))
      failure_of([&] { find_admins(cluster); });
    publish();
    const std::vector<PeerReport> others = consult_other_machines();
    if (cli::interrupted()) return;
    const Problems present = with_outcome(found.problems, outlook_from(others, found));
    const Problems lasting = history_.update(present, state_.sent.problems, bus::steady_now());
    // A machine that accepts bids knows more than one that is cut off from the quorum.
    defers_ = !is_serving && std::ranges::any_of(others, [this](const PeerReport& other) {
      return other.accepts_bids == true && other.alerts.can_send && (other.alerts.has_smtp || !own_.has_smtp);
    });
    const bool is_first = !defers_ && std::ranges::none_of(others, [this](const PeerReport& other) {
      return other.alerts.sends_before(own_);
    });
    if (bus::steady_now() >= retry_at_) {
      if (const auto alert = alert_due(state_.sent, lasting, bus::wall_now()); alert && is_first) {
        if (is_serving) failure_of([&] { find_admins(cluster); });
        latest_ = *alert;
        unreached_ = state_.recipients;
        if (unreached_.empty()) attempt("alert anyone", [] { fail_with(Exit::not_found, kNoVerifiedAdmin); });
      }
      deliver();
    }
    publish();
    notify_monitor(has_undelivered_alert(state_.sent, lasting, bus::wall_now(), sender_among(others, is_first)));
  }

  ClusterCheck check_cluster(cli::Cluster& cluster) const {
    auto health = cli::check_health(cluster, {.production = true});
    // The checks for production fail while a cluster is being upgraded, or if it has just lost its quorum.
    if (!health) health = cli::check_health(cluster, {});
    auto findings = health ? health->findings : std::vector{cli::no_sight(health.error())};
    for (cli::Finding& one : findings)
      if (wire::finding::is_for_production(one.code)) one.health = cli::Health::degraded;
    const Duration backups = house_.config.duration("backups.every");
    return {problems_in(findings, backups > Duration{} && backups <= 24h),
            health ? health->summary.value("nodes_up", std::size_t{0}) : 0};
  }

  /// The site gets a finding of its own only if neither the cluster nor a certificate explains its failure.
  void check_bidding(bool is_serving) {
    const bool should_work = is_serving && certificates_.admit_visitors;
    const std::string failure = should_work ? probe_bidding(house_, certificates_) : "";
    accepts_bids_ = should_work && failure.empty();
    if (failure.empty()) return clear_finding(house_, wire::finding::kSiteDown, "site");
    raise_finding(house_, wire::finding::kSiteDown, "bidders cannot bid through this machine, because " + failure,
                  "site");
  }

  Outlook outlook_from(const std::vector<PeerReport>& others, const ClusterCheck& found) const {
    Outlook outlook{own_.name, accepts_bids_, state_.other_nodes.size(), others.size()};
    if (found.nodes_up > 1 + others.size()) outlook.unknown = found.nodes_up - 1 - others.size();
    outlook.reached += outlook.unknown;
    const bool is_serving = !has_bidding_stopped(found.problems);
    for (const PeerReport& other : others)
      if (other.accepts_bids.value_or(is_serving &&
                                      CertificateState{other.alerts.domain_certificate} != CertificateState::missing))
        outlook.accepting.push_back(other.alerts.name);
    return outlook;
  }

  AlertSender sender_among(const std::vector<PeerReport>& others, bool is_first) const {
    const auto sends_mail = [](const PeerReport& other) { return other.alerts.has_smtp && other.alerts.can_send; };
    if (!own_.has_smtp && std::ranges::none_of(others, sends_mail)) return AlertSender::folder;
    return is_first ? AlertSender::this_machine : AlertSender::another_machine;
  }

  void find_other_nodes(cli::Cluster& cluster) {
    const auto nodes = cli::need(cluster.nodes());
    if (nodes.empty()) return;
    state_.other_nodes.clear();
    for (const directory::NodeRecord& node : nodes)
      if (const auto address = bus::parse_endpoint(node.endpoints.client); address && node.name != own_.name)
        state_.other_nodes.push_back(bus::to_text(*address));
  }

  void find_admins(cli::Cluster& cluster) {
    AlertRecipients found = read_alert_recipients(cluster);
    state_.recipients = std::move(found.addresses);
    find_admins_at_ = bus::steady_now() + interval_ * static_cast<int>(found.accounts_read / kAccountsPerCheck);
    if (state_.recipients.empty())
      raise_finding(house_, wire::finding::kNoAlertRecipient, kNoVerifiedAdmin, "alerts");
    else
      clear_finding(house_, wire::finding::kNoAlertRecipient, "alerts");
  }

  std::vector<PeerReport> ask_other_machines() const {
    std::vector<PeerReport> others(state_.other_nodes.size());
    cli::at_once(others.size(), [&](std::size_t i) {
      failure_of([&] {
        const bus::Address agent = agent_beside(or_fail(bus::parse_address(state_.other_nodes[i])), Port::node);
        others[i].alerts = or_fail(wire::decode<AlertReport>(or_fail(ask_agent(agent, key_, {"alerts"}))));
        others[i].accepts_bids = or_fail(ask_agent(agent, key_, {"bidding"})) == "yes";
      });
    });
    std::erase_if(others, [](const PeerReport& other) { return other.alerts.name.empty(); });
    return others;
  }

  /// Adopts what the others have sent, and compares the settings. Returns the machines that respond.
  std::vector<PeerReport> consult_other_machines() {
    std::vector<PeerReport> others = ask_other_machines();
    Words differences;
    domain_elsewhere_ = CertificateState::missing;
    for (const PeerReport& peer : others) {
      const AlertReport& other = peer.alerts;
      domain_elsewhere_ = std::max(domain_elsewhere_, CertificateState{other.domain_certificate});
      // An alert in another machine's folder has reached no one.
      if ((other.has_smtp || !own_.has_smtp) && state_.sent.is_older_than(other.sent)) {
        state_.sent = other.sent;
        unreached_.clear();
      }
      if (const Words names = differing_settings(own_.settings, other.settings); !names.empty())
        differences.push_back(other.name + " (" + cli::joined(names) + ")");
    }
    if (differences.empty())
      clear_finding(house_, wire::finding::kSettingsDiffer, "shared");
    else
      raise_finding(house_, wire::finding::kSettingsDiffer,
                    "its settings differ from those of " + cli::joined(differences) +
                        ". Give every machine the same values in house.toml, and restart those that you change",
                    "shared");
    return others;
  }

  /// An alert counts as sent once one admin has it. The others are retried until the next alert replaces it.
  void deliver() {
    if (unreached_.empty() || (!state_.sent.is_older_than(latest_.record) && bus::steady_now() < resend_at_)) return;
    const std::size_t reached = std::erase_if(unreached_, [this](const std::string& address) {
      return attempt("send an alert", [&] { send_alert(house_, address, latest_); });
    });
    resend_at_ = bus::steady_now() + kChecksPerRetry * interval_;
    if (reached > 0) {
      log("alerts", "sent to " + cli::plural(reached, "admin") + ": " + latest_.subject);
      state_.sent = latest_.record;
    } else if (state_.sent.is_older_than(latest_.record)) {
      unreached_.clear();
      retry_at_ = resend_at_;
    }
  }

  void publish() {
    {
      const std::lock_guard lock(mutex_);
      published_ = bus::steady_now();
      own_.can_send = !state_.recipients.empty() && published_ >= retry_at_ && !defers_;
      own_.sent = state_.sent;
      own_.domain_certificate = static_cast<std::uint8_t>(certificates_.domain);
    }
    const Bytes bytes = wire::encode(state_);
    if (bytes != saved_ && attempt("save the state of the alerts", [&] { write_alert_state(house_, state_); }))
      saved_ = bytes;
  }

  void notify_monitor(bool has_undelivered) {
    if (!house_.config.has("machine.monitor-url") || bus::steady_now() < monitor_at_) return;
    const bool is_well = attempt("report that all is well, so machine.monitor-url gets no requests", [&] {
      if (!accepts_bids_) fail_with(Exit::no_quorum, "bidders cannot bid through this machine");
      check_alert_settings(house_);
      if (has_undelivered) fail_with(Exit::no_quorum, "an alert has reached no admin");
    });
    if (!is_well) return;
    if (attempt("reach machine.monitor-url", [this] { request_monitor_url(house_); }))
      monitor_at_ = bus::steady_now() + kChecksPerMonitorRequest * interval_;
  }

  const House& house_;
  const keys::Key key_;
  const Duration interval_;
  ProblemHistory history_;
  AlertState state_;
  Bytes saved_;
  Alert latest_;
  Words unreached_;                 ///< The admins who still lack `latest_`.
  TimePoint resend_at_ = kLongAgo;  ///< When to try them again.
  TimePoint retry_at_ = kLongAgo;   ///< After an alert has reached no one, other machines send until then.
  TimePoint find_admins_at_ = kLongAgo;
  TimePoint monitor_at_ = kLongAgo;
  TimePoint web_seen_ = bus::steady_now();
  bool site_is_up_ = false;
  bool defers_ = false;  ///< This machine leaves the sending to one that accepts bids.
  std::atomic<bool> accepts_bids_ = false;
  SiteCertificates certificates_{CertificateState::missing, false, false};
  CertificateState domain_elsewhere_ = CertificateState::missing;
  std::atomic<TimePoint> backup_current_at_{bus::steady_now()};
  std::map<std::string, std::string> failures_;
  mutable std::mutex mutex_;  ///< Guards changes to the next two, and their use by other threads.
  AlertReport own_;
  TimePoint published_ = kLongAgo;
  std::jthread thread_;
};

Alerts::Alerts(const House& house) : watch_(std::make_unique<Watch>(house)) {}
Alerts::~Alerts() = default;
Bytes Alerts::report() const { return wire::encode(watch_->report()); }
bool Alerts::accepts_bids() const { return watch_->accepts_bids(); }
void Alerts::note_current_backup() { watch_->note_current_backup(); }

TestAlert send_test_alert(const House& house) {
  AlertState state = read_alert_state(house);
  cli::Cluster cluster = connect_for_alerts(house, state);
  const std::string outage = failure_of([&] { state.recipients = read_alert_recipients(cluster).addresses; });
  if (state.recipients.empty())
    fail_with(outage.empty() ? Exit::not_found : Exit::no_quorum,
              "cannot send a test alert: " + (outage.empty() ? kNoVerifiedAdmin : outage));
  const Alert alert{"Test alert", "This is a test. Alerts about your auction house reach you at this address.\n\n"};
  Words failures;
  for (const std::string& address : state.recipients)
    if (const std::string failure = failure_of([&] { send_alert(house, address, alert); }); !failure.empty())
      failures.push_back(cli::harmless(address) + " (" + failure + ")");
  if (!failures.empty())
    fail_with(Exit::no_quorum, "the test alert did not reach " + cli::joined(failures) +
                                   ". Check the mail settings in " + house.settings_file().string());
  return {state.recipients, house.config.has("mail.smtp") ? house.config["mail.smtp"] : alert_folder(house).string()};
}

}  // namespace gavel::serve
