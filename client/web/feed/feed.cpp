#include "client/web/feed/feed.hpp"

#include <algorithm>
#include <ctime>
#include <utility>

#include "client/web/api/json.hpp"
#include "common/bus/clock.hpp"

namespace gavel::web {
namespace {

Duration cpu_time_of_thread() {
  timespec used{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return std::chrono::seconds(used.tv_sec) + std::chrono::microseconds(used.tv_nsec / 1000);
}

}  // namespace

Feed::Feed(Loop& loop, std::function<WallTime()> clock)
    : clock_(std::move(clock)), slice_(loop, [this] { send_slice(); }) {}

Feed::~Feed() {
  for (const Watcher& watcher : watchers_)
    if (const auto channel = watcher.channel.lock()) channel->close();
}

void Feed::serve(const Visit& visit) {
  if (!visit->request.upgrades) return visit->answer({200, whole(true)});
  const Slot from{number_in(visit->request.query["from"]).value_or(0)};
  visit->upgrade(
      [self = shared_from_this(), from](const std::shared_ptr<Channel>& channel) { self->join(channel, from); });
}

void Feed::join(const std::shared_ptr<Channel>& channel, Slot from) {
  const Slot place = settle();
  const bool all = !from || board_.count_from(from) > kMostOwnPieces;
  channel->send(all ? whole(false).plain : message(place, board_.from(from)));
  watchers_.push_back({channel, all ? whole_version_ : board_.version()});
  send_soon();
}

const Content& Feed::whole(bool fresh) {
  const TimePoint begun = bus::steady_now();
  if (begun < whole_least_until_ || (begun < whole_until_ && (!fresh || begun < whole_fresh_until_))) return whole_;
  const Duration used_before = cpu_time_of_thread();
  const Slot place = settle();
  if (begun < whole_until_ && board_.version() == whole_version_) return whole_;
  whole_ = compressed(kJson, message(place, board_.since(0)));
  whole_version_ = board_.version();
  const TimePoint done = bus::steady_now();
  // Only a costly copy may stay in use after a change. A pause of the process is not a cost.
  const Duration cost = cpu_time_of_thread() - used_before;
  whole_until_ = done + 19 * cost;
  whole_least_until_ = cost < kMostAge / 4 ? kLongAgo : done + 3 * cost;
  whole_fresh_until_ = done + kMostAge;
  return whole_;
}

std::string Feed::head(Slot place) const {
  return R"({"place":")" + std::to_string(place.value) + R"(","now":)" + std::to_string(clock_().micros / 1000);
}

SharedBytes Feed::message(Slot place, const std::string& members) const { return share(head(place) + members + '}'); }

void Feed::put(const std::string& section, const std::string& key, std::string json, Slot slot, Board::Reach reach) {
  if (board_.put(section, key, std::move(json), slot, reach)) send_soon();
}

void Feed::send_soon() {
  more_ = true;
  if (!watchers_.empty()) slice_.within(std::max(rests_until_ - bus::steady_now(), Duration()));
}

void Feed::send_slice() {
  // A bid needs several turns of the event loop, and waits for one slice in each.
  constexpr Duration kSlice = 1ms;
  // Building a large message can take a whole slice. Without a minimum, each watcher would get its own copy.
  constexpr std::size_t kLargeMessage = std::size_t{64} << 10U;
  constexpr std::size_t kLeastSharing = 128;
  const TimePoint now = bus::steady_now();
  if (now < rests_until_) return send_soon();
  const Slot place = settle();
  if (next_ == 0) {
    begun_ = now;
    more_ = behind_ = false;
  }
  std::map<Board::Version, SharedBytes> messages;
  const TimePoint end = bus::steady_now() + kSlice;
  const std::size_t first = next_;
  for (std::size_t least = 1; next_ < watchers_.size() && (next_ < first + least || bus::steady_now() < end); ++next_) {
    Watcher& watcher = watchers_[next_];
    const auto channel = watcher.seen < board_.version() || begun_ >= beat_at_ ? watcher.channel.lock() : nullptr;
    behind_ = behind_ || (channel && !channel->is_ready());
    if (!channel || !channel->is_ready()) continue;
    SharedBytes& text = messages[watcher.seen];
    if (!text) text = message(place, board_.since(watcher.seen));
    if (text->size() > kLargeMessage) least = kLeastSharing;
    channel->send(text);
    watcher.seen = board_.version();
  }
  next_ < watchers_.size() ? slice_.within({}) : end_round();
}

void Feed::end_round() {
  constexpr Duration kRest = 10ms;
  constexpr Duration kForTheSlow = 100ms;
  const TimePoint now = bus::steady_now();
  next_ = 0;
  std::erase_if(watchers_, [](const Watcher& watcher) { return watcher.channel.expired(); });
  if (begun_ >= beat_at_) beat_at_ = begun_ + kHeartbeat;
  // Above 100 changes a second, updating many watchers would use most of the thread and delay bids.
  const auto changes = board_.version() - std::exchange(ended_version_, board_.version());
  const bool is_rush = kRest * static_cast<std::int64_t>(changes) > now - std::exchange(ended_, now);
  const Duration rest = is_rush ? std::clamp<Duration>(3 * (now - begun_), kRest, kForTheSlow) : kRest;
  rests_until_ = now + rest;
  if (!watchers_.empty()) slice_.within(more_ ? rest : behind_ ? kForTheSlow : beat_at_ - now);
}

}  // namespace gavel::web
