#include "common/unicode/domain.hpp"

#include <unicode/uidna.h>

#include <array>
#include <cstdint>

#include "common/unicode/unicode.hpp"

namespace gavel::unicode {

std::optional<std::string> ascii_domain(std::string_view domain) {
  if (is_ascii(domain)) return std::string(domain);
  // Transitional processing would turn "ß" into "ss", which is another owner's domain. Without the STD3 rules, a
  // full-width ">" or "@" would become the ASCII character.
  constexpr std::uint32_t kOptions =
      UIDNA_NONTRANSITIONAL_TO_ASCII | UIDNA_USE_STD3_RULES | UIDNA_CHECK_BIDI | UIDNA_CHECK_CONTEXTJ;
  UErrorCode error = U_ZERO_ERROR;
  const icu::LocalUIDNAPointer idna(uidna_openUTS46(kOptions, &error));
  UIDNAInfo info = UIDNA_INFO_INITIALIZER;
  std::array<char, 256> ascii{};
  const std::int32_t size =
      uidna_nameToASCII_UTF8(idna.getAlias(), domain.data(), static_cast<std::int32_t>(domain.size()), ascii.data(),
                             static_cast<std::int32_t>(ascii.size()), &info, &error);
  if (U_FAILURE(error) || info.errors != 0) return {};
  return std::string(ascii.data(), static_cast<std::size_t>(size));
}

}  // namespace gavel::unicode
