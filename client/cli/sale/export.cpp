// A sale's books as tables: sale export, sale bidders, lot bids.
#include <sodium.h>
#include <unistd.h>

#include <cwctype>
#include <filesystem>
#include <set>

#include "client/cli/backup/archive_file.hpp"
#include "client/cli/sale/command.hpp"
#include "client/cli/sale/printed_page.hpp"
#include "client/cli/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/print/zones.hpp"
#include "client/sheet/lot_fields.hpp"
#include "common/bus/clock.hpp"
#include "common/sale/charges.hpp"

namespace gavel::cli {
namespace {

/// Amounts as numbers, whose currency has a column of its own.
sheet::Table as_table(const Section& section, Currency currency) {
  sheet::Table table{section.name, {{}}};
  for (const Column& column : section.columns) table.lines.back().cells.push_back({column.key});
  for (const Row& one : section.rows) {
    auto& cells = table.lines.emplace_back().cells;
    for (const Column& column : section.columns) {
      const Row value = one.value(column.key, Row());
      if (const auto minor = one.find(column.key + "_minor"); minor != one.end())
        cells.push_back({format_amount({minor->get<sale::Amount>(), currency}), true});
      else
        cells.push_back({value.is_string() ? value.get<std::string>() : cell(value), value.is_number()});
    }
  }
  return table;
}

void amounts_as_numbers(Section& section, Currency currency) {
  for (Row& one : section.rows)
    for (const Column& column : section.columns)
      if (const auto minor = one.find(column.key + "_minor"); minor != one.end())
        one[column.key] = minor->get<double>() / static_cast<double>(currency.scale());
}

/// By the locale, which is one of UTF-8.
std::wstring in_small_letters(const std::string& name) {
  std::wstring letters(name.size(), L'\0');
  const std::size_t length = std::mbstowcs(letters.data(), name.c_str(), letters.size());
  if (length > letters.size()) return {name.begin(), name.end()};
  letters.resize(length);
  for (wchar_t& letter : letters) letter = static_cast<wchar_t>(std::towlower(static_cast<std::wint_t>(letter)));
  return letters;
}

class SaleBooks {
 public:
  /// `only`: one buyer or seller; empty: all.
  SaleBooks(Context& context, OpenedSale& opened, std::string only = {})
      : context_(context), opened_(opened), only_(std::move(only)) {}

  Section catalogue() {
    Section section = sale_section("catalogue",
                                   "lot title description estimate_low estimate_high start reserve buy_now currency "
                                   "seller quantity picture kind tax_on steps floor fall every maker category "
                                   "condition fair_value marks");
    for (const auto& [lot, view, has_bids] : need(opened_.calls.catalogue()))
      section.rows.push_back(new_row()
                                 .text("lot", lot.number)
                                 .text("title", lot.title)
                                 .text("description", lot.description)
                                 .money_if_any("estimate_low", lot.estimate_low)
                                 .money_if_any("estimate_high", lot.estimate_high)
                                 .money("start", lot.start_price.minor)
                                 .money_if_any("reserve", lot.reserve)
                                 .money_if_any("buy_now", lot.buy_now)
                                 .text("seller", lot.seller)
                                 .count("quantity", lot.quantity)
                                 .text("picture", documents ? address_of_picture(lot) : lot.picture)
                                 .text("kind", words_for(lot.kind))
                                 .text("tax_on", words_for(lot.taxed))
                                 .text("steps", print_steps(lot.steps, opened_.currency()))
                                 .money_if_any("floor", lot.floor)
                                 .money_if_any("fall", lot.fall)
                                 .span("every", lot.every)
                                 .text("maker", lot.maker)
                                 .text("category", lot.category)
                                 .text("condition", lot.condition)
                                 .money_if_any("fair_value", lot.fair_value)
                                 .text("marks", lot.marks)
                                 .row);
    // What is printed is handed out.
    add_document("Catalogue", {}, section,
                 "lot marks picture title maker description condition quantity kind estimate_low estimate_high "
                 "fair_value start");
    return section;
  }

