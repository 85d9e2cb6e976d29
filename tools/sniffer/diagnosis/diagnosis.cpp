#include "tools/sniffer/diagnosis/diagnosis.hpp"

#include <algorithm>

#include "tools/sniffer/message/shown.hpp"

namespace gavel::sniffer {
namespace {

constexpr Duration kAssessEvery = 250ms;
/// A fault must be present for this long to begin, and absent for this long to end.
constexpr Duration kSettleTime = 750ms;
constexpr Duration kConclusiveAfter = 3s;
constexpr std::size_t kMostIncidents = 200;

bool has_lasted(const Incident& incident) { return incident.last_seen - incident.first_seen >= kSettleTime; }

}  // namespace

void Diagnosis::take(const Seen& seen) {
  tick(seen.at);
  tracker_.take(seen);
}

void Diagnosis::tick(WallTime now) {
  tracker_.advance(now);
  const Duration step = std::chrono::abs(now - state_.at);
  if (step < kAssessEvery) return;
  state_ = tracker_.assess();
  if (!state_.groups.empty()) observed_ += std::min(step, 2 * kAssessEvery);
  std::vector<Incident> previous = std::exchange(open_, {});
  for (ClusterFault& fault : faults_in(state_)) {
    const auto same = std::ranges::find_if(previous, [&fault](const Incident& known) {
      return known.fault.code == fault.code && known.fault.nodes == fault.nodes && known.fault.peers == fault.peers;
    });
    open_.push_back({std::move(fault), same == previous.end() ? now : std::min(now, same->first_seen), now});
    if (same != previous.end()) previous.erase(same);
  }
  for (Incident& absent : previous) {
    if (!has_lasted(absent) || is_symptom_of_loss(absent.fault, state_)) continue;
    if (std::chrono::abs(now - absent.last_seen) < kSettleTime + kAssessEvery)
      open_.push_back(std::move(absent));
    else
      ended_.push_back(std::move(absent));
  }
  while (ended_.size() > kMostIncidents) ended_.pop_front();
}

std::vector<Incident> Diagnosis::current() const {
  std::vector<Incident> lasting;
  std::ranges::copy_if(open_, std::back_inserter(lasting), has_lasted);
  return lasting;
}

bool Diagnosis::is_conclusive() const { return observed_ >= kConclusiveAfter; }

std::string Diagnosis::sentence() const {
  std::vector<std::string> clauses;
  for (const Incident& incident : current()) clauses.push_back(incident.fault.text);
  if (!clauses.empty()) return cli::joined(clauses, "; ");
  if (!is_conclusive()) return "too few heartbeats for a diagnosis so far";
  return "no faults in " + cli::plural(state_.nodes.size(), "node") + " and " +
         cli::plural(state_.groups.size(), "group");
}

std::string shown_second(WallTime at) { return shown_time(at).substr(0, 8); }

std::string shown_ended(const Incident& incident) {
  return shown_second(incident.first_seen) + " to " + shown_second(incident.last_seen) + "  " + incident.fault.text;
}

}  // namespace gavel::sniffer
