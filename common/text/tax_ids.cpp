#include "common/text/tax_ids.hpp"

namespace gavel::people {
namespace {

/// Drops spaces and punctuation, and puts ASCII letters in lower case.
std::string compact_answer(std::string_view text) {
  std::string word;
  for (const char c : text) {
    if (c >= 'A' && c <= 'Z')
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

}  // namespace

bool means_none(std::string_view text) {
  return compact_answer(text).find_first_not_of('0') == std::string::npos ||
         is_answer_in(text,
                      " n no f false off na nan nil none null undefined unknown tbc tbd notapplicable notavailable"
                      " notprovided notgiven notset nein falsch kein keine keiner ohne ka nv keineangabe unbekannt"
                      " entfällt entfaellt nichtvorhanden non faux aucun aucune néant neant nee neen geen nvt onwaar"
                      " falso nessuno nessuna ninguno ninguna não nao nej nei ei ne nie brak ingen нет Нет 否 无 なし"
                      " – — ✗ ✘ ☐ ");
}

std::string effective_vat_number(const std::string& text) { return has_significant_digit(text) ? text : ""; }

std::string effective_tax_exemption(const std::string& text) {
  if (has_significant_digit(text)) return text;
  // "Non-profit" and "not for profit" are reasons for an exemption.
  const bool is_denied =
      is_answer_in(text.substr(0, text.find_first_of(" ,-_")), " no not none nein nicht kein keine ") &&
      compact_answer(text).find("profit") == std::string::npos;
  const bool is_taxed =
      is_answer_in(text, " tax taxed taxable nonexempt notexempt standard pending expired unchecked steuerpflichtig ");
  return means_none(text) || is_denied || is_taxed ? "" : text;
}

}  // namespace gavel::people
