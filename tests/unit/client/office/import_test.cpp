// Imports of catalogues as auction platforms and spreadsheets write them. The files in catalogues/ have invented rows.
#include <unistd.h>
#include <xlsxwriter.h>
#include <zip.h>

#include <catch2/catch.hpp>
#include <filesystem>

#include "client/house/office/import/lot_label.hpp"
#include "client/house/office/import/questions.hpp"
#include "client/house/sheet/markup.hpp"

namespace gavel::office {
namespace {

using namespace sheet;
using Catch::Contains;
using Kind = OpenQuestion::Kind;
using Texts = std::vector<std::string>;

CatalogueFile sample(const std::string& name, const Texts& mappings = {}) {
  const std::filesystem::path folder = GAVEL_CATALOGUES;
  CatalogueFile file{read_file(folder / name, 1U << 20U).value()};
  file.list_pictures = [folder](const Texts& named) {
    std::vector<PictureFile> files;
    for (const std::string& path : named)
      if (std::filesystem::is_regular_file(folder / path)) files.push_back({.path = path});
    return files;
  };
  for (const std::string& mapping : mappings) file.choices.push_back(parse_column_choice(mapping).value());
  return file;
}

Result<Comparison> try_plan(const CatalogueFile& file, const char* currency = "GBP",
                            const std::vector<sale::LotEntry>& present = {}) {
  sale::Terms terms;
  terms.limit.currency = Currency::parse(currency).value();
  return compare_catalogue(file, terms, present);
}

Comparison plan(const CatalogueFile& file, const char* currency = "GBP",
                const std::vector<sale::LotEntry>& present = {}) {
  auto planned = try_plan(file, currency, present);
  if (!planned) FAIL(planned.error().message);
  return *std::move(planned);
}

/// Every field that is set, with amounts in minor units.
std::string describe(const CatalogueLine& line) {
  const sale::LotTerms& lot = line.lot;
  if (line.finding == Finding::bad) return "bad " + lot.number;
  std::string out = lot.number + " " + lot.title;
  for (const auto& [key, amount] : {std::pair("start", lot.start_price.minor),
                                    {"low", lot.estimate_low},
                                    {"high", lot.estimate_high},
                                    {"reserve", lot.reserve},
                                    {"buy", lot.buy_now},
                                    {"value", lot.fair_value},
                                    {"step", lot.steps.empty() ? 0 : lot.steps[0].step},
                                    {"pieces", lot.quantity == 1 ? 0 : lot.quantity}})
    if (amount != 0) out.append(" ").append(key).append("=").append(std::to_string(amount));
  for (const auto& [key, text] : {std::pair("seller", lot.seller),
                                  {"maker", lot.maker},
                                  {"category", lot.category},
                                  {"condition", lot.condition},
                                  {"picture", line.photos.empty() ? lot.picture : line.photos.front()},
                                  {"marks", lot.marks}})
    if (!text.empty()) out.append(" ").append(key).append("=").append(text);
  return out;
}

Texts lines_of(const Comparison& planned) {
  Texts all;
  for (const CatalogueLine& line : planned.lines) all.push_back(describe(line));
  return all;
}

Texts imported(const CatalogueFile& file, const char* currency = "GBP") {
  const Comparison planned = plan(file, currency);
  CHECK(planned.can_be_imported());
  return lines_of(planned);
}

std::string remarks_on(const CatalogueFile& file) {
  std::string all;
  for (const Phrase& remark : plan(file).remarks) all.append(remark.text()).append("\n");
  return all;
}

Texts columns_in_question(const Comparison& planned, Kind kind) {
  Texts headers;
  for (const OpenQuestion& question : planned.questions)
    if (question.kind == kind) headers.push_back(planned.columns.at(question.column).header);
  return headers;
}

std::string scratch_file() {
  return std::filesystem::temp_directory_path() / ("gavel-import-" + std::to_string(::getpid()));
}

Bytes take_file(const std::string& file) {
  Bytes bytes = read_file(file, 64U << 20U).value();
  std::filesystem::remove(file);
  return bytes;
}

/// One lot, whose number and start price have these formats.
CatalogueFile formatted(const char* lot_format, double start, const char* start_format) {
  lxw_workbook* book = workbook_new(scratch_file().c_str());
  lxw_worksheet* sheet = workbook_add_worksheet(book, "Lots");
  const auto format = [book](const char* code) {
    lxw_format* made = workbook_add_format(book);
    format_set_num_format(made, code);
    return made;
  };
  lxw_col_t column = 0;
  for (const char* header : {"Lot", "Title", "Start"}) worksheet_write_string(sheet, 0, column++, header, nullptr);
  worksheet_write_number(sheet, 1, 0, 12, format(lot_format));
  worksheet_write_string(sheet, 1, 1, "Vase", nullptr);
  worksheet_write_number(sheet, 1, 2, start, format(start_format));
  workbook_close(book);
  return {take_file(scratch_file())};
}

/// A workbook with the header "Lot, Description, Start" and this XML below it.
CatalogueFile with_rows(const std::string& rows) {
  std::string sheet = "<worksheet><sheetData><row>";
  for (const char* header : {"Lot", "Description", "Start"})
    sheet.append("<c t='str'><v>").append(header).append("</v></c>");
  sheet.append("</row>").append(rows).append("</sheetData></worksheet>");
  zip_t* zip = zip_open(scratch_file().c_str(), ZIP_CREATE | ZIP_TRUNCATE, nullptr);
  for (const auto& [name, xml] :
       {std::pair<const char*, std::string_view>("xl/worksheets/sheet1.xml", sheet),
        {"xl/workbook.xml", "<workbook><sheets><sheet name='Lots' id='a'/></sheets></workbook>"},
        {"xl/_rels/workbook.xml.rels", "<Links><Link Id='a' Target='worksheets/sheet1.xml'/></Links>"}}) {
    const auto index = zip_file_add(zip, name, zip_source_buffer(zip, xml.data(), xml.size(), 0), 0);
    zip_set_file_compression(zip, static_cast<zip_uint64_t>(index), ZIP_CM_DEFLATE, 1);
  }
  REQUIRE(zip_close(zip) == 0);
  return {take_file(scratch_file())};
}

// ---- the sample files -----------------------------------------------------------------------------------------------

TEST_CASE("an Auction Flex export keeps its reserve, and estimates per piece are multiplied") {
  CHECK(imported(sample("auctionflex.csv")) ==
        Texts{"1 Oak chest start=500 low=20000 high=40000 reserve=18000 seller=C17 category=Furniture",
              "2 Dining chairs start=500 low=12000 high=18000 pieces=6 seller=C18 category=Furniture"});
}

TEST_CASE("a LiveAuctioneers upload loses an excluded buy-now price and keeps its condition and line breaks") {
  const CatalogueFile file = sample("liveauctioneers.csv");
  CHECK(
      imported(file) ==
      Texts{
          "1 Oak chest start=10000 low=20000 high=40000 reserve=12000 seller=C17 category=Furniture condition=Split to "
          "the lid picture=1_1.jpg",
          "2A Brass lamp start=4000 low=8000 high=12000 seller=C18 category=Lighting condition=Good picture=2_1.jpg"});
  CHECK(plan(file).lines[0].lot.description == "Three drawers.\nBrass handles.");
  CHECK(plan(file).lines[0].photos == Texts{"1_1.jpg", "1_2.jpg"});
  CHECK(imported({"Lot,Title,Start,Exclude From Buy Now,Buy Now Price\n1,a,5,0,9\n2,b,5,Yes,9"}) ==
        Texts{"1 a start=500 buy=900", "2 b start=500"});
}

TEST_CASE("an upload for the-saleroom stops until its tax and surcharge columns are ignored") {
  const Comparison stopped = plan(sample("saleroom.csv"));
  CHECK_FALSE(stopped.can_be_imported());
  CHECK(columns_in_question(stopped, Kind::money_column) == Texts{"Sales Tax/VAT", "InternetSurchargeRate",
                                                                  "BuyersPremiumVatRate", "InternetSurchargeVatRate",
                                                                  "Artist's Resale Right Applies"});
  CHECK(imported(sample("saleroom.csv", {"sales tax/vat=none", "Buyers*=none", "Internet*=none", "26=none"})) ==
        Texts{"1 Oak chest start=10000 low=20000 high=40000 reserve=18000 category=FUR picture=1_1.jpg",
              "2 Brass lamp start=4000 low=8000 high=12000 buy=30000 step=500 category=LIG picture=2_1.jpg"});
}

TEST_CASE("a premium that may be a fraction and a resale right without a payer are refused") {
  const auto lots =
      lines_of(plan({"Lot,Title,Start,Premium,ARR\n1,a,5,0.25,\n2,a,5,25,yes\n3,a,5,0.5%,no\n4,a,5,120,buyer"}));
  CHECK(lots == Texts{"bad 1", "bad 2", "3 a start=500", "bad 4"});
}

TEST_CASE("a lot number in two columns is joined") {
  CHECK(imported(sample("invaluable-ext.csv")) == Texts{"1 Oak chest start=10000 low=20000 high=40000 condition=Good",
                                                        "1A Brass lamp start=4000 low=8000 high=12000 condition=Good"});
  CHECK(imported({"Lot,Lot Suffix,Title,Start\n1,2,a,5"}) == Texts{"1.2 a start=500"});
}

TEST_CASE("lots without a start price or an estimate take the default that the user gives") {
  for (const auto& [name, lots] :
       {std::pair("proxibid-min.csv", Texts{"1 Oak chest start=1000"}),
        {"easylive.csv", Texts{"1 A Georgian oak chest of three long drawers with brass handles, raised on bracket "
                               "start=20000 low=20000 high=40000 category=Furniture condition=Split",
                               "2 A box of mixed china start=1000 category=Ceramics"}}}) {
    CatalogueFile file = sample(name);
    CHECK(plan(file).questions.at(0).kind == Kind::no_start_price);
    file.default_start = 1000;
    CHECK(imported(file) == lots);
  }
}

TEST_CASE("a silent auction's item list is a catalogue") {
  CHECK(imported(sample("charity.csv"), "USD") ==
        Texts{"101 Wine basket start=5000 value=15000 step=1000 seller=A shop"});
}

TEST_CASE("the unfilled rows of a template are not lots") {
  CHECK(imported(sample("template-filler.csv")) == Texts{"1 Oak chest start=10000"});
  CHECK(imported({"Lot,Title,Start,Reserve\n1,a,5,\n,,£0.00,#N/A\n2,,0,\n3,,,"}) == Texts{"1 a start=500"});
  CHECK(lines_of(plan({"Lot,Title,Start\n1,,\n2,b,5\n,c,7"})) == Texts{"bad 1", "2 b start=500", "bad "});
}

TEST_CASE("a tick column named no is not the lot number") {
  CHECK(imported(sample("yes-no.csv")) == Texts{"1 Oak chest start=10000", "2 Lamp start=4000"});
}

TEST_CASE("a lot titled Total is a lot, and a row of totals is not") {
  CHECK(imported(sample("total.csv")) == Texts{"1 Shell start=10000", "2 Total start=15000", "3 Esso start=12000"});
  CHECK(imported({"Lot,Title,Start\n1,Shell,5\n2,Total,5\n3,Esso,7"}).size() == 3);
  for (const char* sum : {"3,Total,12", "2,Total,99", ",Total,12", "Total,,12"})
    CHECK(imported({Bytes("Lot,Title,Start\n1,a,5\n2,b,7\n") + sum}).size() == 2);
}

TEST_CASE("a doubtful title column is questioned, and a mapping corrects it") {
  CHECK(columns_in_question(plan(sample("name.csv")), Kind::guessed_column) == Texts{"Name"});
  CHECK(imported(sample("name.csv", {"Name=consignor"})) ==
        Texts{"1 Oak chest start=20000 low=20000 high=30000 seller=Mrs A. Example"});
  CHECK(imported(sample("item-is-stock.csv")).at(1) == "2 Brass lamp start=4000");
  CHECK_THAT(remarks_on(sample("item-is-stock.csv")), Contains("'Item' is not read as title"));
  for (const char* mapping : {"Description=title", "Item=none"})
    CHECK(imported(sample("item-is-stock.csv", {mapping})) ==
          Texts{"1 Oak chest with three drawers start=10000", "2 Brass lamp start=4000"});
}

TEST_CASE("a hidden row is imported, and a struck-through one stops the import until staff skip it") {
  CatalogueFile file = sample("hidden.xlsx");
  const Comparison stopped = plan(file);
  CHECK_FALSE(stopped.can_be_imported());
  CHECK_THAT(stopped.lines.at(2).words.text(), Contains("line 4 has struck-through"));
  CHECK_THAT(remarks_on(file), Contains("line 3 is hidden") && !Contains("line 5"));
  sale::LotEntry stored;
  stored.terms = stopped.lines.at(2).lot;
  CHECK_FALSE(plan(file, "GBP", {stored}).can_be_imported());
  stored.view.state = sale::State::withdrawn;
  CHECK(plan(file, "GBP", {stored}).can_be_imported());
  file.skip_bad = true;
  CHECK(imported(file).at(2) == "bad 3");
  CHECK(plan(file).lots_to_send().size() == 3);
}

TEST_CASE("struck-through text in any row of a mixed lot stops the import") {
  CatalogueFile file = with_rows(
      "<row><c><v>1</v></c><c t='inlineStr'><is><t>Jug</t></is></c></row>"
      "<row><c><v>1</v></c><c t='inlineStr'><is><r><rPr><strike/></rPr><t>Rug</t></r></is></c></row>");
  file.join_rows = true;
  file.default_start = 500;
  CHECK_THAT(plan(file).lines.at(0).words.text(), Contains("line 3 has struck-through"));
}

TEST_CASE("a lot number is read as its format displays it") {
  CHECK(imported(sample("formats.xlsx")) == Texts{"1.10 shown 1.10 start=1000", "007 shown 007 start=1000",
                                                  "12A shown 12A start=1000", "13 1984 start=1000",
                                                  "14 rich text start=1000"});
  for (const auto& [format, number] :
       {std::pair("0\\A", "12A"), {"\"B-\"000", "B-012"}, {"\"Lot \"0", "12"}, {"General\"b\"", "12b"}})
    CHECK(plan(formatted(format, 5, "0")).lines.at(0).lot.number == number);
  CHECK_THAT(remarks_on(formatted("0\" (yard)\"", 5, "0")), Contains("displayed as '12 (yard)' but imported as 12"));
}

TEST_CASE("a formula's result that is finer than the currency is rounded as displayed, with a warning") {
  CHECK(imported(sample("formulas.xlsx")) == Texts{"1 Thing start=6700 low=10000 high=11000 reserve=9000",
                                                   "2 Thing start=16700 low=25000 high=27500 reserve=22500",
                                                   "3 Thing start=66700 low=100000 high=110000 reserve=90000"});
  CHECK_THAT(remarks_on(sample("formulas.xlsx")), Contains("line 2: 66.6666666666667 is rounded to 67"));
  CHECK(imported(formatted("0", 1.005, "0.00")) == Texts{"12 Vase start=101"});
  CHECK(imported(formatted("0", 12.5, "0")) == Texts{"12 Vase start=1250"});
  CHECK_FALSE(plan(formatted("0", 66.667, "General")).can_be_imported());
}

TEST_CASE("three digits are thousands where the currency or its sign shows it") {
  CHECK(imported(sample("pounds.csv")) ==
        Texts{"1 Oak chest start=100000 low=100000 high=150000", "2 Lamp start=8000 low=8000 high=12000"});
  CHECK(imported({"lot;title;start\n1;a;1.200 €"}, "EUR") == Texts{"1 a start=120000"});
  CHECK(imported({"lot;title;start;increment\n1;a;$1,200;$1,000"}, "HKD") == Texts{"1 a start=120000 step=100000"});
  for (const auto& [amount, currency] : {std::pair("£66.667", "GBP"), {"1,200", "EUR"}, {"1,200 KWD", "KWD"}})
    CHECK(plan({Bytes("lot;title;start\n1;a;") + amount}, currency).questions.at(0).kind == Kind::decimal_mark);
}

TEST_CASE("the trade's words and marks are understood, and what is unclear is refused") {
  CHECK(lines_of(plan(sample("words.csv"))) ==
        Texts{"1 A start=100000", "2 B start=8000 low=8000 high=12000", "3 C start=8000 low=8000 high=12000", "bad 4",
              "bad 5", "6 F start=8000 low=8000 high=12000", "7 G start=100000 low=100000 high=150000 reserve=90000",
              "8 H start=8000 low=8000 high=12000 marks=*", "9 I start=8000 low=8000 high=12000 marks=†",
              "10A J start=8000 low=8000 high=12000", "11 K start=500 low=500 high=10000",
              "12 L start=8000 low=8000 high=12000"});
  for (const char* cells : {"80,#N/A", "80,On request", "80,TBC", "£2-300,", "8-1200,"})
    CHECK(lines_of(plan({Bytes("lot,title,estimate,reserve\n1,a,") + cells})) == Texts{"bad 1"});
  for (const auto& [text, label] :
       {std::pair("Ω 12 *†", "12|Ω*†"), {"Lot #7.", "7|"}, {"12 bis", "12bis|"}, {"1 2", "1 2|"}, {"*", "*|"}})
    CHECK(read_lot_label(text).number + "|" + read_lot_label(text).marks == label);
}

// ---- headers --------------------------------------------------------------------------------------------------------

TEST_CASE("headers are recognized by their words, in any spelling and order") {
  static const std::map<std::string, Texts> kHeaders{
      {"lot", {"Item #", "lot_number", "LOT NO.", "Cat. No", "Lot №", "#", "Package Number"}},
      {"title", {"Item Title", "Auction Item Name", "product_name", "Title (max 49 characters)"}},
      {"description", {"Item Description", "LongDesc", "Full description"}},
      {"estimate_low",
       {"Lo Est", "LowEst (each)", "Estimate (low)", "Lower Estimate", "presale_estimate_min", "Low Estimate HKD"}},
      {"estimate_high", {"Hi Est", "Top estimate", "EstimateUpper"}},
      {"estimate", {"Estimate Range", "Guide Price"}},
      {"start", {"Minimum Bid", "Opening Bid Amount", "STARTINGBIDAMT", "Start (NZ$)", "Starting price in INR"}},
      {"reserve", {"ReserveAmt", "Resv", "Reserv", "reserveamt", "Reserve $", "Seller's Reserve"}},
      {"steps", {"Minimum Raise", "Min. Bid Increment", "bid_increments"}},
      {"buy_now", {"Buy It Now Price", "Buyout", "BIN Price"}},
      {"fair_value", {"FMV", "Retail Value", "Estimated Value", "fair_value"}},
      {"seller", {"Donated By", "Consignor ID", "Vendor Name"}},
      {"maker", {"Artist", "Artist/Maker", "Manufacturer", "Künstler"}},
      {"condition", {"Condition Notes", "Zustand"}},
      {"premium", {"Buyer's Premium", "BP %", "BuyersPremiumRate", "Aufgeld"}},
      {"commission", {"Commission", "Vendor commission rate", "Provision %"}},
      {"resale_right", {"ARR", "Artist's resale right", "Folgerecht"}},
      {"picture", {"Photo 1", "Primary Image URL"}},
      {"",
       {"Title length", "Start Date", "Seller Email", "Image 2", "Internal notes", "Stock No", "Hammer",
        "Price Realized", "Small"}},
      {"stop",
       {"Reserve met", "Lowest acceptable", "Lowest price", "Reserve (net)", "Reserve %", "Price", "VAT",
        "Premium (EUR)", "Premium VAT", "Buy now enabled", "Mindestzuschlagpreis", "MwSt.", "Commission bid", "Minimum",
        "taxrate"}}};
  for (const auto& [field, headers] : kHeaders) {
    for (const std::string& header : headers) {
      CAPTURE(header);
      const ColumnName name = recognize_column(header);
      CHECK((name.field ? name.field->key : name.is_money_term ? "stop" : "") == field);
    }
  }
}

TEST_CASE("a column that earlier releases read keeps its field beside one that they skipped") {
  CHECK(imported({"Item #,No.,Item Name,Title,Start,Artist,Brand,Marks\n20417,1,x,a,5,b,c,Crossed swords"}) ==
        Texts{"1 a start=500 maker=b"});
  CHECK(columns_in_question(plan({"Lot,Title,Minimum Bid,Start\n1,a,9,5"}), Kind::money_column) ==
        Texts{"Minimum Bid"});
  CHECK(imported({"Lot,Title,Start,Tax,Image 1\n1,a,5,,absent.jpg"}) == Texts{"1 a start=500"});
}

TEST_CASE("a lot whose cells are header words is not taken for the header") {
  CHECK(imported({"Spring gala\nItem #,Item Name,Minimum Bid,Framed,Interest\n1,a,5,No,High"}) ==
        Texts{"1 a start=500"});
}

TEST_CASE("a column in another currency is refused") {
  for (const char* header : {"Start HKD", "Opening Bid (NZ$)", "startusd"})
    CHECK_THAT(try_plan({Bytes("Lot,Title,") + header + "\n1,a,5"}).error().message, Contains("another currency"));
  for (const char* format :
       {"#,##0 \"SEK\"", "#,##0\\ \"PLN\"", "\"HK$\"#,##0", "[$HK$-C04]#,##0", "0\\ \\I\\N\\R", "[$NZD] 0", "\"₹\"0"})
    CHECK_THAT(plan(formatted("0", 5000, format), "USD").lines.at(0).words.text(),
               Contains("the sale is in USD, not in"));
  CHECK(imported(formatted("0", 5000, "#,##0 \"SEK\""), "SEK") == Texts{"12 Vase start=500000"});
  CHECK(imported(formatted("0", 1.234, "0.0000"), "CLF") == Texts{"12 Vase start=12340"});
}

TEST_CASE("a mapping that names no column or no field is refused with the valid ones") {
  CHECK_THAT(try_plan(sample("name.csv", {"Nmae=seller"})).error().message, Contains("the columns are 'Lot', 'Name'"));
  CHECK_THAT(parse_column_choice("Name=colour").error().message, Contains("fair_value"));
  CHECK_FALSE(parse_column_choice("Name").has_value());
  CHECK_FALSE(plan(sample("name.csv", {"Name=title", "Description=title"})).can_be_imported());
}

TEST_CASE("answers settle a file whose headers are all unknown") {
  CatalogueFile file{"Kavel;Omschrijving;Inzet\nx;Kast;\ny;Lamp;\n"};
  Texts options;
  for (const char* answer : {"omschrijving", "from 10", "7,50"}) {
    const Comparison planned = plan(file, "EUR");
    CHECK_FALSE(apply_answer(planned.questions.at(0), "what?", planned, {}, file).has_value());
    options.push_back(apply_answer(planned.questions.at(0), answer, planned, {}, file).value());
  }
  CHECK(options == Texts{"--map \"Omschrijving=title\"", "--number-from 10", "--default-start 7.50"});
  CHECK(imported(file, "EUR") == Texts{"10 Kast start=750", "11 Lamp start=750"});
}

TEST_CASE("numbering in order skips totals and stops before it overwrites another lot") {
  CatalogueFile file{"Title,Start\nChest,5\nLamp,7\nTotal,12"};
  file.number_from = 1;
  CHECK(imported(file) == Texts{"1 Chest start=500", "2 Lamp start=700"});
  sale::LotEntry present;
  present.terms = plan(file).lines[0].lot;
  present.terms.title = "Clock";
  CHECK_THAT(plan(file, "GBP", {present}).lines.at(0).words.text(),
             Contains("would replace 'Clock'") && Contains("--number-from 2"));
}

// ---- text and workbooks ---------------------------------------------------------------------------------------------

TEST_CASE("HTML in a description becomes text, and other angle brackets stay") {
  CHECK(html_to_text("<p>A <b>fine</b> jug<BR />\n&pound;5 &amp; &#x2020;</p>").value() == "A fine jug\n£5 & †\n");
  for (const char* text : {"signed <unclear>", "a < b > c", "<a few chips>", "<i think>", "R&D; 5&6"})
    CHECK(html_to_text(text).value() == text);
  CHECK(plan({"lot,title,start,description\n1,a,5,A jug<img src='jug.jpg'>"}).lines[0].lot.description == "A jug");
  sale::LotEntry present;
  present.terms = plan({"lot,title,start\n1,a,5"}).lines[0].lot;
  present.terms.description = "a<br>b";
  CHECK(plan({"lot,description\n1,a<br>b"}, "GBP", {present}).lines[0].finding == Finding::same);
}

TEST_CASE("a workbook's escapes are decoded, also in a formula's result") {
  const std::string text = "a_x000d__x000A_b_x0009_c _x005F_x000A_ _xD83D__xDE00_";
  for (const std::string& cell :
       {"<c t='str'><f>B1</f><v>" + text + "</v></c>", "<c t='inlineStr'><is><t>" + text + "</t></is></c>"})
    CHECK(plan(with_rows("<row><c><v>1</v></c>" + cell + "<c><v>5</v></c></row>")).lines.at(0).lot.description ==
          "a\nb c _x000A_ 😀");
}

TEST_CASE("an exported workbook escapes what XML forbids, and reads back the same") {
  const std::string name = "a\xef\xbf\xbf\xef\xbf\xbe _x000A_x0041_";
  REQUIRE(write_xlsx({"bidders", {{1, {{name}, {"1.2345", true}}}}}, scratch_file()));
  zip_t* zip = zip_open(scratch_file().c_str(), ZIP_RDONLY, nullptr);
  zip_file_t* part = zip_fopen(zip, "xl/sharedStrings.xml", 0);
  std::string xml(4096, '\0');
  zip_fread(part, xml.data(), xml.size());
  zip_fclose(part);
  zip_discard(zip);
  CHECK_THAT(xml, Contains("a_xFFFF__xFFFE_") && !Contains("\xef\xbf"));
  const auto cells = read_workbook(take_file(scratch_file())).value().at(0).lines.at(0).cells;
  CHECK(cells.at(0).text == name);
  CHECK(cells.at(1).text == "1.2345");
}

TEST_CASE("a million empty styled rows do not count towards a workbook's size") {
  std::string rows;
  for (int row = 2; row < 1'000'000; ++row) {
    const std::string number = std::to_string(row);
    rows.append("<row r='").append(number).append("' spans='1:4' customFormat='1' customHeight='1' ht='15'>");
    for (const char* column : {"A", "B", "C", "D"})
      rows.append("<c r='").append(column).append(number).append("' s='1'/>");
    rows += "</row>";
  }
  REQUIRE(rows.size() > std::size_t{128} << 20U);
  const Comparison planned =
      plan(with_rows(rows + "<row r='1000000'><c><v>1</v></c><c><v>1984</v></c><c><v>5</v></c></row>"));
  CHECK(lines_of(planned) == Texts{"1 1984 start=500"});
  CHECK(planned.lines.at(0).number == 1'000'000);
}

TEST_CASE("a row that is marked as withdrawn does not become a lot") {
  for (const char* rest :
       {"Status\n1,Jug,5,Passed\n2,Rug,5,Withdrawn", "Status\n1,Jug,5,\n2,Rug,5,Cancelled",
        "Withdrawn\n1,Jug,5,N\n2,Rug,5,Y", "X\n1,Jug,5,Withdrawn from circulation\n2,Rug,5,Lot withdrawn by the seller",
        "X\n1,Jug,5,\nWithdrawn lots,,,\n2,Rug,5,", "X\n1,Jug,5,\nWithdrawn: lot 2,,,\n2,Rug,5,",
        "X\n1,Jug,5,\nWithdrawn: lots 1a-9,,,\n2,Rug,5,", "X\n1,Jug,5,\n2,WITHDRAWN - Rug,5,"})
    CHECK(lines_of(plan({std::string("Lot,Title,Start,") + rest})) == Texts{"1 Jug start=500", "bad 2"});
  for (const char* rest : {"Versand\n1,Jug,5,entfällt", "History\n1,Sign,5,Withdrawn by the railway",
                           "X\n1,Jug,5,\nWithdrawn: lot 2,,,\n3,Rug,5,"})
    CHECK(plan({std::string("Lot,Title,Start,") + rest}).can_be_imported());
  CatalogueFile file{"Lot,Title,Start,Status\n1,Jug,5,Withdrawn"};
  file.choices.push_back({"Status"});
  CHECK(plan(file).can_be_imported());
}

TEST_CASE("a stored lot that is newly marked as withdrawn stops the import, unless the sale has withdrawn it") {
  const std::string header = "Lot,Title,Start,Status\n";
  for (const char* row : {"1,Jug,5,Withdrawn", "1,Withdrawn,5,", "1,Jug,-5,Withdrawn"}) {
    CAPTURE(row);
    sale::LotEntry stored;
    stored.terms = plan({header + "1,Jug,5,"}).lines.at(0).lot;
    CatalogueFile file{header + row};
    file.replace = true;
    CHECK_FALSE(plan(file, "GBP", {stored}).can_be_imported());
    stored.view.state = sale::State::withdrawn;
    file.replace = false;
    CHECK(plan(file, "GBP", {stored}).can_be_imported());
  }
  const CatalogueFile painting{header + "1,Withdrawn (a portrait),5,"};
  sale::LotEntry typed;
  typed.terms = plan(painting).lines.at(0).lot;
  CHECK(plan(painting, "GBP", {typed}).can_be_imported());
}

}  // namespace
}  // namespace gavel::office