  Section results() {
    Section section =
        sale_section("results", "lot title state bids paddle buyer hammer premium tax total currency seller");
    for (const auto& [lot, view, has_bids] : need(opened_.calls.catalogue())) {
      SaleRow one = new_row()
                        .text("lot", lot.number)
                        .text("title", lot.title)
                        .text("state", words_for(view.state))
                        .count("bids", view.bids)
                        .text("seller", lot.seller);
      if (view.state == sale::State::sold)
        one.number("paddle", view.leader)
            .text("buyer", name_of(view.leader))
            .charges(sale::charges_for(view.price.minor, lot.taxed, opened_.view.terms));
      section.rows.push_back(one.row);
    }
    add_document("Results", {}, section, "lot title state paddle hammer", true);
    return section;
  }

  Section bids_of(const std::string& lot) {
    Section section = sale_section("bids", "lot ordinal time paddle bidder amount currency maximum via voided",
                                   "there are no bids yet");
    if (lot.empty()) return section;
    const auto all = need(opened_.calls.bids(lot, true));
    for (const auto& one : all.bids)
      section.rows.push_back(
          bid_row(one, all, opened_.currency()).text("lot", lot).text("bidder", name_of(one.paddle)).row);
    return section;
  }

  Section bids() {
    Section section = bids_of({});
    const auto lots = need(opened_.calls.lots());
    ProgressLine progress("reading the bids");
    for (std::size_t i = 0; i < lots.size(); progress.show(++i, lots.size()))
      for (Row& one : bids_of(lots[i].terms.number).rows) section.rows.push_back(std::move(one));
    add_document("Bids", {}, section, "lot ordinal time paddle bidder amount maximum via voided");
    return section;
  }

  Section bidders() {
    Section section = sale_section("bidders", "paddle bidder limit currency accepted", "no bidders are registered yet");
    need(opened_.calls.more_bidders(bidders_));
    for (const auto& one : bidders_)
      section.rows.push_back(new_row()
                                 .number("paddle", one.paddle)
                                 .text("bidder", one.name)
                                 .money_if_any("limit", one.limit)
                                 .time("accepted", one.accepted)
                                 .row);
    add_document("Bidders", {}, section, "paddle bidder limit");
    return section;
  }

  Section invoices() {
    Section section = sale_section(
        "invoices",
        "invoice type corrects date paddle buyer lot title hammer premium tax total currency tax_rate tax_on",
        "there are no invoices yet. Issue them with gavel sale bill");
    for (const auto& invoice : invoices_in_sight(context_, opened_, only_)) {
      const std::string name = invoice_name(opened_.view, invoice.number);
      const std::string corrects = invoice_name(opened_.view, invoice.corrects);
      const sale::InvoiceHead head = head_of(invoice);
      const std::string date = moment_at(invoice.time, head.zone).substr(0, 10);
      Section own;
      for (const auto& line : invoice.lines)
        own.rows.push_back(new_row()
                               .text("invoice", name)
                               .text("type", corrects.empty() ? "invoice" : "credit note")
                               .text("corrects", corrects)
                               .text("date", date)
                               .number("paddle", invoice.paddle)
                               .text("buyer", invoice.bidder)
                               .text("lot", line.lot)
                               .text("title", line.title)
                               .charges(line.charges)
                               .text("tax_rate", print_rate(line.tax_rate))
                               .text("tax_on", documents && line.taxed == sale::Taxed::both ? "hammer and premium"
                                                                                            : words_for(line.taxed))
                               .row);
      section.rows.insert(section.rows.end(), own.rows.begin(), own.rows.end());
      add_document((corrects.empty() ? "Invoice " : "Credit note ") + name,
                   invoice.bidder + ", paddle " + std::to_string(invoice.paddle) + "\n" + date + "\n", own,
                   "lot title hammer premium tax_rate tax_on tax total", true,
                   corrects.empty() ? balance_of(invoice) : "This corrects invoice " + corrects + ".", head);
    }
    return section;
  }

