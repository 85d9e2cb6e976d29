// A node's non-blocking client for the payment service. The owner waits for fd() or next(), and then calls turn(). The
// client retries requests until they get a response, even across reconnections. That is safe because charges are
// idempotent (common/wire/payment.hpp). Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/ids.hpp"
#include "common/bus/client_socket.hpp"
#include "node/outbox/payment_calls.hpp"

namespace gavel::node {

struct PaymentService {
  std::string endpoint;  ///< "tcp://a.b.c.d:port"
  std::string cluster;   ///< The cluster's name.
  Uid self;              ///< This node's ID.
  /// The credentials to try in turn, at least one. std::nullopt means an unencrypted connection.
  std::vector<std::optional<bus::Pass>> ways = {std::nullopt};
};

class PaymentClient final : private bus::ClientSink {
 public:
  using Call = outbox::PaymentCalls::Call;
  using Outcome = outbox::PaymentCalls::Outcome;

  PaymentClient(PaymentService service, std::uint64_t seed, outbox::PaymentOptions options = {});

  /// Queues a request for the next turn(). Returns false, and does nothing, if too many are pending.
  [[nodiscard]] bool ask(Call call, TimePoint now);

  /// Readable when turn() has something to do.
  int fd() const { return socket_.fd(); }
  /// When turn() must run even if no message arrives.
  TimePoint next() const;
  /// Sends the requests that are due. Returns the new responses, one for each request, and any Provider messages.
  std::vector<Outcome> turn(TimePoint now);

  /// Whether a request is pending.
  bool waits() const { return calls_.under_way() > 0; }
  /// Explains to operators why the service does not respond. Empty if there is no problem.
  const std::string& trouble() const { return trouble_; }
  /// What the service last reported about the account at its provider.
  const std::string& provider_trouble() const { return provider_trouble_; }
  const outbox::PaymentCalls& calls() const { return calls_; }

 private:
  void on_reached() override;
  void on_connected() override;
  void on_message(BytesView payload) override;
  void on_lost() override;
  void connect(TimePoint now);
  bool send(const Call& call);
  void probe();
  void on_provider(payment::Provider provider, Level level);

  const PaymentService service_;
  bus::ClientSocket socket_;
  outbox::PaymentCalls calls_;
  std::vector<Outcome> outcomes_;
  std::string trouble_;
  std::string provider_trouble_;
  TimePoint now_ = kLongAgo;         ///< The time of the current turn().
  TimePoint connect_at_ = kLongAgo;  ///< When to reconnect, or kNever while connected.
  TimePoint silent_since_ = kNever;  ///< When the first request since the last answer was made.
  TimePoint probe_at_ = kNever;      ///< When to send the next AskProvider.
  TimePoint hold_until_ = kLongAgo;  ///< Calls wait for the first response to AskProvider, but only until then.
  std::size_t probes_ = 0;           ///< The number of AskProvider requests without a response.
  Level level_ = kFirstLevel;        ///< What the service understands.
  std::size_t way_ = 0;
  bool open_ = false;     ///< The socket is connected or connecting.
  bool is_lost_ = false;  ///< trouble_ describes a lost connection.
  bool came_ = false;     ///< The last poll of the socket delivered an event.
};

}  // namespace gavel::node
