#include "tools/mail/content.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "client/house/office/language.hpp"
#include "client/print/zones.hpp"
#include "client/remote/house/remote_sale.hpp"
#include "common/base/escape.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "common/house/sale/proof.hpp"
#include "common/requests/directory.hpp"
#include "common/requests/people.hpp"
#include "common/text/generated_names.hpp"
#include "common/text/house/person_details.hpp"
#include "common/wire/people/invitations.hpp"
#include "common/wire/people/links.hpp"
#include "common/wire/people/notices.hpp"
#include "tools/mail/documents.hpp"

namespace gavel::mail {
namespace {

using cli::ClusterResult;

bool has_us_formats(const std::string& language, Currency currency) {
  return language.starts_with("en") && currency.code() == "USD";
}

Fields lot_id_fields(const Gathering& from, const std::string& sale_id, const std::string& number) {
  const std::string sale_url = from.site + "/sales/" + percent_encoded(sale_id);
  return {{"sale", sale_id},
          {"sale_title", sale_id},
          {"sale_url", sale_url},
          {"number", number},
          {"lot_url", sale_url + "/lots/" + percent_encoded(number)}};
}

/// The lot's first picture on the site. Empty if it has none.
std::string picture_url_of(const Gathering& from, const std::string& sale_id, const sale::LotEntry& lot) {
  const std::string api = from.site + "/api/sales/" + percent_encoded(sale_id);
  if (!lot.photos.empty()) return api + "/photos/" + in_hex(lot.photos.front().hash) + "/small";
  if (!lot.terms.picture_hash.empty()) return api + "/pictures/" + in_hex(lot.terms.picture_hash);
  return lot.terms.picture.starts_with("https://") ? lot.terms.picture : "";
}

/// Adds the sale to `shared`, unless it is deleted, or is archived and the message does not need it.
ClusterResult<void> share_sale(cli::Cluster& cluster, const std::string& id, Kind kind, SharedContent& shared) {
  if (const auto known = shared.sales.find(id); known != shared.sales.end() && !known->second.archived) return {};
  shared.sales.erase(id);
  auto remote = cli::RemoteSale::open(cluster, id);
  if (!remote && remote.error().kind == cli::ErrorKind::not_found) return {};
  if (!remote) return cli::fail(remote.error());
  const bool archived = remote->listed().archived.has_value();
  // While a win waited, staff may have corrected the result and then archived the sale.
  if (archived && kind != Kind::won) return {};
  const auto view = remote->view();
  if (!view) return cli::fail(view.error());
  shared.sales[id] = {remote->listed().group, view->terms.title,
                      view->terms.zone.empty() ? cluster.house_rules_near().value_or({}).zone : view->terms.zone};
  shared.sales[id].archived = archived;
  return {};
}

RequestedContent::Sale request_sale(cli::Cluster& cluster, const std::string& id, const sale::AskMailLots& ask,
                                    const SharedContent& shared) {
  RequestedContent::Sale requested{id, ask};
  const auto known = shared.sales.find(id);
  if (known == shared.sales.end()) return requested;
  requested.lots.emplace(cluster, known->second.group, ask);
  const auto lacks_picture = [&](const std::string& number) { return !known->second.picture_urls.contains(number); };
  if (std::ranges::none_of(ask.lots, lacks_picture)) return requested;
  std::set<std::string> numbers(std::from_range, ask.lots);
  for (const LotId& next : shared.ahead.next_lots)
    if (next.sale == id && lacks_picture(next.lot)) numbers.insert(next.lot);
  requested.pictures.emplace(cluster, known->second.group, sale::AskListedLots{{std::from_range, numbers}});
  return requested;
}

/// Adds those of a bidder's lots in one sale that the message is still true of.
ClusterResult<void> add_sale(const Gathering& from, const RequestedContent::Sale& requested, Content& content) {
  const std::string& sale_id = requested.id;
  if (!requested.lots) {
    // The result of an archived sale is final, so the message goes out without titles and prices.
    if (from.job.kind == Kind::won || (from.job.kind == Kind::withdrawn && !is_about_reserve(from.job)))
      for (const std::string& number : requested.ask.lots)
        content.values.lots.push_back(lot_id_fields(from, sale_id, number));
    return {};
  }
  const auto mine = requested.lots->wait();
  if (!mine) return cli::fail(mine.error());
  SharedContent::Sale& shared = from.shared.sales.at(sale_id);
  if (requested.pictures)  // If they cannot be read, the message goes out without them.
    for (const sale::LotEntry& lot : requested.pictures->wait().value_or(sale::Lots{}).lots)
      shared.picture_urls[lot.view.number] = picture_url_of(from, sale_id, lot);
  for (const sale::MyLot& lot : mine->lots) {
    const bool is_true = is_about_reserve(from.job)
                             ? lot.view.state == sale::State::passed && lot.fate == sale::Fate::lost
                             : is_about_voided_bid(from.job) || is_still_true(from.job.kind, lot);
    if (!is_true) continue;
    Fields fields = lot_id_fields(from, sale_id, lot.view.number);
    const bool is_over = sale::has_ended(lot.view.state) && lot.fate != sale::Fate::offered;
    fields["sale_title"] = shared.title;
    fields["title"] = lot.title;
    fields["picture_url"] = shared.picture_urls[lot.view.number];
    fields["closed"] = is_over ? "yes" : "";
    fields["price"] = lot.view.price.minor == 0 ? "" : money_text(lot.view.price, from.language);
    fields["minimum_bid"] =
        lot.view.enough == 0 ? "" : money_text({lot.view.enough, lot.view.price.currency}, from.language);
    fields["end"] = is_over || lot.view.end == WallTime{}
                        ? ""
                        : time_text(lot.view.end, shared.zone, from.language, lot.view.price.currency);
    content.values.lots.push_back(std::move(fields));
  }
  return {};
}

ClusterResult<void> add_lots(const Gathering& from, Content& content) {
  for (const RequestedContent::Sale& requested : from.requested.sales)
    if (auto added = add_sale(from, requested, content); !added) return added;
  const std::size_t count = content.values.lots.size();
  content.obsolete = count == 0;
  content.values.fields["count"] = std::to_string(count);
  content.values.fields["several"] = count > 1 ? "yes" : "";
  return {};
}

/// The sale that a notice is about.
struct NoticedSale {
  cli::RemoteSale& remote;
  const sale::SaleView& view;
  std::string zone;
  std::string language;

