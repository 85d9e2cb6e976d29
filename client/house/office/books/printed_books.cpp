#include "client/house/office/books/printed_books.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "client/house/office/books/printed_catalogue.hpp"
#include "client/house/office/invoice.hpp"
#include "client/house/sheet/text_file.hpp"
#include "common/base/ascii.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::office {
namespace {

/// A list with more columns is printed in landscape.
constexpr std::size_t kMaxUprightColumns = 7;

Column column_for(std::string key, const Language& words) {
  const ColumnStyle style = key == "lot" ? ColumnStyle::key : key == "title" ? ColumnStyle::title : ColumnStyle::text;
  if (words.entries().contains("column_" + key)) return {words.say("column_" + key), style};
  std::ranges::replace(key, '_', ' ');
  key.front() = ascii_upper(key.front());
  return {std::move(key), style};
}

void finish(Document& document) {
  document.table.drop_empty_columns();
  document.is_landscape = document.table.columns.size() > kMaxUprightColumns;
}

Document list_with_all_columns(const Book& book, Currency currency, std::string heading, WallTime now,
                               const Language& words) {
  Document document{
      .language = words.code(), .created = now, .heading = std::move(heading), .page_label = words.say("page")};
  const sheet::Table table = as_table(book, currency);
  const std::vector<sheet::Cell>& keys = table.lines.front().cells;
  for (const sheet::Cell& key : keys) document.table.columns.push_back(column_for(key.text, words));
  for (auto line = table.lines.begin() + 1; line != table.lines.end(); ++line) {
    TableRow& row = document.table.rows.emplace_back();
    for (std::size_t i = 0; i < keys.size(); ++i) {
      const sheet::Cell& cell = line->cells[i];
      if (cell.is_number) document.table.columns[i].style = ColumnStyle::number;
      if (keys[i].text == "state" && words.entries().contains("state_" + cell.text))
        row.cells.push_back({words.say("state_" + cell.text)});
      else
        row.cells.push_back({cell.is_number && keys[i].text != "paddle" ? words.number(cell.text) : cell.text});
    }
  }
  return document;
}

void add_blank_column(PrintedTable& table, std::string heading) {
  table.columns.push_back({std::move(heading), ColumnStyle::blank});
  for (TableRow& row : table.rows) row.cells.emplace_back();
}

void add_sums(Book& book, const Language& words) {
  FlatRow sums = SaleRow().text("title", words.say("total")).row;
  for (const std::string& column : sheet::split_at(book.columns, " ")) {
    const std::string key = column + "_minor";
    sale::Amount sum = 0;
    for (const FlatRow& one : book.rows)
      if (one.contains(key)) sums[key] = sum += one.value(key).get<sale::Amount>();
  }
  book.rows.push_back(sums);
}

/// Prints the given columns of the rows. The book's name becomes the heading.
Document printed(const SaleRecords& records, Book book, WallTime now, bool with_sums = false) {
  const Language words(records.language);
  if (with_sums) add_sums(book, words);
  const sale::Terms& terms = records.view.terms;
  Document document = list_with_all_columns(book, records.currency(), book.name, now, words);
  if (with_sums) document.table.rows.back().style = RowStyle::total;
  const std::size_t first_line = std::min(terms.letterhead.find('\n'), terms.letterhead.size());
  document.brand.name = terms.letterhead.substr(0, first_line);
  if (first_line < terms.letterhead.size())
    document.addresses = {{"", document.brand.name, terms.letterhead.substr(first_line + 1)}};
  document.above = words.say("amounts_in", {terms.title, records.currency().code()});
  return document;
}

std::vector<Document> printed_settlements(const SaleRecords& records, const std::vector<FlatRow>& rows, WallTime now) {
  const sale::Terms& terms = records.view.terms;
  std::vector<Document> documents;
  for (auto next = rows.begin(); next != rows.end();) {
    const std::string seller = next->cell("seller");
    const std::string name = next->cell("seller_name");
    Book own{"Settlement", "lot title state buyer_paid hammer commission tax payout"};
    while (next != rows.end() && seller_key(next->cell("seller")) == seller_key(seller)) own.rows.push_back(*next++);
    Document& document = documents.emplace_back(printed(records, std::move(own), now, true));
    document.above.insert(0,
                          (seller.empty() ? "Lots without a seller" : name) + "\nAs of " + records.date_of(now) + "\n");
    if (!terms.commission.empty())
      document.notes = {"Commission: " + print_bands(terms.commission, records.currency()) +
                        "\nTax on it: " + print_rate(terms.tax_rate())};
    document.table.drop_empty_columns();
  }
  return documents;
}

/// The total omits card payments that were not completed, and entries that move no money.
Document printed_payments(const SaleRecords& records, std::vector<FlatRow> rows, WallTime now) {
  sale::Amount total = 0;
  for (const FlatRow& row : rows)
    if (row.cell("state") == words_for(sale::PaymentState::made) &&
        !sheet::is_among(row.cell("method"), "offset netting write-off"))
      total += row.value("amount_minor").get<sale::Amount>();
  rows.push_back(SaleRow(records.currency()).text("invoice", "Total received").money("amount", total).row);
  Document document = printed(
      records, {"Payments", "invoice buyer date amount method state reference cashier", {}, std::move(rows)}, now);
  document.table.rows.back().style = RowStyle::total;
  return document;
}

}  // namespace

