#include "tools/payment/stripe/recovery.hpp"

#include <algorithm>
#include <cstdlib>

#include "common/base/digest.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "tools/payment/log.hpp"

namespace gavel::payment::stripe {
namespace {

using nlohmann::json;

constexpr const char* kSessionsSetting = "sessions_complete";
/// The search starts this long before the journal's mark, in case the clocks differ.
constexpr Duration kSessionsOverlap = std::chrono::hours(1);

/// Whether the entry is the session's payment, and has no session yet.
bool awaits_session(const Entry& entry, const std::string& payer, Money amount) {
  if (!entry.details.session.empty() || entry.state == State::declined) return false;
  return !entry.amount || (entry.amount == amount && (payer.empty() || payer == entry.payer));
}

}  // namespace

Form Recovery::metadata_for(const Entry& entry) const {
  return {{"metadata[gavel_payment]", entry.key},
          {"metadata[gavel_payer]", entry.payer},
          {"metadata[gavel_description]", entry.details.description},
          {"metadata[gavel_journal]", journal_.id()},
          {"metadata[gavel_cluster]", settings_.cluster},
          {"metadata[gavel_site]", settings_.site_url}};
}

void Recovery::complete(Api& api) {
  const std::lock_guard lock(mutex_);
  if (done_) return;
  const WallTime now = bus::wall_now();
  if (last_session_.empty()) began_ = now;
  std::int64_t marked = 0;
  journal_.together_or_exit([&] { marked = std::atoll(journal_.setting(kSessionsSetting).c_str()); });
  Form query;
  if (marked > 0) query.emplace_back("created[gte]", std::to_string((marked - kSessionsOverlap.count()) / 1'000'000));
  const auto read_page = [&](const json& sessions) {
    journal_.together_or_exit([&] {
      for (const json& session : sessions)
        if (text_in(session, "status") != "expired" && is_ours(session)) recover(session, now);
    });
    if (!sessions.empty()) last_session_ = sessions.back().at("id").get<std::string>();
  };
  try {
    api.each_page("/v1/checkout/sessions", query, read_page, last_session_);
  } catch (const ApiError& error) {
    if (error.refused) last_session_.clear();  // The session may have been deleted with the account's test data.
    throw;
  }
  journal_.together_or_exit([&] { mark(began_); });
  done_ = true;
}

void Recovery::mark(WallTime now) { journal_.set_setting(kSessionsSetting, std::to_string(now.micros)); }

/// Other applications, and other Gavel clusters, may use the same Stripe account.
bool Recovery::is_ours(const json& session) const {
  if (!is_key(metadata_in(session, "gavel_payment"))) return false;
  const std::string journal = metadata_in(session, "gavel_journal");
  if (!journal.empty())
    return journal == journal_.id() || (metadata_in(session, "gavel_cluster") == settings_.cluster &&
                                        metadata_in(session, "gavel_site") == settings_.site_url);
  // A session of version 1.1.0 has only the key. Its buyer returns to a page directly below the site's address.
  const std::string back = text_in(session, "success_url");
  return back.substr(0, back.rfind('/')) == settings_.site_url;
}

void Recovery::recover(const json& session, WallTime now) {
  const auto id = session.at("id").get<std::string>();
  if (const auto known = journal_.find_remote(id)) {
    // An open checkout may have been paid since the copy was made.
    // Version 1.1.0 recorded inquiries and prevented disputes as ordinary open ones.
    Entry entry = *known;
    if (entry.details.open || std::ranges::count(entry.details.disputes, DisputeState::open, &DisputeStatus::state) > 0)
      wake(entry, now);
    return journal_.update(*known, entry, now);
  }
  const Money amount = amount_in(session, "amount_total");
  Entry entry{metadata_in(session, "gavel_payment"), State::pending, metadata_in(session, "gavel_payer"), amount};
  entry.details.description = metadata_in(session, "gavel_description");
  if (entry.details.description.empty()) entry.details.description = "Checkout " + entry.key;
  auto before = journal_.find(entry.key);
  if (before && !awaits_session(*before, entry.payer, amount)) {
    // A second session gets a key of its own. If it is open, it is closed. If it is paid, the ledger flags it.
    before.reset();
    entry.key = "found-" + hex(digest_of(id).value);
    if (text_in(session, "status") == "open") entry.state = State::undone;
  } else if (before && before->amount) {
    entry = *before;
  } else if (before) {
    entry.state = before->state;
  }
  Details& details = entry.details;
  details.session = id;
  details.url = text_in(session, "url");
  details.created.micros = session.at("created").get<std::int64_t>() * 1'000'000;
  details.expires.micros = session.at("expires_at").get<std::int64_t>() * 1'000'000;
  details.open = true;
  details.request.clear();
  wake(entry, now);
  before ? journal_.update(*before, entry, now) : journal_.add(entry, now);
  say("payment " + entry.key + ": recovered the checkout " + id + " from Stripe", "warn");
}

}  // namespace gavel::payment::stripe
