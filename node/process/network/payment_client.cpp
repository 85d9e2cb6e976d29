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
/// The time between two AskProvider requests, and between two attempts to connect while no call waits.
constexpr Duration kProviderProbeInterval = 2s;
/// A service that predates AskProvider may ignore it.
constexpr Duration kProbePatience = 1s;
/// Looks at the socket in one turn.
constexpr int kMostLooks = 16;

/// Why a response leaves its request open, or an empty string.
template <class T>
std::string trouble_in(const T& outcome) {
  const auto unavailable = [](const std::string& message) {
    const std::string reason = outbox::plain_reason(message);
    return "the payment service is unavailable" + (reason.empty() ? "" : ": " + reason);
  };
  if constexpr (requires { outcome.verdict; }) {
    if (outcome.verdict == payment::Verdict::unavailable) return unavailable(outcome.message);
  } else if constexpr (std::is_same_v<T, payment::PartRefunded>) {
    if (outcome.state == payment::RefundState::requested) return unavailable(outcome.message);
  } else if constexpr (std::is_same_v<T, payment::Pending>) {
    if (!payment::is_checkout_url(outcome.url)) return unavailable("it sent an invalid checkout address");
  }
  return {};
}

}  // namespace

PaymentClient::PaymentClient(PaymentService service, std::uint64_t seed, outbox::PaymentOptions options)
    : service_(std::move(service)), calls_(options, Random(seed)) {}

bool PaymentClient::ask(Call call, TimePoint now) {
  if (!waits()) {
    silent_since_ = now;
    if (!open_) connect_at_ = std::min(connect_at_, now);
  }
  return calls_.ask(std::move(call), now);
}

TimePoint PaymentClient::next() const {
  if (came_) return kLongAgo;  // and there may be more
  return open_ ? std::min({std::max(calls_.next(), hold_until_), probe_at_, connect_at_}) : connect_at_;
}

std::vector<PaymentClient::Outcome> PaymentClient::turn(TimePoint now) {
  now_ = now;
  if (now >= connect_at_) connect(now);
  if (open_ && now >= probe_at_) probe();
  if (open_ && now >= hold_until_) calls_.send_due(now, [this](const Call& call) { return send(call); });
  came_ = true;
  for (int looks = 0; came_ && looks < kMostLooks; ++looks) {
    came_ = false;
    socket_.poll(kLongAgo, *this);
  }
  if (waits() && trouble_.empty() && silent_since_ <= now - kSilence)
    trouble_ = "the payment service at " + service_.endpoint + " does not respond";
  return std::exchange(outcomes_, {});
}

bool PaymentClient::send(const Call& call) {
  const bool is_new =
      std::holds_alternative<payment::RefundPart>(call) || std::holds_alternative<payment::AskUpdates>(call);
  if (is_new && level_ < 3) {
    if (std::holds_alternative<payment::RefundPart>(call))
      trouble_ = "the payment service at " + service_.endpoint + " does not support partial refunds. Upgrade it";
    return true;
  }
  silent_since_ = std::min(silent_since_, now_);
  // Receipts are requested only from a service that has reported some.
  const auto* updates = std::get_if<payment::AskUpdates>(&call);
  const Level level = updates && updates->receipts ? level_of(Feature::card_safeguards) : level_;
  return socket_.send(wire::seal({service_.cluster, {}, service_.self, {kLevel}}, call, level));
}

void PaymentClient::probe() {
  probe_at_ = now_ + kProviderProbeInterval;
  if (socket_.send(wire::seal({service_.cluster, {}, service_.self, {kLevel}}, payment::AskProvider{}))) ++probes_;
}

void PaymentClient::on_provider(payment::Provider provider, Level level) {
  if (probes_ > 0) --probes_;
  hold_until_ = kLongAgo;
  if (std::exchange(level_, level) != level) calls_.send_all_again(now_);
  if (level < 3) probe_at_ = kNever;
  provider_trouble_ = outbox::plain_reason(provider.trouble);
  outcomes_.emplace_back(std::move(provider));
}

/// What was sent on the former connection may not have arrived.
void PaymentClient::connect(TimePoint now) {
  connect_at_ = now + kConnectPatience;
  socket_.set_pass(service_.ways[way_]);
  const auto begun = socket_.connect(service_.endpoint);
  open_ = begun.has_value();
  if (!open_) trouble_ = begun.error().message;
  level_ = kFirstLevel;
  probes_ = 0;
  probe_at_ = now;
  hold_until_ = now + kProbePatience;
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
  connect_at_ = now_ + (waits() ? kReconnectPause : kProviderProbeInterval);
  way_ = (way_ + 1) % service_.ways.size();
  trouble_ = "the payment service at " + service_.endpoint + " cannot be reached. Check that it is running" +
             (service_.ways.front() ? " with this cluster's payment key (gavel cluster keygen --payment)" : "");
}

void PaymentClient::on_message(BytesView payload) {
  came_ = true;
  const auto opened = wire::open(payload, service_.cluster);
  const auto answer = opened ? opened->body<payment::Answer>() : fail(opened.error().message);
  if (const auto* provider = answer ? std::get_if<payment::Provider>(&*answer) : nullptr)
    return on_provider(*provider, 3);
  const auto* refused = answer ? std::get_if<payment::Refused>(&*answer) : nullptr;
  if (refused && probes_ > 0 && level_ < 3) return on_provider({{std::string(payment::kUnknownProvider)}}, kFirstLevel);
  silent_since_ = kNever;  // The pause before a failed request is sent again is not the service's silence.
  if (!answer) {
    trouble_ = "cannot decode the payment service's response: " + answer.error().message;
    return;
  }
  if (refused) trouble_ = "the payment service rejected this node's request: " + outbox::plain_reason(refused->message);
  std::visit(
      [this]<class T>(const T& outcome) {
        if constexpr (std::is_constructible_v<Outcome, T>) {
          trouble_ = trouble_in(outcome);
          if (calls_.take(outcome)) outcomes_.emplace_back(outcome);
        }
      },
      *answer);
}

}  // namespace gavel::node
