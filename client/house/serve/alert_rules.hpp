// Decides when admins get an alert, and what it says. Nothing here reads a clock, a file or a socket.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/health/health_findings.hpp"

namespace gavel::serve {

/// The findings with one code about one node, or about any number of groups.
struct Problem {
  std::string code = {};
  std::string node = {};
  std::string text = {};
  bool stops_bidding = false;
  GAVEL_FIELDS(code, node, text, stops_bidding);

  std::string key() const { return code + " " + node; }
};
using Problems = std::vector<Problem>;

/// Omits notices and standing advice. An old backup is only advice, unless backups are `daily` or more frequent.
Problems problems_in(const std::vector<cli::Finding>& findings, bool daily);

/// What one machine knows about bidding in the whole house.
struct Outlook {
  std::string machine = {};
  bool accepts_bids = false;
  std::size_t other_machines = 0;
  std::size_t reached = 0;                  ///< The other machines whose node or agent responds.
  std::size_t unknown = 0;                  ///< Those of them whose agent does not, so their site may work.
  std::vector<std::string> accepting = {};  ///< The other machines that accept bids.
};

bool has_bidding_stopped(const Problems& problems);
/// Adds one problem if bidders cannot bid through any machine, whatever the cause. A machine that is cut off from the
/// others reports that instead of their absence, because they may be serving without it.
Problems with_outcome(Problems found, const Outlook& outlook);

/// What the admins know. Each machine adopts the latest record of any machine.
struct SentAlerts {
  std::uint64_t count = 0;
  WallTime last_digest = {};
  Problems problems = {};
  GAVEL_FIELDS(count, last_digest, problems);

  bool is_older_than(const SentAlerts& other) const {
    return count != other.count ? count < other.count : last_digest < other.last_digest;
  }
};

/// Filters out short problems, and short pauses of a problem.
class ProblemHistory {
 public:
  explicit ProblemHistory(Duration after) : after_(after) {}
  /// Returns the problems that have lasted long enough, and the `reported` ones that are not known to be over.
  Problems update(const Problems& present, const Problems& reported, TimePoint now);

 private:
  struct Seen {
    TimePoint first;
    std::optional<TimePoint> absent_since = {};
  };
  Duration after_;
  std::map<std::string, Seen> seen_;
};

struct Alert {
  std::string subject;
  std::string text;
  SentAlerts record = {};  ///< Replaces the previous record once the alert has been sent.
};

std::optional<Alert> alert_due(const SentAlerts& sent, const Problems& lasting, WallTime now);

/// Who delivers this machine's alerts. `folder`: no mail server does.
enum class AlertSender : std::uint8_t { this_machine, another_machine, folder };
/// Whether a due alert has reached no admin, so that only the outside monitor can warn them.
bool has_undelivered_alert(const SentAlerts& sent, const Problems& lasting, WallTime now, AlertSender sender);

struct FailedStart {
  std::string machine;
  std::string folder;
  std::string reason;
  std::size_t other_machines = 0;
};
Alert start_alert(const SentAlerts& sent, const FailedStart& start, WallTime now);

}  // namespace gavel::serve
