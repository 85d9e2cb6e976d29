#include <unistd.h>
#include <xlsxwriter.h>

#include <filesystem>

#include "client/house/office/import/catalogue.hpp"
#include "client/print/zones.hpp"
#include "common/base/random.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::office {
namespace {

using Catch::Contains;
using namespace sheet;

/// "lot|title|start" for each good line, and "line: why" for each bad one.
std::string read_as(const Bytes& file, char decimal_mark = 0) {
  const auto read = compare_catalogue({.bytes = file, .decimal_mark = decimal_mark}, sale::winter_sale(), {});
  if (!read) return read.error().message;
  std::ostringstream out;
  for (const auto& line : read->lines) {
    if (line.finding == Finding::bad)
      out << line.number << ": " << line.words.text() << '\n';
    else
      out << line.lot.number << '|' << line.lot.title << '|' << line.lot.start_price.minor << '\n';
  }
  if (!read->can_be_imported())
    for (const auto& question : read->questions) out << question.problem.text() << '\n';
  return out.str();
}

Bytes as_utf16(BytesView latin, bool big_end) {
  Bytes out;
  for (const char c : latin) out += big_end ? Bytes{'\0', c} : Bytes{c, '\0'};
  return out;
}

Bytes workbook_with(double number, const char* number_format, const char* amount_format) {
  const auto file = std::filesystem::temp_directory_path() / ("gavel-sheet-" + std::to_string(::getpid()));
  lxw_workbook* book = workbook_new(file.c_str());
  worksheet_write_string(workbook_add_worksheet(book, "Cover"), 0, 0, "Winter sale", nullptr);
  lxw_worksheet* lots = workbook_add_worksheet(book, "Lots");
  const auto format = [book](const char* code) {
    lxw_format* made = workbook_add_format(book);
    format_set_num_format(made, code);
    return made;
  };
  lxw_col_t column = 1;
  for (const char* heading : {"Lot", "Title", "Start"}) worksheet_write_string(lots, 2, column++, heading, nullptr);
  worksheet_write_number(lots, 4, 1, number, format(number_format));
  worksheet_write_string(lots, 4, 2, "Vase & lid", nullptr);
  worksheet_write_number(lots, 4, 3, 1.1 * 1100, format(amount_format));
  workbook_close(book);
  Bytes bytes = read_file(file, 1U << 20U).value();
  std::filesystem::remove(file);
  return bytes;
}

}  // namespace

TEST_CASE("a catalogue reads the same however it was saved") {
  const Bytes latin = "Los\tTitel\tAusruf\r\n7.10\tF\xf6hre, alt\t1200,5\r\n";
  for (const Bytes& file :
       std::vector<Bytes>{"\xff\xfe" + as_utf16(latin, false), "\xfe\xff" + as_utf16(latin, true),
                          "\ufefflot,title,start\n7.10,\"Föhre,\nalt\",\"1,200.50\"",
                          Bytes("sep=;\rWinter;;\r\rStartpreis in EUR;Bezeichnung;Kat.-Nr.\r1.200,50 €;Föhre, "
                                "alt;7.10\r;;\r1.200,50;;Summe\r"),
                          "Lot #|Description|Estimate\nFurniture\n=\"7.10\"| Föhre,\u00a0alt |1200.50 – 1500\n",
                          "lot;title;start\n7.10;Föhre, alt;1200.5;\n"}) {
    INFO(file);
    CHECK(read_as(file) == "7.10|Föhre, alt|120050\n");
  }
  CHECK(read_as("lot,title,start\n1,12\" vase,5\n") == "1|12\" vase|500\n");
}

TEST_CASE("an amount that may mean two things is read only if the file or its user says which") {
  const Bytes file = "lot;title;start\n1;a;1.200\n";
  CHECK_THAT(read_as(file), Contains("2: start") && Contains("is ambiguous"));
  CHECK(read_as(file, ',') == "1|a|120000\n");
  CHECK(read_as(file + "2;b;3,50\n") == "1|a|120000\n2|b|350\n");
  CHECK_THAT(read_as(file + "2;b;3.50\n"), Contains("more decimals"));
}

