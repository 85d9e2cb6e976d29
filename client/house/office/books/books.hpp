// A sale's books: its catalogue, results, bids, bidders, invoices, payments and settlements as rows.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "client/house/office/books/sale_row.hpp"
#include "client/house/sheet/table.hpp"
#include "common/house/ledger/books.hpp"

namespace gavel::office {

struct LotBids {
  std::string lot;
  sale::Bids bids;
};

/// What the books are made from. The caller fetches the parts that BookType::needs lists.
struct SaleRecords {
  sale::SaleView view;
  std::vector<sale::LotEntry> lots = {};  ///< With their private fields.
  std::vector<LotBids> bids = {};
  /// In the order of their paddles. Fetch them last, so that they include everyone who has bid.
  std::vector<sale::BidderEntry> bidders = {};
  std::vector<sale::Invoice> invoices = {};
  std::map<Bytes, Bytes> pictures = {};  ///< By hash. Only the printed catalogue needs them.
  std::string seller = {};               ///< If set, the settlements cover only this seller.
  std::string cluster_zone = {};         ///< Applies to a sale without a time zone.
  /// What the ledger has of the sale. Whatever is empty here comes from the fields above.
  ledger::Books ledger = {};
  std::string language = {};                           ///< Of a printed list. Empty for a spreadsheet.
  std::map<std::uint64_t, std::string> cashiers = {};  ///< By the ID of the payment.

  Currency currency() const { return view.terms.limit.currency; }
  /// "2026-12-20", in the sale's time zone.
  std::string date_of(WallTime time) const;
};

struct Book {
  std::string name;
  std::string columns;  ///< Keys of the rows, separated by spaces.
  std::string if_empty = {};
  std::vector<FlatRow> rows = {};
  std::vector<std::string> headers = {};  ///< In an upload format, these replace the keys in the header row.
};

inline constexpr unsigned kNeedsLots = 1;
inline constexpr unsigned kNeedsBids = 2;
inline constexpr unsigned kNeedsBidders = 4;
inline constexpr unsigned kNeedsInvoices = 8;
inline constexpr unsigned kNeedsLedger = 16;

struct BookType {
  std::string_view name;
  unsigned needs;
  Book (*make)(const SaleRecords& records);
};
std::span<const BookType> book_types();
/// Throws std::out_of_range for a name that book_types() does not list.
const BookType& book_type(std::string_view name);
/// Up to `limit` rows of the book of bids, after the first `skip`.
Book some_bids(const SaleRecords& records, std::size_t skip, std::size_t limit);

/// Puts the names of each lot's photographs into the column `picture`, as an import reads them.
void name_photos(SaleRecords& records);
/// The first line is the header. Amounts are numbers, because the currency has its own column.
sheet::Table as_table(const Book& book, Currency currency);
/// Replaces amounts such as "12.50 EUR" with numbers, as exports in JSON have them.
void amounts_as_numbers(Book& book, Currency currency);
/// Equal for two spellings of a seller's name that differ only in case. Uses the process's UTF-8 locale.
std::wstring seller_key(const std::string& name);

}  // namespace gavel::office
