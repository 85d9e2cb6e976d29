#include "common/group/member_tap.hpp"

#include <algorithm>

#include "common/bus/clock.hpp"
#include "common/wire/tap_messages.hpp"

namespace gavel::group {

void MemberTap::on_subscribed(BytesView prefix, bool wanted) {
  if (prefix == wire::kExtendedTapTopic) due_ = wanted ? bus::steady_now() : kNever;
}

void MemberTap::tick(bus::Bus& bus, GroupId group, const Seats& seats, const order::Replica* replica) {
  if (due_ == kNever || due_ > bus::steady_now()) return;
  due_ = bus::steady_now() + wire::kTapMarkInterval;
  wire::TappedMembers tapped{
      .published = bus.counters().published, .group = group, .leads = replica != nullptr && replica->leads()};
  if (replica != nullptr) tapped.voters = replica->config().voters;
  // A restarted member knows the uids of absent voters from its log, and their addresses from its list.
  std::vector<Uid> unheard = tapped.voters;
  std::erase_if(unheard, [&seats](Uid uid) { return seats.find(uid) != nullptr; });
  const auto is_vacant = [](const Seat& seat) { return !seat.member.uid; };
  const bool fills_seats = std::ranges::count_if(seats.all(), is_vacant) == std::ssize(unheard);
  for (auto next = unheard.begin(); const Seat& seat : seats.all())
    tapped.members.push_back({.uid = is_vacant(seat) && fills_seats ? *next++ : seat.member.uid, .name = seat.name});
  bus.publish(wire::kExtendedTapTopic, wire::seal(self_, tapped));
}

void MemberTap::sent(bus::Bus& bus, Uid to, BytesView frame) {
  if (due_ == kNever) return;
  wire::Tapped tapped = wire::copy_for_tap(self_.cluster, to, frame);
  tapped.published = bus.counters().published;
  bus.publish(wire::kTapTopic, wire::seal(self_, tapped));
}

}  // namespace gavel::group
