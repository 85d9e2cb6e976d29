#include "client/remote/follower.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace gavel::cli {
namespace {

/// A gateway takes 64 topics of one client; the directory, rooms that one is in and invitations are among them.
constexpr std::size_t kMostTopics = 56;
/// So many of them at most may be taken by what goes on around auctions: the auctions themselves come first.
constexpr std::size_t kMostWithRooms = 32;

/// Only these events of a read's own log entry are shown, because a repeat of them is recognized.
bool is_bid_or_close(const auction::Event& event) {
  return std::holds_alternative<auction::NewHighest>(event) || std::holds_alternative<auction::Closed>(event);
}

}  // namespace

Follower::Follower(Cluster& cluster, std::function<void(const Telling&)> tell, bool with_room_and_likes)
    : cluster_(cluster), tell_(std::move(tell)), with_room_and_likes_(with_room_and_likes) {}

ClusterResult<void> Follower::follow(const directory::Auction& auction, bool with_past, bool with_room_and_likes) {
  if (followed_.count(auction.group) != 0) return {};
  if (cluster_.connection().watched() >= kMostTopics) {
    const auto open =
        std::count_if(followed_.begin(), followed_.end(), [](const auto& entry) { return !entry.second.closed; });
    return fail(ErrorKind::rejected, "cannot watch another auction: you are already watching " + std::to_string(open),
                {Remedy::follow_fewer});
  }
  const auto summary = cluster_.show(auction);
  if (!summary) return fail(summary.error());
  Followed& followed = followed_[auction.group];
  followed.auction = auction;
  followed.with_room_and_likes = with_room_and_likes_ && with_room_and_likes;
  if (!with_past)
    followed.last_bid = summary->value.bids;
  else if (auto read = read_past(followed); !read)
    return read;
  followed.seen = std::max(followed.seen, summary->outcome.slot);
  if (summary->value.outcome) {
    on_closed(followed, {auction.id, *summary->value.outcome});
    return {};
  }
  watch(followed, summary->outcome);
  return open_room_and_likes(followed);
}

// A read can precede a bid in the same log entry. Without a position, the watch starts at the beginning of that entry.
void Follower::watch(Followed& followed, const client::Outcome& read) {
  const GroupId group = followed.auction.group;
  const Slot repeated = read.index ? Slot{} : read.slot;
  const auto on_event = [this, group, repeated](const client::Event& event) {
    const auto at = followed_.find(group);
    const wire::Decoded<auction::Event> decoded(event.body);
    if (at == followed_.end() || at->second.restored || !decoded) return;
    if (event.slot != repeated || is_bid_or_close(*decoded)) on_auction_event(at->second, *decoded);
  };
  const auto on_gap = [this, group](const client::Resync& resync) {
    const auto at = followed_.find(group);
    if (at == followed_.end()) return;
    auto& missed = at->second;
    if (resync.restored) missed.recovered = resync.recovered;
    missed.had_gap = true;
    (resync.restored ? missed.restored : resync.slot == wire::kNoMoreEvents ? missed.given_up : missed.missed) = true;
  };
  followed.watch = cluster_.connection().watch(group, read.slot, read.index.value_or(0), {}, {on_event, on_gap});
}

ClusterResult<void> Follower::open_room_and_likes(Followed& followed) {
  const bool has_room = cluster_.connection().watched() + RoomAndLikes::kTopics <= kMostWithRooms;
  if (!followed.with_room_and_likes || !has_room) return {};
  followed.room_and_likes =
      std::make_shared<RoomAndLikes>(cluster_, followed.auction, [this, &followed](const Telling& telling) {
        if (!followed.closed) tell_(telling);
      });
  return in_room_and_likes(followed, [](RoomAndLikes& room_and_likes) { return room_and_likes.open(); });
}

/// What goes on beside an auction is not worth failing for.
ClusterResult<void> Follower::in_room_and_likes(Followed& followed,
                                                const std::function<ClusterResult<void>(RoomAndLikes&)>& act) {
  const auto room_and_likes = followed.room_and_likes;
  if (!room_and_likes) return {};
  auto done = act(*room_and_likes);
  if (done || done.error().kind == ErrorKind::interrupted) return done;
  followed.room_and_likes.reset();
  return {};
}

void Follower::drop(Followed& followed) {
  followed.watch.reset();
  followed.room_and_likes.reset();
}

ClusterResult<void> Follower::follow_directory(bool needs_gateway) {
  const auto told = cluster_.nodes_told();
  if (told) {
    // The state is read at some slot; the events from the next slot on are all that it does not hold.
    names_ = Names(told->value);
    watch_directory(told->outcome.slot, client::kWholeSlot);
    return {};
  }
  const bool lacks_gateway = needs_gateway && cluster_.connection().client().gateway_name().empty();
  if (told.error().kind == ErrorKind::interrupted || lacks_gateway) return fail(told.error());
  watch_directory({}, 0);
  return {};
}

