#include <catch2/catch.hpp>
#include <limits>
#include <map>

#include "common/base/money.hpp"

namespace gavel {
namespace {

Currency currency(std::string_view code) { return Currency::parse(code).value(); }

std::string refusal(std::string_view text, Currency otherwise = {}) {
  const auto parsed = parse_money(text, otherwise);
  return parsed ? "accepted as " + format(*parsed) : parsed.error().message;
}

TEST_CASE("money is read exactly, with as many decimals as were written, up to those of the currency") {
  CHECK(parse_money("120").value() == Money{12000, {}});
  CHECK(parse_money("120.5").value() == Money{12050, {}});
  CHECK(parse_money("120.05").value() == Money{12005, {}});
  CHECK(parse_money("0").value() == Money{0, {}});
  CHECK(parse_money("0.01").value() == Money{1, {}});
  CHECK(parse_money(" 007.10 ").value() == Money{710, {}});
  CHECK(parse_money("120", currency("JPY")).value() == Money{120, currency("JPY")});
  CHECK(parse_money("1.234", currency("KWD")).value() == Money{1234, currency("KWD")});
}

TEST_CASE("a currency written after the amount is the one that counts") {
  CHECK(parse_money("120.00 USD").value() == Money{12000, currency("USD")});
  CHECK(parse_money("120JPY").value() == Money{120, currency("JPY")});
  CHECK(parse_money("120.00 EUR", currency("USD")).value() == Money{12000, {}});
}

TEST_CASE("a refused amount says what was wrong and what would be right") {
  CHECK(refusal("120.123456789") == "'120.123456789': at most 2 decimals for EUR, e.g. 120.12");
  CHECK(refusal("120.5", currency("JPY")) == "'120.5': no decimals for JPY, e.g. 120");
  CHECK(refusal("-5") == "'-5': an amount cannot be negative; write it like 120.00");
  CHECK(refusal("") == "the amount is empty; write it like 120.00");
  CHECK(refusal("12 XXX") == "'XXX': not a known currency; use an ISO 4217 code in capitals, such as EUR or USD");
  for (const char* text : {"abc", ".", ".5", "5.", "1.2.3", "+5", "1e5", "0x10", "5 5", "NaN", "٣"}) {
    INFO(text);
    CHECK_FALSE(parse_money(text).has_value());
  }
}

TEST_CASE("an amount is taken as people write it, where it can mean one thing only") {
  const std::map<std::string, Money> kSame{{"25 €", {2500, {}}},
                                           {"€25", {2500, {}}},
                                           {"25 eur", {2500, {}}},
                                           {"EUR 25", {2500, {}}},
                                           {"25,-", {2500, {}}},
                                           {"25,-- €", {2500, {}}},
                                           {"1.300,-", {130000, {}}},
                                           {"1,300.- CHF", {130000, currency("CHF")}},
                                           {"25,50", {2550, {}}},
                                           {"1,2", {120, {}}},
                                           {"1,234.56", {123456, {}}},
                                           {"1.234,56", {123456, {}}},
                                           {"1 234,56", {123456, {}}},
                                           {"1'234.50", {123450, {}}},
                                           {"1\u00a0234,56 €", {123456, {}}},
                                           {"1,234,567", {123456700, {}}},
                                           {"12.345.678,9", {1234567890, {}}},
                                           {"1,234 JPY", {1234, currency("JPY")}},
                                           {"£5", {500, currency("GBP")}},
                                           {"1.234 KWD", {1234, currency("KWD")}}};
  for (const auto& [text, money] : kSame) {
    CAPTURE(text, refusal(text));
    CHECK(parse_money(text).value_or(Money{-1, {}}) == money);
  }
  CHECK(parse_money("$25", currency("CAD")).value() == Money{2500, currency("CAD")});
}

TEST_CASE("an amount that may mean two things is refused with both") {
  CHECK(refusal("1,234") == "'1,234' is ambiguous; write 1234 or 1.23");
  CHECK(refusal("1.234") == "'1.234' is ambiguous; write 1234 or 1.23");
  CHECK(refusal("1,234", currency("KWD")) == "'1,234' is ambiguous; write 1234 or 1.234");
  CHECK(refusal("$25") == "'$' is used by several currencies; write the code, such as USD");
  CHECK(refusal("€25 USD") == "the amount names two currencies, EUR and USD");
  for (const char* text : {"1,23,456", "12,34.56.7", "1.234.56", "0,123,456", "1 23", "12 345 6", "5,", "5 - 3"}) {
    CAPTURE(text, refusal(text));
    CHECK_FALSE(parse_money(text).has_value());
  }
}

TEST_CASE("an amount beyond 64 bits is refused, the greatest one within is not") {
  CHECK(parse_money("92233720368547758.07").value().minor == std::numeric_limits<std::int64_t>::max());
  CHECK(refusal("92233720368547758.08") == "'92233720368547758.08': too large, at most 92233720368547758.07 EUR");
  CHECK_FALSE(parse_money(std::string(1000, '9')).has_value());
}

TEST_CASE("what a terminal should not see does not come back in a message") {
  CHECK(refusal("\x1b[31m5") == "'?[31m5': not an amount; write it like 120.00");
  CHECK(refusal(std::string(5000, 'x')).size() < 200);
}

TEST_CASE("money is written with all the decimals of its currency, and reads back as itself") {
  CHECK(format({12050, {}}) == "120.50 EUR");
  CHECK(format({5, {}}) == "0.05 EUR");
  CHECK(format({-5, {}}) == "-0.05 EUR");
  CHECK(format({0, currency("KWD")}) == "0.000 KWD");
  CHECK(format({120, currency("KRW")}) == "120 KRW");
  CHECK(format_amount({std::numeric_limits<std::int64_t>::min(), {}}) == "-92233720368547758.08");
  for (const std::int64_t minor : {0L, 1L, 99L, 100L, 12345L, std::numeric_limits<std::int64_t>::max()})
    for (const char* code : {"EUR", "JPY", "KWD", "CLF"}) {
      const Money money{minor, currency(code)};
      CHECK(parse_money(format(money)).value() == money);
    }
}

TEST_CASE("a sum that overflows or mixes currencies is not made") {
  CHECK(checked_add({1, {}}, {2, {}}) == Money{3, {}});
  CHECK_FALSE(checked_add({std::numeric_limits<std::int64_t>::max(), {}}, {1, {}}).has_value());
  CHECK_FALSE(checked_add({std::numeric_limits<std::int64_t>::min(), {}}, {-1, {}}).has_value());
  CHECK_FALSE(checked_add({1, {}}, {1, currency("USD")}).has_value());
}

TEST_CASE("currencies know their decimals") {
  for (const char* code : {"EUR", "USD", "GBP", "CHF"}) CHECK(currency(code).exponent() == 2);
  for (const char* code : {"JPY", "KRW"}) CHECK(currency(code).exponent() == 0);
  CHECK(currency("KWD").exponent() == 3);
  CHECK(currency("KWD").scale() == 1000);
  for (const char* code : {"", "eur", "EURO", "EU", "ZZZ"}) CHECK_FALSE(Currency::parse(code).has_value());
}

TEST_CASE("every ISO 4217 currency has the exponent of the standard, also where locales round differently") {
  const std::map<std::string, int> kExponents{{"HKD", 2}, {"NZD", 2}, {"INR", 2}, {"SGD", 2}, {"ISK", 0}, {"CLP", 0},
                                              {"IQD", 3}, {"TND", 3}, {"CLF", 4}, {"UYW", 4}, {"IDR", 2}, {"HUF", 2},
                                              {"MGA", 2}, {"AED", 2}, {"ZWG", 2}, {"XCG", 2}};
  for (const auto& [code, exponent] : kExponents) CHECK(currency(code).exponent() == exponent);
  CHECK(currency("CLF").scale() == 10'000);
  CHECK(refusal("1.234", currency("CLF")) == "'1.234' is ambiguous; write 1234 or 1.2340");
  for (const char* code : {"XAU", "XTS", "DEM", "HRK", "@AA", "ZZ[", "E\xffR"})
    CHECK_FALSE(Currency::parse(code).has_value());
}

TEST_CASE("below level 3 exactly the first 16 currencies exist, and others are refused in the released words") {
  const std::string first = "AUD, BHD, CAD, CHF, CNY, CZK, DKK, EUR, GBP, JPY, KRW, KWD, NOK, PLN, SEK, USD";
  int known = 0;
  for (int i = 0; i < 26 * 26 * 26; ++i) {
    const std::string code{static_cast<char>('A' + i / 676), static_cast<char>('A' + i / 26 % 26),
                           static_cast<char>('A' + i % 26)};
    const bool is_first = first.find(code) != std::string::npos;
    for (const Level level : {1U, 2U}) {
      const auto old = Currency::parse(code, level);
      REQUIRE(old.has_value() == is_first);
      if (!old)
        REQUIRE(old.error().message ==
                std::string("'").append(code).append("': not a known currency; one of ").append(first));
    }
    if (const auto now = Currency::parse(code, 3)) {
      ++known;
      CHECK(now->since() == (is_first ? 1 : 3));
    }
  }
  CHECK(known == 166);
}

TEST_CASE("an ordinary word beside an amount is not taken for a currency") {
  for (const char* text : {"5 all", "top 5", "100 try", "5 Pen", "1 cup"}) CHECK_FALSE(parse_money(text).has_value());
  CHECK(refusal("100 TRY") == "accepted as 100.00 TRY");
  CHECK(refusal("100 try", currency("TRY")) == "accepted as 100.00 TRY");
}

TEST_CASE("local signs and digit groups are read in their currency") {
  CHECK(refusal("$25", currency("NZD")) == "accepted as 25.00 NZD");
  CHECK(refusal("HK$25", currency("USD")) == "accepted as 25.00 HKD");
  CHECK(refusal("₹12,34,567") == "accepted as 1234567.00 INR");
  CHECK(refusal("Rs. 500", currency("PKR")) == "accepted as 500.00 PKR");
  CHECK_FALSE(parse_money("€.50").has_value());
}

}  // namespace
}  // namespace gavel
