// A state machine with leases, which keeps the evidence that the tests of timers need.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "common/base/digest.hpp"
#include "common/order/timed_state_machine.hpp"
#include "common/wire/codec.hpp"

namespace gavel::group {

/// Every reply is the entry's time. An event names each lease that expires.
class Leases : public order::TimedStateMachine {
 public:
  struct Command {
    std::uint64_t count = 0;  ///< So many leases begin.
    Duration first{};         ///< The length of the first one.
    Duration step{};          ///< Each further one lasts this much longer.
    WallTime fires_for = {};  ///< The deadline for which the leader has proposed this command.
    GAVEL_FIELDS(count, first, step, fires_for);
  };
  struct Lease {
    WallTime deadline;
    std::uint64_t id = 0;
    GAVEL_FIELDS(deadline, id);
  };
  struct State {
    std::vector<Lease> open;  ///< The earliest deadline is last.
    std::uint64_t granted = 0;
    std::uint64_t expired = 0;
    std::uint64_t proposals = 0;
    std::uint64_t early_proposals = 0;
    Duration last_delay{};  ///< The longest delay of an expiry since the last grant.
    GAVEL_FIELDS(open, granted, expired, proposals, early_proposals, last_delay);
  };

  static Bytes grant(std::uint64_t count, Duration first, Duration step = {}) {
    return wire::encode(Command{.count = count, .first = first, .step = step});
  }
  static WallTime time_in(const Bytes& reply) { return WallTime{std::stoll(reply)}; }

  std::uint16_t kind() const override { return 1000; }
  Bytes apply(const order::CommandContext& context, BytesView bytes, Events& events) override {
    auto& open = state_.open;
    for (; !open.empty() && open.back().deadline <= context.time; open.pop_back()) {
      ++state_.expired;
      state_.last_delay = std::max(state_.last_delay, context.time - open.back().deadline);
      events.push_back({std::to_string(open.back().id)});
    }
    const auto command = wire::decode<Command>(bytes).value();
    if (command.fires_for != WallTime{}) ++state_.proposals;
    if (command.fires_for > context.time) ++state_.early_proposals;
    if (command.count > 0) {
      state_.last_delay = {};
      Duration length = command.first;
      for (std::uint64_t i = 0; i < command.count; ++i, length += command.step)
        open.push_back({context.time + length, state_.granted++});
      std::ranges::stable_sort(open, std::greater(), &Lease::deadline);
    }
    return std::to_string(context.time.micros);
  }
  Bytes query(BytesView /*question*/) const override { return {}; }
  Rope snapshot() const override { return wire::encode(state_); }
  Result<void> restore(BytesView snapshot) override {
    return wire::decode<State>(snapshot).map([this](State state) { state_ = std::move(state); });
  }
  Digest digest() const override { return Digest{state_.granted << 32U | state_.expired}; }

  std::optional<WallTime> next_deadline() const override {
    return state_.open.empty() ? std::nullopt : std::optional(state_.open.back().deadline);
  }
  Bytes deadline_command() const override { return wire::encode(Command{.fires_for = next_deadline().value()}); }

  static const State& of(const order::StateMachine& machine) { return dynamic_cast<const Leases&>(machine).state_; }

 private:
  State state_;
};

}  // namespace gavel::group
