// The payment service's event loop. It passes all waiting requests to the cashier as one batch with one sync, and sends
// the responses after any injected delay.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "common/bus/server_socket.hpp"
#include "tools/payment/cashier.hpp"
#include "tools/payment/http_server.hpp"
#include "tools/payment/settings.hpp"
#include "tools/payment/stripe/adapter.hpp"
#include "tools/payment/troubles.hpp"

namespace gavel::payment {

/// The most delayed responses, and the most held requests. Further ones are dropped, and their nodes retry.
inline constexpr std::size_t kMostLate = 65'536;

class Service final : private bus::ServerSink {
 public:
  /// Opens the journal in the data directory, and listens.
  static Result<std::unique_ptr<Service>> open(const Settings& settings);
  ~Service() override;

  const std::string& endpoint() const { return socket_->endpoint(); }
  /// The address of the simulator's checkout or of the webhook, without a path. Empty if there is neither.
  std::string http_url() const { return http_ ? http_->url() : std::string(); }
  /// The provider and how it is set up, for the log.
  std::string description() const;
  /// Stops the service when this descriptor becomes readable.
  void stop_at(int fd);
  bool stopped() const { return stopped_; }
  /// Waits for work, at most until `until`, and does it. An error means that the journal has failed.
  Result<void> turn(TimePoint until);

 private:
  /// A request's sender and its feature level.
  struct Caller {
    Bytes routing_id;
    Level level = kFirstLevel;
  };

  Service(const Settings& settings, std::unique_ptr<Journal> journal, std::unique_ptr<bus::ServerSocket> socket,
          Method method);
  Result<void> start_provider(std::optional<stripe::Secrets> secrets);
  /// Called by a worker thread.
  void on_reconciled(const std::string& key);
  void hold(const Caller& caller, const Request& request);
  void on_message(BytesView routing_id, BytesView payload) override;
  void on_fd(int fd) override;
  void on_reset(const std::string& report) override;
  void take(const Caller& caller, Request request, TimePoint now);
  FaultsSet set_faults(const SetFaults& faults, TimePoint now);
  Result<void> serve();
  void answer(const Caller& caller, const Answer& answer);
  void send_late(TimePoint now);

  const Settings settings_;
  const std::unique_ptr<Journal> journal_;
  const std::unique_ptr<bus::ServerSocket> socket_;
  const ProviderInfo provider_;
  Cashier cashier_;
  Troubles troubles_;
  std::vector<Caller> callers_;  ///< Parallel to requests_.
  std::vector<Request> requests_;
  std::multimap<TimePoint, std::pair<Caller, Answer>> late_;
  /// Requests that wait for the provider, by payment key and by the request's own key.
  std::map<std::pair<std::string, std::string>, std::pair<Caller, Request>> held_;
  bool stopped_ = false;
  int reconciled_fd_ = -1;  ///< Readable when `reconciled_` has keys.
  std::mutex reconciled_mutex_;
  std::vector<std::string> reconciled_;
  std::unique_ptr<stripe::Adapter> stripe_;
  std::unique_ptr<HttpServer> http_;
};

}  // namespace gavel::payment
