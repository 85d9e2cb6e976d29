#include "client/web/api/calls.hpp"

#include <algorithm>

#include "client/print/output.hpp"
#include "client/web/api/log_in.hpp"
#include "client/web/reader.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/people/mail.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::web {
namespace {

/// What the visitor says, in the body or the query.
Result<Json> fields_given(const Operation& operation, const Request& request) {
  const bool in_body = operation.method() == "POST";
  if (in_body && !request.query.empty())
    return fail("a POST request cannot have query parameters; send the fields in the JSON body");
  auto json = in_body ? body_of(request) : Result<Json>(Json(request.query));
  if (!json) return json;
  const Shape given = operation.given();
  for (auto one = json->begin(); one != json->end(); ++one) {
    const auto part = std::ranges::find(given.parts, one.key(), &Shape::field);
    if (part == given.parts.end()) {
      std::vector<std::string> fields;
      for (const Shape& known : given.parts) fields.emplace_back(known.field);
      return fail("unknown field '" + one.key().substr(0, 40) + "'; " +
                  (fields.empty() ? "this endpoint has no fields" : "valid fields: " + cli::joined(fields)));
    }
    if (!in_body) *one = from_parameter(*part, one->get<std::string>());
  }
  return json;
}

Result<Bytes> message_for(const Operation& operation, Fields named, const Request& request, const LogIn& log_in) {
  auto json = fields_given(operation, request);
  if (!json) return tl::unexpected(json.error());
  const Json own{{"by", {{"account", log_in.account}, {"session", in_hex(log_in.id)}}},
                 {"session", in_hex(log_in.id)},
                 {"account", log_in.account},
                 {"bidder", log_in.account},
                 {"thing", named["sale"] + "/" + named["lot"]}};
  for (const Shape& part : operation.request.parts) {
    const std::string field(part.field);
    if (operation.is_in_path(field)) (*json)[field] = from_parameter(part, named[field]);
    if (own.contains(field) && (*json)[field].is_null()) (*json)[field] = own[field];
  }
  Bytes message;
  wire::Writer writer(message);
  writer.array(2);
  writer.number(operation.kind);
  if (auto written = write_as(operation.request, *json, writer); !written) return tl::unexpected(written.error());
  return message;
}

unsigned status_of(const std::string& verdict) {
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
Response refusal_of_mail(wire::Value body) {
  const Json done = read_as(shape_of(mail::MailDone{}), body);
  const auto message = done["message"].get<std::string>();
  if (done["verdict"] == "unknown") return refusal(404, "not_found", message);
  return done["verdict"] == "full" ? refusal(429, "busy", message) : refusal(400, "malformed", message);
}

/// Also names the invalid field, so that a form can mark it.
Response refusal_of_people(wire::Value body) {
  const Json refused = read_as(shape_of(people::Refused{}), body);
  Json json;
  json["verdict"] = refused["refusal"];
  json["message"] = refused["message"];
  json["field"] = refused["field"];
  return json_response(text_of(json), status_of(refused["refusal"].get<std::string>()));
}

/// A service's reply of another kind than the expected one.
Response refusal_in(bool of_query, std::uint64_t kind, wire::Value body) {
  if (kind == mail::MailDone::kKind) return refusal_of_mail(body);
  if (kind == people::Refused::kKind) return refusal_of_people(body);
  if (kind == directory::Refused::kKind) return refusal(409, "refused", body[1].bin().value_or(""));
  if (kind == ledger::Refused::kKind || kind == ledger::OfficeRefused::kKind || kind == filing::FilingRefused::kKind) {
    const Json refused = read_as(shape_of(ledger::Refused{}), body);
    const bool not_found = refused["not_found"].get<bool>();
    return refusal(not_found ? 404 : 409, not_found ? "not_found" : "refused", refused["message"].get<std::string>());
  }
  const auto fields = body.elements().value_or(0);
  if (fields == 1) {
    const auto message = body[0].bin().value_or("");
    return of_query ? refusal(404, "not_found", message) : refusal(409, "refused", message);
  }
  const Json said = read_as(kind == sale::Done::kKind ? shape_of(sale::Done{}) : shape_of(customers::Refused{}), body);
  const auto verdict = said.front().get<std::string>();
  return refusal(status_of(verdict), verdict, said["message"].get<std::string>());
}

Response response_to(const Operation& operation, const Request& request, LogIn log_in, const client::Outcome& outcome) {
  const auto document = wire::Document::parse(outcome.body);
  const auto kind = wire::claimed_kind(outcome.body);
  if (!document || !kind) return refusal_for(outcome);
  if (kind != operation.reply_kind) return refusal_in(operation.method() == "GET", *kind, document->root()[1]);
  Json reply = read_as(operation.reply, document->root()[1]);
  std::string verdict = reply.value("verdict", "done");
  const unsigned status = status_of(verdict);
  std::ranges::replace(verdict, '_', ' ');
  if (status != 200 && reply["message"] == "") reply["message"] = verdict;
  Fields headers;
  if (operation.logs_in()) {
    log_in.account = reply["account"].get<std::string>();
    // No script of the site's own pages is to see it.
    if (request.header("gavel-token").empty())
      headers["Set-Cookie"] = cookie_with(request, log_in.token(), reply["remembered_use"] != 0);
    else
      reply["token"] = log_in.token();
  }
  if (operation.kind == customers::LogOut::kKind) headers["Set-Cookie"] = cookie_with(request, {});
  return {status, {kJson, share(text_of(reply))}, std::move(headers)};
}

void in_group(Link& link, const Scope& scope, const Fields& named, const Visit& visit,
              const std::function<void(const Reader&)>& go_on) {
  if (scope.standing.empty()) return find_sale(link, visit, named.at("sale"), or_refuse(visit, go_on));
  if (scope.path == kSettingsScope.path) return go_on({&link, kDirectoryGroup});
  // A visitor without a login has no data in the people group, and so no reason to create it.
  const bool opens = visit->request.method == "POST" && (scope.path != kPersonScope.path || LogIn::of(visit->request));
  link.find_standing(std::string(scope.standing), opens, or_refuse(visit, [&link, go_on](GroupId group) {
                       go_on({&link, group});
                     }));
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

/// False: the header is there, and names none.
bool take_request_name(const Request& request, wire::Call& call) {
  const auto parts = split(request.header("gavel-request"), '/');
  if (parts.size() != 2) return parts.empty();
  call.session = {number_in(parts[0]).value_or(0)};
  call.number = {number_in(parts[1]).value_or(0)};
  return call.session && call.number;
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
  return refusal_in(false, *kind, document->root()[1]);
}

Result<Json> body_of(const Request& request) {
  // Copies of JSON recurse, and an object finds its keys one by one.
  constexpr std::ptrdiff_t kMostMarks = 1024;
  if (std::ranges::count_if(request.body, [](char c) { return c == '[' || c == ':'; }) > kMostMarks)
    return fail("request body too complex: it may contain at most " + std::to_string(kMostMarks) + " arrays and keys");
  Json json = request.body.empty() ? Json::object() : Json::parse(std::string_view(request.body), nullptr, false);
  if (!json.is_object()) return fail("invalid body: expected a JSON object in UTF-8");
  return Result<Json>(tl::in_place, std::move(json));
}

void carry_out(Link& link, const Operation& operation, const Fields& named, const Visit& visit) {
  const Request& request = visit->request;
  const auto log_in = operation.manner == Manner::password ? LogIn::draw()
                      : operation.manner == Manner::look   ? LogIn()
                                                           : LogIn::of(request);
  if (!log_in) return visit->answer(without_log_in());
  if (const client::Client& cluster = link.connection().client();
      cluster.welcomed() && !operation.exists_at(cluster.level()))
    return visit->answer(needs_upgrade("this request"));
  auto message = message_for(operation, named, request, *log_in);
  if (!message) return visit->answer(refusal(400, "malformed", message.error().message));
  wire::Call made{0,  {}, operation.manner <= Manner::ask ? wire::CallKind::query : wire::CallKind::command,
                  {}, {}, *std::move(message)};
  if (operation.manner == Manner::command && !take_request_name(request, made))
    return visit->answer(
        refusal(400, "malformed", "invalid Gavel-Request header: expected SESSION/NUMBER, both 1 or greater"));
  in_group(link, operation.scope, named, visit, [&link, &operation, visit, log_in, made](const Reader& reader) mutable {
    const auto done = [&operation, visit, log_in](const client::Outcome& outcome) {
      visit->answer(response_to(operation, visit->request, *log_in, outcome));
    };
    if (operation.manner == Manner::look) return reader.look(made.body, Reader::kFresh, done);
    made.group = reader.group;
    call_for(link, {log_in->visitor(visit->request), std::move(made)}, done);
  });
}

void like_lot(Link& link, const Operation& operation, const Fields& named, const Visit& visit) {
  // Likes are public, so even staff cannot like a lot of a draft.
  link.find_sale(named.at("sale"), or_refuse(visit, [&link, &operation, named, visit](GroupId group) {
                   Reader{&link, group}.story(
                       named.at("lot"), or_refuse(visit, [&link, &operation, named, visit](const StoryAt& story) {
                         carry_out(link, operation, {{"sale", named.at("sale")}, {"lot", story.number}}, visit);
                       }));
                 }));
}

void watch_lot(Link& link, const Operation& operation, const Fields& named, const Visit& visit) {
  const auto body = fields_given(operation, visit->request);
  const auto has_text = [&](const char* field) { return body->contains(field) && body->at(field).is_string(); };
  if (!LogIn::of(visit->request) || !body) return carry_out(link, operation, named, visit);
  if (!has_text("sale") || !has_text("lot"))
    return visit->answer(refusal(400, "malformed", "invalid body: expected the strings sale and lot"));
  in_group(link, kSaleScope, {{"sale", body->at("sale").get<std::string>()}}, visit,
           [&link, &operation, visit, lot = body->at("lot").get<std::string>()](const Reader& reader) {
             reader.story(lot, or_refuse(visit, [&link, &operation, visit, id = reader.sale](const StoryAt& story) {
                            visit->request.body = text_of({{"sale", id}, {"lot", story.number}});
                            carry_out(link, operation, {}, visit);
                          }));
           });
}

void open_session(Link& link, const Scope& scope, const Fields& named, const Visit& visit) {
  const auto log_in = LogIn::of(visit->request);
  if (!log_in) return visit->answer(without_log_in());
  if (scope.standing.starts_with("house/") && !link.has_level(people::PutOwnDetails::kSince))
    return visit->answer(needs_upgrade("this request"));
  in_group(link, scope, named, visit, [&link, visit, log_in](const Reader& reader) {
    open_for(link, log_in->visitor(visit->request), reader.group, [visit](const client::Outcome& opened) {
      visit->answer(opened.session ? json_response(text_of({{"session", std::to_string(opened.session.value)}}))
                                   : refusal_for(opened));
    });
  });
}

void if_of_house(Link& link, const Visit& visit, const Task& go_on) {
  find_session(
      link, visit->request, or_refuse(visit, [visit, go_on](const customers::SessionNow& session) {
        if (session.profile.role == shop::AccountRole::house) return go_on();
        visit->answer(refusal(403, "forbidden", "only admins can make this request; log in with an admin account"));
      }));
}

}  // namespace gavel::web
