// The registration rules, the secrets for a new second factor, and one-click unsubscribe.
#include <algorithm>
#include <memory>

#include "client/web/api/calls.hpp"
#include "client/web/customer/qr_code.hpp"
#include "client/web/customer/routes.hpp"
#include "client/web/reader.hpp"
#include "client/web/storefront/profile.hpp"
#include "common/totp/totp.hpp"
#include "common/wire/people/mail.hpp"

namespace gavel::web {
namespace {

void send_registration_rules(Link& link, const Visit& visit, const customers::RegistrationRules& rules) {
  link.look(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskHouseRules{}), Reader::kFresh,
            [visit, rules](const client::Outcome& outcome) {
              const auto now = answer_in<directory::HouseRulesNow, directory::Answer>(outcome);
              if (!now) return visit->answer(refusal_for(outcome));
              Json json;
              json["email"] = rules.email_required;
              json["address"] = rules.address_required;
              json["approval"] = now->rules.bidders_approved;
              visit->answer(json_response(text_of(json)));
            });
}

void serve_registration_rules(Link& link, const Visit& visit) {
  link.find_standing(requests::Group::customers, false, [&link, visit](const auto& group) {
    if (!group)
      return group.error().status == 404 ? send_registration_rules(link, visit, {}) : visit->answer(group.error());
    link.look(*group, wire::encode_as<customers::Question>(customers::AskRegistrationRules{}), Reader::kFresh,
              [&link, visit](const client::Outcome& outcome) {
                const auto rules = answer_in<customers::RegistrationRules, customers::Answer>(outcome);
                rules ? send_registration_rules(link, visit, *rules) : visit->answer(refusal_for(outcome));
              });
  });
}

/// Nothing is stored until the visitor sends these secrets back with a valid code.
Response new_totp(const std::string& issuer, const std::string& account) {
  const std::string secret = totp::new_secret();
  const std::string uri = totp::uri(secret, issuer.empty() ? "Gavel" : issuer, account);
  Json json;
  json["secret"] = secret;
  json["uri"] = uri;
  json["qr"] = qr_rows(uri);
  json["recovery_codes"] = totp::new_recovery_codes();
  return json_response(text_of(json));
}

void serve_new_totp(const Call& call) {
  find_session(call.link(), call.visit->request, or_refuse(call.visit, [call](const customers::SessionNow& session) {
                 call.visit->answer(new_totp(call.services.profile.profile().name, session.account));
               }));
}

/// RFC 8058: a mail provider posts a fixed form to the address in the List-Unsubscribe header.
void unsubscribe_with_one_click(Link& link, const Visit& visit) {
  Request& request = visit->request;
  request.body = text_of({{"token", request.query["token"]}});
  request.query.clear();
  const auto unsubscribes = [](const Route& route) { return route.row && route.row->kind == mail::Unsubscribe::kKind; };
  carry_out(link, *std::ranges::find_if(all_routes(), unsubscribes), {}, visit);
}

}  // namespace

void add_person_routes(Routes& routes) {
  static constexpr Parameter kToken[]{{.name = "token", .required = true}};
  routes.push_back({.method = "GET",
                    .path = "/api/registration",
                    .access = Access::anyone,
                    .summary = "Get what a bidder needs before registering for a sale",
                    .handle = [](const Call& call) { serve_registration_rules(call.link(), call.visit); },
                    .reply = json_body("RegistrationRules"),
                    .tag = "Person"});
  routes.push_back({.method = "GET",
                    .path = "/api/account/totp/new",
                    .access = Access::login,
                    .summary = "Generate the secrets for /api/account/totp/enable; nothing is stored",
                    .handle = serve_new_totp,
                    .reply = json_body("NewTotp"),
                    .weight = kWeightOfBoard});
  routes.push_back({.method = "POST",
                    .path = "/unsubscribe",
                    .access = Access::anyone,
                    .summary = "Turn off one kind of e-mail, as RFC 8058 specifies",
                    .handle = [](const Call& call) { unsubscribe_with_one_click(call.link(), call.visit); },
                    .request = {"application/x-www-form-urlencoded", nullptr, "OneClickForm"},
                    .reply = json_body<mail::MailPreferences>(),
                    .parameters = kToken,
                    .weight = kWeightOfBoard,
                    .tag = "Person",
                    .operation_id = "unsubscribeWithOneClick"});
}

}  // namespace gavel::web
