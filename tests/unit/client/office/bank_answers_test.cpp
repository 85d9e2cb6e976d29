// Imports several files of one bank, and checks which answers the later ones reuse.
#include <catch2/catch.hpp>

#include "client/house/office/bank/stored_layouts.hpp"
#include "client/house/office/bank/values.hpp"

namespace gavel::bank::answers {
namespace {

ReadOptions mapped(std::vector<std::string> columns) { return {.columns = std::move(columns)}; }

struct Bookkeeper {
  StatementFile read(const std::string& csv, const ReadOptions& options = {}) const {
    return read_statement_file(csv, options, house);
  }

  /// Confirms all credits, apart from the one in row `left_out`.
  void book(const std::string& csv, const ReadOptions& options = {}, std::size_t left_out = 0) {
    const StatementFile file = read(csv, options);
    REQUIRE(file.problem.empty());
    std::vector<Proposal> results;
    for (const Line& line : file.lines)
      results.push_back({line, line.row == left_out ? Status::suggestion : Status::booked,
                         line.unknown_words.empty() ? Reason::none : Reason::unknown_word});
    if (const auto layout = layout_to_store(file, results)) {
      std::erase_if(house.layouts, [id = layout->id](const ledger::BankLayout& one) { return one.id == id; });
      house.layouts.push_back(*layout);
    }
  }

  /// The last line's date, amount and unknown words, or the choices of a question.
  std::string last(const std::string& csv, const ReadOptions& options = {}) const {
    const StatementFile file = read(csv, options);
    std::string text = file.choices.empty() ? file.problem : "asks";
    for (const ReadingChoice& choice : file.choices) text += ' ' + choice.examples.at(0).second;
    if (file.lines.empty()) return text;
    const Line& line = file.lines.back();
    append_text(text, print_day(line.day).substr(5) + ' ' + format_amount(line.amount) + ' ' + line.unknown_words);
    return text;
  }

