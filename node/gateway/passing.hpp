// Calls to a group that has no replica on this node and is too large to be copied here for a client: they go to a node
// that serves it, and its answers come back. One node serves them all, so that who reads sees what it wrote; another
// one takes over when that one dies, has no state of the group, or is silent. What was under way goes there under the
// same number, and counts once. Bounded (invariant 10).
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "common/order/events.hpp"
#include "common/wire/passed_messages.hpp"
#include "node/host/counters.hpp"
#include "node/host/mesh.hpp"
#include "node/host/placement.hpp"

namespace gavel::gateway {

class Passing {
 public:
  Passing(const host::NodeSetup& setup, const host::Placement& placement, const host::Mesh& mesh)
      : setup_(setup), placement_(placement), mesh_(mesh) {}

  bool has_room() const { return bytes_ < kMostBytes; }
  /// Leaves with the next send().
  void take(TimePoint at, order::SubmitId id, wire::Call call, Bytes owner);
  bool anything_waits() const { return !waiting_.empty(); }
  /// Returns the answers to what nobody takes now; their ids are the submissions'.
  std::vector<wire::Answer> send(Now now, host::Counters& counters, host::NodeEffects& effects);
  /// Whether this is the last word on a call that is under way. Otherwise it is asked elsewhere, or nobody waits for
  /// it. A refusal becomes `lost` if another replica may have executed the command.
  bool settles(TimePoint at, Uid from, wire::Answer& answer);
  void on_peer_lost(Uid peer);
  /// For who watches the group: events are not passed on.
  wire::Redirect way_to(TimePoint at, GroupId group) const;
  /// Sees to those that got no answer. Now and then.
  void run(TimePoint at);
  std::size_t size() const { return under_way_.size(); }

 private:
  static constexpr std::size_t kMostBytes = 64U << 20U;
  /// A node that says nothing for so long is not asked (or for two suspicion times, where those are longer).
  static constexpr Duration kSilent = 1s;
  /// One that is heard and does not answer may have lost its majority: another is asked.
  static constexpr Duration kPatience = 2s;
  static constexpr Duration kArchivePatience = 10s;  ///< The node may have to download the archive first.
  static constexpr Duration kAvoided = 5s;
  static constexpr Duration kGivenUp = 30s;

  struct Passed {
    wire::PassedCall passed;
    TimePoint since;
    Uid to;  ///< 0: it waits to be sent
    TimePoint sent;
    std::size_t refused = 0;    ///< by nodes that have no state of the group
    bool over = false;          ///< given up
    Uid asked_last = {};        ///< For an archived sale.
    std::size_t uncertain = 0;  ///< The sends that no replica has refused.

    /// The client takes any status but `lost` as proof that nothing was done, and its user would repeat the command.
    bool may_be_executed() const { return passed.call.kind == wire::CallKind::command && uncertain > 0; }
  };

  bool is_there(TimePoint at, Uid uid) const;
  /// Who is to answer calls to a group that these serve; 0: none of them is there.
  Uid choose(TimePoint at, const std::vector<Uid>& members);
  /// Any node may be the one that can read an archived sale, so each is asked in turn. 0: none is left.
  Uid next_for_archive(TimePoint at, Uid after) const;
  void send_again(std::uint64_t id, Passed& passed);
  std::string words_for(const host::ListedGroup& listed) const;

  const host::NodeSetup& setup_;
  const host::Placement& placement_;
  const host::Mesh& mesh_;
  std::map<std::uint64_t, Passed> under_way_;
  std::vector<std::uint64_t> waiting_;
  std::size_t bytes_ = 0;
  Uid server_;
  std::map<Uid, TimePoint> avoided_;  ///< until when
};

}  // namespace gavel::gateway
