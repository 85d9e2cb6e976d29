#include "client/office/books/books.hpp"

#include <array>
#include <cwctype>
#include <stdexcept>

#include "client/office/invoice.hpp"
#include "client/print/zones.hpp"
#include "client/sheet/text_file.hpp"
#include "common/sale/charges.hpp"

namespace gavel::office {
namespace {

std::string_view bidder_name(const SaleRecords& records, sale::Paddle paddle) {
  return paddle == 0 ? std::string_view() : records.bidders.at(paddle - 1).name;
}

Book catalogue_book(const SaleRecords& records) {
  Book book{"catalogue", field_keys(kExported)};
  for (const auto& lot : records.lots)
    book.rows.push_back(SaleRow(records.currency()).fields(lot.terms, kExported).row);
  return book;
}

Book results_book(const SaleRecords& records) {
  Book book{"results", "lot title state bids paddle buyer hammer premium tax total currency seller"};
  for (const auto& [lot, view, has_bids, photos] : records.lots) {
    SaleRow one(records.currency());
    one.text("lot", lot.number)
        .text("title", lot.title)
        .text("state", words_for(view.state))
        .count("bids", view.bids)
        .text("seller", lot.seller);
    if (view.state == sale::State::sold)
      one.number("paddle", view.leader)
          .text("buyer", bidder_name(records, view.leader))
          .charges(sale::charges_for(view.price.minor, lot.taxed, records.view.terms));
    book.rows.push_back(std::move(one.row));
  }
  return book;
}

Book bids_book(const SaleRecords& records) {
  Book book{"bids", "lot ordinal time paddle bidder amount currency maximum via voided", "there are no bids yet"};
  for (const auto& [lot, all] : records.bids)
    for (const auto& bid : all.bids)
      book.rows.push_back(
          bid_row(bid, all, records.currency()).text("lot", lot).text("bidder", bidder_name(records, bid.paddle)).row);
  return book;
}

Book bidders_book(const SaleRecords& records) {
  Book book{"bidders", "paddle bidder limit currency accepted", "no bidders are registered yet"};
  for (const auto& bidder : records.bidders)
    book.rows.push_back(SaleRow(records.currency())
                            .number("paddle", bidder.paddle)
                            .text("bidder", bidder.name)
                            .money_if_any("limit", bidder.limit)
                            .time("accepted", bidder.accepted)
                            .row);
  return book;
}

Book invoices_book(const SaleRecords& records) {
  Book book{"invoices",
            "invoice type corrects date paddle buyer lot title hammer premium tax total currency tax_rate tax_on",
            "there are no invoices yet. Issue them with gavel sale bill"};
  for (const auto& invoice : records.invoices)
    for (const auto& line : invoice.lines)
      book.rows.push_back(SaleRow(records.currency())
                              .text("invoice", invoice_name(records.view, invoice.number))
                              .text("type", invoice.corrects == 0 ? "invoice" : "credit note")
                              .text("corrects", invoice_name(records.view, invoice.corrects))
                              .text("date", invoice_date(records.view, invoice, records.cluster_zone))
                              .number("paddle", invoice.paddle)
                              .text("buyer", invoice.bidder)
                              .text("lot", line.lot)
                              .text("title", line.title)
                              .charges(line.charges)
                              .text("tax_rate", print_rate(line.tax_rate))
                              .text("tax_on", words_for(line.taxed))
                              .row);
  return book;
}

Book payments_book(const SaleRecords& records) {
  Book book{"payments", "invoice buyer date amount currency method state reference", "there are no payments yet"};
  for (const auto& invoice : records.invoices)
    for (const auto& payment : invoice.payments)
      book.rows.push_back(SaleRow(records.currency())
                              .text("invoice", invoice_name(records.view, invoice.number))
                              .text("buyer", invoice.bidder)
                              .text("date", records.date_of(payment.time))
                              .money("amount", payment.amount)
                              .text("method", words_for(payment.method))
                              .text("state", words_for(payment.state))
                              .text("reference", payment.reference)
                              .row);
  return book;
}

/// Each seller's lots are adjacent.
Book settlements_book(const SaleRecords& records) {
  std::map<std::string, std::size_t> paid_by;
  for (const auto& invoice : records.invoices) {
    const bool is_paid = invoice.corrects == 0 && sale::open_of(invoice) <= 0;
    for (const auto& line : invoice.lines) paid_by[line.lot] = is_paid ? invoice.paddle : 0;
  }
  std::multimap<std::wstring, const sale::LotEntry*> by_seller;
  for (const auto& lot : records.lots)
    if (records.seller.empty() || seller_key(lot.terms.seller) == seller_key(records.seller))
      by_seller.emplace(seller_key(lot.terms.seller), &lot);
  Book book{"settlements", "seller lot title state hammer commission tax payout currency buyer_paid"};
  for (const auto& [seller, entry] : by_seller) {
    const auto& [lot, view, has_bids, photos] = *entry;
    SaleRow one(records.currency());
    one.text("seller", lot.seller)
        .text("lot", lot.number)
        .text("title", lot.title)
        .text("state", words_for(view.state));
    const auto proceeds = sale::proceeds_of(view.price.minor, records.view.terms);
    if (view.state == sale::State::sold)
      one.money("hammer", proceeds.hammer)
          .money("commission", proceeds.commission)
          .money("tax", proceeds.tax)
          .money("payout", proceeds.payout())
          .flag("buyer_paid", paid_by[lot.number] == view.leader);
    book.rows.push_back(std::move(one.row));
  }
  return book;
}

constexpr std::array<BookType, 7> kBookTypes{{{"bidders", kNeedsBidders, bidders_book},
                                              {"bids", kNeedsBids | kNeedsBidders, bids_book},
                                              {"catalogue", kNeedsLots, catalogue_book},
                                              {"invoices", kNeedsInvoices, invoices_book},
                                              {"payments", kNeedsInvoices, payments_book},
                                              {"results", kNeedsLots | kNeedsBidders, results_book},
                                              {"settlements", kNeedsLots | kNeedsInvoices, settlements_book}}};

}  // namespace

std::string SaleRecords::date_of(WallTime time) const {
  return cli::moment_at(time, view.terms.zone.empty() ? cluster_zone : view.terms.zone).substr(0, 10);
}

std::span<const BookType> book_types() { return kBookTypes; }

const BookType& book_type(std::string_view name) {
  for (const BookType& type : kBookTypes)
    if (type.name == name) return type;
  throw std::out_of_range("unknown book");
}

sheet::Table as_table(const Book& book, Currency currency) {
  const std::vector<std::string> keys = sheet::split_at(book.columns, " ");
  sheet::Table table{book.name, {{}}};
  for (const std::string& key : keys) table.lines.back().cells.push_back({key});
  for (const cli::Row& one : book.rows) {
    auto& cells = table.lines.emplace_back().cells;
    for (const std::string& key : keys) {
      const cli::Row value = one.value(key, cli::Row());
      if (const auto minor = one.find(key + "_minor"); minor != one.end())
        cells.push_back({format_amount({minor->get<sale::Amount>(), currency}), true});
      else
        cells.push_back({value.is_string() ? value.get<std::string>() : cli::cell(value), value.is_number()});
    }
  }
  return table;
}

void amounts_as_numbers(Book& book, Currency currency) {
  for (const std::string& key : sheet::split_at(book.columns, " "))
    for (cli::Row& one : book.rows)
      if (const auto minor = one.find(key + "_minor"); minor != one.end())
        one[key] = minor->get<double>() / static_cast<double>(currency.scale());
}

std::wstring seller_key(const std::string& name) {
  std::wstring letters(name.size(), L'\0');
  const std::size_t length = std::mbstowcs(letters.data(), name.c_str(), letters.size());
  if (length > letters.size()) return {name.begin(), name.end()};
  letters.resize(length);
  for (wchar_t& letter : letters) letter = static_cast<wchar_t>(std::towlower(static_cast<std::wint_t>(letter)));
  return letters;
}

}  // namespace gavel::office