  HouseFacts house{.today = parse_day("2026-12-01").value_or(0), .currency = Currency()};
};

}  // namespace

TEST_CASE_METHOD(Bookkeeper, "stored layouts: the next file reuses the answers, and explicit options win") {
  const std::string csv = "Date,X,Y\n03/11/2026,5.50,7.50\n";
  book(csv, {.columns = {"y=amount"}, .date_order = "dmy"});
  CHECK(last("DATE;x;y;\n04/11/2026;1,50;2,50;\n") == "11-04 2.50");
  CHECK(last(csv, {.date_order = "mdy"}) == "03-11 7.50");
  book(csv, mapped({"2=amount"}));
  CHECK(last(csv) == "11-03 5.50");
  CHECK(house.layouts.at(0).columns == std::vector<std::string>{"2=amount"});
  CHECK_FALSE(layout_to_store(read(csv), {{.status = Status::booked}}).has_value());
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: neither a guess nor an unbooked file leaves an answer") {
  const std::string csv = "Date,Amount\n03/11/2026,5\n";
  book(csv, {.date_order = "dmy"}, 2);
  book("Date,Amount\n28/11/2026,5\n");
  CHECK(last(csv) == "asks 2026-11-03 2026-03-11");
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: lines have the same keys as with typed options") {
  const std::string csv = "Tarih,Tutar,X,Y\n1.12.2026,5.00,Ann,Vase\n";
  for (const ReadOptions& options :
       {ReadOptions{}, mapped({"X=name"}), mapped({"Y=name"}), mapped({"4=date", "1=date"})}) {
    const Line typed = Bookkeeper().read(csv, options).lines.at(0);
    book(csv, options);
    const Line again = read(csv + "1.12.2026,-7.00,Bo,Rug\n").lines.at(0);
    CHECK(again.key + again.source == typed.key + typed.source);
  }
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: another currency, account or shape has its own answers") {
  const std::string plain = "Date,Amount\n03/11/2026,5\n";
  const std::vector<std::pair<std::string, std::string>> pairs{
      {plain, "Date,Amount\n03/11/2026,5 USD\n"},
      {plain, "IBAN: DE89 3704 0044 0532 0130 00\n" + plain},
      {"Account number: 12-345678\n" + plain, "Account number: 12-345679\n" + plain},
      {"Konto:,****1234\n" + plain, "Konto:,****5678\n" + plain},
      {"Rekening,Date,Amount\nNL1,03/11/2026,5\n", "Rekening,Date,Amount\nNL2,03/11/2026,5\n"},
      {"03/11/2026,5.00,Vase\n", "03/11/2026,Vase,5.00\n"}};
  for (const auto& [ours, theirs] : pairs) {
    CAPTURE(theirs);
    book(ours, {.date_order = "dmy"});
    CHECK_THAT(last(theirs), Catch::StartsWith("asks"));
    book(theirs, {.date_order = "mdy"});
    CHECK_THAT(last(ours), Catch::StartsWith("11-03"));
    CHECK_THAT(last(theirs), Catch::StartsWith("03-11"));
  }
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: a currency is reused until the same headers come with a second one") {
  house.currency.reset();
  const std::string csv = "Date,Amount\n1.12.2026,5\n";
  book(csv, {"GBP"});
  CHECK(format(read(csv).lines.at(0).amount) == "5.00 GBP");
  book(csv, {"USD"});
  CHECK_THAT(last(csv), Catch::Contains("names no currency"));
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: dates that contradict the stored order get a question") {
  book("Date,Amount\n03/11/2026,5\n", {.date_order = "dmy"});
  CHECK(last("Date,Amount\n11/28/2026,5\n") == "asks 2026-11-28 -");
  CHECK(last("Date,Amount\n09/12/2026,5\n") == "asks 2026-09-12 2026-12-09");
  CHECK(last("Date,Amount\n08/12/2026,5\n") == "12-08 5.00");
  CHECK(last("Date,Amount\n2026-11-28,5\n") == "11-28 5.00");
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: balances that contradict the stored columns get a question") {
  const std::string first = "Date,X,Y,Balance\n1.11.2026,5.00,,15.00\n";
  book(first, mapped({"2=credit", "3=debit"}));
  const std::string next = first + "2.11.2026,,2.00,17.00\n3.11.2026,4.00,,13.00\n";
  REQUIRE(last(next) == "asks -5.00 +5.00");
  CHECK(last(next, mapped(read(next).choices[0].columns)) == "11-03 -4.00");
  CHECK(last(next, mapped(read(next).choices[1].columns)) == "11-03 4.00");
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: a file without debits does not settle how the bank marks them") {
  const std::string sides = "Date,X,Y\n1.12.2026,5.50,\n";
  book(sides, mapped({"2=amount"}));
  CHECK(last(sides) == "12-01 5.50");
  CHECK_THAT(last(sides + "1.12.2026,,2.50\n"), Catch::StartsWith("asks"));
  const std::string words = "Date,Amount,Type\n1.12.2026,5,Dar\n1.12.2026,7,Aukce\n";
  book(words, mapped(read(words).choices.at(0).columns));
  CHECK(last(words) == "12-01 7.00");
  CHECK(last(words + "1.12.2026,9,Výdaj\n") == "12-01 9.00 Type: Výdaj");
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: a word for debits does not make every new word a credit") {
  const std::string top = "Date,Amount,X\n1.12.2026,5,";
  book(top + "Příjem\n1.12.2026,7,Výdaj\n", mapped({"3=sign:vydaj"}));
  CHECK(last(top + "Výdaj") == "12-01 -5.00");
  CHECK(last(top + "Příjem") == "12-01 5.00");
  CHECK(last(top + "Poplatek") == "12-01 5.00 X: Poplatek");
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: a confirmed word explains only itself, and an ignored column all words") {
  const std::string top = "Date,Amount,Text,X\n1.12.2026,5,Vase,";
  const ReadOptions confirmed{.booked_words = {"x=Kész"}};
  CHECK(last(top + "Kész", confirmed) == "12-01 5.00");
  CHECK(read(top + "Kész", confirmed).lines.at(0).key == read(top + "Kész").lines.at(0).key);
  book(top + "Kész", confirmed);
  CHECK(last(top + "Kész") == "12-01 5.00");
  CHECK(last(top + "Ke\u0301sz") == "12-01 5.00");
  CHECK(last(top + "Függő") == "12-01 5.00 X: Függő");
  CHECK(read(top + "may-0001").lines.at(0).extra_text == "may-0001");
  book(top + "Kész", mapped({"4=none"}));
  CHECK(last(top + "Függő") == "12-01 5.00");
  CHECK(read(top + "may-0001").lines.at(0).extra_text.empty());
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: accepting a line does not confirm its word") {
  const std::string csv = "Date,Amount,Status\n1.12.2026,5,Függő\n";
  book(csv);
  CHECK(last(csv) == "12-01 5.00 Status: Függő");
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: a malformed word, or a mark of missing money, cannot be confirmed") {
  const auto confirm = [this](const std::string& word) {
    return last("Date,Amount,X,Disputed\n1.12.2026,5,Kész,true\n", {.booked_words = {word}});
  };
  for (const char* word : {"X=Pending", "X=Refunded", "X=Debit", "Disputed=true"})
    CHECK_THAT(confirm(word), Catch::Contains("cannot be confirmed"));
  for (const char* word : {"Kész", "X="}) CHECK_THAT(confirm(word), Catch::Contains("expected COLUMN=WORD"));
  CHECK_THAT(confirm("5=Kész"), Catch::Contains("no column"));
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: a title's other numbers do not count as the account") {
  const std::string rest = "\nAccount: 12345678\nDate,Amount\n03/11/2026,5\n";
  book("Statement number: 1001\nAccount balance: 1500" + rest, {.date_order = "dmy"});
  CHECK(last("Statement number: 1002\nAccount balance: 2500" + rest) == "11-03 5.00");
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: accepting a pending or refunded row approves no later one") {
  for (const std::string rest : {"Disputed\n1.12.2026,5,true", "Status\n1.12.2026,5,Refunded",
                                 "Type\n1.12.2026,5,Cancelled", "Text\n1.12.2026,5,PENDING - Vase",
                                 "X\nPending items\n1.12.2026,5,Függő", "Details\n1.12.2026,5,Direct debit"}) {
    const std::string csv = "Date,Amount," + rest;
    const std::string doubted = last(csv);
    book(csv);
    CHECK_THAT(doubted, Catch::StartsWith("12-01 5.00 "));
    CHECK(last(csv) == doubted);
  }
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: a new layout without decimals gets a remark, and its unit is stored") {
  const std::string top = "Date;Amount\n1.12.2026;";
  CHECK_THAT(read(top + "12500").remarks.at(0), Catch::Contains("no amount has decimals"));
  book(top + "12500");
  CHECK(house.layouts.empty());
  CHECK(read(top + "12500").remarks.size() == 1);
  book(top + "12500", {.decimal_mark = "cents"});
  CHECK(read(top + "12500").remarks.empty());
  CHECK(last(top + "700") == "12-01 7.00");
  CHECK_THAT(last(top + "7,50"), Catch::Contains("this file has decimals"));
  book(top + "12500", {.decimal_mark = "point"});
  CHECK(last(top + "7,50") == "12-01 7.50");
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: an encoding is reused, but not for a file in Unicode") {
  const std::string legacy = "Date,Amount,Name,Sm\xecr\n1.12.2026,5,Ji\xf8\xed,\n";
  book(legacy, {.encoding = "Windows-1250"});
  for (const std::string& csv : {legacy, std::string("Date,Amount,Name,Směr\n1.12.2026,5,Jiří,\n")}) {
    CHECK(read(csv).stored_layout.has_value());
    CHECK(read(csv).lines.at(0).name == "Jiří");
  }
}

TEST_CASE_METHOD(Bookkeeper, "stored layouts: one with garbled headers keeps its answers when the code page is named") {
  const std::string legacy = "Date,Amount,Name,Sm\xecr\n03/11/2026,5,Ji\xf8\xed,\n";
  book(legacy, {.date_order = "mdy", .encoding = "windows-1252"});
  house.layouts.at(0).encoding.clear();  // As version 1.8.0 stored it.
  CHECK_THAT(last(legacy), Catch::Contains("line 1 is not UTF-8"));
  book(legacy, {.encoding = "windows-1250"});
  CHECK(house.layouts.size() == 1);
  CHECK(last(legacy) == "03-11 5.00");
  CHECK(read(legacy).lines.at(0).name == "Jiří");
}

}  // namespace gavel::bank::answers
