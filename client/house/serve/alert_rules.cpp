#include "client/house/serve/alert_rules.hpp"

#include <algorithm>
#include <array>

#include "client/health/health_check.hpp"
#include "common/wire/finding_codes.hpp"
#include "common/wire/machine_findings.hpp"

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

enum class Bidding : std::uint8_t { running, in_doubt, stopped };

Bidding bidding_in(const Problems& problems) {
  Bidding state = Bidding::running;
  for (const Problem& one : problems) {
    // These two name a machine if they say nothing about the others.
    const bool is_local =
        (one.code == wire::finding::kIsolated || one.code == wire::finding::kBiddingStopped) && !one.node.empty();
    if (one.stops_bidding) state = std::max(state, is_local ? Bidding::in_doubt : Bidding::stopped);
  }
  return state;
}

/// The advice of these findings assumes that the other nodes have stopped.
bool follows_from_isolation(const Problem& one, const std::string& machine) {
  namespace finding = wire::finding;
  if (one.code == finding::kNodeDown || one.code == finding::kNodeHung) return one.node != machine;
  constexpr std::array kCodes{finding::kNoQuorum, finding::kNoLeader,       finding::kStalled,
                              finding::kIsolated, finding::kRestartWaiting, finding::kHeartbeatsMissing};
  return std::ranges::find(kCodes, one.code) != kCodes.end();
}

Problem isolation_in(const Outlook& outlook) {
  const std::string& name = outlook.machine;
  if (!outlook.accepting.empty())
    return {wire::finding::kIsolated, name,
            name + ": reaches no quorum, so bidders cannot bid through it. Bidding continues through " +
                cli::harmless(cli::joined(outlook.accepting)) + ". Check the network between the machines"};
  const std::string reach = outlook.reached == 0 ? "no other machine"
                                                 : "only " + std::to_string(outlook.reached) + " of the " +
                                                       std::to_string(outlook.other_machines) + " other machines";
  return {wire::finding::kIsolated, name,
          name + ": reaches " + reach +
              ", so bidding may have stopped. The others may still accept bids. Check the "
              "network of " +
              name +
              ", and start any machine that is off. Only if the others are permanently lost, run: "
              "gavel cluster recover",
          true};
}

Problem stopped_bidding_in(const Outlook& outlook) {
  if (outlook.unknown == 0)
    return {wire::finding::kBiddingStopped, "",
            outlook.other_machines == 0 ? "bidders cannot bid" : "bidders cannot bid through any machine", true};
  return {wire::finding::kBiddingStopped, outlook.machine,
          outlook.machine + ": bidders cannot bid through it, and no other machine confirms that it accepts bids",
          true};
}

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

bool has_bidding_stopped(const Problems& problems) { return bidding_in(problems) != Bidding::running; }

Problems with_outcome(Problems found, const Outlook& outlook) {
  const bool is_broken = has_bidding_stopped(found);
  const bool reaches_majority = 2 * (1 + outlook.reached) > 1 + outlook.other_machines;
  if (is_broken && (!reaches_majority || !outlook.accepting.empty())) {
    std::erase_if(found, [&outlook](const Problem& one) { return follows_from_isolation(one, outlook.machine); });
    for (Problem& one : found) one.stops_bidding = false;
    found.insert(found.begin(), isolation_in(outlook));
  } else if (!outlook.accepts_bids && outlook.accepting.empty()) {
    found.insert(found.begin(), stopped_bidding_in(outlook));
  }
  return found;
}

