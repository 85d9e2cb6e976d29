#include "tools/payment/stripe/signature.hpp"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <charconv>

#include "common/base/print.hpp"

namespace gavel::payment::stripe {
namespace {

constexpr std::int64_t kToleranceSeconds = 300;

std::string signature_of(const std::string& secret, const std::string& text) {
  const auto bytes = [](const std::string& from) { return reinterpret_cast<const unsigned char*>(from.data()); };
  crypto_auth_hmacsha256_state state;
  std::array<char, crypto_auth_hmacsha256_BYTES> mac{};
  crypto_auth_hmacsha256_init(&state, bytes(secret), secret.size());
  crypto_auth_hmacsha256_update(&state, bytes(text), text.size());
  crypto_auth_hmacsha256_final(&state, reinterpret_cast<unsigned char*>(mac.data()));
  return in_hex({mac.data(), mac.size()});
}

}  // namespace

Result<void> verify_signature(std::string_view header, std::string_view body, const std::vector<std::string>& secrets,
                              WallTime now) {
  std::string_view timestamp;
  std::vector<std::string_view> signatures;
  while (!header.empty()) {
    const std::string_view item = header.substr(0, header.find(','));
    header.remove_prefix(std::min(header.size(), item.size() + 1));
    if (item.starts_with("t=")) timestamp = item.substr(2);
    if (item.starts_with("v1=")) signatures.push_back(item.substr(3));
  }
  std::int64_t seconds = 0;
  const auto [end, error] = std::from_chars(timestamp.data(), timestamp.data() + timestamp.size(), seconds);
  if (error != std::errc() || end != timestamp.data() + timestamp.size() || signatures.empty())
    return fail("the Stripe-Signature header is missing or invalid");
  const std::string text = std::string(timestamp) + "." + std::string(body);
  const bool matches = std::ranges::any_of(secrets, [&](const std::string& secret) {
    const std::string expected = signature_of(secret, text);
    return std::ranges::any_of(signatures, [&expected](std::string_view given) {
      return given.size() == expected.size() && sodium_memcmp(given.data(), expected.data(), given.size()) == 0;
    });
  });
  if (!matches) return fail("the signature does not match; check the webhook secret");
  const std::int64_t clock = now.micros / 1'000'000;
  if (seconds < clock - kToleranceSeconds || seconds > clock + kToleranceSeconds)
    return fail("the timestamp is more than 5 minutes off; check this machine's clock");
  return {};
}

}  // namespace gavel::payment::stripe
