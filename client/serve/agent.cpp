#include "client/serve/agent.hpp"

#include <iostream>

#include "client/serve/backups.hpp"
#include "client/serve/payment_role.hpp"
#include "client/serve/programs.hpp"
#include "common/bus/clock.hpp"
#include "common/requests/accounts.hpp"

namespace gavel::serve {
namespace {

constexpr Duration kNewHouseArchivesAfter = 90 * 24h;
constexpr Duration kJobRetry = 10min;

class Agent {
 public:
  explicit Agent(const House& house)
      : house_(house),
        cluster_(cli::need(cli::Cluster::at(house.operator_settings()))),
        payment_(house, cluster_, supervisor_) {}

  void run() {
    std::string last_trouble;
    while (!cli::interrupted()) {
      const std::string trouble = failure_of([this] {
        if (!is_ready_) get_ready();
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
    const bool is_in_place = store.current && !store.former && store.current->address == house_.config["files.store"];
    if (house_.config.has("files.store") && !is_in_place) move_files_at_ = kLongAgo;
    const bool needs_admin =
        !cli::need(cluster_.standing("shop/customers")) || cli::need(cluster_.call(customers::AskSetup{})).needed;
    // Once the house has an admin, this setting is theirs to change.
    if (needs_admin && cli::need(cluster_.call(directory::AskArchiving{})).after == Duration())
      cli::need(cluster_.call(directory::SetArchiving{kNewHouseArchivesAfter}));
    std::cout << (needs_admin ? kAgentReadyForSetup : kAgentReady) << std::endl;
    is_ready_ = true;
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
    const Config& config = house_.config;
    const TimePoint now = bus::steady_now();
    // Only one machine moves the files, so that machines with different settings do not compete.
    if (now >= move_files_at_ && payment_.is_here()) {
      Program move =
          operator_command(house_, "files", {"files", "move", config["files.store"], "--on", config["machine.name"]});
      if (!config["files.store"].starts_with('/')) move.add({"--region", config["files.region"]});
      start_job(move, move_files_at_, kNever);
    }
    if (now < back_up_at_ || supervisor_.has("files")) return;
    back_up_at_ = now + 1s;
    if (is_backup_due(house_, bus::wall_now()))
      start_job({"backup", {find_program("gavel", "gavel"), "serve", house_.root, "--back-up"}}, back_up_at_, kLongAgo);
  }

  void start_job(Program job, TimePoint& due, TimePoint after_success) {
    due = kNever;
    job.on_exit = [&due, after_success, name = job.name](int code) {
      due = code == 0 ? after_success : bus::steady_now() + kJobRetry;
      if (code != 0) log(name, "failed; retrying in " + std::to_string(kJobRetry / 1min) + " minutes");
      return false;
    };
    supervisor_.start(std::move(job));
  }

  const House& house_;
  cli::Cluster cluster_;
  Supervisor supervisor_;
  PaymentRole payment_;
  bool is_ready_ = false;
  TimePoint move_files_at_ = kNever;
  TimePoint back_up_at_ = bus::steady_now() + 3s;  ///< The other programs start first.
};

}  // namespace

void run_agent(const House& house) { Agent(house).run(); }

}  // namespace gavel::serve
