// What is wrong with the house's Stripe account, for `gavel health`. Thread-safe.
#pragma once

#include <mutex>
#include <string>
#include <utility>

namespace gavel::payment::stripe {

class AccountHealth {
 public:
  /// Each takes the result of the latest attempt: why it failed, or an empty string.
  void on_poll(std::string failure) { set(poll_, std::move(failure)); }
  void on_checkout(std::string refusal) { set(checkout_, std::move(refusal)); }

  std::string trouble() const {
    const std::lock_guard lock(mutex_);
    return poll_.empty() ? checkout_ : poll_;
  }

 private:
  void set(std::string& member, std::string text) {
    const std::lock_guard lock(mutex_);
    member = std::move(text);
  }

  mutable std::mutex mutex_;
  std::string poll_;
  std::string checkout_;
};

}  // namespace gavel::payment::stripe
