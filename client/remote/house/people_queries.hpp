// Reads people's records and the mail queue.
#pragma once

#include <optional>
#include <vector>

#include "client/remote/cluster.hpp"
#include "common/requests/people.hpp"

namespace gavel::cli {

ClusterResult<std::vector<people::Person>> all_people(Cluster& cluster);
/// In the same order. An unknown person has the ID 0.
ClusterResult<std::vector<people::Person>> find_people(Cluster& cluster, const std::vector<people::PersonRef>& refs);
/// Fails with ErrorKind::not_found if there is no such person.
ClusterResult<people::Person> find_person(Cluster& cluster, const people::PersonRef& ref);
/// The person of the account that is logged in. Its ID is 0 if there is none yet. Creates the people group.
ClusterResult<people::Person> own_person(Cluster& cluster, bool with_notes = false);

/// Creates the people group if it does not exist yet.
ClusterResult<void> open_people(Cluster& cluster);
/// The people group, which has the mail queue, if the gateway knows it. This costs no log entry.
ClusterResult<std::optional<GroupId>> find_mail_queue(Cluster& cluster);
/// The oldest `limit` jobs.
ClusterResult<mail::MailJobs> read_mail_jobs(Cluster& cluster, bool only_failed, std::size_t limit);

}  // namespace gavel::cli