Document printed_list(const Book& book, Currency currency, std::string heading, WallTime now) {
  Document document = list_with_all_columns(book, currency, std::move(heading), now, Language());
  finish(document);
  return document;
}

Document printed_list(const Parts<Book>& book, Currency currency, std::string heading, WallTime now) {
  if (book.count == 1) return printed_list(book.make(0), currency, std::move(heading), now);
  const auto make_part = [=](std::size_t index) {
    return list_with_all_columns(book.make(index), currency, heading, now, Language());
  };
  // Which columns are printed, and how they are aligned, depends on all rows.
  Document document = make_part(0);
  std::vector<Column>& columns = document.table.columns;
  std::vector<bool> is_used(columns.size());
  for (std::size_t index = 0; index < book.count; ++index) {
    const PrintedTable part =
        index == 0 ? PrintedTable{columns, std::exchange(document.table.rows, {})} : make_part(index).table;
    for (std::size_t i = 0; i < columns.size(); ++i) {
      if (part.columns[i].style == ColumnStyle::number) columns[i].style = ColumnStyle::number;
      if (std::ranges::any_of(part.rows, [i](const TableRow& row) { return !row.cells[i].empty(); })) is_used[i] = true;
    }
  }
  const auto drop_unused = [is_used](auto& by_column) {
    for (std::size_t i = is_used.size(); i-- > 0;)
      if (!is_used[i]) by_column.erase(by_column.begin() + static_cast<std::ptrdiff_t>(i));
  };
  drop_unused(columns);
  finish(document);
  document.more_rows = {book.count, [make_part, drop_unused](std::size_t index) {
                          std::vector<TableRow> rows = make_part(index).table.rows;
                          for (TableRow& row : rows) drop_unused(row.cells);
                          return rows;
                        }};
  return document;
}

std::vector<Document> documents_of(const Book& book, const SaleRecords& records, WallTime now) {
  if (book.name == "settlements") return printed_settlements(records, book.rows, now);
  std::vector<Document> documents;
  if (book.name == "invoices") {
    for (const sale::Invoice& invoice : records.invoices)
      documents.push_back(ledger_document(statement_of(records.view, invoice, records.cluster_zone)));
    return documents;
  }
  const Language words(records.language);
  const auto add = [&](const std::string& heading, const char* columns, bool with_sums = false) {
    documents.push_back(printed(records, {heading, columns, {}, book.rows}, now, with_sums));
  };
  if (book.name == "catalogue") documents.push_back(printed_catalogue(records, now));
  if (book.name == "results") add(words.say("results"), "lot title state paddle hammer", true);
  if (book.name == "bids") add("Bids", "lot ordinal time paddle bidder amount maximum via voided");
  if (book.name == "auctioneer") {
    add(words.say("auctioneers_book"), "lot title estimate_low estimate_high start reserve absentee_bids");
    for (const char* heading : {"hammer_price", "pickup_buyer"})
      add_blank_column(documents.back().table, words.say(heading));
  }
  if (book.name == "bidders") add(words.say("bidders"), "paddle bidder limit");
  if (book.name == "payments") documents.push_back(printed_payments(records, book.rows, now));
  for (Document& document : documents) finish(document);
  return documents;
}

void put_on_house_paper(Document& list, Brand house, const ledger::Issuer& issuer) {
  if (!list.brand.name.empty() && list.brand.name != house.name) house = {list.brand.name, {}, std::move(house.logo)};
  if (house.name.empty()) house.name = ledger::display_name(issuer.party);
  list.brand = std::move(house);
  list.is_letter = issuer.letter_paper;
}

}  // namespace gavel::office
