#include "node/access/likeness.hpp"

#include <unicode/locid.h>
#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <unicode/uspoof.h>

#include <algorithm>
#include <string>
#include <utility>

#include "common/base/check.hpp"
#include "common/base/digest.hpp"
#include "common/wire/services/chat.hpp"

namespace gavel::access {
namespace {

/// Longer than any valid name.
constexpr std::size_t kLookedAt = 256;

bool separates(UChar32 letter) {
  return letter == '.' || letter == '_' || u_isUWhiteSpace(letter) || u_hasBinaryProperty(letter, UCHAR_DASH);
}

/// Removes separators and invisible characters. A break between digits stays, so "1-11" and "11-1" remain distinct.
icu::UnicodeString bare(const icu::UnicodeString& name) {
  icu::UnicodeString out;
  bool after_digit = false;
  bool apart = false;
  for (std::int32_t at = 0; at < name.length(); at = name.moveIndex32(at, 1)) {
    const UChar32 letter = name.char32At(at);
    if (separates(letter)) {
      apart = true;
    } else if (!u_hasBinaryProperty(letter, UCHAR_DEFAULT_IGNORABLE_CODE_POINT)) {
      const bool digit = u_isdigit(letter) != 0;
      if (std::exchange(apart, false) && digit && after_digit) out.append(u'/');
      after_digit = digit;
      out.append(letter);
    }
  }
  return out;
}

std::uint64_t look_of(const icu::UnicodeString& name) {
  UErrorCode error = U_ZERO_ERROR;
  static const icu::LocalUSpoofCheckerPointer kChecker(uspoof_open(&error));
  icu::UnicodeString skeleton;
  uspoof_getSkeletonUnicodeString(kChecker.getAlias(), 0, name, skeleton, &error);
  GAVEL_CHECK(U_SUCCESS(error), "ICU has its table of confusable letters");
  std::string bytes;
  // The skeleton turns look-alikes of a hyphen into real ones, so bare() runs again.
  return digest_of(bare(skeleton).toUTF8String(bytes)).value;
}

}  // namespace

shop::Likeness likeness_of(std::string_view name) {
  UErrorCode error = U_ZERO_ERROR;
  const auto* normalizer = icu::Normalizer2::getNFKCInstance(error);
  GAVEL_CHECK(U_SUCCESS(error), "ICU has its tables of normal forms");
  auto text = bare(normalizer->normalize(icu::UnicodeString::fromUTF8(name.substr(0, kLookedAt)), error));
  shop::Likeness likeness{look_of(text), look_of(text.foldCase()), look_of(text.toUpper(icu::Locale::getRoot()))};
  std::sort(likeness.begin(), likeness.end());
  likeness.erase(std::unique(likeness.begin(), likeness.end()), likeness.end());
  return likeness;
}

bool look_alike(const shop::Likeness& one, const shop::Likeness& other) {
  return std::find_first_of(one.begin(), one.end(), other.begin(), other.end()) != one.end();
}

bool is_reserved(std::string_view name) { return look_alike(likeness_of(name), likeness_of(chat::kAuctioneer)); }

}  // namespace gavel::access