TEST_CASE("each bad line of a catalogue is named, with why") {
  for (const auto& [line, why] : {std::pair("01,b,5", "line 2 has the same lot"),
                                  {"2,b,5,50", "the line has 4 cells"},
                                  {",b,5", "the lot number is missing"},
                                  {"7-Jan,b,5", "a spreadsheet turned the lot number into a date"},
                                  {"2,\"Mona\" print,5\n3,\"c\",5", "a quote is not closed"},
                                  {"2,b,5 USD", "start: the sale is in EUR"},
                                  {"2,b,", "a new lot needs a start price"},
                                  {"2,b,9999999999999999", "lot 2: amounts must be"}})
    CHECK_THAT(read_as(Bytes("lot,title,start\n1,\"a\nb\",5\n") + line), Contains(Bytes("4: ") + why));
  CHECK_THAT(read_as("lot,title,start,reserve\n1,a,5,9\nlot,title,reserve,start\n2,b,9,5"),
             Contains("3: this is a second header") && Contains("4: the header in line 3"));
  CHECK_THAT(read_as("lot,title,start\n1.0,a,5\n2.0,b,5\n6A,c,5"), Contains("2: the lot numbers end in .0"));
  CHECK(read_as("lot,title,start\n1.0,a,5\n1.1,b,5") == "1.0|a|500\n1.1|b|500\n");
  CHECK_THAT(read_as("lot,title,start\n1,a,6.505E+02"), Contains("has an exponent"));
  CHECK_THAT(read_as("lot,title,estimate\n1,a,8/1200"), Contains("looks shortened"));
  CHECK(read_as("lot,title,start\n7,a,5\nlot,title,start\n1,Summe,5") == "7|a|500\n");
  CHECK_THAT(read_as("lot,title,start (USD)\n1,a,5"), Contains("the sale is in EUR"));
  CHECK_THAT(read_as("lot,title,start,ausruf\n1,a,5,6"), Contains("both match the field start"));
  CHECK_THAT(read_as("lot,title,start\n1,ä,5\n2,\xe4,5"), Contains("line 3 is not UTF-8"));
  CHECK_THAT(read_as("lot,title,start,picture\n1,a,5," __FILE__), Contains("cannot find the picture"));
}

TEST_CASE("a workbook's cells are read as they show") {
  CHECK(read_as(workbook_with(7.1, "General", "#,##0.00\\ [$€-407]")) == "7.1|Vase & lid|121000\n");
  CHECK(read_as(workbook_with(7.1, "0.00", "0.000")) == "7.10|Vase & lid|121000\n");
  CHECK(read_as(workbook_with(7, "000", "0")) == "007|Vase & lid|121000\n");
  CHECK_THAT(read_as(workbook_with(46'029, "d-mmm", "0")), Contains("5: lot number") && Contains("date"));
  CHECK_THAT(read_as(workbook_with(7, "0", "\"£\"0")), Contains("not in GBP"));
}

TEST_CASE("a spoilt catalogue is read or refused in words") {
  Random random(1);
  for (const Bytes& whole :
       {workbook_with(7, "0", "0"), Bytes("lot;title;estimate;steps\n1;\"a\nb\";1.200,- - 1.500,-;5 100:10\n")}) {
    for (int i = 0; i < 500; ++i) {
      Bytes file = whole;
      file[static_cast<std::size_t>(random.between(0, std::ssize(file) - 1))] = static_cast<char>(random.next());
      REQUIRE_FALSE(read_as(file).empty());
    }
  }
}

TEST_CASE("text that looks like a formula stays text in a CSV file, and comes back as it was") {
  const Table table{{}, {{1, {{"=1+1"}, {"+49"}, {"-a"}, {"@b"}, {"'=c"}, {"-1.50", true}}}}};
  const Bytes file = write_csv(table, ';', ',');
  CHECK(file == "\ufeff\"'=1+1\";\"'+49\";\"'-a\";\"'@b\";\"''=c\";-1,50\r\n");
  const auto cells = read_csv(file.substr(3, file.size() - 5), ';').lines.at(0).cells;
  for (std::size_t i = 0; i < 5; ++i) CHECK(cells.at(i).text == table.lines[0].cells[i].text);
}

TEST_CASE("a CSV file doubles the quotes in a text, and leaves an empty cell bare") {
  CHECK(write_csv({{}, {{1, {{"12\" vase"}, {""}, {"\"\""}}}}}, ',', '.') == "\ufeff\"12\"\" vase\",,\"\"\"\"\"\"\r\n");
}

TEST_CASE("a time is meant in its zone, where it may not exist or come twice") {
  const auto utc = [](const char* text) {
    const auto time = cli::parse_time(text, "Europe/Berlin");
    return time ? cli::moment_at(*time, "UTC") : time.error().message;
  };
  CHECK(utc("2026-12-20 18:00") == "2026-12-20 17:00:00 UTC");
  CHECK(utc("2026-07-20T18:00:30") == "2026-07-20 16:00:30 UTC");
  CHECK_THAT(utc("2026-03-29 02:30"), Contains("does not exist"));
  CHECK_THAT(utc("2026-10-25 02:30"), Contains("+02:00 for the first, or +01:00"));
  CHECK(utc("2026-10-25 02:30 +01:00") == "2026-10-25 01:30:00 UTC");
  for (const char* printed : {"2026-10-25 02:30:07 CET", "2026-10-25 01:30:07.250 UTC", "2026-10-25T01:30:07.250Z"})
    CHECK(utc(printed) == "2026-10-25 01:30:07 UTC");
  CHECK(utc("2026-10-25 02:30:07 CEST") == "2026-10-25 00:30:07 UTC");
  CHECK_THAT(utc("2026-12-20 18:00:00 EST"), Contains("is not a valid time"));
  for (const char* wrong : {"2026-02-30 18:00", "2026-12-20", "20.12.2026 18:00", "2026-12-20 6:00 pm"})
    CHECK_THAT(utc(wrong), Contains("is not a valid time"));
}

}  // namespace gavel::office
