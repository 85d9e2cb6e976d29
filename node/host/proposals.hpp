// What this node itself has to say in a group, through its own replica: it lives, a
// deadline has come, a group has ended. Proposals are idempotent by what they say, so each is repeated until the state
// shows it; here it is only seen to that one about the same thing is not made while another is under way, nor too
// often.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "node/host/replicas.hpp"

namespace gavel::host {

/// Submissions of the host itself are told from those of clients by this bit of their id.
inline constexpr std::uint64_t kProposalBit = std::uint64_t{1} << 63U;

class Proposals {
 public:
  enum class About : std::uint8_t {
    self,
    retired,
    node,
    deadline,
    leadership,
    outcome,
    restoration,
    level,
    identity,
    job,            ///< A step of an outbox job. The subject is its ticket.
    forwarded_job,  ///< The same for another node's outbox.
    opening,        ///< A built-in group that a job needs. The subject is its service.
  };
  struct Key {
    GroupId group;
    About about;
    std::uint64_t subject;
    auto operator<=>(const Key&) const = default;
  };

  Proposals(Replicas& replicas, Counters& counters) : replicas_(replicas), counters_(counters) {}

  /// Submits `body` to the group, unless a proposal about the same thing is under way or was made within the interval.
  void propose(Now now, GroupId group, About about, std::uint64_t subject, Bytes body, NodeEffects& effects);
  /// The same for what comes in crowds: it waits for submit_gathered(), and all of a group are one batch.
  void gather(Now now, const Key& key, Bytes body, bool is_query = false);
  /// Like gather(), but at most one batch of these leaves in each kPace. The first one after a pause does not wait.
  void gather_paced(Now now, const Key& key, Bytes body);
  TimePoint next_deadline() const { return paced_.empty() ? kNever : paced_until_; }
  bool anything_due(TimePoint at) const { return !gathered_.empty() || next_deadline() <= at; }
  void submit_gathered(Now now, NodeEffects& effects);
  /// The same for a command to the directory.
  void tell_directory(Now now, About about, std::uint64_t subject, const directory::Command& command,
                      NodeEffects& effects);
  /// The same for the group's feature level: that it is at least this one from now on.
  void raise(Now now, GroupId group, Level level, NodeEffects& effects);
  /// One about that may still take effect.
  bool under_way(GroupId group, About about, std::uint64_t subject) const;
  /// An answer to a submission with kProposalBit. Returns to which; nothing: its replica had gone.
  std::optional<Key> on_answer(const order::Answered& answer);
  /// A replica went, and its answers with it.
  void forget(GroupId group);

 private:
  /// Nothing: it is not to be made now.
  std::optional<order::SubmitId> begin(TimePoint at, const Key& key);
  void submit(Now now, const Key& key, wire::Request request, NodeEffects& effects);

  static constexpr Duration kInterval = 100ms;
  static constexpr Duration kPace = 10ms;
  static constexpr std::size_t kMost = 4096;

  Replicas& replicas_;
  Counters& counters_;
  struct Made {
    TimePoint at;
    bool under_way = true;
  };
  std::uint64_t last_ = 0;
  std::map<Key, Made> made_;
  std::map<order::SubmitId, Key> under_way_;
  TimePoint swept_ = kLongAgo;
  std::map<GroupId, std::vector<order::Submission>> gathered_;
  std::map<GroupId, std::vector<order::Submission>> paced_;
  TimePoint paced_until_ = kLongAgo;
};

}  // namespace gavel::host
