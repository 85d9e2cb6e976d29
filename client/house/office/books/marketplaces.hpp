// A catalogue in the upload formats of other auction platforms. An import reads both formats back.
#pragma once

#include "client/house/office/books/books.hpp"

namespace gavel::office {

/// Both expect name_photos() to have been applied to the records.
Book liveauctioneers_book(const SaleRecords& records);
Book saleroom_book(const SaleRecords& records);

}  // namespace gavel::office
