#include "client/remote/mail_calls.hpp"

#include <utility>

namespace gavel::cli {

ClusterResult<std::optional<MailCalls>> MailCalls::find(Cluster& cluster) {
  const auto standing = cluster.standing_near();
  if (!standing) return fail(standing.error());
  for (const directory::StandingGroup& one : *standing)
    if (one.service == ServiceKind::people) return std::optional(MailCalls(cluster, one.group));
  return std::optional<MailCalls>();
}

ClusterResult<mail::MailStatus> MailCalls::status_near() {
  return expected<mail::MailStatus, mail::Answer>(
      cluster_->connection().local(group_, wire::encode_as<mail::Question>(mail::AskMailStatus{})));
}

ClusterResult<mail::MailJobs> MailCalls::jobs(bool only_failed, std::size_t limit) {
  mail::MailJobs all{.more = true};
  while (all.more && all.jobs.size() < limit) {
    auto page = ask<mail::MailJobs>(mail::AskMailJobs{all.jobs.empty() ? 0 : all.jobs.back().job.id, only_failed});
    if (!page) return page;
    for (mail::ListedJob& job : page->jobs) all.jobs.push_back(std::move(job));
    all.more = page->more;
  }
  all.more = all.more || all.jobs.size() > limit;
  if (all.jobs.size() > limit) all.jobs.resize(limit);
  return all;
}

}  // namespace gavel::cli
