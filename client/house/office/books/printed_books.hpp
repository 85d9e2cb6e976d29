// Lays out a sale's books as printable documents.
#pragma once

#include <vector>

#include "client/house/office/books/books.hpp"
#include "client/house/office/document.hpp"

namespace gavel::office {

/// Lays out a book with its own columns, as a list for staff.
Document printed_list(const Book& book, Currency currency, std::string heading, WallTime now);
/// The same document for a book in parts, with only one part in memory at a time.
Document printed_list(const Parts<Book>& book, Currency currency, std::string heading, WallTime now);

/// Returns one document for each invoice or seller, and one in all for any other book. Settlements are previews that
/// are dated `now`.
std::vector<Document> documents_of(const Book& book, const SaleRecords& records, WallTime now);

/// Gives a list the house's name, logo and paper size. A sale's letterhead takes precedence over the house's name.
void put_on_house_paper(Document& list, Brand house, const ledger::Issuer& issuer);

}  // namespace gavel::office
