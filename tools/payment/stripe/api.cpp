#include "tools/payment/stripe/api.hpp"

#include <curl/curl.h>

#include <algorithm>
#include <cctype>
#include <memory>

#include "common/base/ascii.hpp"
#include "common/base/check.hpp"
#include "common/base/escape.hpp"
#include "common/base/version.hpp"
#include "tools/payment/http_server.hpp"
#include "tools/payment/stripe/amounts.hpp"

namespace gavel::payment::stripe {
namespace {

using nlohmann::json;

constexpr const char* kVersionHeader = "Stripe-Version: 2026-12-16.endive";
constexpr std::size_t kMaxResponse = std::size_t{16} * 1024 * 1024;
constexpr long kConnectSeconds = 10;
constexpr long kRequestSeconds = 30;

std::size_t append_to(char* data, std::size_t /*one*/, std::size_t size, void* text) {
  auto& out = *static_cast<std::string*>(text);
  if (out.size() + size > kMaxResponse) return 0;
  out.append(data, size);
  return size;
}

int should_abort(void* stopping, curl_off_t, curl_off_t, curl_off_t, curl_off_t) {
  return static_cast<const std::atomic<bool>*>(stopping)->load() ? 1 : 0;
}

ApiError error_of(long status, const json& response, bool should_retry) {
  const json error = response.is_object() ? response.value("error", json::object()) : json::object();
  const std::string message = text_in(error, "message");
  if (status == 401)
    return {"Stripe rejected the API key (HTTP 401). Check --stripe-key", false, ApiError::kKeyRejected};
  if (status == 403)
    return {"Stripe rejected the API key (HTTP 403). Check --stripe-key and its permissions", false,
            ApiError::kNotPermitted};
  // After an idempotency error, an earlier request with this key may have succeeded.
  const std::string type = text_in(error, "type");
  const bool is_about_request =
      (status == 400 || status == 402 || status == 404) && (type == "invalid_request_error" || type == "card_error");
  if (is_about_request && !should_retry) return {message, true, text_in(error, "code")};
  return {"Stripe responded with HTTP " + std::to_string(status) + (message.empty() ? "" : ": " + message), false};
}

}  // namespace

std::string encoded(const Form& form) {
  std::string text;
  for (const auto& [name, value] : form)
    text += (text.empty() ? "" : "&") + percent_encoded(name) + "=" + percent_encoded(value);
  return text;
}

std::string text_in(const json& object, const char* name) {
  const auto found = object.find(name);
  return found != object.end() && found->is_string() ? found->get<std::string>() : std::string();
}

std::string metadata_in(const json& object, const char* name) {
  const auto metadata = object.find("metadata");
  return metadata == object.end() ? std::string() : text_in(*metadata, name);
}

Money amount_in(const json& object, const char* name) {
  const auto currency = Currency::parse(upper_case(text_in(object, "currency")));
  if (!currency) throw ApiError("Stripe sent an unknown currency", false);
  return from_stripe(object.at(name).get<std::int64_t>(), *currency);
}

Api::Api(std::string url, std::string key, const std::atomic<bool>& stopping)
    : url_(std::move(url)), key_(std::move(key)), stopping_(stopping), curl_(curl_easy_init()) {
  GAVEL_CHECK(curl_ != nullptr, "libcurl creates a handle");
}
Api::~Api() { curl_easy_cleanup(curl_); }

json Api::get(const std::string& path, const Form& query) { return send(path + "?" + encoded(query), nullptr, {}); }

json Api::post(const std::string& path, const std::string& body, const std::string& idempotency_key) {
  return send(path, &body, idempotency_key);
}

std::vector<json> Api::list(const std::string& path, const Form& query) {
  std::vector<json> all;
  each_page(path, query, [&all](const json& data) { all.insert(all.end(), data.begin(), data.end()); });
  std::ranges::reverse(all);
  return all;
}

void Api::each_page(const std::string& path, const Form& query, const std::function<void(const json&)>& visit,
                    std::string last) {
  for (;;) {
    Form page_query = query;
    page_query.emplace_back("limit", "100");
    if (!last.empty()) page_query.emplace_back("starting_after", last);
    const json page = get(path, page_query);
    const json& data = page.at("data");
    visit(data);
    if (!page.at("has_more").get<bool>() || data.empty()) return;
    last = data.back().at("id").get<std::string>();
  }
}

json Api::send(const std::string& target, const std::string* body, const std::string& idempotency_key) {
  curl_slist* list = curl_slist_append(nullptr, kVersionHeader);
  list = curl_slist_append(list, ("Authorization: Bearer " + key_).c_str());
  if (!idempotency_key.empty()) list = curl_slist_append(list, ("Idempotency-Key: " + idempotency_key).c_str());
  const std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers(list, curl_slist_free_all);
  std::string text;
  std::string header_text;
  curl_easy_reset(curl_);  // It keeps the connection.
  curl_easy_setopt(curl_, CURLOPT_URL, (url_ + target).c_str());
  // Plain HTTP goes only to this machine, and a proxy must not see the key.
  if (url_.starts_with("http:")) curl_easy_setopt(curl_, CURLOPT_NOPROXY, "*");
  curl_easy_setopt(curl_, CURLOPT_HTTPHEADER, headers.get());
  curl_easy_setopt(curl_, CURLOPT_USERAGENT, (std::string("gavel-payment/") + kVersion).c_str());
  if (body) curl_easy_setopt(curl_, CURLOPT_POSTFIELDS, body->c_str());
  curl_easy_setopt(curl_, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(curl_, CURLOPT_CONNECTTIMEOUT, kConnectSeconds);
  curl_easy_setopt(curl_, CURLOPT_TIMEOUT, kRequestSeconds);
  curl_easy_setopt(curl_, CURLOPT_WRITEFUNCTION, append_to);
  curl_easy_setopt(curl_, CURLOPT_WRITEDATA, &text);
  curl_easy_setopt(curl_, CURLOPT_HEADERFUNCTION, append_to);
  curl_easy_setopt(curl_, CURLOPT_HEADERDATA, &header_text);
  curl_easy_setopt(curl_, CURLOPT_NOPROGRESS, 0L);
  curl_easy_setopt(curl_, CURLOPT_XFERINFOFUNCTION, should_abort);
  curl_easy_setopt(curl_, CURLOPT_XFERINFODATA, &stopping_);
  if (const CURLcode code = curl_easy_perform(curl_); code != CURLE_OK)
    throw ApiError("cannot reach Stripe at " + url_ + ": " + curl_easy_strerror(code), false);
  long status = 0;
  curl_easy_getinfo(curl_, CURLINFO_RESPONSE_CODE, &status);
  json response = json::parse(text, nullptr, false);
  if (status == 200 && response.is_object()) return response;
  throw error_of(status, response, lower_case(header_text).find("stripe-should-retry: true") != std::string::npos);
}

}  // namespace gavel::payment::stripe