  std::string text_of(WallTime time) const { return time_text(time, zone, language, view.terms.limit.currency); }
};

ClusterResult<void> add_schedule(const Gathering& from, const NoticedSale& about, Content& content) {
  const auto if_ahead = [&](WallTime time) { return time > from.job.queued ? about.text_of(time) : ""; };
  content.values.fields["start"] = if_ahead(about.view.start);
  content.values.fields["end"] = if_ahead(about.view.first_end);
  return {};
}

ClusterResult<void> add_reopened_lots(const Gathering& from, const NoticedSale& about, Content& content) {
  const auto reopened = about.remote.call(sale::AskReopened{from.recipient.person, from.recipient.account});
  if (!reopened) return cli::fail(reopened.error());
  content.obsolete = reopened->first_end == WallTime{} && reopened->lots.empty();
  for (const sale::MyLot& lot : reopened->lots) {
    Fields& listed = content.values.lots.emplace_back(lot_id_fields(from, about.remote.id(), lot.view.number));
    listed["sale_title"] = about.view.terms.title;
    listed["title"] = lot.title;
    listed["end"] = sale::has_ended(lot.view.state) ? "" : about.text_of(lot.view.end);
  }
  Fields& fields = content.values.fields;
  fields["first_end"] = reopened->first_end == WallTime{} ? "" : about.text_of(reopened->first_end);
  fields["count"] = reopened->lots.empty() ? "" : std::to_string(reopened->lots.size());
  return {};
}

ClusterResult<void> add_backup_time(const Gathering& from, const NoticedSale& about, Content& content) {
  // The guests of a draft do not know of the sale yet.
  const auto listed = from.cluster.call(directory::AskSales{about.remote.id()});
  if (!listed) return cli::fail(listed.error());
  content.obsolete = std::ranges::count(listed->drafts, about.remote.id()) > 0;
  for (const sale::Note& note : about.view.notes)
    if (note.what == kBackupNote) content.values.fields["backup_time"] = about.text_of(note.time);
  return {};
}

ClusterResult<sale::Paddle> paddle_of_recipient(const Gathering& from, const cli::RemoteSale& remote) {
  if (remote.listed().archived) return sale::Paddle{0};
  const auto ask = [&](const std::string& bidder) {
    return Pending(from.cluster, remote.listed().group, sale::AskMailLots{bidder}).wait();
  };
  auto mine = ask(people::name_for(from.recipient.person));
  if (mine && mine->paddle == 0 && !from.recipient.account.empty()) mine = ask(from.recipient.account);
  if (!mine) return cli::fail(mine.error());
  return mine->paddle;
}

/// Only a verified address gets login links. A browser sends no fragment to a server, so no access log has the address.
ClusterResult<void> add_guest_login(const Gathering& from, Content& content) {
  const people::AskListedPeople ask{{people::PersonRef{.id = from.recipient.person}}};
  const auto found = Pending(from.cluster, from.queue, ask).wait();
  if (!found) return cli::fail(found.error());
  const people::Person& guest = found->people.at(0);
  const bool is_verified =
      guest.email_verified && people::email_key(guest.details.email) == people::email_key(from.recipient.email);
  Fields& fields = content.values.fields;
  fields["unverified"] = is_verified ? "" : "yes";
  if (!is_verified) fields["login_links"].clear();
  if (!fields["login_links"].empty())
    fields["login_url"] = fields["sale_url"] + "#email=" + percent_encoded(from.recipient.email);
  return {};
}

ClusterResult<void> add_returning_guest(const Gathering& from, const NoticedSale& about, Content& content) {
  const auto paddle = paddle_of_recipient(from, about.remote);
  if (!paddle) return cli::fail(paddle.error());
  content.values.fields["paddle"] = *paddle == 0 ? "" : std::to_string(*paddle);
  return add_guest_login(from, content);
}

ClusterResult<void> add_sale_notice(const Gathering& from, Content& content) {
  const std::string& document = from.job.document;
  const std::string id = document.substr(document.find('/') + 1);
  auto remote = cli::RemoteSale::open(from.cluster, id);
  content.obsolete = remote ? remote->listed().archived.has_value() : remote.error().kind == cli::ErrorKind::not_found;
  if (content.obsolete) return {};
  if (!remote) return cli::fail(remote.error());
  const auto view = remote->view();
  if (!view) return cli::fail(view.error());
  const NoticedSale about{
      .remote = *remote,
      .view = *view,
      .zone = view->terms.zone.empty() ? from.cluster.house_rules_near().value_or({}).zone : view->terms.zone,
      .language = from.language};
  content.values.fields["sale_title"] = view->terms.title;
  content.values.fields["sale_url"] = from.site + "/sales/" + percent_encoded(id);
  if (document.starts_with(kReopened)) return add_reopened_lots(from, about, content);
  if (document.starts_with(kRestored)) return add_backup_time(from, about, content);
  if (document.starts_with(kReturningGuest)) return add_returning_guest(from, about, content);
  return add_schedule(from, about, content);
}

ClusterResult<void> add_account_link(const Gathering& from, Content& content) {
  const bool verifies = from.job.kind == Kind::verify;
  const std::string token = new_token();
  const people::IssueLink issue{verifies ? people::LinkPurpose::verify : people::LinkPurpose::reset,
                                from.recipient.person,
                                {from.recipient.email},
                                {token}};
  const auto outcome = from.cluster.connection().command(from.queue, wire::encode_as<people::LinkCommand>(issue));
  if (const auto error = cli::error_in(outcome)) return cli::fail(*error);
  const wire::Decoded<people::LinkReply> reply(outcome.body);
  const auto* issued = reply.get_if<people::LinkOutcome>();
  if (!issued) return cli::fail(cli::ErrorKind::internal, cli::unexpected_response(outcome.gateway_name));
  content.obsolete = issued->verdict != people::LinkVerdict::ok;
  // A generated name cannot carry a message to a stranger.
  if (is_generated_name(from.recipient.account)) content.values.fields["account"] = from.recipient.account;
  const Duration lifetime = verifies ? people::kVerifyLinkLifetime : people::kResetLinkLifetime;
  content.values.fields["link_url"] = from.site + (verifies ? "/account/verify" : "/account/reset") + "?token=" + token;
  content.values.fields["link_hours"] = std::to_string(lifetime / std::chrono::hours(1));
  content.values.fields["link_minutes"] = std::to_string(lifetime / std::chrono::minutes(1));
  return {};
}

ClusterResult<void> add_invitation(const Gathering& from, Content& content) {
  const std::string id = from.job.document.substr(kInvitationTo.size());
  // An archived sale counts too, because a guest who signs up gets this message instead of a verification link.
  auto remote = cli::RemoteSale::open(from.cluster, id);
  content.obsolete = !remote && remote.error().kind == cli::ErrorKind::not_found;
  if (content.obsolete) return {};
  if (!remote) return cli::fail(remote.error());
  const auto view = remote->view();
  if (!view) return cli::fail(view.error());
  const auto paddle = paddle_of_recipient(from, *remote);
  if (!paddle) return cli::fail(paddle.error());
  const std::string token = new_token();
  const auto issued =
      Pending(from.cluster, from.queue, people::IssueInvitation{from.recipient.person, {from.recipient.email}, {token}})
          .wait();
  content.obsolete = !issued && issued.error().kind == cli::ErrorKind::rejected;
  if (content.obsolete) return {};
  if (!issued) return cli::fail(issued.error());
  const auto open = Pending(from.cluster, from.queue, people::AskInvitees{id, {from.recipient.person}}).wait();
  if (!open) return cli::fail(open.error());
  const WallTime until = open->people.at(0).until;
  content.obsolete = until == WallTime{};
  const std::string zone =
      view->terms.zone.empty() ? from.cluster.house_rules_near().value_or({}).zone : view->terms.zone;
  Fields& fields = content.values.fields;
  fields["sale_title"] = view->terms.title;
  fields["paddle"] = *paddle == 0 ? "" : std::to_string(*paddle);
  if (view->closed != WallTime{}) fields["sale_ended"] = "yes";
  fields["link_url"] = from.site + "/account/invitation?token=" + token;
  const Duration left = std::clamp<Duration>(until - from.job.queued, {}, people::kInvitationLifetime);
  fields["link_days"] = std::to_string(left / std::chrono::hours(24));
  fields["link_end"] = time_text(until, zone, from.language, view->terms.limit.currency);
  return {};
}

ClusterResult<void> add_unsubscribe_link(const Gathering& from, Content& content) {
  if (from.requested.unsubscribe_link)
    if (const auto added = from.requested.unsubscribe_link->wait(); !added) return cli::fail(added.error());
  content.values.fields["unsubscribe_url"] = from.site + "/unsubscribe?token=" + from.requested.unsubscribe_token;
  if (!from.recipient.account.empty())
    content.values.fields["settings_url"] = from.site + "/account/settings#notifications";
  return {};
}

}  // namespace

Fields house_fields(const directory::HouseProfile& house, const std::string& site) {
  return {{"house", house.name.empty() ? "Gavel" : house.name},
          {"house_address", house.address},
          {"house_email", house.email},
          {"house_phone", house.phone},
          {"house_colour", house.colour.empty() ? "#1f3a5f" : house.colour},
          {"logo_url", house.logo ? site + "/api/profile/logo/" + in_hex(house.logo->hash) + "/small" : ""},
          {"site_url", site}};
}

bool is_still_true(Kind kind, const sale::MyLot& lot) {
  switch (kind) {
    case Kind::outbid:
      return lot.view.state != sale::State::withdrawn &&
             (lot.fate == sale::Fate::outbid || lot.fate == sale::Fate::lost);
    case Kind::closing:
      return !sale::has_ended(lot.view.state);
    case Kind::won:
      return lot.fate == sale::Fate::won;
    case Kind::withdrawn:
      return lot.view.state == sale::State::withdrawn;
    case Kind::offered:
      return lot.fate == sale::Fate::offered;
    default:
      return false;
  }
}

std::string day_text(WallTime time, const std::string& zone, const std::string& language, Currency currency) {
  if (has_us_formats(language, currency)) return office::Language("en-US").date(time, zone);
  const std::string full = cli::moment_at(time, zone);
  return language.starts_with("de") ? full.substr(8, 2) + "." + full.substr(5, 2) + "." + full.substr(0, 4)
                                    : full.substr(0, 10);
}

std::string time_text(WallTime time, const std::string& zone, const std::string& language, Currency currency) {
  const std::string full = cli::moment_at(time, zone);
  std::string clock_time = full.substr(10, 6);
  if (has_us_formats(language, currency)) {
    const int hour = std::stoi(clock_time);
    clock_time = ", " + std::to_string((hour + 11) % 12 + 1) + clock_time.substr(3) + (hour < 12 ? " AM" : " PM");
  }
  return day_text(time, zone, language, currency) + clock_time + full.substr(19);
}

std::string new_token() { return in_hex(bus::random_bytes(32)); }

std::string money_text(Money money, const std::string& language) {
  if (has_us_formats(language, money.currency)) return office::Language("en-US").money(money);
  const bool german = language.starts_with("de");
  std::string text = format_amount(money);
  std::size_t point = std::min(text.find('.'), text.size());
  if (german && point < text.size()) text[point] = ',';
  for (const std::size_t first = text.starts_with('-') ? 1 : 0; point > first + 3;)
    text.insert(point -= 3, 1, german ? '.' : ',');
  return text + " " + std::string(money.currency.code());
}

ClusterResult<RequestedContent> request_content(cli::Cluster& cluster, GroupId queue, const Job& job,
                                                const std::string& token, SharedContent& shared) {
  RequestedContent requested{.unsubscribe_token = token};
  if (!is_optional(job.kind)) return requested;
  std::map<std::pair<std::string, std::string>, sale::AskMailLots> asks;
  for (const LotId& lot : job.lots) {
    sale::AskMailLots& ask = asks[{lot.sale, lot.bidder}];
    ask.bidder = lot.bidder;
    ask.lots.push_back(lot.lot);
  }
  for (const auto& [key, ask] : asks) {
    if (const auto read = share_sale(cluster, key.first, job.kind, shared); !read) return cli::fail(read.error());
    requested.sales.push_back(request_sale(cluster, key.first, ask, shared));
  }
  if (!token.empty()) return requested;
  // If the message turns out to be obsolete, no one learns this token, and the link expires unused.
  requested.unsubscribe_token = new_token();
  requested.unsubscribe_link.emplace(cluster, queue,
                                     AddUnsubscribeLink{job.id, sale::hash_of(requested.unsubscribe_token)});
  return requested;
}

ClusterResult<void> gather(const Gathering& from, Content& content) {
  const Kind kind = from.job.kind;
  if (is_notice(from.job) && is_sale_notice(from.job.document)) return add_sale_notice(from, content);
  if (is_notice(from.job)) {
    content.values.fields["account_url"] = from.site + "/account/settings";
    content.values.fields["login_url"] = from.site + "/account#email=" + percent_encoded(from.recipient.email);
    return {};
  }
  if (is_invitation(from.job)) return add_invitation(from, content);
  if (kind == Kind::verify || kind == Kind::reset) return add_account_link(from, content);
  if (!is_optional(kind)) return add_document(from, content);
  if (kind != Kind::approved)
    if (auto added = add_lots(from, content); !added || content.obsolete) return added;
  return add_unsubscribe_link(from, content);
}

}  // namespace gavel::mail
