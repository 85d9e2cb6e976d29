#include "common/order/token_ring.hpp"

#include <algorithm>

namespace gavel::order {
namespace {

constexpr std::uint32_t kMaxHops = 64;  // a ring of seven voters, some dead, needs far fewer

}  // namespace

bool TokenRing::suspects(Uid uid) const {
  const auto* peer = core_.peers.find(uid);
  // Whom I have not heard for the suspicion time is not waited for: if it lives, it will be asked directly.
  return peer != nullptr && (peer->hop_failed || !core_.peers.hears(uid, core_.now.at));
}

void TokenRing::send(wire::Token token, Uid to) {
  if (++token.hops > kMaxHops) return;
  token.id = ++next_token_;
  core_.say(token.term.uid == core_.self() ? NoteKind::token_sent : NoteKind::token_passed,
            "sends the token " + print(token.term) + " with " + std::to_string(token.votes.size()) +
                (token.votes.size() == 1 ? " vote to " : " votes to ") + print(to));
  forwards_.push_back({token, to, core_.now.at + core_.timeouts.hop(token.term.round)});
  set_alarm();
  core_.send(to, std::move(token));
}

// To the next higher uid of the token's ring, wrapping round. Suspects are skipped, the candidate never.
void TokenRing::pass_on(wire::Token token, Uid after) {
  const auto candidate = token.term.uid;
  if (token.direct && candidate != core_.self()) return send(std::move(token), candidate);
  const auto ring = token.ring;
  const auto start = std::upper_bound(ring.begin(), ring.end(), after) - ring.begin();
  for (std::size_t i = 0; i < ring.size(); ++i) {
    const auto next = ring[(static_cast<std::size_t>(start) + i) % ring.size()];
    if (next == candidate) break;
    if (next == core_.self()) continue;
    if (suspects(next)) {
      core_.say(NoteKind::suspected, "skips " + print(next) + " in the ring");
      continue;
    }
    return send(std::move(token), next);
  }
  if (candidate == core_.self())
    home_(token);
  else
    send(std::move(token), candidate);
}

void TokenRing::on_hop_timeout(Forward forward) {
  core_.peers.at(forward.to).hop_failed = true;
  if (forward.to == forward.token.term.uid || forward.token.direct) return;  // cannot be brought home: dropped
  pass_on(std::move(forward.token), forward.to);
}

void TokenRing::on_ack(const wire::TokenAck& ack) {
  std::erase_if(forwards_, [&](const Forward& forward) { return forward.token.id == ack.id; });
  set_alarm();
}

void TokenRing::on_peer_lost(Uid uid) {
  for (auto& forward : forwards_)
    if (forward.to == uid) forward.due = core_.now.at;
  set_alarm();
}

void TokenRing::set_alarm() {
  due_.clear();
  for (const auto& forward : forwards_) due_.set_earlier(forward.due);
}

void TokenRing::on_time() {
  for (std::size_t i = 0; i < forwards_.size();) {
    if (core_.now.at < forwards_[i].due) {
      ++i;
      continue;
    }
    auto forward = std::move(forwards_[i]);
    forwards_.erase(forwards_.begin() + static_cast<std::ptrdiff_t>(i));
    on_hop_timeout(std::move(forward));
  }
  set_alarm();
}

}  // namespace gavel::order