  Section payments() {
    Section section = sale_section("payments", "invoice buyer date amount currency method state reference",
                                   "there are no payments yet");
    for (const auto& invoice : invoices_in_sight(context_, opened_, only_))
      for (const auto& one : invoice.payments)
        section.rows.push_back(new_row()
                                   .text("invoice", invoice_name(opened_.view, invoice.number))
                                   .text("buyer", invoice.bidder)
                                   .text("date", date_of(one.time))
                                   .money("amount", one.amount)
                                   .text("method", words_for(one.method))
                                   .text("state", words_for(one.state))
                                   .text("reference", one.reference)
                                   .row);
    add_document("Payments", {}, section, "invoice buyer date amount method state reference");
    return section;
  }

  Section settlements() {
    std::map<std::string, sale::Paddle> paid_by;
    for (const auto& invoice : need(opened_.calls.invoices({}))) {
      const bool is_paid = invoice.corrects == 0 && sale::open_of(invoice) <= 0;
      for (const auto& line : invoice.lines) paid_by[line.lot] = is_paid ? invoice.paddle : 0;
    }
    std::map<std::wstring, Section> by_seller;  // a catalogue may write one seller with other capitals
    for (const auto& [lot, view, has_bids] : need(opened_.calls.catalogue())) {
      if (!only_.empty() && in_small_letters(lot.seller) != in_small_letters(only_)) continue;
      SaleRow one = new_row()
                        .text("seller", lot.seller)
                        .text("lot", lot.number)
                        .text("title", lot.title)
                        .text("state", words_for(view.state));
      const auto proceeds = sale::proceeds_of(view.price.minor, opened_.view.terms);
      if (view.state == sale::State::sold)
        one.money("hammer", proceeds.hammer)
            .money("commission", proceeds.commission)
            .money("tax", proceeds.tax)
            .money("payout", proceeds.payout())
            .flag("buyer_paid", paid_by[lot.number] == view.leader);
      by_seller[in_small_letters(lot.seller)].rows.push_back(one.row);
    }
    Section section =
        sale_section("settlements", "seller lot title state hammer commission tax payout currency buyer_paid");
    if (by_seller.empty() && !only_.empty()) fail_with(Exit::not_found, "no lot has the seller " + harmless(only_));
    const sale::Terms& terms = opened_.view.terms;
    const std::string as_of = "\nAs of " + date_of(bus::wall_now()) + "\n";
    const std::string rates = terms.commission.empty()
                                  ? ""
                                  : "Commission: " + print_bands(terms.commission, opened_.currency()) +
                                        "\nTax on it: " + print_rate(terms.tax);
    for (const auto& [seller, own] : by_seller) {
      section.rows.insert(section.rows.end(), own.rows.begin(), own.rows.end());
      add_document("Settlement", (seller.empty() ? "Lots without a seller" : cell(own.rows[0]["seller"])) + as_of, own,
                   "lot title state buyer_paid hammer commission tax payout", true, rates);
    }
    return section;
  }

  /// To print; collected only if there is a list.
  std::optional<std::vector<PrintedDocument>> documents;
  /// For invoices that 1.0.0 issued in a sale without a zone.
  std::string cluster_zone;

 private:
  SaleRow new_row() const { return SaleRow(opened_.currency()); }
  std::string date_of(WallTime time) const { return moment_at(time, opened_.view.terms.zone).substr(0, 10); }

  sale::InvoiceHead current_head() const {
    const sale::Terms& terms = opened_.view.terms;
    return {terms.letterhead, terms.title, terms.zone};
  }
  sale::InvoiceHead head_of(const sale::Invoice& invoice) const {
    sale::InvoiceHead head = invoice.head.value_or(current_head());
    if (head.zone.empty()) head.zone = cluster_zone;
    return head;
  }

