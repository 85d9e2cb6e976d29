// A sale in a backup or an archive, which commands read with --file.
#pragma once

#include <string>

#include "client/remote/house/remote_sale.hpp"

namespace gavel::cli {

/// The sale's invoices come from the ledger in the same file, unless the sale has them itself. Throws Failure.
RemoteSale sale_in_file(const std::string& file, const std::string& id);

}  // namespace gavel::cli
