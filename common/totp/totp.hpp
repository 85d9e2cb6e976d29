// Secrets and recovery codes for a second factor, in the forms that users and authenticator apps see.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/bytes.hpp"

namespace gavel::totp {

/// 160 random bits in base32.
std::string new_secret();
/// Ten codes of 80 random bits each, such as "k3mq-7xwa-p2ne-d5ty".
std::vector<std::string> new_recovery_codes();
/// The otpauth address that an authenticator app reads from a link or a QR code.
std::string uri(std::string_view secret, std::string_view issuer, std::string_view account);

/// Decodes base32, ignoring case, spaces and hyphens. Returns nothing for other characters.
std::optional<Bytes> from_base32(std::string_view text);
/// The hash under which a recovery code is stored. Returns nothing if the text does not have the form of one.
std::optional<Bytes> recovery_digest(std::string_view code);
inline constexpr std::size_t kRecoveryDigestBytes = 16;

}  // namespace gavel::totp
