#include "common/group/seats.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "common/base/digest.hpp"
#include "common/group/standing.hpp"

namespace gavel::group {
namespace {

const std::string& address_of(const Seat& seat) { return seat.resolved() ? seat.at.client : seat.name; }

}  // namespace

bool Seat::responds(TimePoint now) const { return now < heard + kGone; }

Result<Seats> Seats::at(const std::vector<std::string>& members, const std::string& self) {
  return resolve(members, self, {});
}

Result<Seats> Seats::resolve(const std::vector<std::string>& members, const std::string& self,
                             const std::set<std::string>& optional) {
  Seats out;
  for (const auto& member : members) {
    const auto address = bus::resolve(member);
    if (!address && (member == self || !optional.contains(member))) return tl::unexpected<Error>(address.error());
    if (const auto added = out.add(member, address); !added) return tl::unexpected<Error>(added.error());
  }
  if (const auto checked = out.check(self); !checked) return tl::unexpected<Error>(checked.error());
  out.arrange(self);
  return out;
}

Result<Seats> Seats::with_members(const std::vector<std::string>& members) const {
  if (std::ranges::count(members, own().name) == 0)
    return fail("the new list omits this member, '" + own().name +
                "'; to remove it, set the list on the other members, and then stop it");
  Seats out;
  for (const auto& member : members) {
    if (const auto known = std::ranges::find(seats_, member, &Seat::name); known != seats_.end())
      out.seats_.push_back(*known);
    else if (const auto added = out.add(member, bus::parse_address(member)); !added)
      return tl::unexpected<Error>(added.error());
  }
  if (const auto checked = out.check(own().name); !checked) return tl::unexpected<Error>(checked.error());
  out.arrange(own().name);
  return out;
}

Result<void> Seats::add(const std::string& name, const Result<bus::Address>& address) {
  const auto parts = address ? bus::HostAndPort{address->host, address->port} : bus::parse_host(name);
  if (!parts) return tl::unexpected<Error>(parts.error());
  if (!address && parts->port == 0) return fail("'" + name + "' should be host:port");
  const auto endpoints = bus::endpoints_at({parts->host, parts->port});
  if (!endpoints) return fail(name + ": " + endpoints.error().message);
  seats_.push_back({.at = address ? *endpoints : bus::Endpoints{}, .name = name});
  return {};
}

Result<void> Seats::check(const std::string& self) const {
  if (std::ranges::count(seats_, self, &Seat::name) == 0)
    return fail("'" + self + "' is not in the list of member addresses; start every member with the same list");
  std::set<std::string> taken;
  for (const Seat& seat : seats_)
    if (!taken.insert(address_of(seat)).second) return fail("two members have the same address: " + address_of(seat));
  return check_loopback();
}

Result<void> Seats::check_loopback() const {
  std::string own_machine, elsewhere;
  for (const Seat& seat : seats_) {
    if (const auto address = bus::parse_endpoint(seat.at.client))
      (bus::is_loopback(address->host) ? own_machine : elsewhere) = seat.name + " is " + address->host;
  }
  if (own_machine.empty() || elsewhere.empty()) return {};
  return fail(own_machine + ", which other machines cannot reach, but " + elsewhere +
              "; use IP addresses, or correct this machine's host name in /etc/hosts");
}

void Seats::arrange(const std::string& self) {
  std::sort(seats_.begin(), seats_.end(), [](const Seat& a, const Seat& b) { return a.at.peer < b.at.peer; });
  Digest digest;
  for (std::size_t i = 0; i < seats_.size(); ++i) {
    if (seats_[i].name == self) own_ = i;
    digest = digest_of(digest, seats_[i].at.peer);
  }
  seats_[own_].list = {digest.value};
}

bool Seats::move(const std::string& host, const std::vector<std::string>& addresses) {
  bool moved = false;
  for (Seat& seat : seats_) {
    const auto name = bus::parse_host(seat.name);
    if (!name || name->host != host || addresses.empty()) continue;
    const auto current = bus::parse_endpoint(seat.at.client);
    if (current && std::ranges::count(addresses, current->host) > 0) continue;
    seat.at = *bus::endpoints_at({addresses.front(), name->port});
    reclaim_member(seat);
    moved = true;
  }
  if (moved) arrange(std::string(own().name));
  return moved;
}

/// A member can respond from another seat's former address before its own name resolves to that address.
void Seats::reclaim_member(Seat& moved) {
  for (Seat& other : seats_) {
    if (moved.member.uid || &other == &moved || other.at != moved.at || !other.displaced.uid) continue;
    const auto displaced = std::exchange(other.displaced, {});
    moved.member = std::exchange(other.member, find(displaced.uid) ? wire::Member{} : displaced);
    moved.heard = std::exchange(other.heard, kLongAgo);
  }
}

Seats::Heard Seats::hear(TimePoint now, const wire::Beacon& beacon) {
  if (!has(beacon.peer) || beacon.peer == own().at.peer) return Heard::stranger;  // a late word of who was here before
  // A name that has disappeared keeps its last address, so two seats can share one.
  const auto seat = std::ranges::max_element(seats_, {}, [&](const Seat& each) {
    return std::tuple(each.at.peer == beacon.peer, each.member.uid == beacon.uid, !each.member.uid);
  });
  if (!beacon.uid || is_elsewhere(now, beacon.uid, beacon.peer)) return Heard::stranger;
  const wire::Member member{beacon.uid, beacon.incarnation};
  if (seat->member.uid == member.uid && member < seat->member) return Heard::stranger;  // said in a life that is over
  if (seat->member.uid != member.uid) seat->displaced = find(member.uid) ? seat->member : wire::Member{};
  for (auto& other : seats_)
    if (&other != &*seat && other.member.uid == member.uid) other.member = {};
  const bool known = std::exchange(seat->member, member) == member;
  seat->list = standing_in(beacon).list;
  seat->heard = now;
  return known ? Heard::again : Heard::anew;
}

bool Seats::has(const std::string& peer) const {
  return std::any_of(seats_.begin(), seats_.end(),
                     [&](const Seat& seat) { return seat.resolved() && seat.at.peer == peer; });
}

const Seat* Seats::find(Uid uid) const {
  const auto seat =
      std::find_if(seats_.begin(), seats_.end(), [uid](const Seat& each) { return each.member.uid == uid; });
  return seat == seats_.end() ? nullptr : &*seat;
}

bool Seats::is_elsewhere(TimePoint now, Uid uid, const std::string& peer) const {
  const Seat* seat = find(uid);
  return seat && seat->at.peer != peer && (seat == &own() || seat->responds(now));
}

std::optional<wire::Config> Seats::everybody() const {
  wire::Config config;
  for (const auto& seat : seats_) {
    if (!seat.member.uid) return std::nullopt;
    config.voters.push_back(seat.member.uid);
  }
  std::sort(config.voters.begin(), config.voters.end());
  return config;
}

wire::Config Seats::goal(const wire::Config& now) const {
  if (auto all = everybody()) return *std::move(all);
  wire::Config config{now.voters, {}};
  for (const auto& seat : seats_)
    if (seat.member.uid && !now.is_voter(seat.member.uid))
      (config.voters.size() < seats_.size() ? config.voters : config.learners).push_back(seat.member.uid);
  for (auto* uids : {&config.voters, &config.learners}) std::sort(uids->begin(), uids->end());
  return config;
}

std::string Seats::silent() const {
  for (const auto& seat : seats_)
    if (!seat.member.uid) return address_of(seat);
  return {};
}

std::string Seats::missing() const {
  for (const auto& seat : seats_)
    if (!seat.member.uid || seat.list != list()) return address_of(seat);
  return {};
}

}  // namespace gavel::group
