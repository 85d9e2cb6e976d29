// The recent rows, and those among them that the screen lists. A copy shares the rows, so their results still change.
#pragma once

#include <deque>
#include <vector>

#include "tools/sniffer/message/filter.hpp"
#include "tools/sniffer/rows/row.hpp"

namespace gavel::sniffer {

class RowList {
 public:
  static constexpr std::size_t kMostRows = 10'000;

  /// Takes a new or changed row. A change can add it to the matches, or remove it.
  void update(const SharedRow& row, const Names& names);
  /// The earlier rows reappear through work(), newest first.
  void select(const Filter& filter, bool with_routine);
  /// Returns false if there was nothing to do.
  bool work(const Names& names);

  /// In the order of their first messages.
  const std::deque<SharedRow>& matches() const { return matches_; }

 private:
  void examine(const SharedRow& row, const Names& names);

  // These are kept apart, so that reads do not displace the last bid, and bids do not displace the last election.
  std::deque<SharedRow> routine_;
  std::deque<SharedRow> commands_;
  std::deque<SharedRow> group_events_;
  std::deque<SharedRow> matches_;
  std::vector<SharedRow> unexamined_;
  Filter filter_;
  bool with_routine_ = false;
};

}  // namespace gavel::sniffer
