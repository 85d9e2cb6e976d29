// Paces the large responses to a member that is catching up (PROTOCOL.md §3.2). The member repeats its request while a
// response is still crossing a slow link. Further copies would fill that link, and delay votes and heartbeats.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>

#include "common/base/time.hpp"
#include "common/wire/order_types.hpp"

namespace gavel::order {

class Pacer {
 public:
  /// Smaller responses are always sent.
  static constexpr std::size_t kLargeBytes = 16U << 10U;
  /// A link of 10 Mbit/s carries this much in a third of the default election timeout.
  static constexpr std::size_t kFirstBytes = 128U << 10U;

  enum class Data : std::uint8_t { batches, entries, snapshot };
  struct Flow {
    Uid to;
    Data data;
    Uid publisher = {};
    auto operator<=>(const Flow&) const = default;
  };

  /// How many bytes to send from `position` on. Returns 0 if the same response is probably still in flight.
  std::size_t allow(const Flow& flow, const wire::Term& term, std::uint64_t position, TimePoint now);
  /// Reports the size of the response that allow() has just permitted.
  void sent(const Flow& flow, std::size_t bytes);
  void forget(TimePoint now);

 private:
  struct State {
    wire::Term term;
    std::uint64_t position = 0;
    TimePoint sent_at = kLongAgo;  ///< The first copy of the latest response.
    TimePoint repeat_at = kLongAgo;
    std::size_t bytes = 0;
    std::size_t limit = kFirstBytes;
    Duration wait = 400ms;
    Duration quickest = Duration::max();

    /// `took` is the time from a response to the request for the next.
    void adapt(Duration took);
  };

  std::map<Flow, State> flows_;
};

}  // namespace gavel::order