ClusterResult<void> Follower::follow_directory_silently() {
  tells_directory_ = false;
  return follow_directory();
}

void Follower::watch_directory(Slot slot, std::uint32_t index) {
  directory_watch_ = cluster_.connection().watch(
      kDirectoryGroup, slot, index, {},
      {[this](const client::Event& event) { on_directory_event(event); },
       [this](const client::Resync& resync) {
         likes_opened_ = true;
         if (!resync.restored && tells_directory_)
           tell_({{{"event", "gap"}}, "some of the cluster's events may be missing here; run `gavel cluster status`"});
         if (resync.restored && tells_directory_)
           tell_({{{"event", "restored"}},
                  resync.recovered
                      ? "the metadata group was recovered after it lost its quorum; its last changes may be lost"
                      : "the cluster was restored from a backup; changes made after the backup are lost"});
       }});
}

void Follower::unfollow(const std::string& auction) {
  for (auto at = followed_.begin(); at != followed_.end(); ++at) {
    if (at->second.auction.id != auction) continue;
    followed_.erase(at);
    return;
  }
}

ClusterResult<void> Follower::read_past(Followed& followed) {
  const auto bids = cluster_.history(followed.auction, followed.last_bid + 1);
  if (!bids) return fail(bids.error());
  for (const auto& bid : bids->value) tell_bid(followed, bid);
  return {};
}

void Follower::tell_bid(Followed& followed, const auction::BidRecord& bid) {
  if (bid.ordinal <= followed.last_bid) return;
  followed.last_bid = bid.ordinal;
  followed.seen = std::max(followed.seen, bid.slot);
  tell_(describe(auction::Event(auction::NewHighest{followed.auction.id, bid})));
}

/// It was started after the backup was made.
void Follower::end_lost(Followed& followed) {
  followed.closed = true;
  drop(followed);
  tell_({{{"event", "restored"}, {"auction", followed.auction.id}, {"bids", Row()}, {"lost", followed.last_bid}},
         harmless(followed.auction.id) +
             " no longer exists: the cluster was restored from a backup that does not contain it"});
}

ClusterResult<void> Follower::go_on_restored(GroupId from) {
  Followed& former = followed_.at(from);
  const auto now = cluster_.auction(former.auction.id);
  if (!now && now.error().kind == ErrorKind::not_found) {
    end_lost(former);
    return {};
  }
  if (!now) return fail(now.error());
  if (now->group == from && !former.restored) return {};
  const auto summary = cluster_.show(*now);
  if (!summary) return fail(summary.error());
  const auto told = cluster_.history(*now, 1);
  if (!told) return fail(told.error());
  const auto& bids = told->value;
  // Later slots lie above all that there were: what has one that was seen was there before.
  const auto kept = static_cast<std::uint64_t>(
      std::partition_point(bids.begin(), bids.end(), [&](const auto& bid) { return bid.slot <= former.seen; }) -
      bids.begin());
  const auto lost = former.last_bid - std::min(former.last_bid, kept);
  tell_({{{"event", "restored"}, {"auction", now->id}, {"bids", kept}, {"lost", lost}},
         harmless(now->id) + (former.recovered ? " was recovered with " : " was restored from a backup with ") +
             plural(kept, "bid") + "; " +
             (lost == 0 ? "this client saw no later bids"
                        : plural(lost, "later bid") + (lost == 1 ? " is lost" : " are lost"))});
  auto entry = followed_.extract(from);
  entry.key() = now->group;
  Followed& followed = followed_.insert(std::move(entry)).position->second;
  followed.watch.reset();
  followed.auction = *now;
  followed.given_up = followed.restored = followed.missed = followed.had_gap = false;
  followed.held.clear();
  followed.last_bid = kept;
  for (const auto& bid : bids) tell_bid(followed, bid);
  if (summary->value.outcome) {
    on_closed(followed, {now->id, *summary->value.outcome});
    return {};
  }
  watch(followed, summary->outcome);
  return in_room_and_likes(followed, [&](RoomAndLikes& room_and_likes) { return room_and_likes.go_on_restored(*now); });
}

ClusterResult<void> Follower::catch_up() {
  if (auto done = catch_up_rooms_and_likes(); !done) return done;
  if (auto done = catch_up_restored(); !done) return done;
  std::vector<GroupId> behind;
  for (const auto& [group, followed] : followed_)
    if (followed.missed) behind.push_back(group);
  for (const GroupId group : behind) {
    auto done = catch_up_missed(group);
    if (!done && done.error().kind == ErrorKind::not_found) {
      const auto elsewhere = go_on_elsewhere(group);
      if (!elsewhere) return fail(elsewhere.error());
      if (*elsewhere) continue;
    }
    if (!done) return done;
  }
  return {};
}

