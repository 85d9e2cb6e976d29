// The recent messages, and those among them that match the screen's filter. A copy shares the messages.
#pragma once

#include <deque>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "tools/sniffer/message/filter.hpp"

namespace gavel::sniffer {

using SharedSeen = std::shared_ptr<const Seen>;

/// About the bytes that a message occupies, which also stand for the work of reading it.
inline std::size_t weight_of(const Seen& seen) { return sizeof seen + 2 * seen.frame.size(); }
/// The weight of the messages to read between two looks at the keyboard.
inline constexpr std::size_t kWorkSlice = 64 * 1024;

class MessageList {
 public:
  void add(const SharedSeen& seen, const Names& names);
  /// The earlier messages reappear through work(), newest first. Polls are the reads that an idle bidding screen
  /// repeats, their responses, and all read rounds.
  void select(const Filter& filter, bool with_routine, bool with_polls);
  /// Keeps the messages, but matches none until the next select().
  void hide();
  /// Returns false if there was nothing to do.
  bool work(const Names& names);

  /// These two are in the order of arrival.
  const std::deque<SharedSeen>& matches() const { return matches_.messages; }
  std::vector<SharedSeen> all() const;
  bool still_has(std::uint64_t number) const;

 private:
  struct Ring {
    std::deque<SharedSeen> messages;
    std::size_t weight = 0;

    void push(const SharedSeen& seen);
  };
  bool track_poll(const Seen& seen);
  bool is_match(const Seen& seen, const Names& names);

  Ring routine_;  ///< Kept apart, so that heartbeats do not displace the last bid.
  Ring others_;
  Ring matches_;
  std::vector<SharedSeen> unexamined_;
  Filter filter_;
  bool is_hidden_ = true;
  bool with_routine_ = false;
  bool with_polls_ = false;
  std::set<std::pair<ClientId, std::uint64_t>> open_polls_;
};

}  // namespace gavel::sniffer
