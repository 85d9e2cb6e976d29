#include "tools/payment/stripe/adapter.hpp"

#include <curl/curl.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <sstream>

#include "common/base/bounded_file.hpp"
#include "common/bus/clock.hpp"
#include "tools/payment/log.hpp"
#include "tools/payment/stripe/amounts.hpp"
#include "tools/payment/stripe/api.hpp"
#include "tools/payment/stripe/reconciler.hpp"
#include "tools/payment/stripe/signature.hpp"

namespace gavel::payment::stripe {
namespace {

using nlohmann::json;

/// Few enough to stay below Stripe's limit of 25 requests a second.
constexpr std::size_t kWorkers = 4;
/// The task of polling the events. No payment key contains a space.
constexpr const char* kEventsTask = "poll events";
/// The events are polled once in this many polling intervals.
constexpr int kEventsEvery = 60;
/// A failure that may pass is reported after this many polls in a row.
constexpr int kFailedPollsToReport = 3;
/// Each poll of the events reaches this far before the previous one, in case the clocks differ.
constexpr Duration kEventsOverlap = 5min;
/// Stripe keeps events for 30 days.
constexpr Duration kEventsKept = std::chrono::hours(24 * 29);
constexpr std::array kPolledEvents{"refund.created",         "refund.updated",         "refund.failed",
                                   "charge.dispute.created", "charge.dispute.updated", "charge.dispute.closed"};

/// The words of a file, each of which must start with one of the prefixes. No message repeats a secret.
Result<std::vector<std::string>> read_words(const std::string& option, const std::string& path,
                                            std::initializer_list<std::string_view> prefixes) {
  const auto bytes = read_bounded_file(path);
  if (!bytes) return fail(option + ": " + bytes.error().message);
  std::istringstream file(*bytes);
  std::vector<std::string> words;
  const auto invalid = [&] {
    return fail(option + " " + path + ": the file must contain only a secret that starts with " +
                std::string(*prefixes.begin()) + ". Copy it from the Stripe dashboard");
  };
  for (std::string word; file.width(1024), file >> word;) {
    if (words.empty() && word.starts_with("\xef\xbb\xbf")) word.erase(0, 3);
    const bool is_visible = std::ranges::all_of(word, [](char c) { return c > ' ' && c < '\x7f'; });
    const auto starts = [&word](std::string_view one) { return word.starts_with(one) && word.size() > one.size(); };
    if (!is_visible || std::ranges::none_of(prefixes, starts)) return invalid();
    words.push_back(word);
  }
  if (words.empty()) return invalid();
  return words;
}

/// Makes the entry due that an event is about. Events of other applications on the same account match no entry.
void wake_subject(Journal& journal, const json& event) {
  const auto data = event.find("data");
  if (data == event.end() || !data->contains("object")) return;
  const json& object = data->at("object");
  auto before = journal.find_remote(text_in(object, "id"));
  if (!before) before = journal.find_remote(text_in(object, "payment_intent"));
  if (!before) return;
  Entry entry = *before;
  const WallTime now = bus::wall_now();
  wake(entry, now);
  journal.update(*before, entry, now);
}

}  // namespace

Result<Secrets> read_secrets(const Settings& settings) {
  const auto keys = read_words("--stripe-key", settings.stripe_key, {"sk_", "rk_"});
  if (!keys) return tl::unexpected<Error>(keys.error());
  if (keys->size() > 1) return fail("--stripe-key " + settings.stripe_key + ": the file must contain only one key");
  if (const auto fits = check_stripe_mode(settings.provider, keys->front()); !fits) return fail(fits.error());
  if (settings.webhook_secret.empty()) return Secrets{keys->front(), {}};
  const auto webhook = read_words("--stripe-webhook-secret", settings.webhook_secret, {"whsec_"});
  if (!webhook) return tl::unexpected<Error>(webhook.error());
  return Secrets{keys->front(), *webhook};
}

Method method_for(const Secrets& secrets) {
  Method method{{"stripe", is_stripe_test_key(secrets.key), true}, true};
  method.objection = [](Money amount) {
    const auto converted = to_stripe(amount);
    return converted ? std::string() : converted.error().message;
  };
  return method;
}

Adapter::Adapter(Journal& journal, const Settings& settings, Secrets secrets,
                 std::function<void(const std::string&)> on_reconciled)
    : journal_(journal), settings_(settings), secrets_(std::move(secrets)), on_reconciled_(std::move(on_reconciled)) {
  curl_global_init(CURL_GLOBAL_DEFAULT);
  for (std::size_t i = 0; i < kWorkers; ++i) workers_.emplace_back([this] { work(); });
}

Adapter::~Adapter() {
  stopping_ = true;
  notify();
  for (auto& worker : workers_) worker.join();
}

void Adapter::notify() {
  const std::lock_guard lock(mutex_);
  changed_.notify_all();
}

HttpResponse Adapter::serve_webhook(const HttpRequest& request) {
  if (request.path != "/stripe/webhook") return {404, "the webhook's path is /stripe/webhook\n"};
  if (request.method != "POST") return {405, "use POST\n"};
  const WallTime now = bus::wall_now();
  if (const auto verified = verify_signature(request.signature, request.body, secrets_.webhook, now); !verified) {
    if (now > WallTime{warned_at_} + 1min) {
      warned_at_ = now.micros;
      say("rejected a webhook: " + verified.error().message, "warn");
    }
    return {400, verified.error().message + "\n"};
  }
  const json event = json::parse(request.body, nullptr, false);
  if (!event.is_object()) return {400, "the body is not a JSON object\n"};
  journal_.together_or_exit([&] { wake_subject(journal_, event); });
  notify();
  return {200, "ok\n"};
}

void Adapter::work() {
  Api api(settings_.stripe_api, secrets_.key, stopping_);
  for (std::string key = next_key(); !key.empty(); key = next_key()) {
    if (key == kEventsTask) {
      poll_events(api);
    } else {
      Reconciler(journal_, api, settings_, recovery_, health_, key).run();
      on_reconciled_(key);
    }
    const std::lock_guard lock(mutex_);
    busy_.erase(key);
    changed_.notify_all();
  }
}

std::string Adapter::next_key() {
  std::unique_lock lock(mutex_);
  while (!stopping_) {
    const TimePoint steady = bus::steady_now();
    if (steady >= poll_events_at_) {
      poll_events_at_ = steady + settings_.poll * kEventsEvery;
      if (busy_.insert(kEventsTask).second) return kEventsTask;
    }
    // The wall clock may jump, so no wait is long.
    Duration pause = std::min<Duration>(poll_events_at_ - steady, 5s);
    std::vector<std::pair<std::string, WallTime>> due;
    journal_.together_or_exit([&] { due = journal_.next_due(kWorkers + 1); });
    const auto free = std::ranges::find_if(due, [this](const auto& one) { return !busy_.contains(one.first); });
    if (free != due.end()) {
      pause = std::min(pause, free->second - bus::wall_now());
      if (pause <= Duration{}) return *busy_.insert(free->first).first;
    }
    changed_.wait_for(lock, pause);
  }
  return {};
}

void Adapter::poll_events(Api& api) try {
  recovery_.complete(api);
  const WallTime now = bus::wall_now();
  WallTime polled;
  journal_.together_or_exit([&] { polled.micros = std::atoll(journal_.setting("events_polled").c_str()); });
  const bool is_first = polled == WallTime{};
  if (is_first) polled = now;
  Form query{{"created[gte]", std::to_string((polled.micros - kEventsOverlap.count()) / 1'000'000)}};
  for (std::size_t i = 0; i < kPolledEvents.size(); ++i)
    query.emplace_back("types[" + std::to_string(i) + "]", kPolledEvents[i]);
  const auto mark = [&] { journal_.set_setting("events_polled", std::to_string(now.micros)); };
  if (is_first) journal_.together_or_exit(mark);
  const auto events = api.list("/v1/events", query);
  journal_.together_or_exit([&] {
    if (now - polled > kEventsKept)
      for (const auto& key : journal_.paid_remotely()) {
        const auto before = journal_.find(key);
        if (!before) continue;
        Entry entry = *before;
        wake(entry, now);
        journal_.update(*before, entry, now);
      }
    for (const json& event : events) wake_subject(journal_, event);
    mark();
    recovery_.mark(now);
  });
  failed_polls_ = 0;
  health_.on_poll({});
} catch (const std::exception& error) {
  if (stopping_) return;
  if (failed_polls_ == 0) say(std::string("cannot poll Stripe: ") + error.what() + "; retrying", "warn");
  failed_polls_ = std::min(failed_polls_ + 1, kFailedPollsToReport);
  const auto* failure = dynamic_cast<const ApiError*>(&error);
  if (failed_polls_ == kFailedPollsToReport ||
      (failure && (failure->code == ApiError::kKeyRejected || failure->code == ApiError::kNotPermitted)))
    health_.on_poll(error.what());
  const std::lock_guard lock(mutex_);
  poll_events_at_ = bus::steady_now() + settings_.poll * failed_polls_;
}

}  // namespace gavel::payment::stripe
