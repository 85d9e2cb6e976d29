// What the payment service was told at its start.
#pragma once

#include <string>

#include "common/wire/payment.hpp"
#include "tools/payment/chances.hpp"

namespace gavel::payment {

struct Settings {
  std::string data_directory;
  std::string listen = "127.0.0.1:7430";
  std::string cluster = "gavel";
  std::string key;  ///< a file; empty: nodes come without
  Chances chances;
  SetFaults faults;           ///< from the start on
  bool allow_faults = false;  ///< others while it runs, from whoever asks
  bool verbose = false;       ///< a line for each answer

  std::string provider = "simulator";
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
