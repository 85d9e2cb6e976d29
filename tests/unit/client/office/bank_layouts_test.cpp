// Writes a statement in many layouts. Each gives the right lines, or a question with an answer that leads to them.
// Where unknown words hide that money has not arrived, the line has those words, so it cannot match.
#include <algorithm>
#include <catch2/catch.hpp>
#include <random>

#include "client/house/office/bank/values.hpp"
#include "tests/random_cases.hpp"

namespace gavel::bank::layouts {
namespace {

constexpr Day kFirstOfJune = 20'605;  // In 2026.

struct Transfer {
  Day day = 0;
  std::int64_t cents = 0;
  std::int64_t balance = 0;
  std::string invoice = {};
  bool is_booked = true;
};

enum class Layout : std::uint8_t {
  clear,  ///< The headers are known, and the dates show their order.
  any,
  unknown_signs,  ///< Only unknown words mark the debits, and there is no balance.
  unknown_status  ///< Only unknown words under an unknown header mark the credits that are not booked.
};

class Download {
 public:
  Download(std::uint64_t seed, Layout layout) : random_(seed), layout_(layout) {
    Day day = kFirstOfJune + below(20);
    std::int64_t balance = below(400'000) - 100'000;
    for (int i = 0, count = 1 + below(8); i < count; ++i) {
      const std::int64_t size = below(2) == 0 ? 100 * (1 + below(3'000)) : 1 + below(300'000);
      const std::int64_t cents = (i == 0 && layout != Layout::unknown_signs) || below(2) == 0 ? size : -size;
      const bool is_booked = layout != Layout::unknown_status || cents < 0 || below(2) == 0;
      balance += is_booked ? cents : 0;
      transfers_.push_back({day += below(3), cents, balance, "june-000" + std::to_string(i + 1), is_booked});
    }
    if (below(2) == 0) std::ranges::reverse(transfers_);
    add_columns();
    add_distractions();
    std::ranges::shuffle(columns_, random_);
    write();
  }

  bool has_these(const std::vector<Line>& lines) const {
    return std::ranges::equal(lines, transfers_, [this](const Line& line, const Transfer& transfer) {
      const std::string text = line.text + line.extra_text;
      return line.day == transfer.day && has_amount(line, transfer) &&
             text.find(transfer.invoice) != std::string::npos && text.find("june") == text.rfind("june");
    });
  }

  std::string csv;

 private:
  int below(int limit) { return static_cast<int>(random_() % static_cast<unsigned>(limit)); }

  bool has_amount(const Line& line, const Transfer& transfer) const {
    const bool is_right = line.amount == Money{transfer.cents, {}};
    if (line.unknown_words.empty()) return is_right && transfer.is_booked;
    if (layout_ == Layout::unknown_signs) return line.amount == Money{std::abs(transfer.cents), {}};
    return is_right && !is_clear_;
  }

  std::string one_of(const std::vector<std::string>& words, int count) {
    return words.at(static_cast<std::size_t>(below(count)));
  }

  void add_unknown_signs() {
    using Words = std::vector<std::string>;
    const std::vector<std::pair<Words, Words>> languages{
        {{"Vklad", "Úrok"}, {"Výběr", "Poplatek"}},
        {{"Příchozí platba", "Vklad hotovosti"}, {"Odchozí platba", "Platba kartou"}},
        {{"Deposit", "Transfer"}, {"Card", "Transfer out"}},
        {{"Tulo", ""}, {"Maksu", "Nosto"}}};
    const auto& words = languages.at(static_cast<std::size_t>(below(4)));
    const int count = 1 + below(2);
    add("Amount", [this](const Transfer& one) { return number(std::abs(one.cents)); });
    add("Type", [&](const Transfer& one) { return one_of(one.cents > 0 ? words.first : words.second, count); });
  }

  void add_unknown_status() {
    const std::string booked = one_of({"Kész", "", "Sikeresen teljesült"}, 3);
    const int count = 1 + below(3);
    add("", [&](const Transfer& one) { return one.is_booked ? booked : one_of({"Függő", "Nem ment át", "F"}, count); });
  }

  std::string date(Day day) const {
    const std::string iso = print_day(day);
    const std::string month = iso.substr(5, 2);
    const std::string of_month = iso.substr(8);
    return std::array{iso, of_month + '.' + month + ".2026", "2026" + month + of_month,
                      of_month + '/' + month + "/2026", month + '/' + of_month + "/26"}
        .at(date_style_);
  }

  std::string number(std::int64_t cents) const {
    if (is_in_cents_) return std::to_string(cents);
    std::string text = format_amount({cents, {}});
    if (omits_zeros_ && text.ends_with(".00")) text.resize(text.size() - 3);
    std::ranges::replace(text, '.', mark_);
    return text;
  }

  void add(const std::string& known_header, const std::function<std::string(const Transfer&)>& cell) {
    const bool is_known = !known_header.empty() && (is_clear_ || (!is_in_cents_ && below(3) == 0));
    std::vector<std::string> column{is_known ? known_header : "Zq" + std::string(columns_.size() + 1, 'x')};
    for (const Transfer& transfer : transfers_) column.push_back(cell(transfer));
    columns_.push_back(std::move(column));
  }

  void add_columns() {
    add("Booking date", [this](const Transfer& one) { return date(one.day); });
    add("Description", [](const Transfer&) { return "Bank transfer"; });
    add("", [this](const Transfer& one) { return splits_rows_ ? "see below" : "Invoice " + one.invoice; });
    const int style = below(is_clear_ ? 3 : 4);
    if (layout_ == Layout::unknown_signs) return add_unknown_signs();
    if (layout_ == Layout::unknown_status) add_unknown_status();
    if (style == 0) {
      add("Amount", [this](const Transfer& one) { return number(one.cents); });
    } else if (style == 1) {
      const std::string blank = below(2) == 0 ? "" : number(0);
      const int sign = below(2) == 0 ? 1 : -1;
      add("Credit", [&](const Transfer& one) { return one.cents > 0 ? number(one.cents) : blank; });
      add("Debit", [&](const Transfer& one) { return one.cents < 0 ? number(sign * one.cents) : blank; });
    } else if (style == 2) {
      add("Amount", [this](const Transfer& one) { return number(std::abs(one.cents)); });
      add("Direction", [](const Transfer& one) { return one.cents > 0 ? "CR" : "DR"; });
    } else {
      add("", [this](const Transfer& one) { return number(std::abs(one.cents)); });
      add("", [](const Transfer& one) { return one.cents > 0 ? "Renta" : "Gasto"; });
    }
    if (below(2) == 0) add("Balance", [this](const Transfer& one) { return one.is_booked ? number(one.balance) : ""; });
    if (below(2) == 0) add("Currency", [](const Transfer&) { return "EUR"; });
  }

  void add_distractions() {
    if (below(2) == 0) add("Value date", [this](const Transfer& one) { return date(one.day - below(3)); });
    if (below(3) == 0) add("", [this](const Transfer& one) { return date(one.day + below(3)); });
    if (below(3) == 0) add("", [this](const Transfer&) { return number(below(2) == 0 ? 0 : below(900)); });
    if (below(3) == 0) add("", [this](const Transfer&) { return std::to_string(below(90'000)); });
    if (below(3) != 0) return;
    add("Original amount", [this](const Transfer& one) { return number(one.cents * 9 / 8); });
    add("Original currency", [](const Transfer&) { return "USD"; });
  }

  void write() {
    const char separator = mark_ == ',' ? ';' : ',';
    for (std::size_t row = is_clear_ || below(4) != 0 ? 0 : 1; row <= transfers_.size(); ++row) {
      std::string continuation;
      for (const std::vector<std::string>& column : columns_) {
        const char end = &column == &columns_.back() ? '\n' : separator;
        csv += column[row] + end;
        continuation += (column[row] == "see below" ? transfers_[row - 1].invoice : "") + end;
      }
      if (splits_rows_ && row > 0) csv += continuation;
    }
  }

  std::mt19937_64 random_;
  Layout layout_;
  bool is_clear_ = layout_ == Layout::clear;
  std::size_t date_style_ = static_cast<std::size_t>(below(is_clear_ ? 3 : 5));
  char mark_ = below(2) == 0 ? '.' : ',';
  bool omits_zeros_ = below(3) == 0;
  bool is_in_cents_ = !is_clear_ && below(8) == 0;
  bool splits_rows_ = below(3) == 0;
  std::vector<Transfer> transfers_;
  std::vector<std::vector<std::string>> columns_;
};

/// Whether the file is read correctly, after the right answers to at most this many questions.
bool reads_correctly(const Download& download, int questions, const ReadOptions& options = {}) {
  const HouseFacts house{.today = kFirstOfJune + 60, .currency = Currency(), .recognizes = [](std::string_view text) {
                           return text.find("june-") != std::string_view::npos;
                         }};
  const StatementFile file = read_statement_file(download.csv, options, house);
  if (file.choices.empty()) return download.has_these(file.lines);
  return questions > 0 && std::ranges::any_of(file.choices, [&](const ReadingChoice& choice) {
           ReadOptions answered = options;
           answered.columns.insert(answered.columns.end(), choice.columns.begin(), choice.columns.end());
           if (!choice.date_order.empty()) answered.date_order = choice.date_order;
           if (!choice.decimal_mark.empty()) answered.decimal_mark = choice.decimal_mark;
           return reads_correctly(download, questions - 1, answered);
         });
}

}  // namespace

TEST_CASE("bank layouts: any layout gives the right lines or a question") {
  for (std::uint64_t seed = 1; seed <= random_cases(300); ++seed) {
    const Download download(seed, Layout::any);
    CAPTURE(seed, download.csv);
    CHECK(reads_correctly(download, 4));
  }
}

TEST_CASE("bank layouts: money that has not arrived cannot match, whatever words mark it") {
  for (const Layout layout : {Layout::unknown_signs, Layout::unknown_status})
    for (std::uint64_t seed = 1; seed <= random_cases(200); ++seed) {
      const Download download(seed, layout);
      CAPTURE(seed, download.csv);
      CHECK(reads_correctly(download, 4));
    }
}

TEST_CASE("bank layouts: known headers with clear dates need no question") {
  for (std::uint64_t seed = 1; seed <= random_cases(200); ++seed) {
    const Download download(seed, Layout::clear);
    CAPTURE(seed, download.csv);
    CHECK(reads_correctly(download, 0));
  }
}

TEST_CASE("bank layouts: the check notices a wrong date, sign or reference, and a needless doubt") {
  const Download download(1, Layout::clear);
  std::vector wrong(4, read_statement_file(download.csv, {"EUR"}).lines);
  ++wrong[0].at(0).day;
  wrong[1].at(0).amount.minor *= -1;
  wrong[2].at(0).extra_text.clear();
  wrong[3].at(0).unknown_words = "X: Y";
  for (const std::vector<Line>& lines : wrong) CHECK_FALSE(download.has_these(lines));
}

}  // namespace gavel::bank::layouts