  std::string name_of(sale::Paddle paddle) {
    if (paddle > bidders_.size()) need(opened_.calls.more_bidders(bidders_));
    return paddle == 0 ? "" : bidders_.at(paddle - 1).name;
  }

  /// One that the sale keeps stands in the address itself. Browsers tell its format by its bytes.
  std::string address_of_picture(const sale::LotTerms& lot) {
    if (lot.picture_hash.empty()) return lot.picture;
    const Bytes bytes = need(opened_.calls.ask<sale::Picture>(sale::AskPicture{lot.picture_hash})).bytes;
    std::string digits(sodium_base64_encoded_len(bytes.size(), sodium_base64_VARIANT_ORIGINAL), '\0');
    return std::string("data:image/*;base64,") + sodium_bin2base64(digits.data(), digits.size(),
                                                                   reinterpret_cast<const unsigned char*>(bytes.data()),
                                                                   bytes.size(), sodium_base64_VARIANT_ORIGINAL);
  }

  std::string balance_of(const sale::Invoice& invoice) const {
    return (invoice.credited == 0 ? "" : "Credited: " + opened_.money(invoice.credited) + "\n") +
           "Paid: " + opened_.money(sale::paid_of(invoice)) +
           (sale::open_of(invoice) < 0 ? "\nTo be paid back: " : "\nTo pay: ") +
           opened_.money(std::abs(sale::open_of(invoice)));
  }

  void add_document(const std::string& heading, const std::string& to, const Section& of, const char* keys,
                    bool with_sums = false, const std::string& below = {},
                    const std::optional<sale::InvoiceHead>& frozen = {}) {
    if (!documents) return;
    const sale::InvoiceHead head = frozen.value_or(current_head());
    Section shown = sale_section("", keys);
    shown.rows = of.rows;
    Row sums = new_row().text("title", "Total").row;
    for (const Column& column : shown.columns) {
      const std::string key = column.key + "_minor";
      for (const Row& one : of.rows)
        if (with_sums && one.contains(key)) sums[key] = sums.value(key, sale::Amount{0}) + one[key].get<sale::Amount>();
    }
    if (with_sums) shown.rows.push_back(sums);
    documents->push_back({head.letterhead, heading,
                          to + head.title + ". Amounts in " + std::string(opened_.currency().code()) + ".",
                          as_table(shown, opened_.currency()), with_sums, below});
  }

