// The way from a node to the payment service of its cluster. Nothing here ever waits: whoever owns it sleeps elsewhere,
// on fd() and until next(), and then calls turn(). What is not answered is asked for again, also after the service
// was gone; the service makes each charge once (common/wire/payment.hpp). Not thread-safe.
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
  std::string cluster;   ///< whose service it is
  Uid self;              ///< who asks
  /// How it may let in who asks, tried in turn: with a key, or without. One at least.
  std::vector<std::optional<bus::Pass>> ways = {std::nullopt};
};

class PaymentClient final : private bus::ClientSink {
 public:
  using Call = outbox::PaymentCalls::Call;
  using Outcome = outbox::PaymentCalls::Outcome;

  PaymentClient(PaymentService service, std::uint64_t seed, outbox::PaymentOptions options = {});

  /// False: as many as there may be are under way, and nothing was done. It leaves with the next turn().
  [[nodiscard]] bool ask(Call call, TimePoint now);

  /// Readable when turn() has something to do.
  int fd() const { return socket_.fd(); }
  /// When it has, even if nothing comes.
  TimePoint next() const;
  /// Sends what is due, and hands out what was answered: each call once, and each Provider that describes the service.
  std::vector<Outcome> turn(TimePoint now);

  /// Something was asked and is not answered yet.
  bool waits() const { return calls_.under_way() > 0; }
  /// Why nothing is answered, for people; empty while nothing is wrong.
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
  TimePoint now_ = kLongAgo;         ///< of the present turn
  TimePoint connect_at_ = kLongAgo;  ///< When to connect again. kNever: it is connected
  TimePoint silent_since_ = kNever;  ///< When the first request since the last answer was made.
  TimePoint probe_at_ = kNever;      ///< When to send the next AskProvider.
  TimePoint hold_until_ = kLongAgo;  ///< Calls wait for the first response to AskProvider, but only until then.
  std::size_t probes_ = 0;           ///< The number of AskProvider requests without a response.
  Level level_ = kFirstLevel;        ///< What the service understands.
  std::size_t way_ = 0;
  bool open_ = false;     ///< connected, or about to be
  bool is_lost_ = false;  ///< which is the trouble
  bool came_ = false;     ///< something, since this was last set
};

}  // namespace gavel::node
