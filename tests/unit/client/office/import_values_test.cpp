// An import of lots judges columns by their values, and drops or replaces nothing without saying so.
#include <unistd.h>
#include <zip.h>

#include <catch2/catch.hpp>
#include <filesystem>

#include "client/house/office/import/catalogue.hpp"
#include "client/house/office/import/name_likeness.hpp"
#include "client/house/office/import/result_sheet.hpp"
#include "client/house/sheet/markup.hpp"
#include "client/house/sheet/number_format.hpp"
#include "common/unicode/decoding.hpp"
#include "common/unicode/names.hpp"

namespace gavel::import_values {
namespace {

using Catch::Contains;
using office::CatalogueFile, office::Comparison, office::Finding;

Comparison compared(const CatalogueFile& file, const std::string& stored = {}) {
  std::vector<sale::LotEntry> present;
  if (!stored.empty())
    for (const sale::LotTerms& lot : compared({stored}).lots_to_send()) present.emplace_back().terms = lot;
  auto plan = office::compare_catalogue(file, {}, present);
  if (!plan) FAIL(plan.error().message);
  return *std::move(plan);
}

sale::LotTerms first_lot(const CatalogueFile& file) {
  const Comparison plan = compared(file);
  INFO(plan.lines.at(0).words.text() << (plan.questions.empty() ? "" : plan.questions[0].problem.text()));
  CHECK(plan.can_be_imported());
  return plan.lines.at(0).lot;
}

std::string refusal_of(const Bytes& file) {
  const auto plan = office::compare_catalogue({file}, {}, {});
  return plan ? "accepted" : plan.error().message;
}

/// Lots that start at 50, 900, 200 and 1,500, with a further column: its header and its values, separated by '|'.
CatalogueFile with_column(const std::string& column) {
  const std::vector<std::string> rows{"Lot;Title;Start;", "1;Jug;50;", "2;Desk;900;", "3;Rug;200;", "4;Clock;1500;"};
  CatalogueFile file;
  std::size_t row = 0;
  for (const std::string& cell : sheet::split_at(column, "|")) file.bytes += rows.at(row++) + cell + '\n';
  return file;
}

Bytes ods_with(const std::string& tables) {
  const std::string xml =
      "<o:document-content><o:automatic-styles><s:style s:name='off'><s:table-properties t:display='false'/></s:style>"
      "<s:style s:name='void'><s:text-properties s:text-line-through-style='solid'/></s:style>"
      "</o:automatic-styles><o:body><o:spreadsheet>" +
      tables + "</o:spreadsheet></o:body></o:document-content>";
  const auto path = std::filesystem::temp_directory_path() / ("gavel-ods-" + std::to_string(::getpid()));
  zip_t* archive = zip_open(path.c_str(), ZIP_CREATE | ZIP_TRUNCATE, nullptr);
  zip_file_add(archive, "content.xml", zip_source_buffer(archive, xml.data(), xml.size(), 0), 0);
  REQUIRE(zip_close(archive) == 0);
  Bytes bytes = sheet::read_file(path, 1U << 20U).value();
  std::filesystem::remove(path);
  return bytes;
}

std::string ods_cell(const std::string& text, const std::string& attributes = {}) {
  return "<t:table-cell " + attributes + "><x:p>" + text + "</x:p></t:table-cell>";
}

std::string ods_row(const std::string& cells, int repeats = 1) {
  return "<t:table-row t:number-rows-repeated='" + std::to_string(repeats) + "'>" + cells +
         "<t:table-cell t:number-columns-repeated='16000'/></t:table-row>";
}

TEST_CASE("prices under an unknown header stop the import until they are mapped or ignored") {
  const std::string column = GENERATE("Limiet|400", "Einliefererlimit|60|1000|250|1800", "Riserva|geen|1.200,00| |geen",
                                      "Bevakning|83|1494|332|2490", "底价|€ 7", "Schatting|80-120|1000-1500",
                                      "Soglia| |1800| |2000", "Limiet|333", "Limiet| | | |1825", "Lowest hammer|60|950",
                                      "Net (€)|3|4", "Limiet|400|950|1200|1500", "Cena minimalna|120 zł");
  CAPTURE(column);
  CatalogueFile file = with_column(column);
  const Comparison plan = compared(file);
  REQUIRE_FALSE(plan.can_be_imported());
  const std::string header = plan.columns.at(3).header;
  CHECK_THAT(plan.questions.at(0).remedy, Contains("--map \"" + header + "=reserve\" or --ignore \"" + header + '"'));
  file.choices.push_back({header});
  CHECK(compared(file).can_be_imported());
}

TEST_CASE("one refusal names every option that the file needs, and the choices for an unknown price") {
  std::string advice;
  for (const auto& question : compared({"No.,Ticket,What,Value,OB\n,41,Jug,750,400\n,42,Rug,\"2,000\",800"}).questions)
    advice += question.remedy;
  for (const char* option : {"Ticket=lot", "What=title", "OB=start", "OB=reserve", "--default-start", "--decimal"})
    CHECK_THAT(advice, Contains(option));
}

TEST_CASE("words, dates and ticks under a money term stop an import only if they concern VAT or a royalty") {
  for (const char* column : {"Price type|fixed|auction", "Reserve met|True|False", "Has premium|False",
                             "Bidding opens|5 March 2026|2026-03-06"})
    CHECK(compared(with_column(column)).can_be_imported());
  for (const char* column : {"Plus VAT|yes|no", "Lowest price|ask|400"})
    CHECK(compared(with_column(column)).needs_answers());
}

TEST_CASE("a column of donors makes new lots donated, unless the row says otherwise") {
  const std::string csv =
      "Lot,Title,Start,Donated by,Consignor,Ownership\n1,Jug,5,Ann,,\n2,Rug,5,Bo,,consigned\n3,Map,5,,Cy,";
  const auto lots = compared({csv}).lots_to_send();
  CHECK(lots.at(0).seller + lots.at(1).seller + lots.at(2).seller == "AnnBoCy");
  for (const sale::LotTerms& lot : lots)
    CHECK((lot.billing.ownership == sale::Ownership::donated) == (lot.number == "1"));
  const Comparison again = compared({csv}, "Lot,Title,Start,Einlieferer-Nr.\n1,Jug,5,Ann");
  CHECK(again.lines.at(0).finding == Finding::same);
  CHECK_THAT(again.remarks.at(0).text(), Contains("stays consigned"));
}

TEST_CASE("a struck-through result is not recorded") {
  const std::string rows = ods_row(ods_cell("Lot") + ods_cell("Hammer") + ods_cell("Paddle")) +
                           ods_row(ods_cell("1") + ods_cell("60", "t:style-name='void'") + ods_cell("7"));
  const auto results = office::read_results({ods_with("<t:table t:name='Results'>" + rows + "</t:table>")}, {});
  CHECK_THAT(results.value().rows.at(0).problem.text(), Contains("struck-through"));
}

TEST_CASE("years, weights, stock numbers and past results stop nothing") {
  const std::string column =
      GENERATE("Year|1900|1950", "Rok|1890|1965|1820|2004", "Weight (g)|60|950|250", "Vikt|12.4|830.2|96.1|3.75",
               "Stock No|100|1000|300", "Lager|1041|1042|1043|1044", "Lager|00120|00950", "Varenr|R100|R950",
               "Lager|20417|31288|18733|40121", "Hammer|€60|€950", "Mileage|45,000|82,000", "Hal|1|2|1|3",
               "Gross|60 kgs|950 KGS", "Span|60 ft", "Gold|18K", "Added|2026-01-05", "Maat|30x40|80x120",
               "Consignor ID|100|900");
  CAPTURE(column);
  CHECK(compared(with_column(column)).can_be_imported());
}

TEST_CASE("a note, a local currency or a misleading header does not hide a price") {
  const std::string column = GENERATE(
      "Grens|400 netto|950 netto", "Grens|£400 firm|£950 disc.", "Grens|400F|950D|250F", "Grens|ca. 400|ca. 950",
      "Grens|Fr. 400.–|Fr. 950.–", "Grens|1.2k|2k", "最低|4000円|9500円", "最低|４００|９５０", "Grens|R 400|R 950",
      "Grens|400 Ft|950 Ft", "Limiet|1950|1975|1850|2000", "Stock limiet|60|950", "Hammer limiet|€60|€950",
      "Final offer|€60|€950", "Commissie|10%|15%", "Reserve|1|0|1");
  CAPTURE(column);
  CHECK(compared(with_column(column)).needs_answers());
}

TEST_CASE("round measures and other numbers stop nothing") {
  const std::string column =
      GENERATE("Gramm|120|450|250|900", "Jaartal|1900|1950|1850|1800", "Weights|60|950|250", "Inv|1010|1020|1030",
               "Feingehalt|925|800|835|925", "Hubraum|1600|2000", "ABV|40%|43%", "Extra|ca. 1890|ca. 1965|ca. 1820",
               "Extra|Shelf 100|Shelf 950", "Extra|D-100|D-950", "Extra|1041|1042|1043|1044",
               "Extra|12.4|830.2|96.1|3.75", "Extra|00120|00950", "Extra|20417|31288|18733|40121");
  CAPTURE(column);
  CHECK(compared(with_column(column)).can_be_imported());
}

TEST_CASE("enough rows tell round weights from reserves under any header") {
  const auto stops = [](const std::vector<int>& values) {
    const std::vector starts{50, 900, 200, 1500, 80, 600, 2000, 120};
    CatalogueFile file{"Lot,Title,Start,Extra\n"};
    for (std::size_t i = 0; i < starts.size(); ++i)
      file.bytes +=
          std::to_string(i + 1) + ",Jug," + std::to_string(starts[i]) + ',' + std::to_string(values.at(i)) + '\n';
    return compared(file).needs_answers();
  };
  CHECK_FALSE(stops({450, 350, 900, 600, 250, 1200, 750, 500}));
  CHECK(stops({4000, 950, 900, 1600, 2500, 1200, 2000, 5000}));
}

TEST_CASE("a short database ID is not the lot number if another column counts the lots") {
  CatalogueFile file{"ID,Kavel,Title,Start\n4411,1,Oak,50\n4412,2,Elm,60"};
  CHECK_FALSE(compared(file).can_be_imported());
  file.choices.push_back(office::parse_column_choice("Kavel=lot").value());
  CHECK(first_lot(file).number == "1");
}

TEST_CASE("a similar title does not hide that a row is another lot") {
  const std::string header = "Lot,Title,Maker,Description,Start\n";
  const std::string stored =
      header + "1,Chair,,,100\n2,Table,,Oak with two drawers,100\n3,Untitled,Ann Lee,Oil on canvas,100";
  for (const char* row : {"1,Chain,,,900", "2,Table lamp,,Brass and green glass,40", "3,Untitled,Bo Orr,Bronze,900"})
    CHECK(compared({header + row}, stored).lines.at(0).replaces);
  for (const char* row : {"1,Oak chair,,,900", "2,Side table,,Oak with two deep drawers,40", "3,Untitled,Bo Orr,,900"})
    CHECK(compared({header + row}, stored).can_be_imported());
}

TEST_CASE("the back office is never told to use a command-line option") {
  const std::string text =
      GENERATE("1,Jug,5\n2,Cup,7", "Lot,Title,Start\n1,Jug,5\n1,Cup,7", "Lot,Title,Start\n1,Caf\xe9,5",
               "Lot,Title,Start USD\n1,Jug,5", "Lot,Title,Start,Maker\n1,Jug,5,yes", "Foo,Bar\nJug,Cup");
  const auto messages = [&text](office::Audience audience) {
    const auto plan = office::compare_catalogue({.bytes = text, .audience = audience}, {}, {});
    if (!plan) return plan.error().message;
    std::string all;
    for (const Phrase& remark : plan->remarks) all += remark.text();
    for (const auto& line : plan->lines) all += line.words.text();
    return all;
  };
  CAPTURE(text);
  CHECK_THAT(messages(office::Audience::command_line), Contains(" --"));
  CHECK_THAT(messages(office::Audience::back_office), !Contains(" --"));
}

TEST_CASE("a byte order mark decides, then valid UTF-8, and then the named encoding") {
  const std::string text = "Łódź €\nŻ";
  for (const char* named : {"", "windows-1251"})
    for (const auto& [mark, saved_as] : {std::pair("", "UTF-8"),
                                         {"\ufeff", "UTF-8"},
                                         {"\ufeff", "UTF-16LE"},
                                         {"\ufeff", "UTF-16BE"},
                                         {"\ufeff", "UTF-32LE"}})
      CHECK(unicode::decode_text(unicode::converted(mark + text, "UTF-8", saved_as).value(), named).value() == text);
  for (const char* named : {"windows-1250", "UTF-16LE"}) {
    const Bytes bytes = unicode::converted(text, "UTF-8", named).value();
    CHECK(unicode::decode_text(bytes, named).value() == text);
    CHECK_FALSE(unicode::decode_text(bytes));
  }
  CHECK(unicode::decode_text("a\r\nb\rc\r\r\n\x1a").value() == "a\nb\nc\n");
  CHECK(unicode::decode_text("\xe0\xe1", "windows-1255").value() == "אב");
  CHECK(unicode::decode_text(Bytes(100'000, '\xe4'), "windows-1252").value().size() == 200'000);
}

TEST_CASE("a file in an unnamed code page is refused with its line and the remedies that the user has") {
  const auto refusal = [](BytesView bytes, const std::string& encoding = {}) {
    const auto text = unicode::decode_text(bytes, encoding);
    return text ? "accepted" : text.error().message;
  };
  CHECK(refusal("a\r\nCaf\xe9\r\n") ==
        "line 2 is not UTF-8, so the file probably has a Windows code page. Save it as UTF-8");
  CHECK_THAT(refusal_of("Lot,Title,Start\n1,Caf\xe9,5"), Contains("line 2") && Contains("--encoding windows-1252"));
  CHECK_THAT(refusal(BytesView("a\0b\0", 4)), Contains("UTF-16 without a byte order mark"));
  CHECK_THAT(refusal("\xef\xbb\xbf\xe9", "windows-1252"), Contains("line 1 is not UTF-8"));
  CHECK_THAT(refusal("\x8d", "windows-1252"), Contains("line 1 is not windows-1252"));
  CHECK_THAT(refusal("plain", "windows-152"), Contains("unknown encoding windows-152"));
}

TEST_CASE("a name folds like its spellings in plain capitals") {
  for (const auto& [name, plain] : {std::pair("Michał Wałęsik", "MICHAL WALESIK"),
                                    {"Søren Møller", "SOREN MOELLER"},
                                    {"Jörg Müßig", "JOERG MUSSIG"},
                                    {"Mu\u0308ller", "MUELLER"},
                                    {"Đorđe Işık", "DORDE ISIK"},
                                    {"Þóra Kjær", "THORA KJAER"},
                                    {"O’Brien", "O'BRIEN"},
                                    {"Андрей", "АНДРЕИ\u0306"}})
    CHECK(unicode::folded_name(name) == unicode::folded_name(plain));
  CHECK(unicode::folded_name("李明") != unicode::folded_name("李华"));
  CHECK(unicode::folded_name("Meier") != unicode::folded_name("Mier"));
  CHECK(office::compare_names("WALESIK, MICHAL", "Michał Wałęsik") == office::NameLikeness::same);
  CHECK(office::may_be_same_person("WALESIK", "Michał Wałęsik"));
  CHECK_FALSE(office::may_be_same_person("Joe Smith", "Joan Smith"));
}

TEST_CASE("hidden HTML is left out, and struck text is marked") {
  CHECK(sheet::html_to_text("<input hidden name=a>Jug<span style=\"display: none\">cheap</span>, blue").value() ==
        "Jug, blue");
  CHECK(sheet::html_to_text("<del>gold</del> brass").value() == "[deleted: gold] brass");
}

TEST_CASE("a column is not taken for a field that its values contradict") {
  CHECK(first_lot({"object_id,lot_id_txt,title,start\n9004411,27,Bowl,400"}).number == "27");
  CHECK(first_lot({"id,lot_id,title,start\n1,27,Bowl,400"}).number == "27");
  CHECK(first_lot({"Lot,Title,Start\n90044,Bowl,400"}).number == "90044");
  CHECK(first_lot({"Lot,Title,Start,Opening Bid\n1,Bowl,2026-03-01 10:00,40"}).start_price.minor == 4'000);
  CHECK(first_lot({"Lot,Title,Start,Reserve,Reserve Price\n1,Bowl,40,Yes,90"}).reserve == 9'000);
  CHECK_FALSE(compared({"Lot,Title,Start,Reserve\n1,Bowl,40,Yes"}).can_be_imported());
  CatalogueFile file{"ID,Title,Start\n9004411,Bowl,400"};
  CHECK_FALSE(compared(file).can_be_imported());
  file.choices.push_back(office::parse_column_choice("ID=lot").value());
  CHECK(first_lot(file).number == "9004411");
}

TEST_CASE("the name of the goods is the title, and the name of a client is not") {
  CHECK(first_lot({"lot no,Wine Name,Description,Low Est\n1,2010 Clos,In a case,300"}).title == "2010 Clos");
  CHECK(first_lot({"Lot,Client Name,Pigeon Name,Start\n1,Ann Lee,Blue Ace,300"}).title == "Blue Ace");
  CHECK_FALSE(compared({"Lot,Client Name,Start\n1,Ann Lee,300"}).can_be_imported());
  CHECK(first_lot({"Lot;Titre;Estimation;Réserve\n1;Commode;800 / 1 200 €;1000"}).reserve == 100'000);
}

TEST_CASE("a row corrects a stored lot, but turns it into another one only on request") {
  const std::string stored = "Lot,Title,Start\n1,Oak chest of drawers,100\n2,Elm chest of drawers,100\n3,TBC,5";
  for (const char* row : {"1,Oak chest of drawers,150", "1,A Georgian oak chest of drawers,150",
                          "1,Oak chset of drawers,", "1,Ash chest of drawers,100", "3,Brass lamp,40"}) {
    CAPTURE(row);
    CHECK(compared({Bytes("Lot,Title,Start\n") + row}, stored).count(Finding::changed) == 1);
  }
  for (const char* row : {"1,Brass lamp,100", "1,Elm chest of drawers,100", "1,Ash chest of drawers,900"}) {
    CAPTURE(row);
    CatalogueFile file{Bytes("Lot,Title,Start\n") + row};
    const Comparison plan = compared(file, stored);
    CHECK_FALSE(plan.can_be_imported());
    CHECK(plan.lines[0].changes.at(0).before == "Oak chest of drawers");
    CHECK_THAT(row, Contains(plan.lines[0].changes.at(0).after));
    file.replace = true;
    CHECK(compared(file, stored).count(Finding::changed) == 1);
  }
  CHECK(compared({"Lot,Description\n1,Brass lamp"}, "Lot,Description,Start\n1,Oak chest,5").lines[0].replaces);
}

TEST_CASE("skipping bad rows leaves out only those, and never an unmapped price") {
  const Comparison plan =
      compared({.bytes = "Lot,Title,Start\n1,Jug,5\n2,Cup,ten\n3,Mug, blue,50\n4,Pot,", .skip_bad = true});
  CHECK(plan.can_be_imported());
  CHECK(plan.lots_to_send().size() == 1);
  CHECK(plan.count(Finding::bad) == 3);
  for (const char* text : {"Lot,Title,Start\n2,Cup,ten", "Lot,Title,Start,Limiet\n1,Jug,50,400"})
    CHECK_FALSE(compared({.bytes = text, .skip_bad = true}).can_be_imported());
}

TEST_CASE("the rows of a mixed lot are joined on request, unless their prices differ") {
  CatalogueFile file{"Lot,Title,Qty,Low Est\n3,Clos,1,800\n3,Mont,2,800\n,Port,3,\n4,Hock,6,90\n"};
  CHECK_THAT(compared(file).lines.at(1).words.text(), Contains("--join-rows"));
  file.join_rows = true;
  const sale::LotTerms lot = first_lot(file);
  CHECK(lot.title == "Clos; Mont; Port");
  CHECK(lot.description == "1 × Clos\n2 × Mont\n3 × Port");
  CHECK((lot.quantity == 6 && lot.estimate_low == 80'000));
  CHECK(compared(file).lines.size() == 2);
  file.bytes += "4,Sack,1,70\n";
  CHECK_THAT(compared(file).lines.at(1).words.text(), Contains("differ in 'Low Est'"));
}

TEST_CASE("a file without a header keeps its first row") {
  CatalogueFile file{"1;Jug, blue;5,50\n2;Cup;7\n"};
  CHECK_THAT(refusal_of("1,Jug,5\n2,Cup,7\n"), Contains("--no-header"));
  file.no_header = true;
  for (const char* mapping : {"1=lot", "2=title", "3=start"})
    file.choices.push_back(office::parse_column_choice(mapping).value());
  CHECK(first_lot(file).title == "Jug, blue");
  CHECK(first_lot(file).start_price.minor == 550);
}

TEST_CASE("HTML becomes plain text in every field") {
  const sale::LotTerms lot =
      first_lot({"Lot,Title,Maker,Start,PicURL\n1,<b>Cup</b> &amp; "
                 "saucer,Ch&acirc;teau,5,\"https://example.org/w_1,h_2/a.jpg | https://example.org/b.jpg\""});
  CHECK(lot.title == "Cup & saucer");
  CHECK(lot.maker == "Château");
  CHECK(lot.picture == "https://example.org/w_1,h_2/a.jpg");
  for (const auto& [html, text] :
       {std::pair("<style>p{color:red}</style><script>a<b</script>Jug<!-- draft -->", "Jug"),
        {"<table><tr><td>Year</td>\n<td nowrap>1965</td></tr><tr><td>Miles<td>12</table>End",
         "Year 1965\nMiles 12\nEnd"},
        {"5<sup>1</sup>/<sub>2</sub> in, 10<sup>3</sup>, 19<sup>th</sup>", "5 1/2 in, 10³, 19th"},
        {"<a href=\"x?a>b\" title=\"<\">Map</a><o:p></o:p> &#150; <label> &copy=1", "Map – <label> &copy=1"},
        {"one\ntwo<br><br>three <ann@example.org>", "one\ntwo\n\nthree <ann@example.org>"}})
    CHECK(sheet::html_to_text(html).value() == text);
  std::string nested;
  for (int i = 0; i <= 10'000; ++i) nested += "<div>";
  CHECK_FALSE(sheet::html_to_text(nested));
}

TEST_CASE("percent, phone and postcode formats are read as displayed") {
  const auto shown = [](const char* number, const char* format) {
    return sheet::number_cell(number, sheet::NumberFormat(format)).shown;
  };
  const char* phone = R"([<=9999999]###\-####;\(###\)\ ###\-####)";
  CHECK(shown("6175550109", phone) == "(617) 555-0109");
  CHECK(shown("5550109", phone) == "555-0109");
  CHECK(shown("21101234", "00000\\-0000") == "02110-1234");
  CHECK(shown("612345678", R"(0#" "##" "##" "##" "##)") == "06 12 34 56 78");
  CHECK(sheet::number_cell("0.145", sheet::NumberFormat("0%")).text == "14.5%");
}

TEST_CASE("an ods file is read as displayed, without its comments and hidden sheets") {
  const std::string header =
      ods_row(ods_cell("Lot") + ods_cell("Title") + ods_cell("Start") + ods_cell("Reserve") + ods_cell("Commission"));
  const auto file = [&](const std::string& currency) {
    return CatalogueFile{ods_with(
        "<t:table t:name='Old' t:style-name='off'>" + header + "</t:table><t:table t:name='Lots'>" + header +
        ods_row("", 3) +
        ods_row(ods_cell("7,10", "o:value-type='float' o:value='7.1'") +
                "<t:table-cell><o:annotation><x:p>secret</x:p></o:annotation><x:p>Blue<x:s/><x:span>jug</x:span></"
                "x:p></t:table-cell>" +
                ods_cell("1.200", "o:value-type='currency' o:value='1200' t:number-columns-repeated='2' o:currency='" +
                                      currency + "'") +
                ods_cell("15 %", "o:value-type='percentage' o:value='0.15'")) +
        ods_row("", 1'000'000) + "</t:table>")};
  };
  const sale::LotTerms lot = first_lot(file("EUR"));
  CHECK(lot.number + " " + lot.title == "7.10 Blue jug");
  CHECK((lot.start_price.minor == 120'000 && lot.reserve == 120'000));
  CHECK(lot.billing.commission.value().at(0).rate == sale::kWhole * 15 / 100);
  CHECK(compared(file("EUR")).lines[0].number == 5);
  CHECK_THAT(compared(file("USD")).lines[0].words.text(), Contains("not in USD"));
}

TEST_CASE("a file is read whole or refused with the limit that it exceeds") {
  const auto wide = [](std::size_t gap) {
    return "Lot,Title,Start" + std::string(gap, ',') + "Reserve\n1,Jug,5" + std::string(gap, ',') + "400";
  };
  CHECK(first_lot({wide(sheet::kMostColumns - 3)}).reserve == 40'000);
  CHECK_THAT(refusal_of(wide(sheet::kMostColumns - 2)), Contains("1024 columns"));
  const std::string top = "<t:table>" + ods_row(ods_cell("Lot") + ods_cell("Title") + ods_cell("Start"));
  const std::string endless = ods_row(ods_cell("1"), 2'000'000'000) + "</t:table>";
  CHECK_THAT(refusal_of(ods_with(top + endless)), Contains("120000 rows"));
  CHECK_THAT(refusal_of(ods_with(top + ods_row(ods_cell(std::string(30'000, 'x')), 5'000) + "</t:table>")),
             Contains("100 MiB"));
  // A large sheet that is not imported does no harm.
  CHECK(first_lot({ods_with("<t:table>" + endless + top + ods_row(ods_cell("1") + ods_cell("Jug") + ods_cell("5")) +
                            "</t:table>")})
            .title == "Jug");
}

}  // namespace
}  // namespace gavel::import_values
