#include "tools/sniffer/screen/row_list.hpp"

#include <algorithm>

namespace gavel::sniffer {
namespace {

constexpr std::size_t kMostChangedRows = 512;

bool row_precedes(const SharedRow& a, const SharedRow& b) { return a->place < b->place; }

bool is_read_or_session(const SharedRow& row) {
  return (row->kind == RequestRow::Kind::read || row->kind == RequestRow::Kind::session) && !row->is_malformed();
}

/// Searches the reads at the start of the range for one that repeats `row`. Returns `end` if there is none.
template <class Iterator>
Iterator find_repeated_read(Iterator next, Iterator end, const RequestRow& row) {
  constexpr int kMostCompared = 64;
  for (int compared = 0; next != end && is_read_or_session(*next) && compared < kMostCompared; ++next, ++compared)
    if ((*next)->group == row.group && (*next)->type == row.type) return next;
  return end;
}

}  // namespace

void RowList::update(const SharedRow& row, const Names& names) {
  if (!std::exchange(row->is_consumed, true)) {
    auto& kept = row->is_group_event() || row->kind == RequestRow::Kind::gap ? group_events_
                 : is_routine(*row)                                          ? routine_
                                                                             : commands_;
    kept.push_back(row);
    if (kept.size() > kMostRows) kept.pop_front();
  }
  if (!std::exchange(row->is_queued, true)) changed_.push_back(row);
  if (changed_.size() == kMostChangedRows) examine_changed(names);
}

void RowList::examine_changed(const Names& names) {
  for (const SharedRow& row : changed_) {
    row->is_queued = false;
    examine(row, names);
  }
  changed_.clear();
}

void RowList::examine(const SharedRow& row, const Names& names) {
  // Nearly every change concerns one of the last rows, so the search widens from the end.
  const auto size = std::ssize(matches_);
  std::ptrdiff_t span = 0;
  while (span < size && !row_precedes(matches_[size - span - 1], row)) span = std::min(size, 8 * span + 32);
  const auto place = std::lower_bound(matches_.end() - span, matches_.end(), row, row_precedes);
  const bool is_listed = place != matches_.end() && *place == row;
  if (is_listed == filter_.lists(*row, names, with_routine_)) return;
  if (is_listed)
    matches_.erase(place);
  else if (is_read_or_session(row) && !with_routine_ && !filter_.names_type_of(*row))
    insert_stalled_read(place, row);
  else
    matches_.insert(place, row);
  if (matches_.size() > kMostRows) matches_.pop_front();
}

/// Clients poll throughout an outage. A read replaces the one that it repeats, so the last bids stay in view.
void RowList::insert_stalled_read(std::deque<SharedRow>::iterator place, const SharedRow& row) {
  if (find_repeated_read(place, matches_.end(), *row) != matches_.end()) return;
  const auto inserted = matches_.insert(place, row);
  const auto earlier = find_repeated_read(std::make_reverse_iterator(inserted), matches_.rend(), *row);
  if (earlier != matches_.rend()) matches_.erase(std::prev(earlier.base()));
}

void RowList::select(const Filter& filter, bool with_routine) {
  filter_ = filter;
  with_routine_ = with_routine;
  matches_.clear();
  unexamined_.clear();
  for (const auto* kept : {&group_events_, &routine_, &commands_}) {
    const auto added = unexamined_.insert(unexamined_.end(), kept->begin(), kept->end());
    std::inplace_merge(unexamined_.begin(), added, unexamined_.end(), row_precedes);
  }
}

bool RowList::work(const Names& names) {
  constexpr std::size_t kRowsInSlice = 64;
  examine_changed(names);
  std::size_t done = 0;
  for (; !unexamined_.empty() && done < kRowsInSlice; ++done) {
    examine(unexamined_.back(), names);
    unexamined_.pop_back();
  }
  return done > 0;
}

}  // namespace gavel::sniffer
