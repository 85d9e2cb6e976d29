// Receipts as files: JSON that a person can read, of which every word is covered by the signature.
#pragma once

#include <string>

#include "client/remote/remote_sale.hpp"

namespace gavel::cli {

/// Asks for it, and keeps it with what else is remembered of the user. Returns the file; empty, and a word on stderr,
/// if that fails: the bid counts all the same.
std::string keep_receipt(RemoteSale& remote, const sale::AskReceipt& ask);
/// Throws Failure unless it is a receipt that its signer has signed.
sale::Receipt read_receipt(const std::string& file);

}  // namespace gavel::cli
