#include "common/group/seats.hpp"

#include <algorithm>
#include <utility>

#include "common/base/digest.hpp"
#include "common/group/standing.hpp"

namespace gavel::group {
namespace {

/// Who was silent for longer may have moved to another address.
constexpr Duration kGone = 3s;

}  // namespace

Result<Seats> Seats::at(const std::vector<std::string>& members, const std::string& self) {
  Seats out;
  std::string own, own_machine, elsewhere;
  for (const auto& member : members) {
    const auto address = bus::resolve(member);
    if (!address) return tl::unexpected<Error>(address.error());
    const bool loopback = address->host.starts_with("127.") || address->host == "::1";
    (loopback ? own_machine : elsewhere) = member + " is " + address->host;
    auto endpoints = bus::endpoints_at(*address);
    if (!endpoints) return fail(member + ": " + endpoints.error().message);
    if (member == self) own = endpoints->peer;
    out.seats_.push_back({*std::move(endpoints)});
  }
  if (own.empty())
    return fail("'" + self + "' is not in the list of member addresses; start every member with the same list");
  if (!own_machine.empty() && !elsewhere.empty())
    return fail(own_machine + ", which other machines cannot reach, but " + elsewhere +
                "; use IP addresses, or correct this machine's host name in /etc/hosts");
  auto& seats = out.seats_;
  std::sort(seats.begin(), seats.end(), [](const Seat& a, const Seat& b) { return a.at.peer < b.at.peer; });
  Digest digest;
  for (std::size_t i = 0; i < seats.size(); ++i) {
    if (i > 0 && seats[i].at == seats[i - 1].at)
      return fail("two members have the same address: " + seats[i].at.client);
    if (seats[i].at.peer == own) out.own_ = i;
    digest = digest_of(digest, seats[i].at.peer);
  }
  seats[out.own_].list = {digest.value};
  return out;
}

Seats::Heard Seats::hear(TimePoint now, const wire::Beacon& beacon) {
  const auto seat =
      std::find_if(seats_.begin(), seats_.end(), [&](const Seat& each) { return each.at.peer == beacon.peer; });
  if (seat == seats_.end() || &*seat == &own()) return Heard::stranger;  // a late word of who was here before
  if (!beacon.uid || is_elsewhere(now, beacon.uid, beacon.peer)) return Heard::stranger;
  const wire::Member member{beacon.uid, beacon.incarnation};
  if (seat->member.uid == member.uid && member < seat->member) return Heard::stranger;  // said in a life that is over
  for (auto& other : seats_)
    if (&other != &*seat && other.member.uid == member.uid) other.member = {};
  const bool known = std::exchange(seat->member, member) == member;
  seat->list = standing_in(beacon).list;
  seat->heard = now;
  return known ? Heard::again : Heard::anew;
}

bool Seats::has(const std::string& peer) const {
  return std::any_of(seats_.begin(), seats_.end(), [&](const Seat& seat) { return seat.at.peer == peer; });
}

const Seat* Seats::find(Uid uid) const {
  const auto seat =
      std::find_if(seats_.begin(), seats_.end(), [uid](const Seat& each) { return each.member.uid == uid; });
  return seat == seats_.end() ? nullptr : &*seat;
}

bool Seats::is_elsewhere(TimePoint now, Uid uid, const std::string& peer) const {
  const Seat* seat = find(uid);
  return seat && seat->at.peer != peer && (seat == &own() || now < seat->heard + kGone);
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
    if (!seat.member.uid) return seat.at.client;
  return {};
}

std::string Seats::missing() const {
  for (const auto& seat : seats_)
    if (!seat.member.uid || seat.list != list()) return seat.at.client;
  return {};
}

}  // namespace gavel::group
