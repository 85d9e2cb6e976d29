#include "common/hosting/majority_clock.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "common/wire/envelope.hpp"

namespace gavel::hosting {
namespace {

constexpr Duration kAskUntilKnown = 100ms;
constexpr Duration kAsk = 2s;
constexpr Duration kAskClocks = 4s;       ///< the keeper asks more seldom: machines draw the time only slowly
constexpr Duration kLately = 20s;         ///< an answer counts for so long
constexpr Duration kWorstRoundTrip = 2s;  ///< an answer that took longer says too little
constexpr Duration kFar = 1s;             ///< clocks that are closer to each other agree
constexpr Duration kPatience = 2s;        ///< for the clocks that could decide between two that disagree
constexpr Duration kLongPatience = 10s;   ///< for a majority of the voters
constexpr Duration kTakesOver = 5s;       ///< who comes to keep the time may have slept: the others say so
constexpr WallTime kFirstYear{1'672'531'200'000'000};  ///< 2023: a clock that says less was never set
/// After an operator's request, the keeper has this long to collect the voters' clocks.
constexpr Duration kCorrection = 5s;
/// A machine has usually reached its time server this long after its start.
constexpr Duration kClockSettles = 10min;
constexpr int kSlowly = 1000;  ///< while an auction is open the time is drawn by one part in so many
constexpr int kQuickly = 2;    ///< while none is

/// Between 1970 and the year 2300: what is reckoned from it stays within 64 bits.
bool is_plausible(WallTime time) {
  constexpr std::int64_t kEnd = 10'413'792'000'000'000;
  return time.micros >= 0 && time.micros < kEnd;
}

/// Towards `aim`, by `most` at most.
Duration towards(Duration from, Duration aim, Duration most) { return from + std::clamp(aim - from, -most, most); }

}  // namespace

MajorityClock::MajorityClock(Setup setup, Now machine, Approval approves)
    : setup_(std::move(setup)),
      approves_(std::move(approves)),
      started_(machine.at),
      machine_(offset(machine.wall, machine.at)),
      least_(offset(setup_.served, machine.at)),
      time_(setup_.served == WallTime{} || setup_.founds ? machine_ : least_),
      known_(setup_.founds),
      ran_at_(machine.at),
      void_until_(machine.at - 1us) {}

Now MajorityClock::tell(Now machine) {
  machine_ = offset(machine.wall, machine.at);
  return at(machine.at);
}

void MajorityClock::begin_after(WallTime stamp) {
  if (stamp == WallTime{}) return;
  least_ = std::max(least_, offset(stamp, ran_at_));
  time_ = known_ ? std::max(time_, least_) : least_;
}

std::vector<Uid> MajorityClock::run(TimePoint now, const Keepers& keepers, Peers peers) {
  peers_ = std::move(peers);
  const Duration elapsed = now - std::exchange(ran_at_, now);
  note_keeper(keepers.keeper);
  if (!known_) find_out(now, keepers);
  if (own_) leave_own(now, keepers);
  if (known_ && !own_) draw(keepers, elapsed);
  return ask(now, keepers);
}

std::vector<Uid> MajorityClock::ask(TimePoint now, const Keepers& keepers) {
  const bool keeps = keepers.keeper == setup_.self.uid;
  const bool hurries = !known_ && (setup_.always_hurries || now - started_ < kPatience || will_be_known(now, keepers));
  const bool settled = keeps && known_ && !own_ && now >= keeper_since_ + kTakesOver;
  const Duration interval = hurries ? kAskUntilKnown : settled ? kAskClocks : kAsk;
  std::vector<Uid> asked;
  for (const Peer& peer : peers_) {
    if (!peer.tells_time) continue;
    const Uid uid = peer.uid;
    const bool wanted = !known_ || own_ || uid == keepers.keeper ||
                        (keeps && std::binary_search(keepers.voters.begin(), keepers.voters.end(), uid));
    auto& heard = heard_[uid];
    if (!wanted || now - heard.asked < interval) continue;
    heard.asked = now;
    asked.push_back(uid);
  }
  std::erase_if(heard_, [this](const auto& entry) { return find_peer(entry.first) == nullptr; });
  return asked;
}

const MajorityClock::Peer* MajorityClock::find_peer(Uid uid) const {
  const auto peer = std::lower_bound(peers_.begin(), peers_.end(), uid, [](const Peer& a, Uid b) { return a.uid < b; });
  return peer != peers_.end() && peer->uid == uid ? &*peer : nullptr;
}

/// Enough of the voters are there to find it out.
bool MajorityClock::will_be_known(TimePoint now, const Keepers& keepers) const {
  const auto clocks = clocks_of(now, keepers.voters, Of::machines);
  return clocks.is_majority(clocks.heard.size());
}

Bytes MajorityClock::question(TimePoint now) const {
  return wire::seal({setup_.name, {}, setup_.self.uid, setup_.self.incarnation}, wire::AskTime{now.time_since_epoch()});
}

Bytes MajorityClock::answer(TimePoint now, const wire::AskTime& ask) const {
  const auto at = [now](Offset clock) { return WallTime{(now.time_since_epoch() + clock).count()}; };
  const wire::TellTime told{ask.asked, at(machine_), known_ && !own_ ? at(time_) : WallTime{}};
  return wire::seal({setup_.name, {}, setup_.self.uid, setup_.self.incarnation}, told);
}

void MajorityClock::on(TimePoint now, Uid from, const wire::TellTime& told) {
  const auto it = heard_.find(from);
  const Duration at = now.time_since_epoch();
  const bool fresh = told.asked <= at && told.asked >= at - kWorstRoundTrip && TimePoint(told.asked) > void_until_;
  if (it == heard_.end() || !fresh || !is_plausible(told.machine) || !is_plausible(told.house)) return;
  const Duration way = at - told.asked;
  auto& heard = it->second;
  // A slow answer says less than a quick one did a moment ago.
  if (now - heard.at < kLately / 4 && way / 2 > 4 * heard.error + 1ms) return;
  const TimePoint then = now - way / 2;
  heard.at = now;
  heard.error = way / 2;
  heard.machine = offset(told.machine, then);
  heard.knows = told.house != WallTime{};
  heard.time = offset(told.house, then);
}

const MajorityClock::Heard* MajorityClock::heard_lately(TimePoint now, Uid uid) const {
  const auto it = heard_.find(uid);
  return it != heard_.end() && now - it->second.at < kLately ? &it->second : nullptr;
}

MajorityClock::Clocks MajorityClock::clocks_of(TimePoint now, const std::vector<Uid>& voters, Of what) const {
  Clocks all;
  for (const Uid uid : voters) {
    const auto* heard = heard_lately(now, uid);
    if (uid == setup_.self.uid)
      all.heard.push_back({what == Of::machines ? machine_ : time_, {}});
    else if (heard && what == Of::machines)
      all.heard.push_back({heard->machine, heard->error});
    else if (heard && heard->knows)
      all.heard.push_back({heard->time, heard->error});
    ++all.count;
  }
  return all;
}

/// Marzullo's algorithm: what most of the clocks' intervals share, if they are a majority.
std::optional<std::pair<MajorityClock::Offset, MajorityClock::Offset>> MajorityClock::Clocks::agreement() const {
  std::vector<std::pair<Offset, int>> edges;
  for (const auto& clock : heard) {
    edges.emplace_back(clock.offset - clock.error - kFar / 2, -1);  // opens before another closes there
    edges.emplace_back(clock.offset + clock.error + kFar / 2, 1);
  }
  std::sort(edges.begin(), edges.end());
  int open = 0;
  int most = 0;
  std::pair<Offset, Offset> best;
  for (std::size_t i = 0; i < edges.size(); ++i) {
    open -= edges[i].second;
    if (open <= most) continue;
    most = open;
    best = {edges[i].first, edges[i + 1].first};
  }
  return is_majority(static_cast<std::size_t>(most)) ? std::optional(best) : std::nullopt;
}

bool MajorityClock::take_estimate(TimePoint now, Offset time) {
  const auto at = [now](Offset clock) { return WallTime{(now.time_since_epoch() + clock).count()}; };
  if (approves_ && !approves_(now, {.time = at(time), .machine = at(machine_), .downtime = time - least_}))
    return false;
  take(time);
  return true;
}

void MajorityClock::take(Offset time) {
  time_ = time;
  known_ = true;
  own_ = false;
}

void MajorityClock::take_own() {
  take(std::max(least_, machine_));
  own_ = true;
}

/// Nobody has told this node the time since it started.
void MajorityClock::find_out(TimePoint now, const Keepers& keepers) {
  const Heard* best = nullptr;
  for (const auto& [uid, heard] : heard_)
    if (heard_lately(now, uid) && heard.knows && (!best || heard.error < best->error)) best = &heard;
  if (best) return take(best->time);
  if (lives_among_released(now, keepers)) return take_own();
  // A node that catches up passes through old lists of voters, the founder alone at first: it waits to be told.
  const bool votes = std::binary_search(keepers.voters.begin(), keepers.voters.end(), setup_.self.uid);
  if (votes && find_out_from(now, clocks_of(now, keepers.voters, Of::machines))) return;
  // Some group may have its majority although the directory has none.
  if (now - started_ >= kLongPatience)
    for (const auto& voters : keepers.other_voters)
      if (find_out_from(now, clocks_of(now, voters, Of::machines))) return;
}

/// The last member that uses its own clock is gone. What this node went by may be off, and what runs by it is to last
/// as long as it was told: so its time goes on, and is drawn from here.
void MajorityClock::leave_own(TimePoint now, const Keepers& keepers) {
  if (lives_among_released(now, keepers)) return take_own();
  const auto* keeper = heard_lately(now, keepers.keeper);
  const bool told = keeper && keeper->knows;
  if (!told && !clocks_of(now, keepers.voters, Of::machines).agreement()) return;
  own_ = false;
  was_own_ = true;
}

/// They go by their own machines' clocks, and so does this node as long as one of them may decide.
bool MajorityClock::lives_among_released(TimePoint now, const Keepers& keepers) const {
  return std::any_of(keepers.voters.begin(), keepers.voters.end(), [&](Uid uid) {
    const Peer* peer = find_peer(uid);
    return peer != nullptr && peer->uses_own_clock && now < peer->heard + kLately;
  });
}

bool MajorityClock::find_out_from(TimePoint now, Clocks clocks) {
  if (!clocks.is_majority(clocks.heard.size())) return false;
  if (const auto agreed = clocks.agreement()) {
    if (!take_estimate(now, std::max(least_, (agreed->first + agreed->second) / 2))) return false;
    assumed_ = time_;
    if (clocks.count == 1) assumed_downtime_ = time_ - least_;
    return true;
  }
  if (now - started_ < kPatience) return false;
  // Nobody can say whose is wrong. The earliest that is possible it is, or an auction might end too soon.
  std::sort(clocks.heard.begin(), clocks.heard.end(), [](auto a, auto b) { return a.offset < b.offset; });
  const auto possible =
      std::find_if(clocks.heard.begin(), clocks.heard.end(), [this](auto clock) { return clock.offset >= least_; });
  return take_estimate(now, possible == clocks.heard.end() ? least_ : possible->offset);
}

/// Whoever keeps the time from now on is asked at once; and if that is this node, it asks the others.
void MajorityClock::note_keeper(Uid keeper) {
  if (keeper == keeper_) return;
  keeper_ = keeper;
  keeper_since_ = ran_at_;
  for (auto& [uid, heard] : heard_)
    if (keeper == setup_.self.uid || uid == keeper) heard.asked = kLongAgo;
}

void MajorityClock::draw(const Keepers& keepers, Duration elapsed) {
  if (!keepers.keeper) return;
  if (keepers.keeper == setup_.self.uid) return draw_as_keeper(keepers, elapsed);
  const auto* keeper = heard_lately(ran_at_, keepers.keeper);
  if (!keeper || !keeper->knows || keeper->at < keeper_since_) return;
  const Duration off = keeper->time - time_;
  if (off < -kFar && ran_at_ < keeper_since_ + kTakesOver) return;
  const bool far = off > kFar || off < -kFar;
  was_own_ = was_own_ && far && keepers.open;
  if (was_own_)
    time_ = towards(time_, keeper->time, elapsed / kSlowly);
  else if (far)
    time_ = keeper->time;
  else if (off > keeper->error || off < -keeper->error)
    time_ = towards(time_, keeper->time, elapsed / 2);
}

void MajorityClock::draw_as_keeper(const Keepers& keepers, Duration elapsed) {
  if (ran_at_ < keeper_since_ + kTakesOver) {
    const auto told = clocks_of(ran_at_, keepers.voters, Of::times).agreement();
    if (told && told->first > time_ + kFar) time_ = (told->first + told->second) / 2;
  }
  const auto agreed = clocks_of(ran_at_, keepers.voters, Of::machines).agreement();
  if (!agreed) return;
  const Offset aim = std::clamp(time_, agreed->first, agreed->second);
  const bool correcting = ran_at_ < correct_until_;
  if (correcting && aim < time_) correct_until_ = ran_at_ + kCorrection;
  if (correcting && aim > time_)
    time_ = (agreed->first + agreed->second) / 2;
  else if (!keepers.open && aim > time_ && time_ < offset(kFirstYear, ran_at_))
    time_ = aim;
  else
    time_ = towards(time_, aim, elapsed / (keepers.open && !correcting ? kSlowly : kQuickly));
}

bool MajorityClock::synchronize(TimePoint now) {
  if (keeper_ != setup_.self.uid || !known_ || own_) return false;
  heard_.clear();  // A jump cannot be undone, so it must not rest on readings from before the request.
  correct_until_ = now + kCorrection;
  return true;
}

Duration MajorityClock::take_false_downtime(TimePoint now) {
  const Duration step = std::min(assumed_ - machine_, assumed_downtime_);
  if (now - started_ > kClockSettles || step < kFar) return {};
  assumed_ -= step;
  assumed_downtime_ -= step;
  return step;
}

std::optional<Duration> MajorityClock::error_of_machine() const {
  return known_ ? std::optional(machine_ - time_) : std::nullopt;
}

std::string MajorityClock::error_in_words() const {
  const auto error = error_of_machine();
  if (!error || (*error <= kFar && *error >= -kFar)) return {};
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(*error).count();
  return std::to_string(seconds < 0 ? -seconds : seconds) + (seconds < 0 ? " s behind" : " s ahead of");
}

}  // namespace gavel::hosting
