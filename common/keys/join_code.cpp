#include "common/keys/join_code.hpp"

#include <sodium.h>

#include <cctype>
#include <utility>

#include "common/base/ascii.hpp"
#include "common/base/check.hpp"
#include "common/bus/clock.hpp"

namespace gavel::keys {
namespace {

constexpr std::string_view kCodeAlphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
constexpr std::size_t kCodeBase = kCodeAlphabet.size();
constexpr std::size_t kCodeDigits = 16;
constexpr std::size_t kCodeModulus = 1021;

std::size_t remainder_of_code(std::string_view digits) {
  std::size_t remainder = 0;
  for (const char digit : digits) remainder = (remainder * kCodeBase + kCodeAlphabet.find(digit)) % kCodeModulus;
  return remainder;
}

}  // namespace

JoinCode::JoinCode(std::string_view digits) {
  constexpr std::size_t kGroup = 4;
  for (std::size_t at = 0; at < digits.size(); at += kGroup)
    text_.append(at == 0 ? "" : "-").append(digits.substr(at, kGroup));
}

JoinCode JoinCode::generate() {
  std::string digits;
  for (const char byte : bus::random_bytes(kCodeDigits - 2))
    digits += kCodeAlphabet[static_cast<unsigned char>(byte) % kCodeBase];
  const std::size_t check = (kCodeModulus + 1 - remainder_of_code(digits + "00")) % kCodeModulus;
  return JoinCode(digits + kCodeAlphabet[check / kCodeBase] + kCodeAlphabet[check % kCodeBase]);
}

Result<JoinCode> JoinCode::parse(std::string_view typed) {
  std::string digits;
  for (const char character : typed) {
    const auto byte = static_cast<unsigned char>(character);
    // A chat program may have replaced the dashes with typographic ones, which are not ASCII.
    if (byte >= 0x80 || std::isalnum(byte) == 0) continue;
    const char upper = ascii_upper(static_cast<char>(byte));
    digits += upper == 'O' ? '0' : upper == 'I' || upper == 'L' ? '1' : upper;
  }
  if (digits.size() != kCodeDigits)
    return fail("a join code has " + std::to_string(kCodeDigits) + " letters and digits, but this one has " +
                std::to_string(digits.size()));
  if (digits.find_first_not_of(kCodeAlphabet) != std::string::npos || remainder_of_code(digits) != 1)
    return fail("the join code has a typing mistake");
  return JoinCode(digits);
}

Key JoinCode::cluster_key() const {
  GAVEL_CHECK(sodium_init() >= 0, "libsodium can be used");
  Bytes secret(kKeyBytes, '\0');
  crypto_generichash(reinterpret_cast<unsigned char*>(secret.data()), secret.size(),
                     reinterpret_cast<const unsigned char*>(text_.data()), text_.size(), nullptr, 0);
  Key key = key_from(std::move(secret));
  key.has_join_code = true;
  return key;
}

}  // namespace gavel::keys
