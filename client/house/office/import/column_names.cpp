#include "client/house/office/import/column_names.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <vector>

#include "common/unicode/unicode.hpp"

namespace gavel::office {
namespace {

/// In each group, the first word stands for all.
constexpr std::string_view kSynonyms =
    "number no nr num nbr nummer numero|low lo lower|high hi upper top|min minimum|max maximum|estimate est estimates "
    "estim estimation|amount amt|description desc descr descrip|start starting|opening open|bid bids bidding|reserve "
    "res "
    "rsv resv rsrv reserv reserved|increment increments inc incr|step steps|quantity qty quant|picture image img photo "
    "pic photograph|"
    "seller consignor consigner vendor donor donors einlieferer spender|maker artist manufacturer brand author creator "
    "designer kuenstler "
    "hersteller|category kategorie|catalogue catalog cat|condition cond zustand zustandsbericht|extension ext|exclude "
    "excluded disable|ref reference|value val wert|marks mark symbol symbols|each ea apiece|premium premiums bp|tax "
    "taxes taxable vat gst hst mwst ust tva iva btw|fee fees|price prices prix";

/// A header matches if it has all words of one alternative, and every other word of it is optional. An unknown word
/// prevents the match, so "Title length" and "Reserve met" are not mistaken for the title and the reserve.
struct NamingRule {
  std::string_view field;
  Match match;
  std::string_view alternatives;
  std::string_view optional;
};
constexpr std::string_view kAlwaysOptional = "the of for in an or and optional required";
constexpr std::string_view kOptionalInAmounts = "lot item auction price amount total each per unit piece";
constexpr auto kNamingRules = std::to_array<NamingRule>({
    {"lot", Match::words, "lot|catalogue number", "number auction sale"},
    {"lot", Match::vague_words, "number|id|item code|lot code|lot ref", "lot item object package basket"},
    {"lot", Match::vague_words, "lot number|lot id|lot label", "number id txt text str string display full"},
    {"lot_suffix", Match::words, "lot extension|lot suffix|lot letter|sub lot", "number"},
    {"title", Match::words, "title|headline|titre|titolo|titulo",
     "lot item product object auction package artwork work"},
    {"title", Match::words, "item name|lot name|product name|object name|package name|basket name", "auction title"},
    {"title", Match::vague_words, "lead|heading|short description|short title|auction item|product|artwork",
     "lot item"},
    {"description", Match::words, "description|details|catalogue text|descrizione|descripcion",
     "lot item product object package auction catalogue long full detailed public text"},
    {"estimate_low", Match::words, "low estimate|min estimate|estimate from|low estimated", "value pre sale"},
    {"estimate_high", Match::words, "high estimate|max estimate|estimate to|high estimated", "value pre sale"},
    {"estimate", Match::words, "estimate|estimated price|guide price", "range pre sale"},
    {"start", Match::words,
     "start|opening bid|opening price|opening amount|min bid|first bid|initial bid|initial price", "bid min value at"},
    {"reserve", Match::words, "reserve", "bid min value secret hidden seller"},
    {"buy_now", Match::words,
     "buy now|buy out|bin price|instant buy|instant purchase|purchase now|win now|guaranteed bid", "it bid"},
    {"no_buy_now", Match::words, "exclude buy now", "from it"},
    {"steps", Match::words, "increment|raise|bid step", "bid min table"},
    {"fair_value", Match::words, "fmv|fair value|market value|retail value|retail price|verkehrswert",
     "fair market value estimate estimated"},
    {"fair_value", Match::vague_words, "value", "estimate estimated appraised approx"},
    {"seller", Match::words, "seller|donated by|consigned by|gespendet von", "lot item name"},
    {"seller", Match::vague_words, "source|owner|seller|provided by", "lot item name number id code ref"},
    {"seller", Match::vague_words, "seller|kd number|kunden number|kunden id", "name company business organization"},
    {"quantity", Match::words, "quantity|number pieces|number items|piece count", "lot item total"},
    {"picture", Match::words, "picture", "lot item product main primary first cover file name url link path 1 01"},
    {"maker", Match::words, "maker|make", "lot item name display"},
    {"category", Match::words, "category", "lot item product main primary name 1"},
    {"category", Match::vague_words, "category|department|classification|inventory type|item type|object type",
     "name code id"},
    {"condition", Match::words, "condition", "lot item report notes description details"},
    {"marks", Match::words, "marks", "lot"},
    {"premium", Match::words, "premium|aufgeld", "lot buyer buyers rate percent"},
    {"commission", Match::words, "commission|provision", "lot seller rate percent"},
    {"resale_right", Match::words, "resale right|arr|folgerecht", "maker"},
    {"currency", Match::words, "currency", "code"},
});

/// Listed names that catalogues also use for other things.
constexpr std::string_view kVagueNames =
    "no nr number nummer pos position name item object objekt artikel text details";
constexpr std::string_view kMoneyWords =
    "reserve limit premium tax price bid increment raise estimate start opening min commission fee surcharge resale "
    "arr acceptable "
    "royalty droit levy duty deposit discount margin frais";
/// German joins these to other words.
constexpr std::string_view kMoneyStems = "preis aufgeld steuer provision gebot gebuehr folgerecht sofortkauf";
/// With one of these, a column records a date or a past result, and does not set a term of the sale.
constexpr std::string_view kNotTerms =
    "date time day count history sold realized realised winning final current purchase paid cost insurance "
    "zuschlagspreis";

using HeaderWords = std::set<std::string>;

/// Maps every known word to the word that stands for it.
const std::map<std::string, std::string>& header_vocabulary() {
  static const auto kVocabulary = [] {
    std::map<std::string, std::string> all;
    for (const std::string& group : split_at(kSynonyms, "|")) {
      const auto words = split_at(group, " ");
      for (const std::string& word : words) all[word] = words.front();
    }
    std::vector lists{kAlwaysOptional, kOptionalInAmounts, kMoneyWords, kNotTerms,
                      std::string_view("buyer buyers rate")};
    for (const NamingRule& rule : kNamingRules) lists.insert(lists.end(), {rule.alternatives, rule.optional});
    for (const std::string_view list : lists)
      for (const std::string& word : split_at(list, " |")) all.try_emplace(word, word);
    return all;
  }();
  return kVocabulary;
}

/// Splits "reserveamt" into the fewest known words. A word that cannot be split stays as it is.
std::vector<std::string> known_parts(const std::string& word) {
  constexpr std::size_t kLongestSplit = 40;
  // "Lowest price" is not a low estimate. It can be a secret reserve.
  if (word.size() > kLongestSplit || word == "lowest" || word == "highest") return {word};
  std::vector<std::vector<std::string>> best(word.size() + 1);  // for each prefix; empty if it cannot be split
  for (std::size_t end = 1; end <= word.size(); ++end) {
    for (std::size_t begin = 0; begin < end; ++begin) {
      if (begin > 0 && best[begin].empty()) continue;
      const auto known = header_vocabulary().find(word.substr(begin, end - begin));
      if (known == header_vocabulary().end() || (!best[end].empty() && best[end].size() <= best[begin].size() + 1))
        continue;
      best[end] = best[begin];
      best[end].push_back(known->second);
    }
  }
  return best.back().empty() ? std::vector{word} : best.back();
}

/// Splits between letters and digits, and where a capital starts a word ("VATRate", "LowEst").
std::vector<std::string> split_at_capitals(const std::string& text) {
  const auto in = [&text](std::size_t i, char first, char last) { return text[i] >= first && text[i] <= last; };
  std::vector<std::string> words;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (i == 0 || in(i, '0', '9') != in(i - 1, '0', '9') ||
        (in(i, 'A', 'Z') && (in(i - 1, 'a', 'z') || in(i + 1, 'a', 'z'))))
      words.emplace_back();
    words.back() += text[i];
  }
  return words;
}

HeaderWords words_of_header(std::string header) {
  for (const char* sign : {"#", "№", "N°", "Nº", "n°"}) replace_all(header, sign, " number ");
  replace_all(header, "%", " percent ");
  for (const char* possessive : {"'s", "’s"}) replace_all(header, possessive, "");
  HeaderWords words;
  for (const std::string& piece : split_at(header, " _-./\\()[]:,;&+*?")) {
    const bool is_one_word = header_vocabulary().contains(bare_word(piece));  // "MwSt"
    for (const std::string& written : is_one_word ? std::vector{piece} : split_at_capitals(piece))
      if (const std::string word = bare_word(written); !word.empty())
        for (std::string& part : known_parts(word)) words.insert(std::move(part));
  }
  return words;
}

bool satisfies(const HeaderWords& words, const NamingRule& rule) {
  const bool is_amount = find_field(rule.field)->is_money;
  return std::ranges::any_of(split_at(rule.alternatives, "|"), [&](const std::string& needed) {
    return std::ranges::all_of(split_at(needed, " "), [&](const std::string& word) { return words.contains(word); }) &&
           std::ranges::all_of(words, [&](const std::string& word) {
             return is_among(word, needed) || is_among(word, rule.optional) || is_among(word, kAlwaysOptional) ||
                    (is_amount && is_among(word, kOptionalInAmounts));
           });
  });
}

const NamingRule* rule_for(const HeaderWords& words) {
  if (!std::ranges::all_of(words, [](const std::string& word) { return header_vocabulary().contains(word); }))
    return nullptr;
  const auto* rule = std::ranges::find_if(kNamingRules, [&](const NamingRule& one) { return satisfies(words, one); });
  return rule == kNamingRules.end() ? nullptr : rule;
}

bool has_money_term(const HeaderWords& words) {
  const auto has_any = [&](std::string_view list) {
    return std::ranges::any_of(words, [list](const std::string& word) { return is_among(word, list); });
  };
  const auto has_stem = [&](const std::string& stem) {
    return std::ranges::any_of(words, [&](const std::string& word) { return word.find(stem) != std::string::npos; });
  };
  if (has_any("reserve premium tax") || (words.contains("buy") && has_any("now out"))) return true;
  return !has_any(kNotTerms) && (has_any(kMoneyWords) || std::ranges::any_of(split_at(kMoneyStems, " "), has_stem));
}

ColumnName by_listed_name(const std::string& header) {
  ColumnName name;
  std::string word = bare_word(header);
  for (const char* sign : {"€", "£", "$", "¥"})
    if (header.find(sign) != std::string::npos) name.unit = sign;
  if (word.ends_with("euro")) word.pop_back();
  if (word.size() > 3 && word.find_first_of("0123456789") == std::string::npos &&
      parse_money("1 " + word.substr(word.size() - 3))) {
    name.unit = word.substr(word.size() - 3);
    word.resize(word.size() - 3);
  }
  const std::string without_in = !name.unit.empty() && word.ends_with("in") ? word.substr(0, word.size() - 2) : word;
  for (const LotField& field : lot_fields())
    if (is_among(word, field.names) || (!name.field && is_among(without_in, field.names))) name.field = &field;
  if (name.field) name.match = is_among(word, kVagueNames) ? Match::vague_name : Match::name;
  return name;
}

/// Removes a currency such as "HKD" or "NZ$" from the header and returns it.
std::string take_currency(std::string& header) {
  for (const std::string& piece : split_at(header, " _-/()[]:,")) {
    if (header_vocabulary().contains(bare_word(piece)) || !names_currency(piece)) continue;
    header.erase(header.rfind(piece), piece.size());
    return piece;
  }
  return {};
}

}  // namespace

