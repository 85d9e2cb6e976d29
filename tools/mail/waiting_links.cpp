#include "tools/mail/waiting_links.hpp"

#include <algorithm>
#include <functional>
#include <tuple>

#include "common/bus/clock.hpp"

namespace gavel::mail {
namespace {

/// A link that is nearer to the head waits, because another adapter could lease it while it is being sent.
constexpr std::size_t kFewestNoticesAhead = 10;

bool is_untried_link(const Job& job) {
  return (job.kind == Kind::verify || job.kind == Kind::reset) && job.document.empty() && job.state == State::queued;
}

/// Returns false if the queue is unreachable.
bool visit_jobs_after(cli::Cluster& cluster, std::uint64_t after, const std::function<void(const ListedJob&)>& visit) {
  for (;;) {
    const auto page = cluster.call(AskMailJobs{after});
    if (!page) return false;
    std::ranges::for_each(page->jobs, visit);
    if (!page->more || page->jobs.empty()) return true;
    after = page->jobs.back().job.id;
  }
}

}  // namespace

std::vector<ListedJob> WaitingLinks::find(cli::Cluster& cluster, const Job& leased, WallTime now) {
  const TimePoint began = bus::steady_now();
  if (began < search_at_) return {};
  auto links = search(cluster, leased, now);
  // Searching takes at most a tenth of the time, however long the queue is.
  search_at_ = began + std::max<Duration>(500ms, 10 * (bus::steady_now() - began));
  return links;
}

std::vector<ListedJob> WaitingLinks::search(cli::Cluster& cluster, const Job& leased, WallTime now) {
  std::optional<WallTime> first_link_due;
  visit_jobs_after(cluster, passed_, [&](const ListedJob& one) {
    if (!first_link_due && is_untried_link(one.job)) first_link_due = one.job.due;
    if (!first_link_due) passed_ = one.job.id;
  });
  if (!first_link_due) return {};

  std::vector<ListedJob> links;
  std::size_t ahead = 0;
  bool ends_first = true;
  const bool is_complete = visit_jobs_after(cluster, 0, [&](const ListedJob& one) {
    const Job& job = one.job;
    if (job.state == State::sending && job.due > now && std::tie(job.due, job.id) < std::tie(leased.due, leased.id))
      ends_first = false;
    // A notice with a reason is held or has been refused.
    if (job.kind == Kind::outbid && one.reason.empty() && job.due < first_link_due) ++ahead;
    if (job.id > passed_ && is_untried_link(job)) links.push_back(one);
  });
  if (!is_complete || !ends_first || ahead < kFewestNoticesAhead) links.clear();
  return links;
}

}  // namespace gavel::mail
