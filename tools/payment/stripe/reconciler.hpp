// Brings one journal entry and Stripe into agreement. Webhooks, timers and requests all lead to this one routine, and
// it believes only what it reads from Stripe's API, so neither the order nor the number of webhooks matters.
//
// The process may be killed between any two steps:
// - A session is journaled before its address is handed out. Recovery finds those that a restore has lost.
// - A refund is journaled before it is sent, and carries its key as metadata. Stripe's list of refunds is read before
//   each attempt, so a refund is not repeated even after Stripe has forgotten the idempotency key.
#pragma once

#include <functional>
#include <string>
#include <utility>

#include "tools/payment/journal.hpp"
#include "tools/payment/settings.hpp"
#include "tools/payment/stripe/account_health.hpp"
#include "tools/payment/stripe/api.hpp"
#include "tools/payment/stripe/recovery.hpp"

namespace gavel::payment::stripe {

class Reconciler {
 public:
  Reconciler(Journal& journal, Api& api, const Settings& settings, Recovery& recovery, AccountHealth& health,
             std::string key)
      : journal_(journal),
        api_(api),
        settings_(settings),
        recovery_(recovery),
        health_(health),
        entry_{std::move(key), State::pending, {}, {}} {}

  /// Also sets the time at which the entry is due again.
  void run();

 private:
  void create_session();
  void read_session();
  void read_refunds();
  void send_refunds();
  void read_disputes();
  std::string session_request(WallTime now) const;
  /// Applies `edit` to the entry as the journal has it now, and syncs the result.
  void change(const std::function<void(Entry&)>& edit);

  Journal& journal_;
  Api& api_;
  const Settings& settings_;
  Recovery& recovery_;
  AccountHealth& health_;
  Entry entry_;  ///< As of the latest `change`.
};

}  // namespace gavel::payment::stripe
