// Dates, amounts and text as banks write them.
#pragma once

#include "client/house/office/bank/statement.hpp"

namespace gavel::bank {

constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }
constexpr bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

/// The runs of letters and of digits, in lower case and without accents. "Müller" and "MUELLER" both give "muller".
/// This is for headers, keywords and references.
std::vector<std::string> words_in(std::string_view text);
/// Those words without spaces and numbers.
std::string letters_in(std::string_view text);
/// The words of a text that may contain names. "Wałęsik" and "WALESIK" both give "walesik".
std::vector<std::string> folded_words(std::string_view text);
/// Appends a space and `more` on one line, up to a length that no real transfer exceeds.
void append_text(std::string& text, std::string_view more);

/// `order` is "dmy", "mdy" or "ymd", and applies only if the date does not show its order. A time is ignored.
std::optional<Day> parse_day(std::string_view text, std::string_view order = "dmy");
bool is_date(std::string_view text);
/// Such as "2026-12-20".
std::string print_day(Day day);
/// Uses UTC if there is no such zone.
WallTime noon_in_zone(Day day, const std::string& zone);
/// The date with its day and month exchanged, or the same date if that is impossible.
Day with_day_and_month_swapped(Day day);

/// 1 for a marker such as "CR" or "Bij", -1 for one such as "DR" or "Af", and 0 for other text.
int sign_of_marker(std::string_view text);
/// Finds a code, or a sign that only one currency has, as in "Amount (EUR)".
std::optional<Currency> currency_in(std::string_view text);
/// The decimal mark that this amount proves, or 0.
char decimal_mark_in(std::string_view amount);
/// Reads "-1.355,00", "(12.50)", "12,50 S" or "£1'200". If `decimal_mark` is 0, "1.355" is a whole number, unless the
/// currency has three decimals.
std::optional<std::int64_t> parse_amount(std::string_view text, Currency currency = {}, char decimal_mark = 0);

}  // namespace gavel::bank
