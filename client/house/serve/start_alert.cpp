#include "client/house/serve/start_alert.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

#include "client/house/serve/alert_delivery.hpp"
#include "client/house/serve/supervisor.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/machine_findings.hpp"

namespace gavel::serve {
namespace {

/// systemd repeats the start every five seconds, which is too often for a mail server that refuses the alert.
constexpr Duration kStartAlertRetry = 5min;

// Both files are empty, so that a full disk still has room for them.
fs::path start_alert_tried(const House& house) { return house.data() / "start-alert-tried"; }
fs::path start_alert_sent(const House& house) { return house.data() / "start-alert-sent"; }

/// Returns whether to send now. It fails if it cannot record the attempt, because every start would then send one.
bool claim_start_alert(const House& house) {
  if (fs::exists(start_alert_sent(house))) return false;
  const fs::path tried = start_alert_tried(house);
  if (fs::exists(tried) &&
      std::chrono::abs(fs::file_time_type::clock::now() - fs::last_write_time(tried)) < kStartAlertRetry)
    return false;
  const Descriptor file(::open(tried.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  if (!file || ::futimens(file.get(), nullptr) != 0) fail_with_errno("cannot write " + tried.string());
  return true;
}

void deliver_start_alert(const House& house, const std::string& reason) {
  AlertState state = read_alert_state(house);
  // This also keeps an empty data folder empty. Any file would make the next start take it for the house's data.
  if (state.recipients.empty() || !claim_start_alert(house)) return;
  const Alert alert = start_alert(
      state.sent, {house.config["machine.name"], house.root, reason, state.other_nodes.size()}, bus::wall_now());
  std::size_t reached = 0;
  for (const std::string& address : state.recipients) {
    const std::string failure = failure_of([&] { send_alert(house, address, alert); });
    if (!failure.empty()) {
      log("alerts", "cannot send an alert: " + failure);
    } else if (++reached == 1) {
      rename_durably(start_alert_tried(house), start_alert_sent(house));
    }
  }
  if (reached == 0) return;
  log("alerts", "sent to " + cli::plural(reached, "admin") + ": " + alert.subject);
  // With this record, the agent later reports that the problem is resolved.
  state.sent = alert.record;
  write_alert_state(house, state);
}

}  // namespace

void send_start_alert(const House& house, const std::string& reason) {
  if (const std::string failure = failure_of([&] { deliver_start_alert(house, reason); }); !failure.empty())
    log("alerts", "cannot record the alert about the failed start: " + failure);
}

AlertState read_alert_state_at_start(const House& house) {
  AlertState state = read_alert_state(house);
  const FailedStart start{house.config["machine.name"], house.root, "Gavel could not start", state.other_nodes.size()};
  const bool is_recorded = std::ranges::any_of(state.sent.problems, [&start](const Problem& one) {
    return one.code == wire::finding::kCannotStart && one.node == start.machine;
  });
  if (!is_recorded && ::access(start_alert_sent(house).c_str(), F_OK) == 0)
    state.sent = start_alert(state.sent, start, state.sent.last_digest).record;
  return state;
}

void reset_start_alert(const House& house) {
  ::unlink(start_alert_tried(house).c_str());
  ::unlink(start_alert_sent(house).c_str());
}

}  // namespace gavel::serve
