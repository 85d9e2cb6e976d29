#include "node/process/network/payment_client.hpp"

#include <algorithm>
#include <utility>

#include "common/wire/envelope.hpp"

namespace gavel::node {
namespace {

/// An attempt to connect that nobody answers is given up after so long.
constexpr Duration kConnectPatience = 1s;
/// Once TCP has connected. The handshake with a key needs three more round trips.
constexpr Duration kHandshakePatience = 4s;
/// From a loss to the next attempt.
constexpr Duration kReconnectPause = 200ms;
/// While calls wait: noticed when one is made again.
constexpr Duration kSilence = 4s;
/// Looks at the socket in one turn.
constexpr int kMostLooks = 16;

}  // namespace

PaymentClient::PaymentClient(PaymentService service, std::uint64_t seed, outbox::PaymentOptions options)
    : service_(std::move(service)), calls_(options, Random(seed)) {}

bool PaymentClient::ask(Call call, TimePoint now) {
  if (!waits()) silent_since_ = now;
  return calls_.ask(std::move(call), now);
}

TimePoint PaymentClient::next() const {
  if (came_) return kLongAgo;  // and there may be more
  if (calls_.under_way() == 0) return kNever;
  return open_ ? std::min(calls_.next(), connect_at_) : connect_at_;
}

std::vector<PaymentClient::Outcome> PaymentClient::turn(TimePoint now) {
  now_ = now;
  if (calls_.under_way() > 0 && now >= connect_at_) connect(now);
  if (open_)
    calls_.send_due(now, [this](const Call& call) {
      silent_since_ = std::min(silent_since_, now_);
      return socket_.send(wire::seal({service_.cluster, {}, service_.self, {kLevel}}, call));
    });
  came_ = true;
  for (int looks = 0; came_ && looks < kMostLooks; ++looks) {
    came_ = false;
    socket_.poll(kLongAgo, *this);
  }
  if (waits() && trouble_.empty() && silent_since_ <= now - kSilence)
    trouble_ = "the payment service at " + service_.endpoint + " does not respond";
  return std::exchange(outcomes_, {});
}

/// What was sent on the former connection may not have arrived.
void PaymentClient::connect(TimePoint now) {
  connect_at_ = now + kConnectPatience;
  socket_.set_pass(service_.ways[way_]);
  const auto begun = socket_.connect(service_.endpoint);
  open_ = begun.has_value();
  if (!open_) trouble_ = begun.error().message;
  calls_.send_all_again(now);
}

void PaymentClient::on_reached() {
  came_ = true;
  connect_at_ = now_ + kHandshakePatience;
}

void PaymentClient::on_connected() {
  came_ = true;
  connect_at_ = kNever;
  if (std::exchange(is_lost_, false)) trouble_.clear();
}

void PaymentClient::on_lost() {
  came_ = true;
  open_ = false;
  is_lost_ = true;
  connect_at_ = now_ + kReconnectPause;
  way_ = (way_ + 1) % service_.ways.size();
  trouble_ = "the payment service at " + service_.endpoint + " cannot be reached. Check that it is running" +
             (service_.ways.front() ? " with this cluster's payment key (gavel cluster keygen --payment)" : "");
}

void PaymentClient::on_message(BytesView payload) {
  came_ = true;
  silent_since_ = kNever;  // The pause before a failed request is sent again is not the service's silence.
  const auto opened = wire::open(payload, service_.cluster);
  const auto answer = opened ? opened->body<payment::Answer>() : fail(opened.error().message);
  if (!answer) {
    trouble_ = "cannot decode the payment service's response: " + answer.error().message;
    return;
  }
  if (const auto* refused = std::get_if<payment::Refused>(&*answer))
    trouble_ = "the payment service rejected this node's request: " + outbox::plain_reason(refused->message);
  const auto take = [this](const auto& outcome) {
    trouble_.clear();
    if (outcome.verdict == payment::Verdict::unavailable) {
      const std::string reason = outbox::plain_reason(outcome.message);
      trouble_ = "the payment service is unavailable" + (reason.empty() ? "" : ": " + reason);
    }
    if (calls_.take(outcome)) outcomes_.emplace_back(outcome);
  };
  if (const auto* charged = std::get_if<payment::Charged>(&*answer)) take(*charged);
  if (const auto* refunded = std::get_if<payment::Refunded>(&*answer)) take(*refunded);
}

}  // namespace gavel::node
