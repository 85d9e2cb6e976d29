#include "common/unicode/unicode.hpp"

#include <unicode/normalizer2.h>
#include <unicode/uniset.h>
#include <unicode/usetiter.h>

#include <algorithm>
#include <cstdint>
#include <set>

#include "common/base/check.hpp"

namespace gavel::unicode {
namespace {

std::string utf8(const icu::UnicodeString& text) {
  std::string out;
  text.toUTF8String(out);
  return out;
}

std::string through(const icu::Normalizer2* (*instance)(UErrorCode&), std::string_view text) {
  if (!is_valid(text)) return std::string(text);
  UErrorCode error = U_ZERO_ERROR;
  const auto* normalizer = instance(error);
  GAVEL_CHECK(U_SUCCESS(error), "ICU has its tables of normal forms");
  return utf8(normalizer->normalize(icu::UnicodeString::fromUTF8(text), error));
}

}  // namespace

bool is_valid(std::string_view text) { return utf8(icu::UnicodeString::fromUTF8(text)) == text; }

bool is_ascii(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
}

std::string normalized(std::string_view text, Form form) {
  if (form == Form::nfc) return through(icu::Normalizer2::getNFCInstance, text);
  return through(form == Form::nfd ? icu::Normalizer2::getNFDInstance : icu::Normalizer2::getNFKCInstance, text);
}

std::string folded(std::string_view text) { return through(icu::Normalizer2::getNFKCCasefoldInstance, text); }

std::size_t length(std::string_view text) {
  return static_cast<std::size_t>(icu::UnicodeString::fromUTF8(normalized(text, Form::nfc)).countChar32());
}

std::vector<std::vector<std::string>> other_cases(std::string_view text) {
  const auto letters = icu::UnicodeString::fromUTF8(text);
  std::set<UChar32> seen;
  std::vector<std::vector<std::string>> all;
  for (std::int32_t at = 0; at < letters.length(); at = letters.moveIndex32(at, 1)) {
    const UChar32 letter = letters.char32At(at);
    if (letter < 0x80 || !seen.insert(letter).second) continue;
    icu::UnicodeSet same(letter, letter);
    same.closeOver(USET_CASE_INSENSITIVE).remove(letter);
    // Turkish pairs these with ASCII letters, which Unicode's folding does not.
    if (letter == U'ı') same.add(U'i');
    if (letter == U'İ') same.add(U'i');
    std::vector<std::string> spellings{utf8(icu::UnicodeString(letter))};
    for (icu::UnicodeSetIterator each(same); each.next();) spellings.push_back(utf8(each.getString()));
    if (spellings.size() > 1) all.push_back(std::move(spellings));
  }
  return all;
}

}  // namespace gavel::unicode
