#include "common/totp/codes.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>

#include "common/base/check.hpp"

namespace gavel::totp {

std::string code_at(BytesView secret, std::int64_t step) {
  std::array<unsigned char, 8> counter{};
  for (std::size_t i = 0; i < counter.size(); ++i)
    counter[i] = static_cast<unsigned char>(static_cast<std::uint64_t>(step) >> (56 - 8 * i));
  std::array<unsigned char, 20> mac{};
  GAVEL_CHECK(HMAC(EVP_sha1(), secret.data(), static_cast<int>(secret.size()), counter.data(), counter.size(),
                   mac.data(), nullptr) != nullptr,
              "OpenSSL computes HMAC-SHA-1");
  const std::size_t offset = mac.back() & 15U;
  std::uint32_t number = 0;
  for (std::size_t i = 0; i < 4; ++i) number = number << 8U | mac[offset + i];
  return std::to_string((number & 0x7fffffffU) % 1'000'000 + 1'000'000).substr(1);
}

}  // namespace gavel::totp
