#include "client/house/office/books/books.hpp"

#include <algorithm>
#include <array>
#include <cwctype>
#include <ranges>
#include <stdexcept>

#include "client/house/office/books/marketplaces.hpp"
#include "client/house/office/invoice.hpp"
#include "client/house/office/language.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/print/zones.hpp"
#include "common/house/ledger/fixed_terms.hpp"
#include "common/house/ledger/released.hpp"
#include "common/house/ledger/standing_lines.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/charges.hpp"

namespace gavel::office {
namespace {

std::string_view bidder_name(const SaleRecords& records, sale::Paddle paddle) {
  const auto found = std::ranges::lower_bound(records.bidders, paddle, {}, &sale::BidderEntry::paddle);
  return found == records.bidders.end() || found->paddle != paddle ? std::string_view() : found->name;
}

ledger::Books books_of(const SaleRecords& records) {
  ledger::Books books = records.ledger;
  books.terms = ledger::terms_of(records.view.terms);
  if (!books.results.empty()) return books;
  for (const auto& [lot, view, has_bids, photos] : records.lots)
    books.results.push_back(ledger::result_of(lot, view.state, view.leader, view.price.minor, view.end));
  return books;
}

/// Adds the printed lot lines of a document of this kind, or removes those that a correction cancels.
void add_lot_lines(std::map<std::string, ledger::Line>& lines, const ledger::Document& document,
                   ledger::DocumentKind kind) {
  if (is_for_consignor(document.kind) != is_for_consignor(kind)) return;
  for (const ledger::Line& line : document.lines) {
    if (line.kind != ledger::LineKind::lot) continue;
    if (document.kind == kind)
      lines[line.lot] = ledger::as_printed(line);
    else
      lines.erase(line.lot);
  }
}

/// The lines that the invoices will have after the next billing. Without the tax table, which a backup of one sale
/// lacks, they are those that the invoices have now.
std::map<std::string, ledger::Line> purchases_of(const SaleRecords& records) {
  const ledger::Books books = books_of(records);
  std::map<std::string, ledger::Line> lines;
  for (const ledger::Statement& one : books.statements)
    add_lot_lines(lines, one.document, ledger::DocumentKind::invoice);
  for (const ledger::Document& draft : ledger::invoices_due(books, 0, {}).value_or(std::vector<ledger::Document>()))
    add_lot_lines(lines, draft, ledger::DocumentKind::invoice);
  return lines;
}

/// A settled lot has the line of its settlement.
std::map<std::string, ledger::Line> proceeds_of(const SaleRecords& records) {
  const ledger::Books books = books_of(records);
  std::map<std::string, ledger::Line> lines;
  for (const ledger::Statement& one : books.statements)
    add_lot_lines(lines, one.document, ledger::DocumentKind::settlement);
  const ledger::FixedTerms fixed(books, ledger::DocumentKind::settlement);
  for (const ledger::LotResult& lot : books.results) {
    const auto settled = lines.find(lot.lot);
    if (lot.state != sale::State::sold || lot.billing.ownership != sale::Ownership::consigned)
      lines.erase(lot.lot);
    else if (settled == lines.end() || settled->second.amount != lot.hammer)
      if (const auto line = fixed.proceeds_of(lot)) lines[lot.lot] = ledger::as_printed(*line);
  }
  return lines;
}

/// The invoices with their numbers. The ledger's own records also tell all payment methods apart.
std::vector<ledger::Statement> statements_of(const SaleRecords& records) {
  auto statements =
      ledger::from_released(records.invoices, records.view.restores, ledger::terms_of(records.view.terms));
  std::map<std::string, const ledger::Statement*> stored;
  for (const ledger::Statement& one : records.ledger.statements) stored[one.document.number] = &one;
  for (ledger::Statement& one : statements)
    if (const auto found = stored.find(one.document.number); found != stored.end()) one = *found->second;
  return statements;
}

/// A journal's rows may differ in currency.
Currency currency_of(const FlatRow& row, Currency otherwise) {
  const auto* code = std::get_if<std::string>(row.find("currency"));
  return Currency::parse(code != nullptr ? *code : row.cell("currency")).value_or(otherwise);
}

Book catalogue_book(const SaleRecords& records) {
  Book book{"catalogue", field_keys(kExported)};
  for (const auto& lot : records.lots)
    book.rows.push_back(SaleRow(records.currency()).fields(lot.terms, kExported).row);
  return book;
}

Book results_book(const SaleRecords& records) {
  Book book{"results", "lot title state bids paddle buyer hammer premium tax total currency seller"};
  const auto purchases = purchases_of(records);
  for (const auto& [lot, view, has_bids, photos] : records.lots) {
    SaleRow one(records.currency());
    one.text("lot", lot.number)
        .text("title", lot.title)
        .text("state", words_for(view.state))
        .count("bids", view.bids)
        .text("seller", lot.seller);
    if (view.state == sale::State::sold) {
      one.number("paddle", view.leader)
          .text("buyer", bidder_name(records, view.leader))
          .money("hammer", view.price.minor);
      if (const auto line = purchases.find(lot.number); line != purchases.end())
        one.charges({line->second.amount, line->second.premium, line->second.tax()});
    }
    book.rows.push_back(std::move(one.row));
  }
  return book;
}

Book bids_book(const SaleRecords& records) { return some_bids(records, 0, SIZE_MAX); }

Book bidders_book(const SaleRecords& records) {
  Book book{"bidders", "paddle bidder limit currency accepted", "no bidders are registered yet"};
  for (const auto& bidder : records.bidders)
    if (!bidder.name.empty())
      book.rows.push_back(SaleRow(records.currency())
                              .number("paddle", bidder.paddle)
                              .text("bidder", bidder.name)
                              .money_if_any("limit", bidder.limit)
                              .time("accepted", bidder.accepted)
                              .number("person", bidder.person)
                              .row);
  return book;
}

Book invoices_book(const SaleRecords& records) {
  Book book{"invoices",
            "invoice type corrects date paddle buyer lot title hammer premium tax total currency tax_rate tax_on",
            "there are no invoices yet. Issue them with gavel sale bill"};
  for (const auto& invoice : records.invoices)
    for (const auto& line : invoice.lines)
      book.rows.push_back(
          SaleRow(records.currency())
              .text("invoice", invoice.name.empty() ? invoice_name(records.view, invoice.number) : invoice.name)
              .text("type", invoice.corrects == 0 ? "invoice" : "credit note")
              .text("corrects",
                    invoice.name.empty() ? invoice_name(records.view, invoice.corrects) : invoice.corrects_name)
              .text("date", invoice_date(records.view, invoice, records.cluster_zone))
              .number("paddle", invoice.paddle)
              .text("buyer", invoice.bidder)
              .text("lot", line.lot)
              .text("title", line.title)
              .charges(line.charges)
              .text("tax_rate", print_rate(sale::TaxRate::of(line.tax_rate, line.tax_tenths)))
              .text("tax_on", words_for(line.taxed))
              .row);
  return book;
}

Book payments_book(const SaleRecords& records) {
  Book book{"payments", "invoice buyer date amount currency method state reference cashier",
            "there are no payments yet"};
  for (const auto& [invoice, credited, payments] : statements_of(records))
    for (const auto& payment : payments)
      book.rows.push_back(
          SaleRow(records.currency())
              .text("invoice", invoice.number)
              .text("buyer", invoice.party.account)
              .text("date", records.date_of(payment.time))
              .money("amount", payment.amount)
              .text("method", payment.is_write_off() ? ledger::kWriteOff : words_for(payment.method))
              .text("state", words_for(payment.state))
              .text("reference", payment.reference)
              .text("cashier", records.cashiers.contains(payment.id) ? records.cashiers.at(payment.id) : "")
              .row);
  return book;
}

/// Each seller's lots are adjacent.
Book settlements_book(const SaleRecords& records) {
  std::map<std::string, sale::Paddle> paid_by;
  for (const auto& invoice : records.invoices) {
    const bool is_paid = invoice.corrects == 0 && sale::open_of(invoice) <= 0;
    for (const auto& line : invoice.lines) paid_by[line.lot] = is_paid ? invoice.paddle : 0;
  }
  // Only the ledger's own documents show write-offs and disputes.
  for (const auto& [item, billed] : ledger::standing_lines(records.ledger.statements, ledger::DocumentKind::invoice))
    if (billed.line->kind == ledger::LineKind::lot &&
        !ledger::received_money(*billed.statement, records.ledger.disputes).is_paid())
      paid_by.erase(billed.line->lot);
  std::multimap<std::wstring, const sale::LotEntry*> by_seller;
  for (const auto& lot : records.lots)
    if (records.seller.empty() || seller_key(lot.terms.seller) == seller_key(records.seller))
      by_seller.emplace(seller_key(lot.terms.seller), &lot);
  Book book{"settlements", "seller lot title state hammer commission tax payout currency buyer_paid seller_name"};
  // A backup has no people, but its settlements name them.
  std::map<std::string, std::string> names;
  for (const ledger::Statement& one : records.ledger.statements)
    if (is_for_consignor(one.document.kind))
      names[one.document.party.account] = ledger::display_name(one.document.party);
  for (const ledger::LotResult& lot : records.ledger.results)
    names[lot.consignor.account] = ledger::display_name(lot.consignor);
  const auto proceeds = proceeds_of(records);
  for (const auto& [seller, entry] : by_seller) {
    const auto& [lot, view, has_bids, photos] = *entry;
    SaleRow one(records.currency());
    one.text("seller", lot.seller)
        .text("seller_name", names.contains(lot.seller) ? names.at(lot.seller) : lot.seller)
        .text("lot", lot.number)
        .text("title", lot.title)
        .text("state", words_for(view.state));
    if (view.state == sale::State::sold)
      one.money("hammer", view.price.minor)
          .flag("buyer_paid", ledger::share_invoices(records.ledger, paid_by[lot.number], view.leader));
    if (const auto line = proceeds.find(lot.number); line != proceeds.end())
      one.money("commission", -line->second.premium)
          .money("tax", -line->second.tax())
          .money("payout", line->second.total());
    book.rows.push_back(std::move(one.row));
  }
  return book;
}

/// "450.00 (paddle 12), 300.00 (paddle 7)": the highest bid of each of the three highest bidders outside the room.
/// An online bid from the time `live_since` on is no absentee bid.
std::string highest_bids(const sale::Bids& all, std::optional<WallTime> live_since, const SaleRecords& records) {
  const Language words(records.language);
  constexpr std::size_t kShown = 3;
  std::vector<sale::Offer> bids = all.bids;
  std::ranges::stable_sort(bids, std::greater(), &sale::Offer::amount);
  std::vector<sale::Paddle> paddles;
  std::vector<std::string> shown;
  for (const sale::Offer& bid : bids) {
    if (shown.size() == kShown || bid.amount == 0) break;
    if (bid.via >= sale::Via::floor && !bid.maximum) continue;
    if (bid.via == sale::Via::online && live_since && bid.time > *live_since) continue;
    if (std::ranges::count(all.voided, bid.ordinal) > 0 || std::ranges::count(paddles, bid.paddle) > 0) continue;
    paddles.push_back(bid.paddle);
    const Money money{bid.amount, records.currency()};
    const std::string amount = records.language.empty() ? format_amount(money) : words.amount(money);
    shown.push_back(words.say("bid_of_paddle", {amount, std::to_string(bid.paddle)}));
  }
  return cli::joined(shown);
}

Book auctioneer_book(const SaleRecords& records) {
  Book book{"auctioneer", "lot title estimate_low estimate_high start reserve currency absentee_bids hammer paddle"};
  std::map<std::string, std::string> bids;
  std::map<std::string, std::optional<WallTime>> live_since;
  for (const auto& [lot, view, has_bids, photos] : records.lots)
    if (view.state != sale::State::planned && (view.end == WallTime{} || sale::has_ended(view.state)))
      live_since[lot.number] = view.start;
  for (const auto& [lot, all] : records.bids) bids[lot] = highest_bids(all, live_since[lot], records);
  for (const auto& lot : records.lots)
    if (lot.view.state != sale::State::withdrawn)
      book.rows.push_back(SaleRow(records.currency())
                              .fields(lot.terms, kExported)
                              .text("absentee_bids", bids[lot.terms.number])
                              .text("hammer", {})
                              .text("paddle", {})
                              .row);
  return book;
}

constexpr std::array<BookType, 10> kBookTypes{
    {{"auctioneer", kNeedsLots | kNeedsBids, auctioneer_book},
     {"liveauctioneers", kNeedsLots, liveauctioneers_book},
     {"the-saleroom", kNeedsLots, saleroom_book},
     {"bidders", kNeedsBidders, bidders_book},
     {"bids", kNeedsBids | kNeedsBidders, bids_book},
     {"catalogue", kNeedsLots, catalogue_book},
     {"invoices", kNeedsInvoices, invoices_book},
     {"payments", kNeedsInvoices | kNeedsLedger, payments_book},
     {"results", kNeedsLots | kNeedsBidders | kNeedsLedger, results_book},
     {"settlements", kNeedsLots | kNeedsInvoices | kNeedsLedger, settlements_book}}};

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

Book some_bids(const SaleRecords& records, std::size_t skip, std::size_t limit) {
  Book book{"bids", "lot ordinal time paddle bidder amount currency maximum via voided", "there are no bids yet"};
  for (const auto& [lot, all] : records.bids) {
    if (book.rows.size() == limit) break;
    for (std::size_t i = skip; i < all.bids.size() && book.rows.size() < limit; ++i) {
      SaleRow one = bid_row(all.bids[i], all, records.currency());
      book.rows.push_back(std::move(one.text("lot", lot).text("bidder", bidder_name(records, all.bids[i].paddle)).row));
    }
    skip -= std::min(skip, all.bids.size());
  }
  return book;
}

void name_photos(SaleRecords& records) {
  for (sale::LotEntry& lot : records.lots) {
    if (lot.terms.picture.find("://") != std::string::npos) continue;
    for (const Photo& photo : lot.photos) lot.terms.picture += (lot.terms.picture.empty() ? "" : "; ") + photo.name;
  }
}

sheet::Table as_table(const Book& book, Currency currency) {
  const std::vector<std::string> keys = sheet::split_at(book.columns, " ");
  sheet::Table table{book.name, {{}}};
  for (const std::string& key : book.headers.empty() ? keys : book.headers) table.lines.back().cells.push_back({key});
  // A catalogue must import again unchanged.
  if (book.name != "catalogue" && book.headers.empty())
    for (const std::string& key : keys)
      table.types.push_back(sheet::is_among(key, "date due time accepted") ? sheet::ColumnType::date
                            : key == "tax_rate"                            ? sheet::ColumnType::percent
                                                                           : sheet::ColumnType::text);
  std::vector<std::string> minors = keys;
  for (std::string& minor : minors) minor += "_minor";
  table.lines.reserve(1 + book.rows.size());
  for (const FlatRow& one : book.rows) {
    auto& cells = table.lines.emplace_back().cells;
    cells.reserve(keys.size());
    for (const auto& [key, minor] : std::views::zip(keys, minors)) {
      const FlatRow::Value* found = one.find(key);
      if (one.contains(minor)) {
        cells.emplace_back(format_amount({one.value(minor).get<sale::Amount>(), currency_of(one, currency)}), true);
      } else if (const auto* text = std::get_if<std::string>(found)) {
        cells.emplace_back(*text);
      } else if (const auto* count = std::get_if<std::uint64_t>(found)) {
        cells.emplace_back(std::to_string(*count), true);
      } else {
        const cli::Row value = one.value(key);
        cells.emplace_back(value.is_string() ? value.get<std::string>() : cli::cell(value), value.is_number());
      }
    }
  }
  return table;
}

void amounts_as_numbers(Book& book, Currency currency) {
  for (const std::string& key : sheet::split_at(book.columns, " "))
    for (FlatRow& one : book.rows)
      if (const cli::Row minor = one.value(key + "_minor"); !minor.is_null())
        one[key] = minor.get<double>() / static_cast<double>(currency_of(one, currency).scale());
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
