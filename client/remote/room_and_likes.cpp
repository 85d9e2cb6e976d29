#include "client/remote/room_and_likes.hpp"

#include <algorithm>
#include <utility>

#include "client/remote/rooms.hpp"

namespace gavel::cli {
namespace {

bool is_told_here(chat::LineKind kind) {
  return kind == chat::LineKind::said || kind == chat::LineKind::going || kind == chat::LineKind::notice;
}

}  // namespace

RoomAndLikes::RoomAndLikes(Cluster& cluster, directory::Auction auction, std::function<void(const Telling&)> tell)
    : cluster_(cluster),
      auction_(std::move(auction)),
      tell_(std::move(tell)),
      likes_(cluster, auction_.id, [this](const likes::Count& count, bool /*restored*/) {
        if (count.total > 0 && !likes_.is_shared()) tell_(describe(count));
      }) {}

ClusterResult<void> RoomAndLikes::open() {
  const auto read = read_room(false);
  return read ? open_likes() : read;
}

ClusterResult<void> RoomAndLikes::open_likes() {
  if (likes_.is_watching()) return {};
  return likes_.begin();
}

ClusterResult<void> RoomAndLikes::read_room(bool tell_it) {
  const RoomPlace place{auction_.id, auction_.group, auction_};
  const std::uint64_t gaps = gap_.count();
  const auto told = look_into_room(cluster_, place, {}, tell_it ? chat::kMostKept : 0);
  if (!told) return fail(told.error());
  if (!watch_)
    watch_ = cluster_.connection().watch(auction_.group, told->outcome.slot, told->outcome.index.value_or(0),
                                         told->value.topic,
                                         {[this](const client::Event& event) {
                                            const wire::Decoded<chat::Event> decoded(event.body);
                                            const auto* said = decoded.get_if<chat::Said>();
                                            if (said != nullptr && !gap_.hold(said->line)) on_line(said->line);
                                          },
                                          // (Of a restoration the auction's own watch tells.)
                                          [this](const client::Resync& resync) {
                                            if (resync.slot != wire::kNoMoreEvents && !resync.restored) gap_.open();
                                          }});
  const bool had_gap = gap_.is_open();
  const auto repair = gap_.repair(gaps, told->value, last_);
  if (had_gap && repair.is_incomplete && !watch_.is_shared())
    tell_({{{"event", "gap"}, {"room", auction_.id}},
           harmless(auction_.id) + ": some chat messages are missing here, because the room no longer stores them"});
  for (const auto& line : repair.lines)
    if (tell_it) on_line(line);
  last_ = std::max(last_, told->value.last);
  seen_ = std::max(seen_, told->outcome.slot);
  return {};
}

void RoomAndLikes::on_line(const chat::Line& line) {
  if (line.number <= last_) return;
  last_ = line.number;
  seen_ = std::max(seen_, line.slot);
  if (line.slot > former_ && is_told_here(line.kind) && !watch_.is_shared())
    tell_(describe(auction_.id, line, {nullptr, {}, true}));
}

ClusterResult<void> RoomAndLikes::go_on_restored(directory::Auction auction) {
  watch_.reset();
  auction_ = std::move(auction);
  former_ = seen_;
  last_ = 0;
  gap_ = {};
  return read_room(true);
}

ClusterResult<void> RoomAndLikes::catch_up() {
  if (gap_.is_open())
    if (auto read = read_room(true); !read) return read;
  return likes_.catch_up();
}

}  // namespace gavel::cli
