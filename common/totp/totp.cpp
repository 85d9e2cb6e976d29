#include "common/totp/totp.hpp"

#include <sodium.h>

#include <cstdint>

#include "common/base/check.hpp"
#include "common/base/escape.hpp"

namespace gavel::totp {
namespace {

constexpr std::string_view kUpperBase32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
constexpr std::string_view kLowerBase32 = "abcdefghijklmnopqrstuvwxyz234567";
constexpr std::size_t kSecretLetters = 32;
constexpr std::size_t kRecoveryBytes = 10;

std::string random_letters(std::string_view alphabet, std::size_t count) {
  GAVEL_CHECK(sodium_init() >= 0, "libsodium can be used");
  std::string letters;
  while (letters.size() < count) letters += alphabet[randombytes_uniform(static_cast<std::uint32_t>(alphabet.size()))];
  return letters;
}

}  // namespace

std::string new_secret() { return random_letters(kUpperBase32, kSecretLetters); }

std::vector<std::string> new_recovery_codes() {
  std::vector<std::string> codes(10);
  for (auto& code : codes)
    for (int group = 0; group < 4; ++group) code += (group == 0 ? "" : "-") + random_letters(kLowerBase32, 4);
  return codes;
}

std::string uri(std::string_view secret, std::string_view issuer, std::string_view account) {
  return "otpauth://totp/" + percent_encoded(issuer) + ":" + percent_encoded(account) +
         "?secret=" + std::string(secret) + "&issuer=" + percent_encoded(issuer);
}

std::optional<Bytes> from_base32(std::string_view text) {
  Bytes bytes;
  std::size_t buffer = 0;
  unsigned bits = 0;
  for (const char c : text) {
    if (c == ' ' || c == '-') continue;
    auto value = kUpperBase32.find(c);
    if (value == std::string_view::npos) value = kLowerBase32.find(c);
    if (value == std::string_view::npos) return {};
    buffer = buffer << 5U | value;
    bits += 5;
    if (bits < 8) continue;
    bits -= 8;
    bytes += static_cast<char>(buffer >> bits & 0xffU);
  }
  return bytes;
}

std::optional<Bytes> recovery_digest(std::string_view code) {
  const auto bytes = from_base32(code);
  if (!bytes || bytes->size() != kRecoveryBytes) return {};
  Bytes digest(kRecoveryDigestBytes, '\0');
  crypto_generichash(reinterpret_cast<unsigned char*>(digest.data()), digest.size(),
                     reinterpret_cast<const unsigned char*>(bytes->data()), bytes->size(), nullptr, 0);
  return digest;
}

}  // namespace gavel::totp
