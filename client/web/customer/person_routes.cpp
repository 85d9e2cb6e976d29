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
  if (!link.has_level(customers::AskRegistrationRules::kSince)) return send_registration_rules(link, visit, {});
  link.find_standing(std::string(kAccountScope.standing), false, [&link, visit](const auto& group) {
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

/// RFC 8058: a mail provider posts a fixed form to the address in the List-Unsubscribe header.
void unsubscribe_with_one_click(Link& link, const Visit& visit) {
  Request& request = visit->request;
  request.body = text_of({{"token", request.query["token"]}});
  request.query.clear();
  carry_out(link, *std::ranges::find(operations(), mail::Unsubscribe::kKind, &Operation::kind), {}, visit);
}

}  // namespace

void add_person_routes(Routes& routes, Link& link, ProfileCache& profile) {
  routes.push_back({"GET", "/api/registration",
                    [&link](const Fields&, const Visit& visit) { serve_registration_rules(link, visit); }});
  routes.push_back({"GET", "/api/account/totp/new",
                    [&link, &profile](const Fields&, const Visit& visit) {
                      find_session(link, visit->request,
                                   or_refuse(visit, [&profile, visit](const customers::SessionNow& session) {
                                     visit->answer(new_totp(profile.profile().name, session.account));
                                   }));
                    },
                    kWeightOfBoard});
  routes.push_back({"POST", "/unsubscribe",
                    [&link](const Fields&, const Visit& visit) { unsubscribe_with_one_click(link, visit); },
                    kWeightOfBoard});
}

}  // namespace gavel::web
