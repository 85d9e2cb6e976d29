// A cluster below feature level 4 sends no codes. This recovers the few that Gavel's own programs and pages act on, so
// that they keep working during an upgrade. The texts belong to released versions, so they cannot change.
#pragma once

#include <string>
#include <string_view>
#include <utility>

#include "common/base/refusal_code.hpp"

namespace gavel::wire {

/// Returns `code` if it is set. Otherwise returns the code of a released message, or an empty string.
inline std::string code_or_released(const std::string& code, std::string_view message) {
  if (!code.empty()) return code;
  static constexpr std::pair<std::string_view, RefusalCode> kBeginnings[]{
      {"a maximum can only be raised", "maximum_not_raised"_code},
      {"a message of an unknown kind", "request_unknown"_code},
      {"invalid ledger command", "request_unknown"_code},
      {"changing your e-mail address needs a recent login", "recent_login_required"_code},
      {"deleting your account needs a recent login", "recent_login_required"_code},
      {"this cluster has no payment service", "no_payment_service"_code},
      {"the invoice is out of date", "invoice_outdated"_code},
      {"a result or the terms have changed since that invoice", "invoice_outdated"_code}};
  for (const auto& [beginning, known] : kBeginnings)
    if (message.starts_with(beginning)) return known.name;
  // Text in quotes was typed by a user.
  const std::string_view own_words = message.substr(0, message.find_first_of("'\""));
  return own_words.find(" needs the role ") == std::string_view::npos ? "" : ("role_required"_code).name;
}

}  // namespace gavel::wire
