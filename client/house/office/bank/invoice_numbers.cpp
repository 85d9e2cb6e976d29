#include "client/house/office/bank/invoice_numbers.hpp"

#include <algorithm>
#include <charconv>
#include <tuple>

#include "client/house/office/bank/values.hpp"

namespace gavel::bank {
namespace {

constexpr std::size_t kSerialDigits = 4;
constexpr std::size_t kMaxSerialDigits = 8;

/// A text's letters in lower case, and its digits.
struct CompactText {
  explicit CompactText(std::string_view text) {
    char last = ' ';
    for (const char c : text) {
      if (is_digit(c) || is_letter(c)) {
        characters += static_cast<char>(c | ' ');
        starts_word.push_back(is_digit(c) ? !is_digit(last) : !is_letter(last));
        follows_digit.push_back(is_digit(last));
      }
      last = c;
    }
    starts_word.push_back(true);
  }
  std::string characters;
  std::vector<bool> starts_word;
  std::vector<bool> follows_digit;
};

struct NumberHit {
  std::size_t begin = 0;
  std::size_t end = 0;
  std::size_t invoice = 0;
  bool is_exact = false;
  bool starts_word = false;

  /// Of overlapping hits, the highest rank wins. So "fine-art-0001" does not also mean "art-0001".
  auto rank() const { return std::tuple(is_exact, starts_word, SIZE_MAX - begin); }
};

/// Adds the invoices whose serial follows the name of their series, which stands at `begin` and ends at `first`.
void add_hits(std::vector<NumberHit>& hits, const CompactText& text, std::size_t begin, std::size_t first,
              const std::multimap<std::uint64_t, std::size_t>& serials) {
  std::uint64_t serial = 0;
  bool is_clean = text.starts_word[begin] || !is_digit(text.characters[begin]);
  for (std::size_t length = 1; length <= kMaxSerialDigits && first + length <= text.characters.size(); ++length) {
    const char c = text.characters[first + length - 1];
    if (!is_digit(c) && c != 'o') return;
    is_clean = is_clean && c != 'o';
    serial = 10 * serial + (c == 'o' ? 0 : static_cast<std::uint64_t>(c - '0'));
    const bool is_full = length == kSerialDigits || (length > kSerialDigits && text.characters[first] != '0');
    const bool ends_word = text.starts_word[first + length];
    // A short serial must stand apart, or the date 14MAY27 would name may-0027.
    if (!is_full && (!ends_word || !text.starts_word[begin] || text.follows_digit[begin])) continue;
    for (auto [one, last] = serials.equal_range(serial); one != last; ++one)
      hits.push_back({begin, first + length, one->second, is_clean && is_full && ends_word, text.starts_word[begin]});
  }
}

/// Whether the hit is a month and a short year that follow a day.
bool ends_date_near(Day booked, const CompactText& text, const NumberHit& hit) {
  constexpr Day kDaysInYear = 366;
  if (hit.is_exact || hit.begin == 0) return false;
  std::size_t start = hit.begin - 1;
  while (!text.starts_word[start]) --start;
  const auto day = parse_day(std::string_view(text.characters).substr(start, hit.end - start));
  return day && is_letter(text.characters[hit.begin]) && std::abs(*day - booked) <= kDaysInYear;
}

}  // namespace

std::uint64_t serial_of(std::string_view number) {
  number.remove_prefix(number.find_last_not_of("0123456789") + 1);
  std::uint64_t serial = 0;
  std::from_chars(number.begin(), number.end(), serial);
  return serial;
}

void InvoiceNumbers::add(const std::string& number, std::size_t invoice) {
  const CompactText series(number.substr(0, number.rfind('-')));
  if (!series.characters.empty()) series_[series.characters].emplace(serial_of(number), invoice);
}

InvoiceNumbers::Found InvoiceNumbers::find(std::string_view text, Day booked) const {
  const CompactText compact(text);
  std::vector<NumberHit> hits;
  for (const auto& [name, serials] : series_)
    for (auto at = compact.characters.find(name); at != std::string::npos; at = compact.characters.find(name, at + 1))
      add_hits(hits, compact, at, at + name.size(), serials);
  std::erase_if(hits, [&](const NumberHit& hit) { return ends_date_near(booked, compact, hit); });
  std::ranges::stable_sort(hits, {}, &NumberHit::begin);
  Found found;
  std::map<std::size_t, bool> is_exact;
  for (const NumberHit& hit : hits) {
    bool is_outranked = false;
    bool has_rival = false;
    for (const NumberHit& other : hits) {
      if (other.invoice == hit.invoice || other.end <= hit.begin || hit.end <= other.begin) continue;
      is_outranked = is_outranked || other.rank() > hit.rank();
      has_rival = has_rival || other.rank() == hit.rank();
    }
    if (is_outranked) continue;
    if (is_exact.emplace(hit.invoice, false).second) found.invoices.push_back(hit.invoice);
    if (hit.is_exact && !has_rival) is_exact[hit.invoice] = true;
  }
  found.is_exact = std::ranges::all_of(is_exact, [](const auto& one) { return one.second; });
  return found;
}

}  // namespace gavel::bank
