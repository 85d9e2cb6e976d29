#include "node/house/people/mail_pauses.hpp"

#include <algorithm>

namespace gavel::mail {

void Pauses::save(const TroubleRow& row) {
  if (const auto before = trouble_.find(0))
    trouble_.update(*before, row);
  else
    trouble_.insert(row);
}

void Pauses::resume(WallTime now) {
  constexpr std::size_t kMaxPastPauses = 200;
  const auto row = trouble_.find(0);
  if (!row) return;
  trouble_.remove(*row);
  if (!row->is_paused() || now <= row->since) return;
  past_.insert_if_new({now, row->since});
  const auto all = ended_after_.all(WallTime{});
  if (all.size() <= kMaxPastPauses) return;
  // The two oldest pauses become one of their total length, which can only give a message more time.
  past_.remove(all[0]);
  past_.update(all[1], {all[1].ended, all[1].began + (all[0].began - all[0].ended)});
}

Duration Pauses::paused_between(WallTime from, WallTime now) const {
  const TroubleRow present = trouble();
  Duration total = present.is_paused() ? now - std::max(from, present.since) : Duration{};
  ended_after_.each([&](const PastPauseRow& row) { total += row.ended - std::max(from, row.began); }, from);
  return total;
}

}  // namespace gavel::mail
