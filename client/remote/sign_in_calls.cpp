#include "client/remote/sign_in_calls.hpp"

#include <unistd.h>

#include <array>
#include <utility>

#include "client/remote/shop_calls.hpp"
#include "common/base/plain_text.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

constexpr const char* kAccountsGroup = "shop/customers";

bool is_refusal(const ClusterResult<client::Outcome>& outcome, shop::Refusal refusal) {
  if (!outcome) return false;
  const wire::Decoded<customers::Reply> reply(outcome->body);
  const auto* refused = reply.get_if<customers::Refused>();
  return refused && refused->refusal == refusal;
}

template <class Wanted, class Family = customers::Reply>
ClusterResult<Wanted> read_as(const ClusterResult<client::Outcome>& outcome, const Help& shows_in = {}) {
  if (!outcome) return fail(outcome.error());
  return expect<Wanted, Family>(*outcome, shows_in);
}

/// For a request of a user who is logged in, and so needs no advice to create an account.
ClusterResult<std::uint32_t> logins_ended(const ClusterResult<client::Outcome>& outcome, const Help& shows_in = {}) {
  if (is_refusal(outcome, shop::Refusal::wrong_password))
    return fail(ErrorKind::not_allowed, "that is not your current password");
  return read_as<customers::LoggedOut>(outcome, shows_in).map([](const auto& ended) { return ended.sessions; });
}

std::string device_label() {
  std::array<char, 65> host{};
  const bool known = ::gethostname(host.data(), host.size() - 1) == 0 && is_plain_text(host.data(), 1, host.size());
  return known ? std::string("gavel on ") + host.data() : "gavel";
}

}  // namespace

std::string token_in(const std::string& link) {
  constexpr std::string_view kKey = "token=";
  const auto key = link.find(kKey);
  const auto begin = link.find_first_not_of(' ', key == std::string::npos ? 0 : key + kKey.size());
  return begin == std::string::npos ? "" : link.substr(begin, link.find_first_of("&#> ", begin) - begin);
}

ClusterResult<void> SignInCalls::check_upgraded() {
  if (const auto open = cluster_.open_standing(kAccountsGroup); !open) return fail(open.error());
  if (cluster_.connection().client().level() >= desk::SignIn::kSince) return {};
  return fail(ErrorKind::rejected, "some nodes run an older version that cannot do this. Upgrade all nodes first");
}

ClusterResult<bool> SignInCalls::has_safeguards() {
  if (const auto open = cluster_.open_standing(kAccountsGroup); !open) return fail(open.error());
  return has(cluster_.connection().client().level(), Feature::account_safeguards);
}

ClusterResult<client::Outcome> SignInCalls::command(Bytes body, bool is_new) {
  if (is_new)
    if (const auto upgraded = check_upgraded(); !upgraded) return fail(upgraded.error());
  const auto open = cluster_.open_standing(kAccountsGroup);
  if (!open) return fail(open.error());
  return cluster_.connection().command(open->group, std::move(body));
}

ClusterResult<client::Outcome> SignInCalls::query(const customers::Question& question) {
  if (const auto upgraded = check_upgraded(); !upgraded) return fail(upgraded.error());
  const auto open = cluster_.open_standing(kAccountsGroup);
  if (!open) return fail(open.error());
  return cluster_.connection().query(open->group, wire::encode_any(question));
}

ClusterResult<SignInCalls::Login> SignInCalls::log_in(const std::string& name, const desk::Password& password,
                                                      bool remember, const std::function<desk::Password()>& ask_code) {
  desk::SignIn request{name, password, {bus::random_bytes(shop::kSessionKeyBytes)}, remember, device_label()};
  const auto sign_in = [&] { return command(wire::encode_any(desk::Request(request))); };
  const auto enter = [&] {
    return command(wire::encode_any(desk::Request(desk::Enter{name, password, request.session})), false);
  };
  const bool is_new = remember || (name.find('@') != std::string::npos && check_upgraded());
  if (auto checked = check_password(password); !checked && !is_new) {
    checked.error().message = "that is not the password of " + harmless(name) + ": " + checked.error().message;
    return fail(checked.error());
  }
  auto outcome = is_new ? sign_in() : enter();
  // During an upgrade, a name with '@' can only be an account's.
  if (is_new && !remember && is_refusal(outcome, shop::Refusal::conflict)) outcome = enter();
  if (is_refusal(outcome, is_new ? shop::Refusal::code_needed : shop::Refusal::forbidden)) {
    request.code = ask_code();
    outcome = sign_in();
  }
  auto session = read_as<customers::SessionNow>(outcome, {Remedy::see_login, harmless(name)});
  if (!session) return fail(session.error());
  return Login{{std::move(session->account), std::move(request.session)}, session->until};
}

