// Handles payment requests. A known key gets the result from the journal, and a new key gets a new entry. The simulator
// acts immediately. For a remote provider, the cashier only records the request and marks the entry as due.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/wire/payment.hpp"
#include "tools/payment/chances.hpp"
#include "tools/payment/journal.hpp"

namespace gavel::payment {

/// How payments are taken. The default is the simulator without a checkout.
struct Method {
  ProviderInfo provider = {"simulator", true, false};
  bool remote = false;
  Duration checkout_time = std::chrono::minutes(30);
  /// For the simulator's checkout: the address of the page for a payment key.
  std::function<std::string(const std::string& key)> page = {};
  /// Why the provider cannot move this amount, or an empty string.
  std::function<std::string(Money)> objection = {};
  /// What is wrong with the account at the provider, or an empty string.
  std::function<std::string()> trouble = {};
  /// Whether the journal may still lack payments that the provider has.
  std::function<bool()> is_recovering = {};
};

class Cashier {
 public:
  Cashier(Journal& journal, Chances chances, Method method = {})
      : journal_(journal), chances_(chances), method_(std::move(method)) {}

  /// A response to each request but SetFaults, in their order, with one sync for all. After an error the journal has
  /// failed: nothing may be sent, and the program must exit.
  Result<std::vector<Answer>> serve(const std::vector<Request>& requests, WallTime now);

 private:
  Answer on(const Charge& asked, WallTime now);
  Answer on(const Refund& asked, WallTime now);
  Answer on(const RefundPart& asked, WallTime now);
  Answer on(const AskUpdates& asked, WallTime now);
  Answer on(const AskProvider& asked, WallTime now);
  Answer on(const Simulate& asked, WallTime now);
  Answer on(const SetFaults& asked, WallTime now);

  Entry start(const Charge& asked, WallTime now) const;
  /// Has the provider do what the changed entry asks for, and stores the entry.
  void carry_out(const Entry& before, Entry& entry, WallTime now);

  Journal& journal_;
  const Chances chances_;
  const Method method_;
};

/// Whether the response only says that the provider is still working, so that a better one will follow.
bool is_provisional(const Answer& answer);

}  // namespace gavel::payment