Problems ProblemHistory::update(const Problems& present, const Problems& reported, TimePoint now) {
  Problems lasting;
  for (const Problem& one : present) {
    Seen& seen = seen_.try_emplace(one.key(), Seen{now}).first->second;
    seen.absent_since.reset();
    // Repeated crashes have lasted already. They may also be this agent's own, which forgets its history with each.
    const bool has_lasted = now >= seen.first + after_ || one.code == wire::finding::kChildCrashing;
    if (has_lasted || has_problem(reported, one.key())) lasting.push_back(one);
  }
  // The alert about stopped bidding names every possible cause, however recent.
  if (has_bidding_stopped(lasting) && !has_bidding_stopped(reported)) lasting = present;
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
  // The findings that explain an outage clear a check later than the outage, and the alert about its end is immediate.
  if (has_bidding_stopped(reported) && !has_bidding_stopped(lasting))
    std::erase_if(lasting, [&present](const Problem& one) {
      return !has_problem(present, one.key()) && !may_be_hidden(one, present);
    });
  for (auto entry = seen_.begin(); entry != seen_.end();) {
    const bool is_kept =
        has_problem(present, entry->first) || has_problem(reported, entry->first) || !is_over(entry->second);
    entry = is_kept ? std::next(entry) : seen_.erase(entry);
  }
  // The admins must not read that all is well while a new problem is waiting for its alert.
  if (lasting.empty() && !present.empty()) return reported;
  std::stable_partition(lasting.begin(), lasting.end(), [](const Problem& one) { return one.stops_bidding; });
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
  const Bidding bidding = bidding_in(lasting);
  const bool is_urgent = bidding != bidding_in(sent.problems);
  const bool has_changed = is_urgent || !added.empty() || !resolved.empty();
  // A digest from a clock that was far ahead must not suspend the alerts.
  if (!is_urgent && std::chrono::abs(now - sent.last_digest) < (has_changed ? kDigestInterval : kReminderInterval))
    return {};
  const std::string count = cli::plural(lasting.size(), "problem");
  const std::string subject = bidding == Bidding::stopped    ? "Bidding has stopped"
                              : bidding == Bidding::in_doubt ? "Bidding may have stopped"
                              : is_urgent                    ? "Bidding has resumed, with " + count + " left"
                                                             : count;
  return Alert{(has_changed ? "" : "Reminder: ") + subject,
               digest_section("New:", added) + digest_section("Reported earlier:", problems_except(lasting, added)) +
                   resolved +
                   "For the current list, run on the server: gavel health --production\n"
                   "The manual's troubleshooting page explains each code in brackets.\n\n",
               {sent.count + 1, now, lasting}};
}

bool has_undelivered_alert(const SentAlerts& sent, const Problems& lasting, WallTime now, AlertSender sender) {
  if (sender == AlertSender::folder) return !lasting.empty();
  // The other machine decides what is resolved, and when to remind.
  if (sender == AlertSender::another_machine && problems_except(lasting, sent.problems).empty()) return false;
  return alert_due(sent, lasting, now).has_value();
}

Alert start_alert(const SentAlerts& sent, const FailedStart& start, WallTime now) {
  const bool is_alone = start.other_machines == 0;
  const Problem problem{wire::finding::kCannotStart, start.machine,
                        start.machine + ": " + cli::harmless(start.reason.substr(0, kLongestProblem)), is_alone};
  const std::string move = "mv " + start.folder + "/data " + start.folder + "/data.old";
  std::string text = digest_section("Gavel cannot start:", {problem}) +
                     "Read this machine's log (journalctl -u gavel-serve), correct the cause, and start Gavel again. ";
  if (is_alone)
    text +=
        "This is the only machine, so no one can bid until then.\n\n"
        "Only if the log says that the data is corrupt, restore the latest backup. It lacks all later bids:\n  " +
        move + "\n  gavel serve " + start.folder +
        " --restore\nIf the data folder is a mount point or a link, move its contents instead.\n\n";
  else
    text += std::string(start.other_machines == 1 ? "The other machine needs this one to accept bids."
                                                  : "Bidding continues while more than half of the machines run.") +
            " To check, run on another machine: gavel health\n\n"
            "Do not restore a backup, because the other machines have newer data.\n\n";
  Problems known = problems_except(sent.problems, {problem});
  known.insert(known.begin(), problem);
  const std::string subject = is_alone                    ? "Bidding has stopped: "
                              : start.other_machines == 1 ? "Bidding may have stopped: "
                                                          : "";
  return {subject + start.machine + " cannot start", text, {sent.count + 1, now, known}};
}

}  // namespace gavel::serve
