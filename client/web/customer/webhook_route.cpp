// Passes Stripe's webhooks to the payment service, which checks their signatures.
#include <curl/curl.h>

#include "client/web/customer/routes.hpp"
#include "client/web/options.hpp"
#include "client/web/photos/workers.hpp"

namespace gavel::web {
namespace {

constexpr std::size_t kMostPendingWebhooks = 64;

struct WebhookQueue {
  explicit WebhookQueue(Loop& loop) : workers(loop, 2) { curl_global_init(CURL_GLOBAL_DEFAULT); }
  Workers workers;
  std::size_t pending = 0;
};

/// Returns the HTTP status, or 0 if there was no response.
long post_webhook(const std::string& address, const std::string& signature, const std::string& body) {
  CURL* curl = curl_easy_init();
  if (curl == nullptr) return 0;
  curl_slist* headers = curl_slist_append(nullptr, ("Stripe-Signature: " + signature).c_str());
  for (const char* header : {"Content-Type: application/json", "Expect:"}) headers = curl_slist_append(headers, header);
  const curl_write_callback discard = [](char* /*data*/, std::size_t /*size*/, std::size_t count, void* /*to*/) {
    return count;
  };
  const std::string url = "http://" + address + "/stripe/webhook";
  curl_easy_setopt(curl, CURLOPT_URL, url.c_str());
  curl_easy_setopt(curl, CURLOPT_PROXY, "");
  curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers);
  curl_easy_setopt(curl, CURLOPT_POSTFIELDSIZE, static_cast<long>(body.size()));
  curl_easy_setopt(curl, CURLOPT_POSTFIELDS, body.data());
  curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, discard);
  curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(curl, CURLOPT_TIMEOUT, 10L);
  long status = 0;
  if (curl_easy_perform(curl) == CURLE_OK) curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
  curl_slist_free_all(headers);
  curl_easy_cleanup(curl);
  return status;
}

Response webhook_response(long status) {
  if (status == 200) return json_response("{}");
  if (status == 400)
    return refusal(400, "malformed",
                   "the payment service rejected the webhook; check its signing secret and its clock");
  return refusal(503, "unavailable", "the payment service is not running, or has no webhook secret; retry later");
}

void forward_webhook(const Call& call) {
  const std::string& address = call.services.options.webhooks;
  if (address.empty())
    return call.visit->answer(refusal(404, "not_found", "webhooks are disabled; restart gavel-web with --webhooks"));
  auto& queue = call.services.state<WebhookQueue>(call.services.loop);
  if (queue.pending >= kMostPendingWebhooks)
    return call.visit->answer(refusal(503, "busy", "too many webhooks are waiting; retry in a moment"));
  ++queue.pending;
  const Request& request = call.visit->request;
  const auto status = std::make_shared<long>();
  queue.workers.run([status, address, signature = std::string(request.header("stripe-signature")),
                     body = request.body] { *status = post_webhook(address, signature, body); },
                    [status, &queue, visit = call.visit] {
                      --queue.pending;
                      visit->answer(webhook_response(*status));
                    });
}

}  // namespace

void add_webhook_route(Routes& routes) {
  routes.push_back({.method = "POST",
                    .path = "/stripe/webhook",
                    .access = Access::anyone,
                    .handle = forward_webhook,
                    .weight = 4 * kWeightOfBoard});
}

}  // namespace gavel::web
