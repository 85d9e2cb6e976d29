#include "common/text/house/tax_ids.hpp"

#include <algorithm>
#include <initializer_list>

namespace gavel::people {
namespace {

/// Drops spaces and punctuation, and puts the letters of Latin-1 in lower case.
std::string compact_answer(std::string_view text) {
  std::string word;
  for (const char c : text) {
    if ((c >= 'A' && c <= 'Z') || (word.ends_with('\xc3') && (static_cast<unsigned char>(c) & 0xe0U) == 0x80U))
      word += static_cast<char>(c - 'A' + 'a');
    else if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || static_cast<unsigned char>(c) >= 0x80U)
      word += c;
  }
  return word;
}

bool is_answer_in(std::string_view text, std::string_view answers) {
  return answers.find(' ' + compact_answer(text) + ' ') != std::string_view::npos;
}

bool has_significant_digit(std::string_view text) { return text.find_first_of("123456789") != std::string_view::npos; }

bool answer_mentions(std::string_view text, std::initializer_list<std::string_view> phrases) {
  const std::string compact = compact_answer(text);
  return std::ranges::any_of(phrases, [&](std::string_view one) { return compact.find(one) != std::string::npos; });
}

/// "No (since 2023)" or "keine, § 19 UStG". In "NV - 4711" and "No: 4711", the first word is part of a number.
bool is_none_with_note(std::string_view text) {
  const auto end = std::min(
      {text.find_first_of("(,;:"), text.find(" - "), text.find(" since"), text.find(" seit"), text.find('/', 2)});
  if (end == std::string_view::npos) return false;
  const std::string answer = compact_answer(text.substr(0, end));
  if (answer.find_first_not_of('0') == std::string::npos || !means_none(answer)) return false;
  const std::string_view note = text.substr(end);
  return answer.size() > 2 || (is_answer_in(answer, " no na ") &&
                               (!has_significant_digit(note) || note.find_first_of("aeiou") != std::string_view::npos));
}

}  // namespace

bool means_none(std::string_view text) {
  return compact_answer(text).find_first_not_of('0') == std::string::npos ||
         is_answer_in(
             text,
             " n no f false off na nan nil none null undefined unknown tbc tbd notapplicable notavailable"
             " notprovided notgiven notset nein falsch kein keine keiner ohne ka nv keineangabe unbekannt"
             " entfällt entfaellt nichtvorhanden non faux aucun aucune néant neant nee neen geen nvt onwaar"
             " falso nessuno nessuna ninguno ninguna não nao nej nei ei ne nie brak ingen нет Нет 否 无 なし"
             " nope blank empty leer missing falskt falsk usann epätosi fałsz faŁsz nepravda hamis nem hayır ЛОЖЬ НЕТ"
             " – — ✗ ✘ ☐ ❌ ");
}

std::string effective_vat_number(const std::string& text) {
  // The few digits of "19%" or "Kleinunternehmer § 19" are no number. A short one, such as GBGD001, has a country code.
  const auto digits = std::ranges::count_if(text, [](char c) { return c >= '0' && c <= '9'; });
  const std::string compact = compact_answer(text);
  const std::size_t prefix = compact.find_first_of("0123456789");
  const bool is_short_number = prefix >= 2 && prefix <= 4 && compact.front() >= 'a' && compact.front() <= 'z' &&
                               text.find('%') == std::string::npos;
  return has_significant_digit(text) && (digits >= 5 || is_short_number) && !is_none_with_note(text) ? text : "";
}

std::string effective_tax_exemption(const std::string& text) {
  const bool is_formula_error = text.starts_with('#') && (text.ends_with('!') || text.ends_with('?'));
  if (is_formula_error || is_none_with_note(text) ||
      answer_mentions(
          text, {"notexempt", "nonexempt", "noexempt", "nottaxexempt", "nolonger", "expired", "revoked", "abgelaufen",
                 "nichtbefreit", "nonexon", "pasexon", "nonesente", "nietvrijgesteld", "geenvrijstelling"}))
    return {};
  if (has_significant_digit(text)) return text;
  // "Non-profit" and "not for profit" are reasons for an exemption.
  const bool is_denied =
      is_answer_in(text.substr(0, text.find_first_of(" ,-_")), " no not none nein nicht kein keine ") &&
      compact_answer(text).find("profit") == std::string::npos;
  const bool is_taxed = is_answer_in(text,
                                     " tax taxed taxable collect collecttax standard normal regular pending unchecked "
                                     "private privat consumer steuerpflichtig ");
  return means_none(text) || is_denied || is_taxed ? "" : text;
}

}  // namespace gavel::people