  Context& context_;
  OpenedSale& opened_;
  std::string only_;
  std::vector<sale::BidderEntry> bidders_;
};

const std::map<std::string, Section (SaleBooks::*)()> kSaleBooks{
    {"catalogue", &SaleBooks::catalogue},    {"results", &SaleBooks::results},   {"bids", &SaleBooks::bids},
    {"bidders", &SaleBooks::bidders},        {"invoices", &SaleBooks::invoices}, {"payments", &SaleBooks::payments},
    {"settlements", &SaleBooks::settlements}};

void list_book(Context& context, Section section) {
  std::erase_if(section.columns, [](const Column& column) {
    return column.key == "currency" || column.key == "description" || column.key == "condition";
  });
  context.output().list(section);
}

/// The library writes to a file by its name: that one is made first, for its owner alone.
void save_workbook(const std::string& named, const sheet::Table& table) {
  const std::string file = place_for_archive(named);
  const std::string temporary = file + ".new-" + std::to_string(::getpid());
  save_file(temporary, {});
  const auto written = sheet::write_xlsx(table, temporary);
  if (written && std::rename(temporary.c_str(), file.c_str()) == 0) return;
  const std::string why = written ? std::strerror(errno) : written.error().message;
  ::unlink(temporary.c_str());
  fail_with(Exit::internal, "cannot write " + named + ": " + why);
}

void export_book(Context& context, const TypedWords& typed) {
  const std::string& to = typed["TO"];
  const std::string& what = typed["WHAT"];
  const std::string form = sheet::bare_word(std::filesystem::path(to).extension());
  if (!to.empty() && !std::set<std::string>{"csv", "tsv", "xlsx", "json", "html"}.contains(form))
    fail_with(Exit::usage,
              "unknown file format. End the file name with .csv, .tsv, .xlsx, .json, or .html for a printable page");
  if (typed.has("--for") && what != "invoices" && what != "payments" && what != "settlements")
    fail_with(Exit::usage, "--bidder applies only to invoices, payments and settlements");
  auto opened = open_sale(context, typed["SALE"], typed["--file"]);
  if (std::error_code none;
      std::filesystem::exists(to, none) && somebody_is_there(context) && !agrees(context, "replace " + to + "?"))
    fail_with(Exit::rejected, "nothing was written");
  if (!typed.has("--file")) opened.view.terms.zone = zone_of(context, opened);
  SaleBooks books(context, opened, typed["--for"]);
  if (!typed.has("--file")) books.cluster_zone = need(context.cluster().house_rules()).zone;
  if (form == "html") books.documents.emplace();
  Section section = (books.*kSaleBooks.at(what))();
  if (!to.empty() || !context.output().for_people()) amounts_as_numbers(section, opened.currency());
  if (to.empty()) return list_book(context, std::move(section));
  if (form == "xlsx") {
    save_workbook(to, as_table(section, opened.currency()));
  } else if (form == "html") {
    save_file(to, printed_page(opened.view.terms.title + ": " + what, *books.documents));
  } else if (form == "json") {
    std::ostringstream text;
    Output(text, Format::json).list(section);
    save_file(to, text.str());
  } else {
    const bool comma = typed["--decimal"] == "comma";
    save_file(to, sheet::write_csv(as_table(section, opened.currency()),
                                   form == "tsv" ? '\t'
                                   : comma       ? ';'
                                                 : ',',
                                   comma ? ',' : '.'));
  }
  if (section.rows.empty()) context.output().text(section.if_empty);
  context.output().record(SaleRow().text("file", to).count("rows", section.rows.size()).row,
                          plural(section.rows.size(), "row") + " written to " + to);
}

void list_bidders(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  list_book(context, SaleBooks(context, opened).bidders());
}

void list_bids_of_lot(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  auto opened = open_sale(context, address.sale);
  list_book(context, SaleBooks(context, opened).bids_of(address.lot));
}

}  // namespace

void add_sale_export(const SaleGroups& under, Context& context) {
  std::vector<std::string> books;
  books.reserve(kSaleBooks.size());
  for (const auto& [name, book] : kSaleBooks) books.push_back(name);
  SaleCommand(under.sale, context, list_bidders, "bidders",
              "List the registered bidders with their paddles and limits (staff only)", "sale bidders winter")
      .of_sale();
  SaleCommand(under.lot, context, list_bids_of_lot, "bids",
              "List all bids of a lot, with names and maximum bids (staff only)", "lot bids winter/12A")
      .of_lot();
  SaleCommand(under.sale, context, export_book, "export",
              "Export a sale's books to a file. Buyers can export their own invoices",
              "sale export winter results results.xlsx\nsale export winter invoices invoices.html\nsale export winter "
              "settlements sue.csv --bidder sue --decimal comma")
      .of_sale()
      .needs("WHAT", "What to export")
      .one_of(books)
      .takes("TO", "The file to write: .csv, .tsv, .xlsx, .json, or .html to print (default: show a table)")
      .takes("--for NAME", "Export only this buyer or seller")
      .takes("--decimal MARK", "Decimal mark for CSV. With a comma, semicolons separate the cells")
      .one_of({"comma", "point"})
      .or_of_file();
}

}  // namespace gavel::cli
