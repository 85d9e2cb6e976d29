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

  /// Takes a new or changed row. The next work() adds it to the matches or removes it, so that
  /// a request under load is filtered once, and not after each of its messages.
  void update(const SharedRow& row, const Names& names);
  /// The earlier rows reappear through work(), newest first.
  void select(const Filter& filter, bool with_routine);
  /// Returns false if no earlier row was left.
  bool work(const Names& names);

  /// In the order of their first messages.
  const std::deque<SharedRow>& matches() const { return matches_; }

 private:
  void examine_changed(const Names& names);
  void examine(const SharedRow& row, const Names& names);
  void insert_stalled_read(std::deque<SharedRow>::iterator place, const SharedRow& row);

  // These are kept apart, so that reads do not displace the last bid, and bids do not displace the last election.
  std::deque<SharedRow> routine_;
  std::deque<SharedRow> commands_;
  std::deque<SharedRow> group_events_;
  std::deque<SharedRow> matches_;
  std::vector<SharedRow> changed_;
  std::vector<SharedRow> unexamined_;
  Filter filter_;
  bool with_routine_ = false;
};

}  // namespace gavel::sniffer
