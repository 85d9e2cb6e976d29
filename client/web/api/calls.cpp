#include "client/web/api/calls.hpp"

#include <algorithm>

#include "client/print/output.hpp"
#include "client/print/zones.hpp"
#include "client/remote/call.hpp"
#include "client/web/api/json_body.hpp"
#include "client/web/api/log_in.hpp"
#include "client/web/door.hpp"
#include "client/web/reader.hpp"
#include "client/web/sign_up_queue.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/people/links.hpp"
#include "common/wire/people/mail.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/services/likes.hpp"
#include "common/wire/services/refusals.hpp"
#include "common/wire/services/replies.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::web {
namespace {

using requests::Manner;

/// What the visitor says, in the body or the query.
Result<Json> fields_given(const Route& route, const Request& request) {
  const bool in_body = route.method == "POST";
  if (in_body && !request.query.empty())
    return fail("a POST request cannot have query parameters; send the fields in the JSON body");
  auto json = in_body ? body_of(request) : Result<Json>(Json(request.query));
  if (!json) return json;
  const Shape& given = *route.request.shape;
  for (auto one = json->begin(); one != json->end(); ++one) {
    const auto part = std::ranges::find(given.parts, one.key(), &Shape::field);
    if (part == given.parts.end() || !route.accepts(part->field)) {
      std::vector<std::string> fields;
      for (const Shape& known : given.parts)
        if (route.accepts(known.field)) fields.emplace_back(known.field);
      return fail("unknown field '" + one.key().substr(0, 40) + "'; " +
                  (fields.empty() ? "this endpoint has no fields" : "valid fields: " + cli::joined(fields)));
    }
    if (!in_body) *one = from_parameter(*part, one->get<std::string>());
  }
  return json;
}

std::string path_value(const Fields& named, std::string_view name) {
  const auto found = named.find(name);
  return found == named.end() ? std::string() : found->second;
}

/// The value that this server puts into a field that the visitor has left out. It is null for most fields.
Json own_value(const Route& route, std::string_view field, const Fields& named, const LogIn& log_in) {
  // Staff may name another bidder, so the login is only the default, and only in a request that bidders send too.
  if (field == "bidder" && route.row->permission.role <= requests::Role::seller) return log_in.account;
  if (field == "account" && !route.accepts(field)) return log_in.account;
  if (field == "by" && !route.accepts(field)) return {{"account", log_in.account}, {"session", in_hex(log_in.id)}};
  if (field == "session" && !route.accepts(field)) return in_hex(log_in.id);
  if (field == "thing" && !route.accepts(field)) return path_value(named, "sale") + "/" + path_value(named, "lot");
  return {};
}

/// A state machine cannot check a time zone, because the zone database differs between machines.
Result<void> check_given_zone(const Json& fields) {
  const auto terms = fields.find("terms");
  const Json& holder = terms == fields.end() ? fields : *terms;
  const auto zone = holder.find("zone");
  if (zone == holder.end() || !zone->is_string()) return {};
  const auto& name = zone->get_ref<const std::string&>();
  return name.empty() ? Result<void>() : cli::check_zone(name);
}

Result<Bytes> message_for(const Route& route, const Fields& named, const Request& request, const LogIn& log_in) {
  auto json = fields_given(route, request);
  if (!json) return tl::unexpected(json.error());
  if (auto known = check_given_zone(*json); !known) return tl::unexpected(known.error());
  // The login is no default for a bid that staff enter for someone else.
  if (const auto via = json->find("via");
      via != json->end() && !via->is_null() && *via != "online" && json->value("bidder", Json()).is_null())
    return fail("a bid that is not online needs the field bidder; give the bidder's name, or \"\" for a floor bid");
  // An object copies all its values when it grows.
  json->get_ref<Json::object_t&>().reserve(route.request.shape->parts.size());
  for (const Shape& part : route.request.shape->parts) {
    if (route.is_in_path(part.field)) {
      (*json)[std::string(part.field)] = from_parameter(part, path_value(named, part.field));
    } else if (Json own = own_value(route, part.field, named, log_in); !own.is_null()) {
      if (Json& given = (*json)[std::string(part.field)]; given.is_null()) given = std::move(own);
    }
  }
  Bytes message;
  message.reserve(request.body.size());
  wire::Writer writer(message);
  writer.array(2);
  writer.number(route.row->kind);
  if (auto written = write_as(*route.request.shape, *json, writer); !written) return tl::unexpected(written.error());
  return message;
}

unsigned status_of(std::string_view verdict) {
  static constexpr std::pair<std::string_view, unsigned> kStatus[]{{"accepted", 200},
                                                                   {"outbid", 200},
                                                                   {"done", 200},
                                                                   {"counted", 200},
                                                                   {"malformed", 400},
                                                                   {"bad_field", 400},
                                                                   {"no_session", 401},
                                                                   {"wrong_password", 401},
                                                                   {"forbidden", 403},
                                                                   {"not_yours", 403},
                                                                   {"not_moderator", 403},
                                                                   {"wait", 429},
                                                                   {"too_fast", 429},
                                                                   {"ok", 200},
                                                                   {"code_needed", 401},
                                                                   {"wrong_code", 401},
                                                                   {"link_invalid", 404},
                                                                   {"password_too_short", 422},
                                                                   {"password_too_common", 422}};
  for (const auto& [known, status] : kStatus)
    if (known == verdict) return status;
  return verdict.starts_with("unknown_") ? 404 : 409;
}

/// In this API, the verdict `unknown` means that the outcome is unknown, so the mail queue's verdicts are renamed.
Response refusal_of_mail(wire::Value body, const std::string& code) {
  const Json done = read_as(shape_of(mail::MailDone{}), body);
  const auto message = done["message"].get<std::string>();
  if (done["verdict"] == "unknown") return refusal(404, "not_found", message, code);
  return done["verdict"] == "full" ? refusal(429, "busy", message, code) : refusal(400, "malformed", message, code);
}

/// Also names the invalid field, so that a form can mark it.
Response refusal_of_people(wire::Value body, const std::string& code) {
  const Json refused = read_as(shape_of(people::Refused{}), body);
  Json json;
  json["verdict"] = refused["refusal"];
  json["message"] = refused["message"];
  json["code"] = code;
  json["field"] = refused["field"];
  return json_response(text_of(json), status_of(refused["refusal"].get<std::string>()));
}

/// A service's reply of another kind than the expected one.
Response refusal_in(bool of_query, std::uint64_t kind, wire::Value body, const std::string& code) {
  if (kind == mail::MailDone::kKind) return refusal_of_mail(body, code);
  if (kind == people::Refused::kKind) return refusal_of_people(body, code);
  if (kind == directory::Refused::kKind) return refusal(409, "refused", body[1].bin().value_or(""), code);
  if (kind == ledger::Refused::kKind || kind == ledger::OfficeRefused::kKind || kind == filing::FilingRefused::kKind) {
    const Json refused = read_as(shape_of(ledger::Refused{}), body);
    const bool not_found = refused["not_found"].get<bool>();
    return refusal(not_found ? 404 : 409, not_found ? "not_found" : "refused", refused["message"].get<std::string>(),
                   code);
  }
  // Such a refusal begins with its message, and has no verdict.
  if (body.elements().value_or(0) > 0 && body[0].bin()) {
    const auto message = body[0].bin().value_or("");
    return of_query ? refusal(404, "not_found", message, code) : refusal(409, "refused", message, code);
  }
  const Json said = read_as(kind == sale::Done::kKind ? shape_of(sale::Done{}) : shape_of(customers::Refused{}), body);
  const auto verdict = said.front().get<std::string>();
  return refusal(status_of(verdict), verdict, said["message"].get<std::string>(), code);
}

/// Whether the encoded record has no verdict, or one that means success.
bool reports_success(const Shape& shape, wire::Cursor record) {
  const auto field = std::ranges::find(shape.parts, std::string_view("verdict"), &Shape::field);
  if (field == shape.parts.end()) return true;
  std::size_t count = 0;
  if (field->form != Form::word || !record.array(count)) return false;
  for (auto before = shape.parts.begin(); before != field; ++before)
    if (!record.skip()) return false;
  std::int64_t verdict = 0;
  return record.signed_number(verdict) && status_of(field->word(verdict)) == 200;
}

/// The JSON of a successful reply to which this server adds nothing.
std::optional<std::string> plain_success(const Route& route, BytesView reply) {
  wire::Cursor cursor(reply);
  std::size_t count = 0;
  std::uint64_t kind = 0;
  if (!cursor.array(count) || !cursor.number(kind) || kind != route.row->reply_kind) return {};
  if (kind == mail::MailDone::kKind || route.logs_in() || route.row->kind == customers::LogOut::kKind) return {};
  if (!reports_success(*route.reply.shape, cursor)) return {};
  std::string json;
  json.reserve(4 * reply.size());
  if (!append_json(json, *route.reply.shape, reply.substr(reply.size() - cursor.left()))) return {};
  return json;
}

Response response_to(const Route& route, const Request& request, LogIn log_in, const client::Outcome& outcome) {
  if (auto json = plain_success(route, outcome.body)) return {200, {kJson, share(*std::move(json))}};
  const auto document = wire::Document::parse(outcome.body);
  const auto kind = wire::claimed_kind(outcome.body);
  if (!document || !kind) return refusal_for(outcome);
  const bool only_lists_doubts = kind == route.row->reply_kind && wire::refusal_code_in(outcome.body).empty();
  if (const wire::Doubts doubts = wire::doubts_in(outcome.body); !doubts.empty() && !only_lists_doubts)
    return refusal_with_doubts(wire::check_answered(doubts, {}).error().message, wire::refusal_code_in(outcome.body),
                               doubts);
  const bool is_mail_refusal = kind == mail::MailDone::kKind && !wire::refusal_code_in(outcome.body).empty();
  if (kind != route.row->reply_kind || is_mail_refusal)
    return refusal_in(route.method == "GET", *kind, document->root()[1], wire::refusal_code_in(outcome.body));
  Json reply = read_as(*route.reply.shape, document->root()[1]);
  std::string verdict = reply.value("verdict", "done");
  const unsigned status = status_of(verdict);
  if (status != 200) {
    const std::string code = wire::refusal_code_in(outcome.body);
    reply["code"] = code.empty() ? verdict : code;
  }
  std::ranges::replace(verdict, '_', ' ');
  if (status != 200 && reply["message"] == "") reply["message"] = verdict;
  Fields headers;
  if (route.logs_in()) {
    log_in.account = reply["account"].get<std::string>();
    // No script of the site's own pages is to see it.
    if (request.header("gavel-token").empty())
      headers["Set-Cookie"] = cookie_with(request, log_in.token(), reply["remembered_use"] != 0);
    else
      reply["token"] = log_in.token();
  }
  if (route.row->kind == customers::LogOut::kKind) headers["Set-Cookie"] = cookie_with(request, {});
  return {status, {kJson, share(text_of(reply))}, std::move(headers)};
}

void in_group(Link& link, requests::Group group, const Fields& named, const Visit& visit,
              const std::function<void(const Reader&)>& go_on) {
  const std::string_view standing = requests::standing_name(group);
  if (group != requests::Group::directory && standing.empty() && named.contains("sale")) {
    const std::string& id = named.at("sale");
    if (const auto known = link.recent_sale(id)) return go_on({&link, *known, id});
    return find_sale(link, visit, id, or_refuse(visit, go_on));
  }
  if (standing.empty()) return go_on({&link, kDirectoryGroup});
  // A visitor without a login has no data in the people group, and so no reason to create it.
  const bool opens = visit->request.method == "POST" && (group != requests::Group::people || LogIn::of(visit->request));
  link.find_standing(group, opens, or_refuse(visit, [&link, go_on](GroupId found) { go_on({&link, found}); }));
}

void open_for(Link& link, const wire::Visitor& visitor, GroupId group, Link::Done done) {
  link.connection().begin_for({visitor, {0, group, wire::CallKind::open, {}, {}, {}}}, Link::kTimeout, std::move(done));
}

/// A sign-up that times out may still create its account, and a guest cannot safely repeat it. It therefore gets more
/// time on a slow node.
Duration timeout_for(const wire::Call& call) {
  constexpr Duration kSignUpTimeout = 14s;
  return wire::claims_to_be<std::variant<desk::SignUp, desk::Enrol>>(call.body) ? kSignUpTimeout : Link::kTimeout;
}

/// Sends a bid that has no request number, in a spare session if the login has one.
void send_unnumbered_bid(Link& link, wire::VisitorCall bid, Link::Done done) {
  Bytes key = SpareSessions::key_of(bid);
  const bool reuses = link.spare_sessions().take(bus::steady_now(), key, bid.call);
  auto finish = [&link, bid, reuses, key = std::move(key),
                 done = std::move(done)](const client::Outcome& outcome) mutable {
    using enum client::OutcomeKind;
    if (outcome.kind == ok) link.spare_sessions().put(bus::steady_now(), key, outcome.session, outcome.number);
    // The session may have been evicted, or lost in a restore. Both outcomes guarantee that the bid was not placed.
    if (!reuses || (outcome.kind != refused && outcome.kind != malformed)) return done(outcome);
    bid.call.session = {};
    call_for(link, std::move(bid), done);
  };
  if (!reuses) return call_for(link, std::move(bid), finish);
  link.connection().begin_for(std::move(bid), Link::kTimeout, std::move(finish));
}

/// False: the header is there, and names none.
bool take_request_name(const Request& request, wire::Call& call) {
  const auto parts = split(request.header("gavel-request"), '/');
  if (parts.size() != 2) return parts.empty();
  call.session = {number_in(parts[0]).value_or(0)};
  call.number = {number_in(parts[1]).value_or(0)};
  return call.session && call.number;
}

/// The likes group accepts any name, so this checks that the lot exists.
void like_lot(Link& link, const Route& route, const Fields& named, const Visit& visit) {
  // Likes are public, so even staff cannot like a lot of a draft.
  link.find_sale(named.at("sale"), or_refuse(visit, [&link, &route, named, visit](GroupId group) {
                   Reader{&link, group}.story(
                       named.at("lot"), or_refuse(visit, [&link, &route, named, visit](const StoryAt& story) {
                         carry_out(link, route, {{"sale", named.at("sale")}, {"lot", story.number}}, visit);
                       }));
                 }));
}

/// The watchlist accepts any name, too.
void watch_lot(Link& link, const Route& route, const Fields& named, const Visit& visit) {
  const auto body = fields_given(route, visit->request);
  const auto has_text = [&](const char* field) { return body->contains(field) && body->at(field).is_string(); };
  if (!LogIn::of(visit->request) || !body) return carry_out(link, route, named, visit);
  if (!has_text("sale") || !has_text("lot"))
    return visit->answer(refusal(400, "malformed", "invalid body: expected the strings sale and lot"));
  in_group(link, requests::Group::sale, {{"sale", body->at("sale").get<std::string>()}}, visit,
           [&link, &route, visit, lot = body->at("lot").get<std::string>()](const Reader& reader) {
             reader.story(lot, or_refuse(visit, [&link, &route, visit, id = reader.sale](const StoryAt& story) {
                            visit->request.body = text_of({{"sale", id}, {"lot", story.number}});
                            carry_out(link, route, {}, visit);
                          }));
           });
}

void open_session(Link& link, requests::Group group, const Fields& named, const Visit& visit) {
  const auto log_in = LogIn::of(visit->request);
  if (!log_in) return visit->answer(without_log_in());
  in_group(link, group, named, visit, [&link, visit, log_in](const Reader& reader) {
    open_for(link, log_in->visitor(visit->request), reader.group, [visit](const client::Outcome& opened) {
      visit->answer(opened.session ? json_response(text_of({{"session", std::to_string(opened.session.value)}}))
                                   : refusal_for(opened));
    });
  });
}

/// The group in which each session path opens its sessions.
const std::map<std::string, requests::Group>& session_groups() {
  static const auto kGroups = [] {
    std::map<std::string, requests::Group> groups;
    for (const requests::Row& row : requests::all_rows())
      if (row.route.manner == Manner::command) groups.emplace(session_path_of(row.route.path), row.group);
    return groups;
  }();
  return kGroups;
}

void serve_session(const Call& call) {
  open_session(call.link(), session_groups().at(std::string(call.route.path)), call.named, call.visit);
}

/// A setup token can be guessed, so a sign-up that has one is limited like a login.
bool is_plain_sign_up(const requests::Row& row, const Request& request) {
  if (row.kind != desk::SignUp::kKind && row.kind != desk::Enrol::kKind) return false;
  const auto body = body_of(request);
  return body && !body->contains("setup_token");
}

}  // namespace

