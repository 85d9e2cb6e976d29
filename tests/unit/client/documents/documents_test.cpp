// What invoices and other documents say, and how gavel-pdf prints them. pdftotext and pdfinfo read the files back.
#include <unistd.h>

#include <array>
#include <catch2/catch.hpp>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <set>
#include <sstream>

#include "client/house/documents/renderer.hpp"
#include "client/house/office/books/ledger_books.hpp"
#include "client/house/office/books/payout_files.hpp"
#include "client/house/office/invoice.hpp"
#include "common/house/ledger/totals.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::office {
namespace {

using Catch::Contains;
using ledger::DocumentKind;
using ledger::LineKind;

constexpr WallTime kIssued{1'799'323'200'000'000};    // 2027-01-07 12:00 UTC
constexpr WallTime kSupplied{1'799'236'800'000'000};  // A day earlier.
constexpr Duration kDay = std::chrono::hours(24);

ledger::Line lot_line(const char* lot, sale::Amount hammer, sale::Amount premium, sale::Rate rate) {
  return {.lot = lot,
          .description = "Jug",
          .amount = hammer,
          .premium = premium,
          .amount_tax = hammer * rate / 100'000,
          .premium_tax = premium * rate / 100'000,
          .treatment = {.hammer_rate = rate, .premium_rate = rate}};
}

/// A hammer price of 1,234.50 with a premium of 25%, and VAT of 58.64 that must stay hidden.
ledger::Line margin_line() {
  return {.lot = "3",
          .description = "Watch",
          .amount = 123'450,
          .premium = 30'863,
          .premium_tax = 5'864,
          .treatment = {.premium_rate = 19'000, .included = true, .wording = "Margin scheme - Works of art"}};
}

ledger::Statement invoice_with(std::vector<ledger::Line> lines) {
  ledger::Statement statement;
  ledger::Document& invoice = statement.document;
  invoice.number = "winter-0004";
  invoice.sale_title = "Winter sale";
  invoice.issued = kIssued;
  invoice.supplied = kSupplied;
  invoice.due = kIssued + 14 * kDay;
  invoice.issuer = {.party = {.company = "Moor GmbH", .address = "Musterkai 12", .vat_id = "DE001"},
                    .bank = "IBAN: DE00 1234"};
  invoice.party = {.account = "ann", .name = "Ann Berg", .address = "Beispielweg 8", .vat_id = "FR002"};
  invoice.lines = std::move(lines);
  return statement;
}

std::string html_of(const Document& document) {
  const std::string page = html_page("", {&document, 1});
  return page.substr(page.find("</style>"));
}

Bytes sample_file(const std::string& name) { return store::read_file(GAVEL_SAMPLES "/" + name); }

Result<Bytes> rendered(std::vector<Document> all) {
  // Renderer looks beside this program, and then in the PATH.
  static const bool kHasPath = ::setenv("PATH", GAVEL_BIN ":/usr/bin:/bin", 1) == 0;
  REQUIRE(kHasPath);
  static documents::Renderer renderer;
  return renderer.render("Test", std::move(all));
}

/// Runs a tool of Poppler, which reads the file from its standard input.
std::string read_with(const std::string& tool, const Result<Bytes>& pdf) {
  REQUIRE((pdf ? "" : pdf.error().message).empty());
  const auto file = std::filesystem::temp_directory_path() / ("gavel-" + std::to_string(::getpid()) + ".pdf");
  std::ofstream(file, std::ios::binary) << *pdf;
  FILE* pipe = ::popen((tool + " <'" + file.string() + "'").c_str(), "r");
  REQUIRE(pipe != nullptr);
  std::string output;
  for (int c = 0; (c = std::fgetc(pipe)) != EOF;) output += static_cast<char>(c);
  CHECK(::pclose(pipe) == 0);
  std::filesystem::remove(file);
  return output;
}

std::vector<std::string> pages_of(std::vector<Document> all) {
  std::istringstream text(read_with("pdftotext -layout - -", rendered(std::move(all))));
  std::vector<std::string> pages;
  for (std::string page; std::getline(text, page, '\f');) pages.push_back(page);
  return pages;
}

TEST_CASE("a long invoice number breaks neither itself nor its German label") {
  auto invoice = invoice_with({lot_line("1", 100'000, 25'000, 19'000)});
  invoice.document.party.language = "de";
  invoice.document.number = GENERATE("winter-0004", "herbstauktion-0004", "kunst-und-antiquitaeten-0004");
  CHECK_THAT(pages_of({ledger_document(invoice)}).at(0),
             Contains("Rechnungsnummer") && Contains(invoice.document.number));
}

TEST_CASE("an invoice prints both parties, its dates, and the taxable amount and tax of each rate") {
  const auto invoice = invoice_with({lot_line("1", 100'000, 25'000, 19'000), lot_line("2", 40'000, 10'000, 7'000)});
  const auto pages = pages_of({ledger_document(invoice)});
  REQUIRE(pages.size() == 1);
  for (const char* text : {"winter-0004", "Ann Berg", "Beispielweg 8", "VAT ID FR002", "Moor GmbH", "Musterkai 12",
                           "VAT ID DE001", "6 Jan 2027", "7 Jan 2027", "21 Jan 2027", "VAT, 19% of €1,250.00",
                           "€237.50", "VAT, 7% of €500.00", "€35.00", "€2,022.50", "DE00 1234", "page 1 of 1"})
    CHECK_THAT(pages[0], Contains(text));
}

TEST_CASE("a margin-scheme lot shows its notice, and neither its tax nor its rate") {
  ledger::Statement invoice = invoice_with({margin_line()});
  const std::string html = html_of(ledger_document(invoice));
  CHECK_THAT(html, Contains("Margin scheme - Works of art") && Contains("367.27") && Contains("€1,601.77"));
  CHECK_THAT(html, !Contains("58.64") && !Contains("308.63") && !Contains("19%"));
  invoice.document = ledger::for_recipient(invoice.document);
  CHECK(html_of(ledger_document(invoice)) == html);
}

TEST_CASE("a document uses the recipient's language, and else the issuer's") {
  ledger::Statement invoice = invoice_with({lot_line("1", 100'000, 25'000, 19'000)});
  invoice.document.party.language = "de-AT";
  CHECK_THAT(html_of(ledger_document(invoice)), Contains("Rechnungsdatum") && Contains("1.487,50\u00a0€"));
  invoice.document.party.language = "tlh";
  CHECK(ledger_document(invoice).heading == "Invoice");
  invoice.document.issuer.party.language = "de";
  CHECK(ledger_document(invoice).heading == "Rechnung");
}

TEST_CASE("each language has the entries and the placeholders of English") {
  const auto placeholders = [](const Language& language) {
    std::map<std::string, std::set<std::string>> all;
    for (const auto& [key, text] : language.entries()) {
      std::set<std::string>& names = all[key];
      for (std::size_t at = text.find('{'); at != std::string::npos; at = text.find('{', at + 1))
        names.insert(text.substr(at, text.find('}', at) - at));
    }
    return all;
  };
  REQUIRE(Language::codes().size() >= 2);
  for (const std::string& code : Language::codes()) CHECK(placeholders(Language(code)) == placeholders(Language("en")));
}

TEST_CASE("amounts keep their currency's decimals and their sign") {
  const auto money = [](const char* language, std::int64_t minor, const char* code) {
    return Language(language).money({minor, Currency::parse(code).value()});
  };
  CHECK(money("en", -5, "EUR") == "\u2212€0.05");
  CHECK(money("en", 1'234'567, "JPY") == "JPY\u00a01,234,567");
  CHECK(money("de", -123'456'789, "KWD") == "\u2212123.456,789\u00a0KWD");
  CHECK(Language().say("reason", {"{0} {1}"}) == "Reason: {0} {1}");
}

TEST_CASE("in German, only a self-billed settlement is called Gutschrift") {
  ledger::Statement one = invoice_with({lot_line("1", -100'000, -25'000, 0)});
  one.document.kind = DocumentKind::credit_note;
  one.document.corrects_number = "winter-0001";
  const auto german = [&] { return html_of(ledger_document(one, {.language = "de"})); };
  CHECK_THAT(german(), Contains("Berichtigung der Rechnung winter-0001") && !Contains("Gutschrift"));
  one.document.kind = DocumentKind::settlement;
  one.document.lines = {lot_line("1", 100'000, -15'000, 0)};
  CHECK_THAT(german(), Contains("Auszahlung") && Contains("850,00") && !Contains("Gutschrift"));
  one.document.lines = {lot_line("1", 100'000, -15'000, 19'000)};
  CHECK_THAT(german(), Contains("Gutschrift"));
}

TEST_CASE("a settlement shows its commission rate, both taxes, and the proceeds or where to repay") {
  ledger::Statement one = invoice_with({lot_line("1", 100'000, -15'000, 19'000)});
  one.document.kind = DocumentKind::settlement;
  one.document.issuer.bank = "IBAN: DE00 1234";
  one.document.lines[0].terms =
      ledger::LineTerms{.commission = sale::Bands{{0, 20'000}, {50'000, 10'000}, {900'000, 0}}};
  one.payments = {{.time = kIssued, .amount = ledger::total_of(one.document)}};
  const Document paid = ledger_document(one, {});
  CHECK_THAT(html_of(paid), Contains("Commission 20%, 10% above €500.00.") && Contains("190.00") && Contains("28.50") &&
                                !Contains("DE00 1234"));
  CHECK(paid.result.value == "€1,011.50");
  one.credited = 100;
  CHECK_THAT(html_of(ledger_document(one, {})), Contains("Due from you") && Contains("DE00 1234"));
}

TEST_CASE("a settlement names its waiting lots in a note, outside its lines") {
  ledger::Statement settlement = invoice_with({lot_line("1", 10'000, -1'000, 0)});
  settlement.document.kind = DocumentKind::settlement;
  settlement.document.waiting = {"2", "7A"};
  const Document printed = ledger_document(settlement, {});
  CHECK(printed.table.rows.size() == 1);
  CHECK_THAT(html_of(printed), Contains("wait for a later settlement: 2, 7A."));
}

TEST_CASE("a German document has no English in its netted payments and its allowances") {
  ledger::Statement one = invoice_with({lot_line("1", 100'000, 25'000, 0)});
  one.document.lines[0].kind = LineKind::allowance;
  one.payments = {
      {.time = kIssued, .amount = 1, .method = ledger::Method::netting, .reference = "from settlement S-1"}};
  CHECK_THAT(html_of(ledger_document(one, {.language = "de"})),
             Contains("Nachlass") && Contains("Verrechnet am 7. Jan. 2027 (S-1)"));
}

TEST_CASE("the issued file does not depend on later payments and credits, and a reminder shows them") {
  ledger::Statement invoice = invoice_with({lot_line("1", 100'000, 0, 0)});
  const auto issued = [&] { return rendered({ledger_document(invoice, {.as_issued = true})}).value(); };
  const Bytes before = issued();
  invoice.credited = 10'000;
  invoice.payments = {{.time = kIssued + kDay, .amount = 20'000},
                      {.time = kIssued + kDay, .amount = 70'000, .state = sale::PaymentState::declined}};
  CHECK((issued() == before));
  const Document reminder = reminder_document(invoice, kIssued + 20 * kDay);
  CHECK(reminder.result.value == "€700.00");
  CHECK(reminder.result_note == "was due on 21 Jan 2027");
}

TEST_CASE("an invoice is overdue from the day after its due date until it is paid") {
  ledger::Statement invoice = invoice_with({lot_line("1", 100'000, 0, 0)});
  CHECK_FALSE(is_overdue(invoice, invoice.document.due + std::chrono::hours(11)));
  CHECK(is_overdue(invoice, invoice.document.due + std::chrono::hours(13)));
  invoice.payments = {{.amount = 100'000}};
  CHECK_FALSE(is_overdue(invoice, invoice.document.due + 9 * kDay));
}

TEST_CASE("a charity's receipt states the amount above fair market value, without lots that were credited") {
  ledger::Statement invoice = invoice_with({lot_line("1", 70'000, 0, 0), lot_line("2", 5'000, 0, 0)});
  invoice.document.issuer.charity = true;
  invoice.document.lines[0].fair_value = 24'999;
  invoice.document.lines[1].fair_value = 1'000;
  ledger::Statement credit = invoice_with({lot_line("2", -5'000, 0, 0)});
  credit.document.corrects_number = invoice.document.number;
  invoice.credited = 5'000;
  CHECK_FALSE(has_receipt(invoice));
  invoice.payments = {{.time = kIssued, .amount = 70'000}};
  CHECK(has_receipt(invoice));
  const Document receipt = receipt_document(after_corrections(invoice, {credit}));
  CHECK(receipt.result.value == "€450.01");
  CHECK(receipt.table.rows.size() == 1);
  CHECK_THAT(html_of(ledger_document(invoice)), Contains("Amount above fair market value") && Contains("€490.01"));

  CHECK_FALSE(has_receipt(invoice, {{invoice.document.id, 70'000}}));
  for (const sale::Amount lost : {3'500, 3'501, 70'000}) {
    invoice.payments = {{.amount = 70'000 - lost},
                        {.amount = lost, .method = ledger::Method::offset, .reference = "write-off"}};
    CHECK(has_receipt(invoice) == (lost == 3'500));
    if (has_receipt(invoice)) CHECK(receipt_document(after_corrections(invoice, {credit})).result.value == "€415.01");
  }
}

TEST_CASE("a charity's payment receipt states the deductible part of the money that has arrived") {
  std::vector invoices{invoice_with({lot_line("1", 15'000, 0, 0), {.kind = LineKind::donation, .amount = 50'000}})};
  ledger::Statement& invoice = invoices.front();
  invoice.document.lines[0].fair_value = 4'000;
  const auto deductible_of = [&](sale::Amount paid, const std::vector<ledger::Statement>& corrections = {}) {
    invoice.payments = {{.amount = paid}};
    const Document receipt = payment_receipt(invoices, kIssued, {}, corrections);
    return receipt.panels.empty() ? "" : receipt.panels.front().facts.back().value;
  };
  CHECK(deductible_of(65'000).empty());
  invoice.document.issuer.charity = true;
  CHECK(deductible_of(65'000) == "€610.00");
  CHECK(deductible_of(70'000) == "€610.00");
  CHECK(deductible_of(10'000) == "€60.00");
  CHECK(deductible_of(3'000) == "€0.00");

  ledger::Statement credit = invoice_with({lot_line("1", -15'000, 0, 0)});
  credit.document.corrects_number = invoice.document.number;
  invoice.credited = 15'000;
  CHECK(deductible_of(50'000, {credit}) == "€500.00");
  CHECK(deductible_of(50'000).empty());
}

TEST_CASE("a charity's amounts add up, and a lot without a value is not given one") {
  ledger::Statement invoice = invoice_with({lot_line("1", 40'000, 0, 0), lot_line("2", 40'000, 0, 0)});
  invoice.document.issuer.charity = true;
  invoice.payments = {{.amount = 80'000}};
  const auto amounts_with = [&invoice](sale::Amount first, sale::Amount second) {
    invoice.document.lines[0].fair_value = first;
    invoice.document.lines[1].fair_value = second;
    const Document printed = ledger_document(invoice);
    std::string text;
    for (const Fact& fact : printed.panels.back().facts) text += fact.value + ' ';
    return text;
  };
  CHECK(amounts_with(30'000, 10'000) == "€800.00 €400.00 €400.00 ");
  CHECK(amounts_with(30'000, 90'000) == "€1,200.00 €800.00 €700.00 €100.00 ");
  CHECK(amounts_with(30'000, 0) == "€300.00 €800.00 €700.00 €100.00 ");
  CHECK(amounts_with(0, 0) == "Not stated €800.00 €800.00 €0.00 ");
  const Document receipt = receipt_document(invoice);
  CHECK(receipt.table.rows.front().cells.at(2).text == "Not stated");
  CHECK_THAT(html_of(receipt), !Contains("No goods or services"));
}

TEST_CASE("an earlier run keeps its SEPA file despite an IBAN of the wrong length") {
  CHECK(is_sepa_account({"Mei", "PT5000201231234567890154"}));
  CHECK_FALSE(is_sepa_account({"Mei", "PT5100201231234567890154"}));
}

TEST_CASE("a long invoice repeats its column headings, and each document counts its own pages") {
  std::vector<ledger::Line> lines;
  for (int lot = 1000; lot < 1050; ++lot)
    lines.push_back(lot_line(std::to_string(lot).c_str(), 100'000, 25'000, 19'000));
  const auto pages = pages_of({ledger_document(invoice_with(lines)), ledger_document(invoice_with({margin_line()}))});
  REQUIRE(pages.size() >= 4);
  std::string all;
  for (std::size_t i = 0; i + 1 < pages.size(); ++i) {
    CHECK_THAT(pages[i], Contains("page " + std::to_string(i + 1) + " of " + std::to_string(pages.size() - 1)));
    CHECK((pages[i].find("Hammer, €") != std::string::npos) == (pages[i].find("Jug") != std::string::npos));
    all += pages[i];
  }
  for (const ledger::Line& line : lines) CHECK_THAT(all, Contains(line.lot));
  CHECK_THAT(pages.back(), Contains("page 1 of 1"));
}

TEST_CASE("text that is taller than a page continues on the next one") {
  std::string text;
  for (int i = 0; i < 150; ++i) text += "line" + std::to_string(i) + ".\n";
  ledger::Statement invoice = invoice_with({margin_line()});
  ledger::Document& source = invoice.document;
  const std::array parts{&source.lines[0].description, &source.party.address, &source.issuer.note,
                         &source.issuer.footer};
  *parts.at(GENERATE(0U, 1U, 2U, 3U)) = text;
  std::string all;
  for (const std::string& page : pages_of({ledger_document(invoice)})) all += page;
  for (int i = 0; i < 150; ++i) CHECK_THAT(all, Contains("line" + std::to_string(i) + "."));
}

TEST_CASE("the paper is A4 or Letter") {
  ledger::Statement invoice = invoice_with({margin_line()});
  CHECK_THAT(read_with("pdfinfo -", rendered({ledger_document(invoice)})), Contains("(A4)"));
  invoice.document.issuer.letter_paper = true;
  CHECK_THAT(read_with("pdfinfo -", rendered({ledger_document(invoice)})), Contains("(letter)"));
}

TEST_CASE("names print in any script, and markup in them stays text") {
  ledger::Statement invoice = invoice_with({margin_line()});
  const std::array names{"Łukasz Żółć", "Дмитрий", "Αθήνα", "山田骨董", "서울", "שלום", "محمد", "<b>&amp;</b>"};
  for (const char* name : names) invoice.document.party.address += std::string("\n") + name;
  invoice.document.party.name = "A\x01\xff\ue000";
  const std::string page = pages_of({ledger_document(invoice)}).at(0);
  for (const char* name : names) CHECK_THAT(page, Contains(name));
}

TEST_CASE("a character without a font is replaced, with a warning that says what to install") {
  const ledger::Statement plain = invoice_with({margin_line()});
  ledger::Statement invoice = plain;
  // Debian has no font for these scripts of Unicode 14.
  invoice.document.party.name = "Abeba \U0001e7e0\U00016a70\U00012f90 Tesfaye";
  const std::ostringstream warnings;
  auto* const standard = std::cerr.rdbuf(warnings.rdbuf());
  const auto pdf = rendered({ledger_document(invoice), ledger_document(plain)});
  std::cerr.rdbuf(standard);
  CHECK_THAT(read_with("pdftotext - -", pdf),
             Contains("Abeba") && Contains("\ufffd") && Contains("Tesfaye") && Contains("Ann Berg"));
  CHECK_THAT(warnings.str(), Contains("winter-0004") && Contains("U+1") && Contains("apt install fonts-"));
}

TEST_CASE("a PDF embeds each picture once, and leaves out one that is corrupt") {
  const Bytes logo = sample_file("logo.png");
  const Bytes photograph = sample_file("watch.jpg");
  const auto pictures = [](const Bytes& first, const Bytes& second) {
    const Document document = ledger_document(invoice_with({margin_line()}), {{"Moor", "", first}, {{"3", second}}});
    return rendered({document, document, document});
  };
  const auto whole = pictures(logo, photograph);
  CHECK_THAT(read_with("pdfimages -list -", whole), Contains("jpeg") && Contains("smask"));
  CHECK(whole->size() < pictures({}, {})->size() + 2 * photograph.size());
  for (const std::size_t size : {2U, 20U, 100U})
    CHECK_THAT(read_with("pdfimages -list -", pictures(logo.substr(0, size), photograph.substr(0, size))),
               !Contains(" image "));
}

TEST_CASE("the journal has a row for each entry of the period, in its own currency, and its text is no formula") {
  ledger::Statement euros = invoice_with({lot_line("1", 100'000, 0, 0)});
  euros.document.party.name = "=1+1";
  ledger::Statement yen = euros;
  yen.document.currency = Currency::parse("JPY").value();
  yen.document.issued = kIssued + 2 * kDay;
  const auto csv = [&](const Period& period) {
    return write_csv(as_table(JournalBook(period).add({euros, yen}).take_parts().make(0), {}), ',', '.');
  };
  CHECK_THAT(csv({}), Contains(R"(1000.00,,"EUR")") && Contains(R"(100000,,"JPY")") && Contains(R"("'=1+1")"));
  CHECK_THAT(csv({"2027-01-07", "2027-01-08"}), Contains("EUR") && !Contains("JPY"));
  CHECK_THAT(csv({"2027-01-09", "2027-01-09"}), !Contains("EUR") && Contains("JPY"));
}

}  // namespace
}  // namespace gavel::office
