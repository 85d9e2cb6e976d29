#include "client/house/office/books/book_parts.hpp"

#include <algorithm>

#include "client/house/office/books/printed_books.hpp"

namespace gavel::office {

std::size_t part_count(std::size_t rows, std::size_t rows_in_part) {
  return std::max<std::size_t>(1, (rows + rows_in_part - 1) / rows_in_part);
}

Parts<Book> in_one_part(Book book) {
  std::vector<Book> all;
  all.push_back(std::move(book));
  return parts_of(std::move(all));
}

Parts<Book> bids_in_parts(const SaleRecords& records, std::size_t rows_in_part) {
  std::size_t bids = 0;
  for (const LotBids& lot : records.bids) bids += lot.bids.bids.size();
  return {part_count(bids, rows_in_part), [&records, rows_in_part](std::size_t index) {
            return some_bids(records, index * rows_in_part, rows_in_part);
          }};
}

Parts<Document> printed_bids(const SaleRecords& records, WallTime now) {
  const Parts<Book> bids = bids_in_parts(records, kBidsInDocument);
  return {bids.count, [bids, &records, now](std::size_t index) {
            Document document = std::move(documents_of(bids.make(index), records, now).front());
            if (bids.count > 1)
              document.heading += ", part " + std::to_string(index + 1) + " of " + std::to_string(bids.count);
            return document;
          }};
}

Parts<Document> on_house_paper(const Parts<Document>& lists, const Brand& house, const ledger::Issuer& issuer) {
  return {lists.count, [=](std::size_t index) {
            Document list = lists.make(index);
            put_on_house_paper(list, house, issuer);
            return list;
          }};
}

Bytes csv_part(const Parts<Book>& book, std::size_t index, Currency currency, char separator, char decimal_mark) {
  Bytes lines = sheet::write_csv(as_table(book.make(index), currency), separator, decimal_mark);
  if (index > 0) lines.erase(0, lines.find('\n') + 1);
  return lines;
}

Result<void> write_workbook(const Parts<Book>& book, Currency currency, const std::string& file) {
  return sheet::write_xlsx(
      book.count, [&](std::size_t index) { return as_table(book.make(index), currency); }, file);
}

}  // namespace gavel::office