void call_for(Link& link, wire::VisitorCall visit, const Link::Done& done) {
  if (visit.call.kind != wire::CallKind::command || visit.call.session) {
    const Duration timeout = timeout_for(visit.call);
    link.connection().begin_for(std::move(visit), timeout, done);
    return;
  }
  open_for(link, visit.who, visit.call.group, [&link, visit, done](const client::Outcome& opened) mutable {
    if (!opened.session) return done(opened);
    visit.call.session = opened.session;
    visit.call.number = {1};
    call_for(link, std::move(visit), done);
  });
}

std::optional<Response> refusal_of_command(const client::Outcome& outcome) {
  const auto document = wire::Document::parse(outcome.body);
  const auto kind = wire::claimed_kind(outcome.body);
  if (!document || !kind) return refusal_for(outcome);
  const auto done = answer_in<sale::Done, sale::Reply>(outcome);
  if (kind == products::Done::kKind || kind == directory::Done::kKind ||
      (done && done->verdict == sale::Verdict::accepted))
    return {};
  return refusal_in(false, *kind, document->root()[1], wire::refusal_code_in(outcome.body));
}

Response refusal_with_doubts(std::string_view message, std::string_view code, const wire::Doubts& doubts) {
  Json body{{"verdict", "refused"}, {"message", message}, {"code", code}};
  for (const wire::Doubt& one : doubts) body["doubts"].push_back(Json::parse(json_of(one)));
  return json_response(text_of(body), 409);
}

