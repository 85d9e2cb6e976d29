// A sale whose bidders have e-mail addresses, and two mail adapters that crash and meet a failing SMTP server. The sale
// is archived as soon as it ends. The check is that every notice reaches its person, and that none is sent as two
// different messages.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "common/wire/people/mail.hpp"
#include "tests/sim/cluster/cluster_calls.hpp"

namespace gavel::sim {

class ClusterMail {
 public:
  ClusterMail(ClusterWorld& world, ClusterCalls& calls);

  void begin();
  /// Empty when the sale is archived and no message is due.
  std::string missing() const;
  void end() const;

 private:
  /// Sent again until it is answered.
  struct Step {
    const GroupId* group = nullptr;
    Bytes body = {};
    std::function<void(const client::Outcome&)> then = {};
  };
  struct Delivered {
    mail::Job job = {};
    WallTime taken = {};
  };
  /// A kind of message, a person and a lot.
  using Topic = std::tuple<mail::Kind, std::uint64_t, std::string>;

  void plan_people();
  void plan_sale();
  void run_sale();
  void bid();
  void run_adapter(ClusterClient& client);
  void deliver(ClusterClient& client, const mail::Job& job, WallTime now);
  void observe();
  std::optional<mail::MailStatus> status(WallTime& now) const;
  bool is_archived() const;
  bool is_lost() const;

  ClusterWorld& world_;
  ClusterCalls& calls_;
  Random random_;
  const GroupId directory_ = kDirectoryGroup;
  GroupId people_;
  GroupId customers_;
  GroupId sale_;
  std::deque<Step> steps_;
  int under_way_ = 0;
  int bids_left_ = 80;
  bool ends_ = false;
  std::map<std::string, std::int64_t> minimum_;
  std::set<std::size_t> busy_adapters_;

  std::uint64_t observed_ = 0;
  std::map<Topic, std::vector<WallTime>> due_;
  std::map<std::uint64_t, Delivered> delivered_;  ///< By job.
};

}  // namespace gavel::sim
