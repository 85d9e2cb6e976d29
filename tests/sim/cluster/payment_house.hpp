// The payment service of a simulated cluster, and the nodes' ways to it. It keeps the promises of
// common/wire/payment.hpp in a journal by key, which outlives it; all else may go wrong: requests and answers are late,
// lost or doubled, it declines, refunds fail, it dies, or is there and does nothing.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "node/outbox/payment_calls.hpp"
#include "tests/sim/cluster/cluster_world.hpp"

namespace gavel::sim {

class PaymentHouse {
 public:
  using Call = payment::Call;
  using Outcome = payment::Outcome;

  /// What a key stands for.
  struct Entry {
    payment::Verdict verdict = payment::Verdict::approved;  ///< or declined, undone
    std::string payer;
    Money amount;
  };
  using Journal = std::map<std::string, Entry>;

  PaymentHouse(ClusterWorld& world, Random random);

  /// What a node wants asked.
  void ask(ClusterNode& node, const std::vector<Call>& calls);
  /// It dies, or does nothing, for so long; what is on its way to it or from it is lost.
  void fail(Duration time);
  /// It is there, and answers everybody.
  void heal();

  const Journal& journal() const { return journal_; }
  /// Called after each request that it carried out, before it answers.
  std::function<void(const Call& call)> on_done;
  /// Called before a node hears of an answer.
  std::function<void(ClusterNode& node)> on_answer;

 private:
  /// Of one life of a node.
  struct Way {
    std::uint64_t starts = 0;
    std::optional<outbox::PaymentCalls> calls;
    TimePoint next = kNever;
  };
  void send(ClusterNode& node);
  void take(ClusterNode& node, std::uint64_t starts, const Call& call);
  Outcome carry_out(const Call& call);
  void answer(ClusterNode& node, std::uint64_t starts, const Outcome& outcome);
  /// Nothing: it never arrives.
  std::optional<Duration> way();

  ClusterWorld& world_;
  Random random_;
  double declines_;
  double loses_;
  Duration slowest_;
  Random refund_random_;  ///< Separate, so that a run without failing refunds draws as if they did not exist.
  double fails_refunds_;
  Journal journal_;
  std::map<Index, Way> ways_;
  payment::Outage outage_ = payment::Outage::none;
  std::uint64_t failures_ = 0;
};

}  // namespace gavel::sim
