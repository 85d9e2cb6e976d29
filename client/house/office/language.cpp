#include "client/house/office/language.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include "client/print/zones.hpp"
#include "common/base/ascii.hpp"

namespace gavel::office {
namespace {

constexpr std::string_view kMinus = "\u2212";

Language::Entries parse_entries(const std::string& file) {
  Language::Entries entries;
  std::istringstream lines(file);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t equals = line.find(" = ");
    if (line.starts_with('#') || equals == std::string::npos) continue;
    std::string& text = entries[line.substr(0, equals)];
    for (const char& c : line.substr(equals + 3)) text += c == '~' ? "\u00a0" : std::string_view(&c, 1);
  }
  return entries;
}

const std::map<std::string, Language::Entries>& all_languages() {
  static const auto kLanguages = [] {
    std::map<std::string, Language::Entries> languages;
    const auto add = [&](const char* code, const char* file) { languages[code] = parse_entries(file); };
#include "language_files.inc"
    for (auto& [code, entries] : languages)
      if (const std::size_t dash = code.find('-'); dash != std::string::npos)
        entries.merge(Language::Entries(languages.at(code.substr(0, dash))));
    return languages;
  }();
  return kLanguages;
}

}  // namespace

Language::Language(std::string_view code, std::string_view fallback) {
  for (const std::string_view wanted : {code, fallback, std::string_view("en")}) {
    code_ = lower_case(wanted.substr(0, wanted.find_first_of("-_")));
    if (all_languages().contains(code_)) break;
  }
  const auto regional = all_languages().find(std::string(fallback));
  const bool has_region = regional != all_languages().end() && fallback.starts_with(code_ + '-');
  entries_ = has_region ? &regional->second : &all_languages().at(code_);
}

std::vector<std::string> Language::codes() {
  std::vector<std::string> codes;
  for (const auto& [code, entries] : all_languages()) codes.push_back(code);
  return codes;
}

std::string Language::say(std::string_view key, std::initializer_list<std::string_view> values) const {
  const auto found = entries_->find(key);
  const std::string& pattern = found != entries_->end() ? found->second : all_languages().at("en").at(std::string(key));
  std::string text;
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    const bool has_braces = pattern[i] == '{' && i + 2 < pattern.size() && pattern[i + 2] == '}';
    const std::size_t index = has_braces ? static_cast<std::size_t>(pattern[i + 1] - '0') : values.size();
    if (index < values.size()) {
      text += values.begin()[index];
      i += 2;
    } else {
      text += pattern[i];
    }
  }
  return text;
}

std::string Language::number(std::string_view plain) const {
  const bool is_negative = plain.starts_with('-');
  std::string text(plain.substr(is_negative ? 1 : 0));
  std::size_t at = std::min(text.find('.'), text.size());
  if (at < text.size()) text.replace(at, 1, say("decimal_mark"));
  while (at > 3) text.insert(at -= 3, say("thousands_mark"));
  return is_negative ? std::string(kMinus) + text : text;
}

std::string Language::money(Money money) const {
  const std::string symbol = currency_symbol(money.currency);
  const std::string digits = amount(money).substr(money.minor < 0 ? kMinus.size() : 0);
  return std::string(money.minor < 0 ? kMinus : "") +
         say(symbol == money.currency.code() ? "money_with_code" : "money_with_symbol", {digits, symbol});
}

std::string Language::percent(sale::TaxRate rate) const {
  std::string plain = print_rate(rate);
  plain.pop_back();
  return say("percent", {number(plain)});
}

std::string Language::date(WallTime time, const std::string& zone) const {
  int year = 0;
  int month = 0;
  int day = 0;
  char dash = 0;
  std::istringstream(cli::moment_at(time, zone)) >> year >> dash >> month >> dash >> day;
  std::istringstream months(say("months"));
  std::string name;
  while (month-- > 0) months >> name;
  return say("date", {std::to_string(day), name, std::to_string(year)});
}

std::string currency_symbol(Currency currency) {
  for (const auto& [code, symbol] : {std::pair("EUR", "€"), {"GBP", "£"}, {"USD", "$"}})
    if (currency.code() == code) return symbol;
  return std::string(currency.code());
}

}  // namespace gavel::office
