#include "client/serve/alert_rules.hpp"

#include <algorithm>

#include "client/staff/health_check.hpp"
#include "common/wire/finding_codes.hpp"

namespace gavel::serve {
namespace {

constexpr Duration kDigestInterval = 1h;
constexpr Duration kReminderInterval = 24h;
constexpr Duration kTimeToClear = 1min;
// These two keep a digest within the size of one environment variable.
constexpr std::size_t kMostProblems = 30;
constexpr std::size_t kLongestProblem = 1500;

bool is_standing_advice(const cli::Finding& one, bool daily) {
  namespace finding = wire::finding;
  if (one.code == finding::kBackupOld) return !daily;
  return one.kind == "production" || one.code == finding::kFileStoreLocal || one.code == finding::kDomainRisk ||
         one.code == finding::kNoFailureDomain;
}

bool has_problem(const Problems& problems, const std::string& key) {
  return std::ranges::any_of(problems, [&key](const Problem& one) { return one.key() == key; });
}

bool has_bidding_stopped(const Problems& problems) { return std::ranges::any_of(problems, &Problem::stops_bidding); }

/// A node that does not respond reports nothing, and several checks need a quorum.
bool may_be_hidden(const Problem& problem, const Problems& present) {
  return std::ranges::any_of(present, [&problem](const Problem& one) {
    const bool is_silent = one.code == wire::finding::kNodeDown || one.code == wire::finding::kNodeHung;
    return one.stops_bidding || (is_silent && one.node == problem.node);
  });
}

Problems problems_except(Problems problems, const Problems& others) {
  std::erase_if(problems, [&others](const Problem& one) { return has_problem(others, one.key()); });
  return problems;
}

std::string digest_section(const std::string& title, const Problems& problems) {
  std::string text;
  for (const Problem& one : problems) text += "- " + wire::with_code(one.text, one.code) + "\n\n";
  return text.empty() ? text : title + "\n\n" + text;
}

}  // namespace

Problems problems_in(const std::vector<cli::Finding>& findings, bool daily) {
  Problems problems;
  for (const cli::Finding& one : findings) {
    if (one.health == cli::Health::healthy || is_standing_advice(one, daily)) continue;
    if (one.kind == "no_leader" && one.code != wire::finding::kNoLeader) continue;  // The next finding has the advice.
    // A group's leader reports its alarms, and a new leader does not make a new problem.
    const Problem problem{one.code, one.group.empty() ? one.node : "",
                          cli::harmless(cli::with_subject(one).substr(0, kLongestProblem)),
                          one.health == cli::Health::broken};
    const auto same = std::ranges::find(problems, problem.key(), &Problem::key);
    if (same == problems.end())
      problems.push_back(problem);
    else if (same->text.size() + problem.text.size() < kLongestProblem)
      same->text += "\n  " + problem.text;
  }
  return problems;
}

Problems ProblemHistory::update(const Problems& present, const Problems& reported, TimePoint now) {
  Problems lasting;
  for (const Problem& one : present) {
    Seen& seen = seen_.try_emplace(one.key(), Seen{now}).first->second;
    seen.absent_since.reset();
    if (now >= seen.first + after_ || has_problem(reported, one.key())) lasting.push_back(one);
  }
  const auto is_over = [&](Seen& seen) {
    const TimePoint since = seen.absent_since.value_or(now);
    seen.absent_since = since;
    return now >= since + std::min(after_, kTimeToClear);
  };
  for (const Problem& one : problems_except(reported, present)) {
    Seen& seen = seen_.try_emplace(one.key(), Seen{now}).first->second;
    const bool is_hidden = may_be_hidden(one, present);
    if (is_hidden) seen.absent_since.reset();
    if (is_hidden || !is_over(seen)) lasting.push_back(one);
  }
  for (auto entry = seen_.begin(); entry != seen_.end();) {
    const bool is_kept =
        has_problem(present, entry->first) || has_problem(reported, entry->first) || !is_over(entry->second);
    entry = is_kept ? std::next(entry) : seen_.erase(entry);
  }
  // The admins must not read that all is well while a new problem is waiting for its alert.
  if (lasting.empty() && !present.empty()) return reported;
  lasting.resize(std::min(lasting.size(), kMostProblems));
  return lasting;
}

std::optional<Alert> alert_due(const SentAlerts& sent, const Problems& lasting, WallTime now) {
  const Problems added = problems_except(lasting, sent.problems);
  const std::string resolved = digest_section("Resolved:", problems_except(sent.problems, lasting));
  if (lasting.empty()) {
    if (resolved.empty()) return {};
    return Alert{"All problems are resolved", resolved, {sent.count + 1, sent.last_digest}};
  }
  const bool has_stopped = has_bidding_stopped(lasting);
  const bool is_urgent = has_stopped != has_bidding_stopped(sent.problems);
  const bool has_changed = is_urgent || !added.empty() || !resolved.empty();
  // A digest from a clock that was far ahead must not suspend the alerts.
  if (!is_urgent && std::chrono::abs(now - sent.last_digest) < (has_changed ? kDigestInterval : kReminderInterval))
    return {};
  const std::string count = cli::plural(lasting.size(), "problem");
  const std::string subject = has_stopped ? "Bidding has stopped"
                              : is_urgent ? "Bidding has resumed, with " + count + " left"
                                          : count;
  return Alert{(has_changed ? "" : "Reminder: ") + subject,
               digest_section("New:", added) + digest_section("Reported earlier:", problems_except(lasting, added)) +
                   resolved +
                   "For the current list, run on the server: gavel health --production\n"
                   "The manual's troubleshooting page explains each code in brackets.\n\n",
               {sent.count + 1, now, lasting}};
}

}  // namespace gavel::serve