ClusterResult<void> Follower::catch_up_restored() {
  std::vector<GroupId> given_up;
  for (const auto& [group, followed] : followed_)
    if ((followed.given_up || followed.restored) && !followed.closed) given_up.push_back(group);
  for (const GroupId group : given_up) {
    auto done = go_on_restored(group);
    // What was restored may take a moment to get its leader.
    if (!done && done.error().kind != ErrorKind::unavailable) return done;
  }
  return {};
}

ClusterResult<void> Follower::catch_up_missed(GroupId group) {
  Followed& followed = followed_.at(group);
  if (followed.closed) return {};
  followed.missed = false;
  followed.repairing = true;
  // The state is read first. If it is closed, the history then has every bid.
  const auto summary = cluster_.show(followed.auction);
  const auto read = summary ? read_past(followed) : fail(summary.error());
  followed.repairing = false;
  followed.missed = followed.missed || !read;
  if (!read) return read;
  if (std::exchange(followed.had_gap, false))
    tell_(
        {{{"event", "gap"}, {"auction", followed.auction.id}},
         harmless(followed.auction.id) + ": caught up with all bids; joins, departures and extensions may be missing"});
  for (const auto& event : std::exchange(followed.held, {})) tell_(describe(event));
  if (summary->value.outcome) on_closed(followed, {followed.auction.id, *summary->value.outcome});
  return {};
}

ClusterResult<void> Follower::catch_up_rooms_and_likes() {
  const bool opened = std::exchange(likes_opened_, false);
  for (auto& [group, followed] : followed_) {
    if (!followed.room_and_likes || followed.closed) continue;
    const auto around = followed.room_and_likes;
    auto done = opened ? around->open_likes() : ClusterResult<void>();
    if (done) done = around->catch_up();
    if (done) continue;
    if (done.error().kind == ErrorKind::interrupted) return done;
    likes_opened_ = likes_opened_ || opened;  // tried again
  }
  return {};
}

/// The group is no more: if its auction goes on in another one (from a backup), that is followed instead.
ClusterResult<bool> Follower::go_on_elsewhere(GroupId group) {
  const auto auction = cluster_.auction(followed_.at(group).auction.id);
  if (!auction) return fail(auction.error());
  if (auction->group == group) return false;
  const bool with_room_and_likes = followed_.at(group).with_room_and_likes;
  followed_.erase(group);
  tell_({{{"event", "restored"}, {"auction", auction->id}}, harmless(auction->id) + " was restored from a backup"});
  if (const auto followed = follow(*auction, false, with_room_and_likes); !followed) return fail(followed.error());
  return true;
}

bool Follower::is_open(const std::string& auction) const {
  return std::any_of(followed_.begin(), followed_.end(),
                     [&](const auto& entry) { return entry.second.auction.id == auction && !entry.second.closed; });
}

bool Follower::is_followed(const std::string& auction) const {
  return std::any_of(followed_.begin(), followed_.end(),
                     [&](const auto& entry) { return entry.second.auction.id == auction; });
}

std::set<std::string> Follower::auctions() const {
  std::set<std::string> ids;
  for (const auto& [group, followed] : followed_) ids.insert(followed.auction.id);
  return ids;
}

void Follower::on_directory_event(const client::Event& event) {
  const wire::Decoded<directory::Event> decoded(event.body);
  if (!decoded) return;
  if (const auto* node = decoded.get_if<directory::NodeChanged>()) names_.learn(node->node.uid, node->node.name);
  if (std::holds_alternative<directory::StandingChanged>(*decoded)) likes_opened_ = true;
  if (tells_directory_) tell_(describe(*decoded, names_));
}

void Follower::on_auction_event(Followed& followed, const auction::Event& event) {
  const auto* bid = std::get_if<auction::NewHighest>(&event);
  const auto* closed = std::get_if<auction::Closed>(&event);
  const bool is_behind = followed.missed || followed.repairing;
  if (bid != nullptr ? bid->bid.ordinal > followed.last_bid + 1 : closed != nullptr && is_behind)
    followed.missed = true;  // catch_up() reads it, after the bids before it.
  else if (bid != nullptr)
    tell_bid(followed, bid->bid);
  else if (closed != nullptr)
    on_closed(followed, *closed);
  else if (is_behind)
    followed.held.push_back(event);
  else
    tell_(describe(event));
}

void Follower::on_closed(Followed& followed, const auction::Closed& closed) {
  if (followed.closed) return;
  followed.closed = true;
  drop(followed);
  tell_(describe(auction::Event(closed)));
}

}  // namespace gavel::cli
