// One connection to Stripe's HTTP API. Each call blocks, and makes a single attempt. Not thread-safe.
#pragma once

#include <atomic>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace gavel::payment::stripe {

using Form = std::vector<std::pair<std::string, std::string>>;
std::string encoded(const Form& form);

class ApiError : public std::runtime_error {
 public:
  ApiError(const std::string& message, bool is_refusal) : std::runtime_error(message), refused(is_refusal) {}
  /// Stripe did nothing, and will never accept this request. After any other error, the outcome is unknown.
  bool refused;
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

 private:
  nlohmann::json send(const std::string& target, const std::string* body, const std::string& idempotency_key);

  const std::string url_;
  const std::string key_;
  const std::atomic<bool>& stopping_;
  void* curl_;
};

/// Empty if the member is missing, null or not a string.
std::string text_in(const nlohmann::json& object, const char* name);

}  // namespace gavel::payment::stripe
