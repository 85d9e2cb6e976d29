// Typed commands and questions to the mail queue.
#pragma once

#include <optional>
#include <vector>

#include "client/remote/cluster.hpp"
#include "common/wire/people/mail.hpp"

namespace gavel::cli {

class MailCalls {
 public:
  /// Returns nothing while the people group is not open. No mail can be queued until then.
  static ClusterResult<std::optional<MailCalls>> find(Cluster& cluster);
  MailCalls(Cluster& cluster, GroupId people) : cluster_(&cluster), group_(people) {}

  GroupId group() const { return group_; }

  /// A MailDone whose verdict is not `ok` is an error.
  template <class Wanted>
  ClusterResult<Wanted> tell(wire::MessageRef<mail::Command> command) {
    return expected<Wanted, mail::Reply>(cluster_->connection().command(group_, wire::encode_as(command)));
  }
  template <class Wanted>
  ClusterResult<Wanted> ask(wire::MessageRef<mail::Question> question) {
    return expected<Wanted, mail::Answer>(cluster_->connection().query(group_, wire::encode_as(question)));
  }
  /// As one replica has it, which costs no log entry.
  ClusterResult<mail::MailStatus> status_near();
  /// The oldest `limit` jobs.
  ClusterResult<mail::MailJobs> jobs(bool only_failed, std::size_t limit);

 private:
  template <class Wanted, class Family>
  static ClusterResult<Wanted> expected(const client::Outcome& outcome) {
    const auto done = expect<mail::MailDone, Family>(outcome);
    if (!done || done->verdict == mail::Verdict::ok) return expect<Wanted, Family>(outcome);
    return fail(done->verdict == mail::Verdict::unknown ? ErrorKind::not_found : ErrorKind::rejected,
                harmless(done->message));
  }

  Cluster* cluster_;
  GroupId group_;
};

}  // namespace gavel::cli
