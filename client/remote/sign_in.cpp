#include "client/remote/sign_in.hpp"

#include <unistd.h>

#include <array>
#include <utility>

#include "common/base/plain_text.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

/// Tests the released verdict of the last call, which every feature level sends.
bool was_refused(const Cluster& cluster, shop::Refusal refusal) {
  const wire::Decoded<customers::Reply> reply(cluster.last_outcome().body);
  const auto* refused = reply.get_if<customers::Refused>();
  return refused && refused->refusal == refusal;
}

/// Replaces the message of a wrong password, and drops the advice to create an account.
Failed wrong_password(ClusterError error, const char* message) {
  error.message = message;
  error.help = {};
  return fail(error);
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

ClusterResult<void> check_password(const desk::Password& password) {
  const auto length = password.bytes.size();
  if (length >= desk::kLeastPassword && length <= desk::kMostPassword) return {};
  return fail(ErrorKind::misused, "the password must be " + std::to_string(desk::kLeastPassword) + " to " +
                                      std::to_string(desk::kMostPassword) + " bytes long, not " +
                                      std::to_string(length));
}

ClusterResult<NewLogin> sign_in(Cluster& cluster, const std::string& name, const desk::Password& password,
                                bool remember, const std::function<desk::Password()>& ask_code) {
  desk::SignIn request{name, password, {bus::random_bytes(shop::kSessionKeyBytes)}, remember, device_label()};
  const desk::Enter enter{name, password, request.session};
  const Help help{Remedy::see_login, harmless(name)};
  const bool is_new = remember || name.find('@') != std::string::npos;
  if (auto checked = check_password(password); !checked && !is_new) {
    checked.error().message = "that is not the password of " + harmless(name) + ": " + checked.error().message;
    return fail(checked.error());
  }
  auto session = is_new ? cluster.call(request, help) : cluster.call(enter, help);
  if (was_refused(cluster, is_new ? shop::Refusal::code_needed : shop::Refusal::forbidden)) {
    request.code = ask_code();
    session = cluster.call(request, help);
  }
  if (!session) return fail(session.error());
  return NewLogin{{std::move(session->account), std::move(request.session)}, session->until};
}

ClusterResult<shop::Caller> sign_in_by_link(Cluster& cluster, const std::string& token, const desk::Password& password,
                                            const std::function<desk::Password()>& ask_code) {
  desk::SignInByLink request{{token}, password, {bus::random_bytes(shop::kSessionKeyBytes)}, false, device_label()};
  auto session = cluster.call(request);
  if (was_refused(cluster, shop::Refusal::code_needed)) {
    request.code = ask_code();
    session = cluster.call(request);
  }
  if (was_refused(cluster, shop::Refusal::wrong_password))
    return wrong_password(session.error(), "that is not the password of the account that requested this link");
  if (!session) return fail(session.error());
  return shop::Caller{session->account, request.session};
}

ClusterResult<std::string> weakness_of(Cluster& cluster, const std::string& name, const desk::Password& password) {
  const auto checked = cluster.call(desk::CheckPassword{name, password});
  if (was_refused(cluster, shop::Refusal::password_too_short) ||
      was_refused(cluster, shop::Refusal::password_too_common))
    return checked.error().message;
  // Any other refusal is left to the request that sets the password.
  if (checked || !cluster.last_outcome().body.empty()) return std::string();
  return fail(checked.error());
}

ClusterResult<shop::Caller> replace_password(Cluster& cluster, const shop::Caller& by, const desk::Password& password,
                                             const desk::Password& next) {
  const Help help{Remedy::see_login, harmless(by.account)};
  const auto now = cluster.call(customers::AskSession{by});
  if (!now || !now->is_remembered()) {
    const shop::SessionKey session{bus::random_bytes(shop::kSessionKeyBytes)};
    const auto begun = cluster.call(desk::Enter{by.account, password, session, next}, help);
    if (begun) return shop::Caller{begun->account, session};
    if (!was_refused(cluster, shop::Refusal::forbidden)) return fail(begun.error());
  }
  const auto changed = call_with_password(cluster, desk::ChangePassword{by, password, next}, help);
  if (!changed) return fail(changed.error());
  return by;
}

ClusterResult<customers::LoggedOut> call_with_password(Cluster& cluster, RequestFor<customers::LoggedOut> request,
                                                       const Help& shows_in) {
  auto ended = cluster.call(request, shows_in);
  if (was_refused(cluster, shop::Refusal::wrong_password))
    return wrong_password(ended.error(), "that is not your current password");
  return ended;
}

}  // namespace gavel::cli
