// Decides when admins get an alert, and what it says. Nothing here reads a clock, a file or a socket.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/staff/health_findings.hpp"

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

}  // namespace gavel::serve
