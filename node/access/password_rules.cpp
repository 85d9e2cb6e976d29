#include "node/access/password_rules.hpp"

#include <algorithm>
#include <array>

#include "common/unicode/unicode.hpp"

namespace gavel::access {
namespace {

/// common_passwords.txt, in pieces that are short enough for a string literal. Each line has a newline on both sides.
constexpr std::string_view kCommonPasswords[]{
#include "common_passwords.inc"
};

bool is_listed(std::string_view text) {
  const std::string line = '\n' + std::string(text) + '\n';
  return std::ranges::any_of(kCommonPasswords,
                             [&line](std::string_view piece) { return piece.find(line) != piece.npos; });
}

/// Whether the text follows the alphabet, the digits or the rows of a keyboard, forwards or backwards.
bool is_sequence(std::string_view text) {
  constexpr std::array<std::string_view, 6> kSequences{
      "abcdefghijklmnopqrstuvwxyz",           "0123456789",
      "1234567890qwertyuiopasdfghjklzxcvbnm", "1234567890qwertzuiopasdfghjklyxcvbnm",
      "1234567890azertyuiopqsdfghjklmwxcvbn", "1q2w3e4r5t6y7u8i9o0p"};
  const std::string reversed(text.rbegin(), text.rend());
  return std::ranges::any_of(kSequences, [&](std::string_view sequence) {
    std::string cycle(sequence);
    while (cycle.size() < text.size() + sequence.size()) cycle += sequence;
    return cycle.find(text) != std::string::npos || cycle.find(reversed) != std::string::npos;
  });
}

/// The shortest beginning of which the text is a repetition. It is the whole text if there is none.
std::string_view repeated_part(std::string_view text) {
  for (std::size_t size = 1; size <= text.size() / 2; ++size)
    if (text.substr(size) == text.substr(0, text.size() - size)) return text.substr(0, size);
  return text;
}

/// Whether an attacker would try this text early, alone or repeated. Both arguments are folded.
bool is_guessable_part(std::string_view text, std::string_view account) {
  constexpr std::size_t kShort = 4;
  const auto part = repeated_part(text);
  return unicode::length(part) <= kShort || part == account || part == "gavel" || is_sequence(part) || is_listed(part);
}

/// Also catches a common password with a year, a sequence or another common password after it.
bool is_guessable(std::string text, std::string account) {
  for (auto* one : {&text, &account}) std::erase(*one, ' ');
  const std::string_view whole = text;
  if (is_guessable_part(whole, account)) return true;
  constexpr std::size_t kLongestWord = 32;
  for (std::size_t size = 1; size < whole.size() && size <= std::max(kLongestWord, account.size()); ++size) {
    const auto word = whole.substr(0, size);
    const bool known = word == account || word == "gavel" || (size > 4 && is_listed(word));
    if (known && is_guessable_part(whole.substr(size), account)) return true;
  }
  return false;
}

}  // namespace

std::optional<customers::Refused> weakness_of(std::string_view password, std::string_view account,
                                              std::uint32_t minimum_length) {
  if (!unicode::is_valid(password))
    return customers::Refused{shop::Refusal::bad_field,
                              "the password is not valid UTF-8. Check your terminal's encoding"};
  if (const auto length = unicode::length(password); length < minimum_length)
    return customers::Refused{shop::Refusal::password_too_short,
                              "the password must have at least " + std::to_string(minimum_length) +
                                  " characters, but it has " + std::to_string(length) +
                                  ". Several unrelated words make a good password"};
  if (!is_guessable(unicode::folded(password), unicode::folded(account))) return {};
  return customers::Refused{shop::Refusal::password_too_common,
                            "that password is easy to guess, because it consists of common passwords, a simple pattern "
                            "or the account's name. Several unrelated words make a good password"};
}

std::string stored_form(std::string_view password) { return unicode::normalized(password, unicode::Form::nfkc); }

std::vector<std::string> possible_forms(std::string_view password) {
  std::vector<std::string> forms{std::string(password)};
  for (const auto form : {unicode::Form::nfkc, unicode::Form::nfc, unicode::Form::nfd})
    if (auto one = unicode::normalized(password, form); std::ranges::find(forms, one) == forms.end())
      forms.push_back(std::move(one));
  return forms;
}

}  // namespace gavel::access