ClusterResult<shop::Caller> SignInCalls::log_in_by_link(const std::string& token, const desk::Password& password,
                                                        const std::function<desk::Password()>& ask_code) {
  desk::SignInByLink request{{token}, password, {bus::random_bytes(shop::kSessionKeyBytes)}, false, device_label()};
  auto outcome = command(wire::encode_any(desk::Request(request)));
  if (is_refusal(outcome, shop::Refusal::code_needed)) {
    request.code = ask_code();
    outcome = command(wire::encode_any(desk::Request(request)));
  }
  if (is_refusal(outcome, shop::Refusal::wrong_password))
    return fail(ErrorKind::not_allowed, "that is not the password of the account that requested this link");
  return read_as<customers::SessionNow>(outcome).map([&request](const auto& begun) {
    return shop::Caller{begun.account, request.session};
  });
}

ClusterResult<std::string> SignInCalls::weakness_of(const std::string& name, const desk::Password& password) {
  const auto outcome = command(wire::encode_any(desk::Request(desk::CheckPassword{name, password})));
  if (!outcome) return fail(outcome.error());
  if (auto error = error_in(*outcome, {})) return fail(*error);
  // Any other refusal is left to the request that sets the password.
  if (!is_refusal(outcome, shop::Refusal::password_too_short) &&
      !is_refusal(outcome, shop::Refusal::password_too_common))
    return std::string();
  return read_as<customers::Done>(outcome).error().message;
}

ClusterResult<shop::Caller> SignInCalls::change_password(const shop::Caller& by, const desk::Password& password,
                                                         const desk::Password& next) {
  const Help help{Remedy::see_login, harmless(by.account)};
  const auto now = read_as<customers::SessionNow, customers::Answer>(query(customers::AskSession{by}));
  if (!now || !now->is_remembered()) {
    const shop::SessionKey session{bus::random_bytes(shop::kSessionKeyBytes)};
    const auto outcome =
        command(wire::encode_any(desk::Request(desk::Enter{by.account, password, session, next})), false);
    if (!is_refusal(outcome, shop::Refusal::forbidden))
      return read_as<customers::SessionNow>(outcome, help).map([&](const auto& begun) {
        return shop::Caller{begun.account, session};
      });
  }
  const desk::Request change = desk::ChangePassword{by, password, next};
  return logins_ended(command(wire::encode_any(change)), help).map([&](std::uint32_t /*ended*/) { return by; });
}

ClusterResult<std::string> SignInCalls::finish_reset(const desk::FinishReset& reset) {
  return read_as<customers::AccountNow>(command(wire::encode_any(desk::Request(reset)))).map([](const auto& now) {
    return now.account.name;
  });
}

ClusterResult<customers::Logins> SignInCalls::logins(const shop::Caller& by) {
  return read_as<customers::Logins, customers::Answer>(query(customers::AskLogins{by}));
}

ClusterResult<std::uint32_t> SignInCalls::end_logins(const customers::Command& ending) {
  return logins_ended(command(wire::encode_any(ending)));
}

ClusterResult<std::uint32_t> SignInCalls::set_totp(const desk::Request& request) {
  return logins_ended(command(wire::encode_any(request)));
}

ClusterResult<customers::SignInPolicy> SignInCalls::policy() {
  return read_as<customers::SignInPolicy, customers::Answer>(query(customers::AskSignInPolicy{}));
}

ClusterResult<customers::SignInPolicy> SignInCalls::set(const customers::SetSignInPolicy& change) {
  return read_as<customers::SignInPolicy>(command(wire::encode_any(customers::Command(change))));
}

ClusterResult<std::string> SignInCalls::new_address() {
  const auto open = cluster_.open_standing("house/people");
  if (!open) return fail(open.error());
  if (!has(cluster_.connection().client().level(), Feature::account_safeguards)) return std::string();
  const auto outcome =
      cluster_.connection().query(open->group, wire::encode_any(people::LinkQuestion(people::AskAddressChange{})));
  if (auto error = error_in(outcome, {})) return fail(*error);
  const auto answer = wire::decode_any<people::LinkAnswer>(outcome.body);
  const auto* change = answer ? std::get_if<people::AddressChange>(&*answer) : nullptr;
  if (change == nullptr) return fail(ErrorKind::internal, unexpected_response(outcome.gateway_name));
  return change->email;
}

ClusterResult<people::LinkVerdict> SignInCalls::send(const people::LinkCommand& link) {
  if (const auto upgraded = check_upgraded(); !upgraded) return fail(upgraded.error());
  const auto open = cluster_.open_standing("house/people");
  if (!open) return fail(open.error());
  const auto outcome = cluster_.connection().command(open->group, wire::encode_any(link));
  if (auto error = error_in(outcome, {})) return fail(*error);
  const auto reply = wire::decode_any<people::LinkReply>(outcome.body);
  if (!reply) return fail(ErrorKind::internal, unexpected_response(outcome.gateway_name));
  const auto& [verdict, message] = std::get<people::LinkOutcome>(*reply);
  if (verdict == people::LinkVerdict::ok || verdict == people::LinkVerdict::already_verified) return verdict;
  return fail(ErrorKind::rejected, harmless(message));
}

}  // namespace gavel::cli