std::vector<std::string> plain_words(const std::string& header) {
  std::vector<std::string> words;
  for (const std::string& piece : split_at(unicode::normalized(header, unicode::Form::nfd), " _-./()[]:,;&+*?'"))
    for (const std::string& word : split_at_capitals(piece)) words.push_back(bare_word(word));
  std::erase(words, "");
  return words;
}

bool has_word(const std::string& header, std::string_view words) {
  return std::ranges::any_of(plain_words(header), [words](const std::string& word) { return is_among(word, words); });
}

ColumnName recognize_column(const std::string& header) {
  constexpr std::size_t kLongestHeader = 200;
  if (header.empty() || header.size() > kLongestHeader) return {};
  std::string rest = header;
  const std::string unit = take_currency(rest);
  rest = unicode::normalized(rest, unicode::Form::nfd);  // Words then lose an accent, and not the whole letter.
  ColumnName name = by_listed_name(rest);
  if (!unit.empty() && !name.field) name = by_listed_name(header);  // "Startpreis in EUR"
  if (!unit.empty()) name.unit = unit;
  const HeaderWords words = words_of_header(rest);
  const NamingRule* rule = rule_for(words);
  if (const auto note = rest.find('('); !rule && note != std::string::npos) {
    // A note on a text column is harmless ("Title (max 50 characters)"). On an amount it can change the meaning.
    rule = rule_for(words_of_header(rest.substr(0, note)));
    if (rule && find_field(rule->field)->is_money) rule = nullptr;
  }
  // Listed names ignore signs, but "Item #" is not an item, and "Reserve %" is not a reserve.
  if (name.field && ((name.field->key == "title" && words.contains("number")) || words.contains("percent")))
    name = {.unit = name.unit};
  if (!name.field && rule) {
    name.field = find_field(rule->field);
    name.match = rule->match;
  }
  // "Premium (EUR)" is an amount, and the field is a rate.
  if (name.field && name.field->type >= FieldType::premium && !name.unit.empty()) name = {.unit = name.unit};
  name.per_piece = words.contains("each") || words.contains("unit") ||
                   (words.contains("per") && words.contains("piece")) ||
                   (words.contains("per") && words.contains("item"));
  name.is_money_term =
      name.field ? (name.field->is_money && name.field->key != "fair_value") || name.field->type >= FieldType::premium
                 : has_money_term(words);
  return name;
}

}  // namespace gavel::office
