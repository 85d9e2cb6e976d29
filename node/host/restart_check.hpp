// At a start from what the disk kept: the replicas hold still until the others have said that they know no more of this
// node's past than it does itself (common/order/admission.hpp has the rule). It also answers others who ask, from all
// that lives here, while it waits itself too: so a cluster that starts as a whole lets itself in.
#pragma once

#include <optional>
#include <string>

#include "common/order/admission.hpp"
#include "node/host/mesh.hpp"
#include "node/host/replicas.hpp"

namespace gavel::host {

class RestartCheck {
 public:
  RestartCheck(const NodeSetup& setup, Replicas& replicas, Mesh& mesh)
      : setup_(setup), replicas_(replicas), mesh_(mesh) {}

  /// Replicas that start before `begin` are kept ones, and hold still.
  void expect_kept();
  /// All that the disk kept was started.
  void begin(Now now, NodeEffects& effects);
  /// Lets in whom it may, and asks those again who have not answered. Now and then, and at next_deadline().
  void run(Now now, NodeEffects& effects);
  TimePoint next_deadline() const;

  /// A recovery has restarted this node's replica of the group.
  void on_restarted(GroupId group);
  /// A beacon has arrived while this node waits. `is_new` means that it advanced the introduction to a peer.
  void on_beacon(Now now, bool is_new);
  void on_question(Now now, const wire::Member& from, const wire::Returning& question, NodeEffects& effects);
  /// Who knows what that shows the data to be an old copy, so that this node is to end; empty: it goes on, or waits.
  std::string on_answer(Now now, const wire::Member& from, const wire::Remembered& answer, NodeEffects& effects);

  /// In some group; others may wait yet.
  bool takes_part() const { return takes_part_; }
  /// For the operator, if the directory's group has waited for long, or somebody objects who cannot end this node.
  void add_alarms(TimePoint at, std::vector<wire::Alarm>& alarms) const;

 private:
  bool waits() const { return admission_ && admission_->waits(); }
  void let_in(Now now, GroupId group, NodeEffects& effects);
  void greet_and_ask(Now now, NodeEffects& effects);
  void ask(Now now, NodeEffects& effects);
  void watch_for_twin(Now now, bool heard, NodeEffects& effects);
  std::string name_of(Uid uid) const;
  std::string doubt(TimePoint at) const;
  Bytes sealed(const wire::Discovery& message) const;

  const NodeSetup& setup_;
  Replicas& replicas_;
  Mesh& mesh_;
  std::optional<order::Admission> admission_;  ///< nothing: the disk held nothing
  TimePoint began_ = kLongAgo;
  TimePoint ask_at_ = kNever;
  Duration interval_{};
  TimePoint extra_ask_at_ = kNever;  ///< When to repeat only the question, because a beacon has arrived.
  TimePoint twin_since_ = kNever;    ///< others say that they hear another process of this uid
  bool takes_part_ = false;
};

/// Whether what a node holds of a group is of a life that is over: the group went on from a backup meanwhile, far above
/// (backup_import.hpp). A node that knows the identity of its cluster hears nothing of another; one whose data are of
/// the first release finds out by this, before anything of what it holds is overwritten.
bool is_of_former_life(const order::Replica& replica, const wire::OrderMessage& heard);

}  // namespace gavel::host
