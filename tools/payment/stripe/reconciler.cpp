#include "tools/payment/stripe/reconciler.hpp"

#include <algorithm>
#include <cmath>

#include "common/base/escape.hpp"
#include "common/base/random.hpp"
#include "common/bus/clock.hpp"
#include "tools/payment/http_server.hpp"
#include "tools/payment/log.hpp"
#include "tools/payment/stripe/amounts.hpp"

namespace gavel::payment::stripe {
namespace {

using nlohmann::json;

/// A session request is repeated for this long. Then its `expires_at` is too close, and a new request replaces it.
constexpr Duration kRequestLife = 1min;

std::string words_of(std::string code) {
  std::ranges::replace(code, '_', ' ');
  return code;
}

std::string stripe_amount(Money amount) {
  const auto converted = to_stripe(amount);
  if (!converted) throw ApiError(converted.error().message, true);
  return std::to_string(*converted);
}

/// Records a refund as Stripe describes it. One that was made in the dashboard gets Stripe's ID as its key.
void record_refund(Entry& entry, const json& refund) {
  const std::string id = text_in(refund, "id");
  std::string key = metadata_in(refund, "gavel_refund");
  auto* known = find_refund(entry, key);
  if (key.empty() || find_refund(entry, id) || (known && !known->id.empty() && known->id != id)) {
    key = id;
    known = find_refund(entry, id);
  }
  // A restored journal can lack a refund that the ledger has booked. Under its own key, it is not booked again.
  if (!known) known = &entry.details.refunds.emplace_back(RefundEntry{{key, amount_in(refund, "amount").minor}});
  if (key == whole_refund_key(entry.key)) entry.state = State::undone;
  known->id = id;
  const std::string status = text_in(refund, "status");
  RefundState state = status == "succeeded" ? RefundState::succeeded : RefundState::pending;
  if (status == "failed" || status == "canceled") {
    state = RefundState::failed;
    const std::string reason = words_of(text_in(refund, "failure_reason"));
    known->status.reason = reason.empty() ? status : reason;
  }
  known->status.state = std::max(known->status.state, state);
}

/// What Stripe has kept of a lost dispute. It gives back the part that the house had already refunded. The balance
/// transactions can be in another currency than the payment, so only their proportion counts.
std::int64_t kept_of_dispute(const json& dispute, std::int64_t amount) {
  std::int64_t withdrawn = 0;
  std::int64_t kept = 0;
  for (const json& one : dispute.value("balance_transactions", json::array())) {
    const auto taken = -one.at("amount").get<std::int64_t>();
    withdrawn = std::max(withdrawn, taken);
    kept += taken;
  }
  if (withdrawn == 0 || kept >= withdrawn) return amount;
  return std::llround(static_cast<double>(amount) * static_cast<double>(kept) / static_cast<double>(withdrawn));
}

/// A dispute is prevented either by blocking it, or by a resolution that returns the money to the buyer.
bool was_resolved_with_money(const json& dispute) {
  const json::json_pointer case_type("/payment_method_details/card/case_type");
  if (dispute.contains(case_type) && dispute.at(case_type) == "resolution") return true;
  std::int64_t moved = 0;
  for (const json& one : dispute.value("balance_transactions", json::array()))
    moved += one.at("amount").get<std::int64_t>();
  return moved < 0;
}

std::string dispute_reason(const json& dispute) {
  const std::string status = text_in(dispute, "status");
  const std::string reason = words_of(text_in(dispute, "reason"));
  const std::string_view prefix = status.starts_with("warning_") ? kInquiry
                                  : status == "prevented"        ? "prevented: "
                                                                 : "";
  return std::string(prefix) + (reason.empty() ? "general" : reason);
}

/// A status that this version does not know counts as open, so that staff look at it.
DisputeState dispute_state(const json& dispute) {
  const std::string status = text_in(dispute, "status");
  if (status == "prevented") return was_resolved_with_money(dispute) ? DisputeState::lost : DisputeState::won;
  if (status == "won" || status == "warning_closed") return DisputeState::won;
  return status == "lost" ? DisputeState::lost : DisputeState::open;
}

bool has_refund_in(const Entry& entry, RefundState state) {
  return std::ranges::any_of(entry.details.refunds,
                             [state](const RefundEntry& one) { return one.status.state == state; });
}

/// Backs off from 0.5 to 5 seconds with jitter, and to a minute if the failure persists.
Duration retry_pause(std::uint32_t failures, WallTime now) {
  const Duration most = failures > 20 ? Duration(1min) : Duration(5s);
  const Duration pause = std::min(Duration(500ms) * (std::int64_t{1} << std::min(failures - 1, 7U)), most);
  return Random(static_cast<std::uint64_t>(now.micros)).between(pause * 3 / 4, pause);
}

/// Stripe rations reads, so polling slows down. After a payment has settled, the list of events takes over.
WallTime next_poll(const Entry& entry, Duration poll, WallTime now) {
  const Details& details = entry.details;
  if (has_refund_in(entry, RefundState::requested)) return now;
  const Duration age = now - details.created;
  if (details.processing || has_refund_in(entry, RefundState::pending))
    return now + std::clamp(age / 4, poll, poll * 2'000);
  if (!details.open) return {};
  const WallTime next = now + std::clamp(age / 4, poll, poll * 30);
  return details.expires > now ? std::min(next, details.expires + 1s) : next;
}

}  // namespace

void Reconciler::run() {
  change([](Entry&) {});
  const std::uint64_t wakes = entry_.details.wakes;
  std::string trouble;
  try {
    recovery_.complete(api_);
    change([](Entry&) {});  // The recovery may have found the entry's session.
    if (entry_.details.open) entry_.details.session.empty() ? create_session() : read_session();
    if (!entry_.details.intent.empty() && received_for(entry_)) {
      read_disputes();
      read_refunds();
      send_refunds();  // It comes last, because a refund can keep failing for a day.
    }
  } catch (const ApiError& error) {
    trouble = error.what();
  } catch (const json::exception& error) {
    trouble = std::string("cannot understand Stripe's response: ") + error.what();
  }
  if (!trouble.empty() && trouble != entry_.details.trouble)
    say("payment " + entry_.key + ": " + trouble + "; retrying", "warn");
  change([&](Entry& entry) {
    const WallTime now = bus::wall_now();
    Details& details = entry.details;
    details.trouble = trouble;
    details.failures = trouble.empty() ? 0 : details.failures + 1;
    if (!trouble.empty())
      details.due = now + retry_pause(details.failures, now);
    else if (details.wakes == wakes)
      details.due = next_poll(entry, settings_.poll, now);
  });
}

std::string Reconciler::session_request(WallTime now) const {
  const Money amount = entry_.amount.value_or(Money{});
  const std::string back = settings_.site_url + entry_.details.return_path;
  // Stripe requires 30 minutes to 24 hours, counted from the moment at which the request arrives.
  const WallTime expires = now + std::min<Duration>(settings_.checkout_time + 2 * kRequestLife, kMaxCheckout - 5min);
  return encoded(recovery_.metadata_for(entry_)) + "&" +
         encoded({{"mode", "payment"},
                  {"line_items[0][quantity]", "1"},
                  {"line_items[0][price_data][currency]", stripe_code(amount.currency)},
                  {"line_items[0][price_data][unit_amount]", stripe_amount(amount)},
                  {"line_items[0][price_data][product_data][name]", entry_.details.description},
                  {"allowed_payment_method_types[0]", "card"},
                  {"adaptive_pricing[enabled]", "false"},
                  {"managed_payments[enabled]", "false"},
                  {"client_reference_id", entry_.key},
                  {"payment_intent_data[description]", entry_.details.description},
                  {"payment_intent_data[metadata][gavel_payment]", entry_.key},
                  {"success_url", back},
                  {"cancel_url", back},
                  {"expires_at", std::to_string(expires.micros / 1'000'000)}});
}

void Reconciler::create_session() {
  if (entry_.state != State::pending) return change([](Entry& entry) { close_unpaid(entry, State::undone); });
  try {
    if (const WallTime now = bus::wall_now(); now > entry_.details.requested + kRequestLife) {
      change([now, request = session_request(now)](Entry& entry) {
        entry.details.request = request;
        entry.details.requested = now;
      });
    }
    const json session =
        api_.post("/v1/checkout/sessions", entry_.details.request,
                  journal_.id() + "-" + entry_.key + "-" + std::to_string(entry_.details.requested.micros));
    const auto id = session.at("id").get<std::string>();
    const auto url = session.at("url").get<std::string>();
    const WallTime expires{session.at("expires_at").get<std::int64_t>() * 1'000'000};
    change([&](Entry& entry) {
      entry.details.session = id;
      entry.details.url = url;
      entry.details.expires = expires;
      entry.details.request.clear();
    });
    health_.on_checkout({});
  } catch (const ApiError& error) {
    // A key that may only read passes every poll, so nothing else reports it after the buyer has given up.
    if (error.code == ApiError::kNotPermitted)
      health_.on_checkout(std::string("cannot open a checkout: ") + error.what());
    if (!error.refused) throw;
    const std::string refusal = std::string("Stripe refused to open a checkout: ") + error.what();
    say("payment " + entry_.key + ": " + refusal, "warn");
    // Any other refusal is about the house's account, which the buyer can neither fix nor needs to know about.
    const bool is_about_amount = error.code == "amount_too_small" || error.code == "amount_too_large";
    if (!is_about_amount) health_.on_checkout(refusal);
    change([&](Entry& entry) {
      refuse_checkout(entry, is_about_amount ? error.what() : "the auction house cannot accept cards at the moment");
    });
  }
}

void Reconciler::read_session() {
  const std::string path = "/v1/checkout/sessions/" + percent_encoded(entry_.details.session);
  if (entry_.state != State::pending && !entry_.details.processing) {
    try {
      // Expiring twice is harmless, and a stored 500 must not be replayed, so each attempt has its own key.
      api_.post(path + "/expire", "", entry_.details.session + "-" + std::to_string(bus::wall_now().micros));
    } catch (const ApiError& error) {
      if (!error.refused) throw;  // A refusal means that the session has expired or that the buyer has paid.
    }
  }
  const json session = api_.get(path, {{"expand[0]", "payment_intent"}});
  const json intent = session.value("payment_intent", json());
  const std::string status = text_in(session, "status");
  change([&](Entry& entry) {
    if (intent.is_object()) entry.details.intent = text_in(intent, "id");
    if (text_in(session, "payment_status") == "paid" && !entry.details.intent.empty()) {
      receive(entry, amount_in(session, "amount_total"));
    } else if (status == "expired") {
      close_unpaid(entry, State::undone);
    } else if (status == "complete") {
      const std::string progress = text_in(intent, "status");
      entry.details.processing = true;
      if (progress == "requires_payment_method" || progress == "canceled")
        close_unpaid(entry, State::declined, "the bank did not confirm the payment");
    }
  });
}

void Reconciler::read_refunds() {
  const auto refunds = api_.list("/v1/refunds", {{"payment_intent", entry_.details.intent}});
  change([&refunds](Entry& entry) {
    for (const json& refund : refunds) record_refund(entry, refund);
  });
}

void Reconciler::send_refunds() {
  const Currency currency = received_for(entry_).value_or(Money{}).currency;
  for (const RefundEntry& one : std::vector(entry_.details.refunds)) {
    if (one.status.state != RefundState::requested) continue;
    const std::string& key = one.status.key;
    try {
      const std::string body = encoded({{"payment_intent", entry_.details.intent},
                                        {"amount", stripe_amount({one.status.amount, currency})},
                                        {"metadata[gavel_refund]", key}});
      const json refund = api_.post("/v1/refunds", body, journal_.id() + "-" + key);
      change([&refund](Entry& entry) { record_refund(entry, refund); });
    } catch (const ApiError& error) {
      if (!error.refused) throw;
      say("payment " + entry_.key + ": Stripe refused a refund: " + error.what(), "warn");
      change([&](Entry& entry) {
        find_refund(entry, key)->status = {key, one.status.amount, RefundState::failed, error.what()};
      });
    }
  }
}

void Reconciler::read_disputes() {
  std::vector<DisputeStatus> disputes;
  const Money received = received_for(entry_).value_or(Money{});
  for (const json& dispute : api_.list("/v1/disputes", {{"payment_intent", entry_.details.intent}})) {
    // Exchange rates can make a dispute larger than its payment. The difference is the house's cost.
    const Money amount = amount_in(dispute, "amount");
    disputes.push_back({text_in(dispute, "id"),
                        amount.currency == received.currency ? std::min(amount.minor, received.minor) : received.minor,
                        dispute_state(dispute), dispute_reason(dispute)});
    if (DisputeStatus& status = disputes.back(); status.state == DisputeState::lost) {
      if (const std::int64_t kept = kept_of_dispute(dispute, status.amount); kept > 0)
        status.amount = kept;
      else
        status.state = DisputeState::won;
    }
  }
  change([&disputes](Entry& entry) { entry.details.disputes = disputes; });
}

void Reconciler::change(const std::function<void(Entry&)>& edit) {
  journal_.together_or_exit([&] {
    const auto before = journal_.find(entry_.key);
    if (!before) return;
    Entry now = *before;
    edit(now);
    journal_.update(*before, now, bus::wall_now());
    entry_ = std::move(now);
  });
}

}  // namespace gavel::payment::stripe
