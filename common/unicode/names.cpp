#include "common/unicode/names.hpp"

#include <unicode/translit.h>

#include <memory>

#include "common/base/ascii.hpp"
#include "common/base/check.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::unicode {
namespace {

/// Replaces the Latin letters that are not a base letter with an accent, such as ł, ø and æ.
std::string with_ascii_letters(const std::string& text) {
  UErrorCode error = U_ZERO_ERROR;
  thread_local const std::unique_ptr<icu::Transliterator> kRules(
      icu::Transliterator::createInstance("Latin-ASCII", UTRANS_FORWARD, error));
  GAVEL_CHECK(U_SUCCESS(error), "ICU has its transliteration rules");
  auto letters = icu::UnicodeString::fromUTF8(text);
  kRules->transliterate(letters);
  std::string plain;
  return letters.foldCase().toUTF8String(plain);
}

}  // namespace

std::string without_accents(std::string_view text) {
  const std::string decomposed = is_ascii(text) ? std::string(text) : normalized(folded(text), Form::nfd);
  std::string plain;
  for (std::size_t i = 0; i < decomposed.size(); ++i) {
    const char c = decomposed[i];
    if (c == '\xcc')  // The first byte of U+0300 to U+033F.
      ++i;
    else
      plain += ascii_lower(c);
  }
  return plain;
}

std::string folded_name(std::string_view name) {
  std::string plain = without_accents(name);
  if (!is_ascii(plain)) plain = with_ascii_letters(plain);
  // Banks write ä as either "ae" or "a", and likewise ö and ü.
  std::string folding;
  for (const char c : plain)
    if (c != 'e' || !(folding.ends_with('a') || folding.ends_with('o') || folding.ends_with('u'))) folding += c;
  return folding;
}

}  // namespace gavel::unicode
