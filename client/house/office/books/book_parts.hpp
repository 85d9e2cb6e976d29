// Exports a book in parts. A row takes a few kilobytes, which is too much for all the bids of a sale at once.
#pragma once

#include "client/house/office/books/books.hpp"
#include "client/house/office/document.hpp"
#include "client/house/office/parts.hpp"

namespace gavel::office {

/// Every part of a book except the last has exactly this many rows.
inline constexpr std::size_t kRowsInPart = 250;
/// The same for the documents of a printed list of bids.
inline constexpr std::size_t kBidsInDocument = 2'000;
/// A book without rows has one part too.
std::size_t part_count(std::size_t rows, std::size_t rows_in_part = kRowsInPart);

Parts<Book> in_one_part(Book book);
/// There is at least one part. `records` must outlive the result.
Parts<Book> bids_in_parts(const SaleRecords& records, std::size_t rows_in_part = kRowsInPart);
/// Each part becomes a document with its own heading and page numbers. `records` must outlive the result.
Parts<Document> printed_bids(const SaleRecords& records, WallTime now);
/// Applies put_on_house_paper() to each part.
Parts<Document> on_house_paper(const Parts<Document>& lists, const Brand& house, const ledger::Issuer& issuer);

/// Only the first part has the header.
Bytes csv_part(const Parts<Book>& book, std::size_t index, Currency currency, char separator, char decimal_mark);
Result<void> write_workbook(const Parts<Book>& book, Currency currency, const std::string& file);

}  // namespace gavel::office
