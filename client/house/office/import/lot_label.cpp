#include "client/house/office/import/lot_label.hpp"

#include <algorithm>
#include <string_view>

#include "client/house/office/import/cell_values.hpp"
#include "common/house/sale/lot_number.hpp"

namespace gavel::office {

LotLabel read_lot_label(const std::string& text) {
  constexpr std::size_t kLongestLabel = 64;
  if (sale::is_lot_number(text) || text.size() > kLongestLabel) return {text};
  static const auto kMarks = split_at("* † ‡ § ¶ ^ ~ + ° • ● ○ ◊ ◆ ◇ ♦ ■ □ ▲ △ ▼ ∆ Δ Ω Φ Ψ λ ƒ ⊕ ≈ ∞ ¤ ★ ☆ ♠ ♣", " ");
  std::string_view rest = text;
  std::string before;
  std::string after;
  for (std::size_t size = 0; size != rest.size();) {
    size = rest.size();
    for (const std::string& mark : kMarks) {
      if (rest.starts_with(mark)) {
        before += mark;
        rest.remove_prefix(mark.size());
      } else if (rest.ends_with(mark)) {
        after.insert(0, mark);
        rest.remove_suffix(mark.size());
      }
    }
    if (rest.starts_with(' ')) rest.remove_prefix(1);
    if (rest.ends_with(' ') || rest.ends_with('.')) rest.remove_suffix(1);
  }
  auto words = split_at(rest, " #");
  if (words.size() > 1 && is_among(bare_word(words.front()), "lot los no nr")) words.erase(words.begin());
  constexpr std::size_t kLongestSuffix = 3;  // "12 bis"
  const auto has_digit = [](const std::string& word) { return word.find_first_of("0123456789") != std::string::npos; };
  if (words.size() == 2 && words[1].size() <= kLongestSuffix && !has_digit(words[1])) words = {words[0] + words[1]};
  if (words.size() != 1 || !has_digit(words[0]) || !sale::is_lot_number(words[0])) return {text};
  return {words[0], before + after};
}

LotLabel with_lot_suffix(const LotLabel& label, const std::string& suffix) {
  if (suffix.empty() || suffix == "-" || suffix == "0") return label;
  // Lot 1 with the suffix 2 must not become lot 12.
  const LotLabel whole = read_lot_label(label.number + (suffix.find_first_of("0123456789") == 0 ? "." : "") + suffix);
  return {whole.number, label.marks + whole.marks};
}

bool looks_like_date(const std::string& number) {
  std::string letters = bare_word(number);
  const auto digits = std::erase_if(letters, [](char c) { return c <= '9'; });
  if (letters.empty()) return digits >= 6 && number.size() == digits + 2;
  return digits > 0 && is_among(letters, "jan feb mar mrz apr may mai jun jul aug sep oct okt nov dec dez");
}

}  // namespace gavel::office
