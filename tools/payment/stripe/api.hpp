// One connection to Stripe's HTTP API. Each call blocks, and makes a single attempt. Not thread-safe.
#pragma once

#include <atomic>
#include <functional>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "common/base/money.hpp"

namespace gavel::payment::stripe {

using Form = std::vector<std::pair<std::string, std::string>>;
std::string encoded(const Form& form);

class ApiError : public std::runtime_error {
 public:
  ApiError(const std::string& message, bool is_refusal, std::string error_code = {})
      : std::runtime_error(message), refused(is_refusal), code(std::move(error_code)) {}
  /// Stripe did nothing, and will never accept this request. After any other error, the outcome is unknown.
  bool refused;
  std::string code;  ///< Stripe's code for a refusal, or one of those below.

  static constexpr const char* kKeyRejected = "key rejected";
  static constexpr const char* kNotPermitted = "not permitted";
};

/// Every call throws ApiError if it fails.
class Api {
 public:
  /// A call in progress fails soon after `stopping` becomes true.
  Api(std::string url, std::string key, const std::atomic<bool>& stopping);
  ~Api();
  Api(const Api&) = delete;
  Api& operator=(const Api&) = delete;

  nlohmann::json get(const std::string& path, const Form& query);
  nlohmann::json post(const std::string& path, const std::string& body, const std::string& idempotency_key);
  /// The objects of all pages, the oldest first.
  std::vector<nlohmann::json> list(const std::string& path, const Form& query);
  /// Visits the same objects one page at a time, the newest first. With `last`, it begins after that ID.
  void each_page(const std::string& path, const Form& query, const std::function<void(const nlohmann::json&)>& visit,
                 std::string last = {});

 private:
  nlohmann::json send(const std::string& target, const std::string* body, const std::string& idempotency_key);

  const std::string url_;
  const std::string key_;
  const std::atomic<bool>& stopping_;
  void* curl_;
};

/// Empty if the member is missing, null or not a string.
std::string text_in(const nlohmann::json& object, const char* name);
/// The same for a member of the object's metadata.
std::string metadata_in(const nlohmann::json& object, const char* name);
/// A member that is an amount in the object's currency. Throws if it is missing.
Money amount_in(const nlohmann::json& object, const char* name);

}  // namespace gavel::payment::stripe
