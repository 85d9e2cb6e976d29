// Finds the checkout sessions that the journal lacks, because it was restored from a copy or lost. Each session carries
// its payment key as metadata. The search runs once after each start, before any other request to Stripe, so that a
// key that already has a session never gets a second one.
#pragma once

#include <atomic>
#include <mutex>

#include "tools/payment/journal.hpp"
#include "tools/payment/settings.hpp"
#include "tools/payment/stripe/api.hpp"

namespace gavel::payment::stripe {

class Recovery {
 public:
  Recovery(Journal& journal, const Settings& settings) : journal_(journal), settings_(settings) {}

  /// The parameters that make a new session recoverable.
  Form metadata_for(const Entry& entry) const;
  /// Searches unless that is done. Other threads wait for it. Throws like the calls of `api`, and the next call
  /// then resumes after the last page.
  void complete(Api& api);
  bool is_done() const { return done_; }
  /// Records that the journal has every session up to `now`. Call it in a transaction, after `complete`.
  void mark(WallTime now);

 private:
  bool is_ours(const nlohmann::json& session) const;
  void recover(const nlohmann::json& session, WallTime now);

  Journal& journal_;
  const Settings& settings_;
  std::mutex mutex_;
  WallTime began_;
  std::string last_session_;
  std::atomic<bool> done_ = false;
};

}  // namespace gavel::payment::stripe
