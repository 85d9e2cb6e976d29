// The payment service's startup settings.
#pragma once

#include <string>

#include "common/keys/stripe_key.hpp"
#include "common/wire/payment.hpp"
#include "tools/payment/chances.hpp"

namespace gavel::payment {

struct Settings {
  std::string data_directory;
  std::string listen = "127.0.0.1:7430";
  std::string cluster = "gavel";
  std::string key;  ///< The key file. If empty, connections are unencrypted.
  bool allow_plaintext = false;
  Chances chances;
  SetFaults faults;           ///< The faults that are active at startup.
  bool allow_faults = false;  ///< Any client that can connect may inject faults.
  bool verbose = false;       ///< Logs each response.

  std::string provider;   ///< "simulator", "stripe", "stripe-test" or "none".
  bool checkout = false;  ///< The simulator sends buyers to a page of its own.
  Duration checkout_time = std::chrono::minutes(30);
  std::string http = "127.0.0.1:7431";  ///< For that page, or for Stripe's webhooks.
  std::string site_url;                 ///< Where buyers return to, without a trailing slash.
  std::string stripe_key;               ///< A file.
  std::string webhook_secret;           ///< A file. Without one, the service only polls.
  std::string stripe_api = "https://api.stripe.com";
  Duration poll = std::chrono::seconds(10);
  bool check_config = false;
};

}  // namespace gavel::payment
