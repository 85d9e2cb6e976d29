// The table of lot fields, a sale's books and its documents, all without a cluster.
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>
#include <sstream>

#include "client/house/office/books/book_parts.hpp"
#include "client/house/office/books/printed_books.hpp"
#include "client/house/office/books/printed_catalogue.hpp"
#include "client/house/office/import/catalogue.hpp"
#include "client/house/office/invoice.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/print/list_writer.hpp"

namespace gavel::office {
namespace {

using Catch::Contains;

constexpr WallTime kEveningInLondon{1'767'297'600'000'000};  // 2026-01-01 20:00 UTC

/// Ann has bought lots 1 and 2 and has an open invoice for lot 1. Lot 3 is still planned.
SaleRecords small_sale() {
  SaleRecords records{};
  sale::Terms& terms = records.view.terms;
  terms.sale = "winter";
  terms.title = "Winter sale";
  terms.steps = {{0, 100}};
  terms.premium = {{0, 25'000}};
  terms.commission = {{0, 10'000}};
  terms.tax = 7'700;
  for (const char* seller : {"Sue", "Tom", "SUE"}) {
    auto& [lot, view, has_bids, photos] = records.lots.emplace_back();
    lot.number = std::to_string(records.lots.size());
    lot.title = "Jug";
    lot.seller = seller;
    lot.reserve = 77'700;
    if (lot.number == "3") continue;
    view.state = sale::State::sold;
    view.price.minor = 100'000;
    view.leader = 1;
  }
  records.bidders = {{1, "ann", 0, {}}};
  records.invoices = {{1, 0, kEveningInLondon, 1, "ann", {{"1", "Jug", {100'000, 25'000, 1'925}, {}, 7'700}}}};
  return records;
}

std::string exported(const SaleRecords& records, const char* book) {
  return write_csv(as_table(book_type(book).make(records), records.currency()), ',', '.');
}

std::string as_page(const SaleRecords& records, const char* book) {
  return html_page("", documents_of(book_type(book).make(records), records, kEveningInLondon));
}

TEST_CASE("the table of lot fields exports every member of a lot, and import reads each one back") {
  SaleRecords records = small_sale();
  sale::LotTerms& dutch = records.lots[0].terms;
  dutch.kind = sale::Kind::dutch;
  dutch.start_price.minor = 9'000;
  dutch.reserve = 0;
  dutch.floor = 4'000;
  dutch.fall = 500;
  dutch.every = 10s;
  sale::LotTerms& full = records.lots[1].terms;
  full.start_price.minor = 5'000;
  full.steps = {{0, 500}, {10'000, 1'000}};
  full.taxed = sale::Taxed::both;
  full.quantity = 2;
  full.live = true;
  full.billing = {sale::Bands{{0, 25'000}, {100'000, 500}}, sale::Bands{{0, 0}}, "margin-art", sale::Ownership::own,
                  sale::ResaleRight::seller};
  full.picture = "https://example.com/jug.jpg";
  for (const LotField& field : lot_fields()) {
    if (field.member.text) full.*field.member.text += field.type == FieldType::paragraphs ? "a\nb" : "A";
    if (field.member.amount && dutch.*field.member.amount == 0 && field.key != "reserve")
      full.*field.member.amount = 90'000;
  }
  const auto is_unset = [&]<std::size_t... I>(std::index_sequence<I...>) {
    const sale::LotTerms unset;
    return ((std::get<I>(full.fields()) == std::get<I>(unset.fields()) &&
             std::get<I>(dutch.fields()) == std::get<I>(unset.fields())) +
            ...);
  };
  CHECK(is_unset(std::make_index_sequence<sale::LotTerms::fields_at(kLevel)>()) ==
        2);  // Only picture_hash and picture_files.

  const auto plan = compare_catalogue({exported(records, "catalogue")}, records.view.terms, {}).value();
  CHECK(plan.can_be_imported());
  CHECK(plan.lots_to_send() == std::vector{dutch, full, records.lots[2].terms});
  CHECK(compare_catalogue({exported(records, "catalogue")}, records.view.terms, records.lots)->lots_to_send().empty());
}

TEST_CASE("documents have the dates and tax words of the house's region, not the recipient's") {
  CHECK(Language("en", "en-US").say("vat_id", {"1"}) == "Tax ID 1");
  CHECK(Language("", "en-US").date(WallTime{} + std::chrono::hours(36), "UTC") == "Jan 2, 1970");
  CHECK(Language("en-US", "").say("vat_id", {"1"}) == "VAT ID 1");
  CHECK(Language("de", "en-US").say("invoice") == "Rechnung");
}

TEST_CASE("an exported catalogue starts with its released columns") {
  CHECK_THAT(field_keys(kExported),
             Catch::StartsWith("lot title description estimate_low estimate_high start reserve buy_now currency seller "
                               "quantity picture kind tax_on steps floor fall every"));
}

TEST_CASE("an import reads only the picture files that its caller provides") {
  CatalogueFile file{"lot,title,start,picture\n1,Jug,5," __FILE__};
  const auto plan = [&] { return compare_catalogue(file, small_sale().view.terms, {}).value(); };
  CHECK_THAT(plan().lines.at(0).words.text(), Contains("cannot find the picture"));
  file.list_pictures = [](const std::vector<std::string>& /*named*/) { return std::vector<PictureFile>{{__FILE__}}; };
  CHECK(plan().lines.at(0).photos == std::vector<std::string>{__FILE__});
  CHECK(plan().lots_to_send().at(0).picture_hash.empty());
}

TEST_CASE("the printed catalogue embeds pictures, and shows no reserve and no seller") {
  SaleRecords records = small_sale();
  records.lots[1].terms.picture_hash = "hash";
  records.pictures["hash"] = "GIF89a";
  CHECK_THAT(as_page(records, "catalogue"), Contains("base64,R0lGODlh") && !Contains("777") && !Contains("Sue"));
}

TEST_CASE("the printed catalogue has the dates that are fixed, in the sale's time zone") {
  SaleRecords records = small_sale();
  CHECK_THAT(as_page(records, "catalogue"), !Contains("Starts") && !Contains("Closes"));
  records.cluster_zone = "Asia/Tokyo";
  records.view.start = kEveningInLondon;
  records.view.last_end = records.lots[0].view.end = kEveningInLondon + 2h;
  CHECK_THAT(as_page(records, "catalogue"), Contains("Starts: 2 Jan 2026, 05:00 JST\nCloses: 2 Jan 2026, 07:00 JST"));
  records.view.terms.zone = "Europe/Berlin";
  records.lots[2].view.end = kEveningInLondon + 4h;
  CHECK_THAT(as_page(records, "catalogue"),
             Contains("First lot closes: 1 Jan 2026, 23:00 CET\nLast lot closes: 2 Jan 2026, 01:00 CET"));
}

TEST_CASE("bids that are exported in parts equal the whole book in each format") {
  const std::size_t of_each_lot = GENERATE(as<std::size_t>(), 0, kRowsInPart / 2, kBidsInDocument + 1);
  SaleRecords records = small_sale();
  records.bidders[0].name = " <ann> & _x0041_";
  records.bids = {{"1", {}}, {"2", {}}};
  for (LotBids& lot : records.bids)
    for (std::uint64_t ordinal = 1; ordinal <= of_each_lot; ++ordinal)
      lot.bids.bids.push_back({ordinal, {}, kEveningInLondon, 1, static_cast<sale::Amount>(ordinal), false, {}, {}});
  const Book whole = book_type("bids").make(records);
  const Parts<Book> parts = bids_in_parts(records);
  const Parts<Document> printed = printed_bids(records, {});
  CHECK(printed.make(0).heading == (of_each_lot > kBidsInDocument ? "Bids, part 1 of 3" : "Bids"));

  Bytes csv;
  std::ostringstream json;
  const cli::Section section;
  cli::ListWriter writer(json, section, cli::Format::json);
  std::size_t printed_rows = 0;
  for (std::size_t index = 0; index < parts.count; ++index) {
    csv += csv_part(parts, index, {}, ',', '.');
    const Book part = parts.make(index);
    writer.add(std::vector<cli::Row>(part.rows.begin(), part.rows.end()));
  }
  for (std::size_t index = 0; index < printed.count; ++index) printed_rows += printed.make(index).table.rows.size();
  writer.finish();
  CHECK((csv == exported(records, "bids")));
  CHECK((json.str() == cli::Row(whole.rows).dump(2) + '\n'));
  CHECK(printed_rows == 2 * of_each_lot);

  const auto read_back = [](const Parts<Book>& book) {
    const auto file = std::filesystem::temp_directory_path() / ("gavel-bids-" + std::to_string(::getpid()));
    REQUIRE(write_workbook(book, {}, file));
    const Bytes bytes = sheet::read_file(file, 1U << 24U).value();
    std::filesystem::remove(file);
    const auto sheets = sheet::read_workbook(bytes).value();
    sheet::Table table;
    for (const sheet::SheetRow& row : sheets.at(0).lines) {
      auto& cells = table.lines.emplace_back().cells;
      for (std::size_t i = 0; i < row.cells.size(); ++i) cells.push_back(row.cells.at(i));
    }
    return write_csv(table, ',', '.');
  };
  CHECK((read_back(parts) == read_back(in_one_part(whole))));
}

TEST_CASE("the catalogue's cover shows the lot with the highest estimate, and a withdrawn lot has only its title") {
  SaleRecords records = small_sale();
  for (sale::LotEntry& lot : records.lots) {
    lot.terms.picture_hash = records.pictures[lot.terms.number] = lot.terms.number;
    lot.terms.estimate_low = 100'000 * std::stol(lot.terms.number);
    lot.terms.estimate_high = 400'050;
  }
  records.lots[2].view.state = sale::State::withdrawn;
  const Document catalogue = printed_catalogue(records, {});
  CHECK(catalogue.cover.picture == "2");
  CHECK(catalogue.entries.at(0).facts.at(0).value == "€1,000–€4,000.50");
  CHECK(catalogue.entries.at(2).title == "Jug (withdrawn)");
  CHECK(catalogue.entries.at(2).facts.empty());
  records.language = "de";
  CHECK(printed_catalogue(records, {}).heading == "Katalog");
}

TEST_CASE("the auctioneer's book keeps its empty columns for the hammer price and the buyer") {
  CHECK_THAT(as_page(small_sale(), "auctioneer"), Contains("<th class=blank>Hammer price<th class=blank>Buyer"));
}

TEST_CASE("the auctioneer's book does not list an online bid on the live lot as an absentee bid") {
  SaleRecords records = small_sale();
  records.lots[2].view.state = sale::State::open;
  records.lots[2].view.start = kEveningInLondon;
  records.bids = {{"3", {}}};
  for (const sale::Paddle paddle : {1U, 2U}) {
    sale::Offer& bid = records.bids[0].bids.bids.emplace_back();
    bid.paddle = paddle;
    bid.amount = 10'000;
    bid.time = kEveningInLondon + (paddle == 1 ? -1s : 1s);
  }
  CHECK_THAT(exported(records, "auctioneer"), Contains("(paddle 1)") && !Contains("(paddle 2)"));
}

TEST_CASE("a payment receipt counts only the money that was received") {
  const SaleRecords records = small_sale();
  std::vector invoices(2, statement_of(records.view, records.invoices[0], "UTC"));
  invoices[0].payments = {{.amount = 130'000, .method = ledger::Method::cash},
                          {.amount = -3'075, .method = ledger::Method::offset}};
  invoices[1].payments = {
      {.amount = 3'075, .method = ledger::Method::offset},
      {.amount = 900, .state = ledger::PaymentState::declined},
      {.amount = 850, .method = ledger::Method::offset, .reference = std::string(ledger::kWriteOff)}};
  const Document receipt = payment_receipt(invoices, kEveningInLondon);
  CHECK(receipt.result.value == "€1,300.00");
  CHECK(receipt.totals.at(0).label + ' ' + receipt.totals.at(0).value == "Amount due €1,230.00");
  CHECK(receipt.result_note.empty());
  CHECK(payment_receipt({invoices.data(), 1}, kEveningInLondon).result_note == "Paid in full");
}

TEST_CASE("a document names the country in its own language") {
  const ledger::Party party{.name = "Ann", .address = "Germany House\n28195 Bremen\nGermany"};
  CHECK(address_block(Language("de"), "to", party, false).lines == "Germany House\n28195 Bremen\nDeutschland");
  CHECK(address_block(Language("en"), "to", party, false).lines == party.address);
}

TEST_CASE("a document is addressed to an e-mail address instead of a generated user name") {
  ledger::Party party{.account = "bidder-515380175", .email = "otto@example.org"};
  CHECK(address_block(Language("en"), "to", party, false).name == "otto@example.org");
  party.name = "Otto Other";
  CHECK(address_block(Language("en"), "to", party, false).name == "Otto Other");
}

TEST_CASE("results name the buyer and the charges of sold lots only") {
  CHECK_THAT(exported(small_sale(), "results"),
             Contains(R"("2","Jug","sold",0,1,"ann",1000.00,250.00,19.25,1269.25,"EUR","Tom")") &&
                 Contains(R"("3","Jug","planned",0,,,,,,,,"SUE")"));
}

TEST_CASE("each seller gets one settlement, however the name is capitalized") {
  SaleRecords records = small_sale();
  records.invoices[0].payments = {{kEveningInLondon, 126'925, {}, {}, ""}};
  const Book book = book_type("settlements").make(records);
  const auto documents = documents_of(book, records, kEveningInLondon);
  REQUIRE(documents.size() == 2);
  CHECK_THAT(documents[0].above, Catch::StartsWith("Sue\nAs of 2026-01-01\n"));
  CHECK(documents[0].table.rows.size() == 3);  // Two lots and the total.
  CHECK(documents[0].table.rows.back().cells.back().text == "892.30");
  records.seller = "sue";
  CHECK_THAT(exported(records, "settlements"), Contains(R"(892.30,"EUR","yes")") && !Contains("Tom"));
}

TEST_CASE("the printed payments add up the money that has arrived") {
  SaleRecords records = small_sale();
  records.invoices[0].payments = {{kEveningInLondon, 500, {}, {}, ""},
                                  {kEveningInLondon, -100, {}, {}, ""},
                                  {kEveningInLondon, 70, sale::Method::service, sale::PaymentState::declined, ""}};
  const auto documents = documents_of(book_type("payments").make(records), records, kEveningInLondon);
  CHECK(documents.at(0).table.rows.back().cells.at(3).text == "4.00");
}

TEST_CASE("an invoice keeps the heading and the time zone with which it was issued") {
  SaleRecords records = small_sale();
  records.view.restores = {{"R7K2", {}, 0}};
  records.cluster_zone = "Asia/Tokyo";
  CHECK_THAT(as_page(records, "invoices"), Contains("Invoice winter-R7K2-0001") && Contains("2 Jan 2026"));
  records.invoices[0].head = {"Old Rooms Ltd", "As issued", "Europe/London"};
  CHECK_THAT(as_page(records, "invoices"),
             Contains("Old Rooms Ltd") && Contains("1 Jan 2026") && Contains("As issued"));
}

TEST_CASE("an invoice states its balance in English or German, and a credit note names its invoice") {
  const SaleRecords records = small_sale();
  sale::Invoice invoice = records.invoices[0];
  const auto in = [&](const char* language) {
    return ledger_document(statement_of(records.view, invoice, ""), {.language = language});
  };
  CHECK(in("en").result.label + ' ' + in("en").result.value == "Amount due €1,269.25");
  CHECK_THAT(html_page("", std::array{in("de")}), Contains("lang=\"de\"") && Contains("Rechnung winter-0001") &&
                                                      Contains(">1.269,25") && Contains("7,7\u00a0%"));
  invoice.credited = 126'925;
  invoice.payments = {{kEveningInLondon, 5'000, {}, {}, ""}};
  CHECK(in("en").result.label + ' ' + in("en").result.value == "To be paid back €50.00");
  invoice.corrects = invoice.number++;
  CHECK(in("en").title() == "Credit note winter-0002");
  CHECK(in("en").above == "This corrects invoice winter-0001.");
}

TEST_CASE("no text that a user wrote becomes markup in a document") {
  SaleRecords records = small_sale();
  const std::string markup = "\"><script>&";
  records.view.terms.title = records.view.terms.letterhead = records.bidders[0].name = markup;
  records.invoices[0].bidder = records.invoices[0].lines[0].title = markup;
  records.lots[0].terms.title = records.lots[0].terms.seller = records.lots[0].terms.picture = markup;
  for (const BookType& type : book_types())
    CHECK_THAT(html_page(markup, documents_of(type.make(records), records, {})),
               Contains("&quot;&gt;&lt;script&gt;&amp;") && !Contains("<script"));
}

}  // namespace
}  // namespace gavel::office