Result<Json> body_of(const Request& request) {
  constexpr std::size_t kMaxArraysAndKeys = 1024;
  return parse_json_body(request.body, kMaxArraysAndKeys);
}

void carry_out(Link& link, const Route& route, const Fields& named, const Visit& visit) {
  const Request& request = visit->request;
  auto log_in = route.row->route.manner == Manner::password ? LogIn::draw()
                : route.row->route.manner == Manner::look   ? LogIn()
                                                            : LogIn::of(request);
  if (!log_in) return visit->answer(without_log_in());
  if (!link.has_level(route.row->since)) return visit->answer(needs_upgrade("this request"));
  auto message = message_for(route, named, request, *log_in);
  if (!message) return visit->answer(refusal(400, "malformed", message.error().message));
  // Visitors must be able to sign up during an upgrade, and the page saves the address with its next request.
  if (route.row->kind == desk::SignUp::kKind && !link.has_level(level_of(Feature::sign_up_logins))) {
    const wire::Decoded<desk::Request> decoded(*message);
    if (auto* up = decoded.get_if<desk::SignUp>()) {
      up->email = up->code.bytes = {};
      *message = wire::encode_as<desk::Request>(*up);
    }
  }
  wire::Call made{0,  {}, route.method == "GET" ? wire::CallKind::query : wire::CallKind::command,
                  {}, {}, *std::move(message)};
  if (route.row->route.manner == Manner::command && !take_request_name(request, made))
    return visit->answer(
        refusal(400, "malformed", "invalid Gavel-Request header: expected SESSION/NUMBER, both 1 or greater"));
  const bool needs_doubts = cli::gives_money_back(made.body);
  auto send = [&link, &route, visit, log_in = *std::move(log_in),
               made = std::move(made)](const Reader& reader) mutable {
    Link::Done done = [&route, visit, begun = route.logs_in() ? log_in : LogIn()](const client::Outcome& outcome) {
      visit->answer(response_to(route, visit->request, begun, outcome));
    };
    if (route.row->route.manner == Manner::look) return reader.look(made.body, Reader::kFresh, std::move(done));
    made.group = reader.group;
    if (route.row->kind == sale::Bid::kKind && !made.session)
      return send_unnumbered_bid(link, {log_in.visitor(visit->request), std::move(made)}, std::move(done));
    call_for(link, {log_in.visitor(visit->request), std::move(made)}, done);
  };
  if (!needs_doubts) return in_group(link, route.row->group, named, visit, std::move(send));
  // The gateway's program can be newer than the cluster's level.
  link.connection().begin_status(Link::kTimeout, [&link, &route, named, visit, send](const client::Outcome& outcome) {
    const auto report = wire::decode<wire::StatusReport>(outcome.body);
    if (!report) return visit->answer(refusal_for(outcome));
    if (std::ranges::none_of(report->groups, [](const auto& group) { return has(group.level, Feature::doubts); }))
      return visit->answer(needs_upgrade("this request"));
    in_group(link, route.row->group, named, visit, send);
  });
}

