// Lays out a sale's books as printable documents.
#pragma once

#include <vector>

#include "client/office/books/books.hpp"
#include "client/office/document.hpp"

namespace gavel::office {

/// Returns one document for each invoice or seller, and one in all for any other book. Settlements are dated `now`.
std::vector<Document> documents_of(const Book& book, const SaleRecords& records, WallTime now);

}  // namespace gavel::office
