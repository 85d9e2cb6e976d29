// Stripe Checkout as a provider. Worker threads reconcile the journal entries that are due. A webhook only makes an
// entry due, and so does each event that the workers find by polling, in case its webhook was lost.
#pragma once

#include <atomic>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "tools/payment/cashier.hpp"
#include "tools/payment/http_server.hpp"
#include "tools/payment/settings.hpp"
#include "tools/payment/stripe/account_health.hpp"
#include "tools/payment/stripe/recovery.hpp"

namespace gavel::payment::stripe {

struct Secrets {
  std::string key;
  std::vector<std::string> webhook;  ///< More than one while a secret is being replaced.
};
/// Reads the files that the settings name.
Result<Secrets> read_secrets(const Settings& settings);
Method method_for(const Secrets& secrets);

class Adapter {
 public:
  /// A worker calls `on_reconciled` with the key of each entry that it has finished.
  Adapter(Journal& journal, const Settings& settings, Secrets secrets,
          std::function<void(const std::string&)> on_reconciled);
  ~Adapter();
  Adapter(const Adapter&) = delete;
  Adapter& operator=(const Adapter&) = delete;

  /// Call it after an entry may have become due.
  void notify();
  HttpResponse serve_webhook(const HttpRequest& request);
  const Recovery& recovery() const { return recovery_; }
  const AccountHealth& health() const { return health_; }

 private:
  void work();
  /// Waits for a key that is due and that no other worker has. Empty if the adapter is stopping.
  std::string next_key();
  void poll_events(Api& api);

  Journal& journal_;
  const Settings& settings_;
  const Secrets secrets_;
  const std::function<void(const std::string&)> on_reconciled_;
  Recovery recovery_{journal_, settings_};
  AccountHealth health_;
  int failed_polls_ = 0;  ///< In a row. Only the worker that polls uses it.
  std::atomic<bool> stopping_ = false;
  std::atomic<std::int64_t> warned_at_ = 0;  ///< When a rejected webhook was last logged, in microseconds.
  std::mutex mutex_;                         ///< For the three members below.
  std::condition_variable changed_;
  std::set<std::string> busy_;
  TimePoint poll_events_at_ = kLongAgo;
  std::vector<std::thread> workers_;
};

}  // namespace gavel::payment::stripe
