// Receipts as files: JSON that a person can read, of which every word is covered by the signature.
#pragma once

#include <string>

#include "client/remote/house/remote_sale.hpp"

namespace gavel::cli {

/// Saves a bid's receipt in the user's state directory, and returns the file. If that fails, it prints a warning and
/// returns an empty string. There is no warning for a clerk, who may not read the receipt.
std::string keep_receipt(RemoteSale& remote, const sale::AskReceipt& ask, bool is_own);
/// Throws Failure unless it is a receipt that its signer has signed.
sale::Receipt read_receipt(const std::string& file);

}  // namespace gavel::cli
