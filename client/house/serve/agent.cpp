#include "client/house/serve/agent.hpp"

#include <future>
#include <iostream>
#include <thread>

#include "client/house/serve/backups.hpp"
#include "client/house/serve/payment_role.hpp"
#include "client/house/serve/programs.hpp"
#include "client/house/serve/restic_copy.hpp"
#include "client/house/serve/site_watch.hpp"
#include "client/house/serve/store_setting.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/watchdog.hpp"
#include "common/requests/accounts.hpp"

namespace gavel::serve {
namespace {

constexpr Duration kNewHouseArchivesAfter = 90 * 24h;
constexpr Duration kReplacementCheckRetry = 1min;

/// A replaced server that returns would mail wrong results long before its next backup.
void check_for_replacement_until_done(const House& house, const std::stop_token& stop) {
  for (TimePoint check_at = kLongAgo; !stop.stop_requested() && !cli::interrupted();
       std::this_thread::sleep_for(100ms)) {
    if (bus::steady_now() < check_at) continue;
    const std::string failure = failure_of([&house] { check_for_replacement(house); });
    if (check_at == kLongAgo) std::cout << kAgentCheckedReplacement << std::endl;
    if (failure.empty() || cli::interrupted()) return;
    if (check_at == kLongAgo)
      log("backup", "cannot check yet whether another server has replaced this one: " + failure);
    check_at = bus::steady_now() + kReplacementCheckRetry;
  }
}

class Agent {
 public:
  explicit Agent(const House& house)
      : house_(house),
        cluster_(cli::need(cli::Cluster::at(house.operator_settings()))),
        supervisor_(house),
        alerts_(house),
        server_(house, alerts_),
        payment_(house, cluster_, supervisor_, server_) {}

  void run() {
    bus::Watchdog::start();
    std::string last_trouble;
    while (!cli::interrupted()) {
      const std::string trouble = failure_of([this] {
        if (!is_ready_) get_ready();
        if (is_ready_) store_move_.turn(payment_.is_here());
        if (is_ready_) payment_.turn();
      });
      if (cli::interrupted()) return;
      if (!trouble.empty() && trouble != last_trouble) log("serve", trouble);
      last_trouble = trouble;
      if (is_ready_) start_jobs();
      const TimePoint next = bus::steady_now() + 250ms;
      while (bus::steady_now() < next && !cli::interrupted()) supervisor_.turn(125ms);
    }
  }

 private:
  void get_ready() {
    const std::string name = house_.config["machine.name"];
    if (std::ranges::count(cli::need(cluster_.nodes()), name, &directory::NodeRecord::name) == 0) return;
    cli::need(cluster_.call(
        directory::ReportMachine{{name, std::getenv(kSeparateUsers) == nullptr, !house_.config.has("mail.smtp")}}));
    const files::Setting store = cli::need(cluster_.call(directory::AskFileStore{})).setting;
    follow_moved_folder(store);
    const bool needs_admin =
        !cli::need(cluster_.standing("shop/customers")) || cli::need(cluster_.call(customers::AskSetup{})).needed;
    // Once the house has an admin, this setting is theirs to change.
    if (needs_admin && cli::need(cluster_.call(directory::AskArchiving{})).after == Duration())
      cli::need(cluster_.call(directory::SetArchiving{kNewHouseArchivesAfter}));
    std::cout << (needs_admin ? kAgentReadyForSetup : kAgentReady) << std::endl;
    is_ready_ = true;
    replacement_check_ =
        std::jthread([this](const std::stop_token& stop) { check_for_replacement_until_done(house_, stop); });
  }

  /// The cluster records the default store by its absolute path. A moved or copied house must use its own.
  void follow_moved_folder(const files::Setting& store) {
    if (!store.current || store.current->is_s3() || store.former) return;
    const fs::path recorded = store.current->address;
    const fs::path own = house_.data() / "node-files" / recorded.filename();
    if (recorded == own || !recorded.parent_path().string().ends_with("/data/node-files")) return;
    if (!fs::exists(own / "gavel-store") || read_file(own / "gavel-store").find(store.current->id) == Bytes::npos)
      return;
    cli::need(cluster_.call(directory::SetFileStore{store.revision, {own, "", store.current->id}}));
    log("serve", "the house's folder has moved, so the file store is now at " + own.string());
  }

  void start_jobs() {
    const TimePoint now = bus::steady_now();
    if (now < back_up_at_ || supervisor_.has(kStoreMoveJob)) return;
    if (!backup_due_.valid()) {
      // The backup disk may hang, and this thread also supervises the payment service.
      std::packaged_task<bool()> check([house = house_] { return is_backup_due(house, bus::wall_now()); });
      backup_due_ = check.get_future();
      std::thread(std::move(check)).detach();
    }
    if (backup_due_.wait_for(50ms) != std::future_status::ready) return;
    back_up_at_ = now + 1s;
    if (!backup_due_.get())
      note_current_backup();
    else if (now >= retry_at_)
      start_backup();
  }

  void note_current_backup() {
    alerts_.note_current_backup();
    retry_at_ = kLongAgo;
    retry_delay_ = {};
  }

  void start_backup() {
    back_up_at_ = kNever;
    Program job{"backup", {find_program("gavel", "gavel"), "serve", house_.root, "--back-up"}};
    job.environment = {std::string(kScheduledBackup) + "=1"};
    job.on_line = [](const std::string& line) {
      constexpr std::string_view kError = "gavel: ";
      if (line.starts_with(kError)) return log_warning("backup", line.substr(kError.size()));
      line.starts_with("backup  | ") ? write_log_line(line) : log("backup", line);
    };
    job.on_exit = [this](int code) {
      back_up_at_ = kLongAgo;
      if (code == 0) {
        note_current_backup();
      } else {
        retry_delay_ = next_backup_retry(retry_delay_, house_.config.duration("backups.every"));
        retry_at_ = bus::steady_now() + retry_delay_;
        log_warning("backup", "failed; retrying in " + std::to_string(retry_delay_ / 1min) + " minutes");
      }
      return false;
    };
    supervisor_.start(std::move(job));
  }

  const House& house_;
  cli::Cluster cluster_;
  Supervisor supervisor_;
  Alerts alerts_;
  PeerServer server_;
  PaymentRole payment_;
  SiteWatch site_watch_{house_};
  bool is_ready_ = false;
  StoreMove store_move_{house_, cluster_, supervisor_};
  TimePoint back_up_at_ = bus::steady_now() + 3s;  ///< The other programs start first.
  std::future<bool> backup_due_;
  TimePoint retry_at_ = kLongAgo;
  Duration retry_delay_{};
  std::jthread replacement_check_;
};

}  // namespace

void run_agent(const House& house) { Agent(house).run(); }

}  // namespace gavel::serve