void forward_request(const Call& call) {
  Link& link = call.link();
  const Route& route = call.route;
  const Visit& visit = call.visit;
  if (is_plain_sign_up(*route.row, visit->request)) {
    if (auto refused = call.services.door.charge_sign_up(bus::steady_now(), visit->request))
      return visit->answer(*std::move(refused));
    auto& queue = call.services.state<SignUpQueue>(call.services.loop);
    return queue.add(visit, [&link, &route](const Visit& turn) { carry_out(link, route, {}, turn); });
  }
  if (route.row->kind == people::RequestReset::kKind || route.row->kind == desk::SignInByResetLink::kKind) {
    if (auto refused = call.services.door.charge_link(bus::steady_now(), visit->request))
      return visit->answer(*std::move(refused));
  } else if (route.row->route.manner == Manner::password || route.request.shape->has_field("password")) {
    if (auto refused = call.services.door.charge_password(bus::steady_now(), visit->request))
      return visit->answer(*std::move(refused));
  }
  if (route.row->kind == likes::Like::kKind) return like_lot(link, route, call.named, visit);
  if (route.row->kind == customers::WatchLot::kKind) return watch_lot(link, route, call.named, visit);
  carry_out(link, route, call.named, visit);
}

std::string session_path_of(std::string_view command_path) {
  if (command_path.starts_with("/api/sales/")) return "/api/sales/{sale}/sessions";
  return std::string("/api/").append(split(command_path, '/').at(1)).append("/sessions");
}

void add_session_routes(Routes& routes) {
  for (const auto& [path, group] : session_groups())
    routes.push_back({.method = "POST",
                      .path = path,
                      .access = Access::login,
                      .summary = "Open a session to use in the Gavel-Request header",
                      .handle = serve_session,
                      .reply = json_body("Session"),
                      .weight = kWeightOfBoard});
}

void require_staff(Link& link, const Visit& visit, Access access, const Task& go_on) {
  const auto check = [visit, access, go_on](const customers::SessionNow& me) {
    if (me.profile.role == shop::AccountRole::house || (me.profile.clerk && access == Access::clerk)) return go_on();
    visit->answer(refusal(403, "forbidden",
                          access == Access::clerk
                              ? "only staff can make this request; log in with an admin or clerk account"
                              : "only admins can make this request; log in with an admin account",
                          "staff_required"_code));
  };
  find_session(link, visit->request, or_refuse(visit, check));
}

}  // namespace gavel::web
