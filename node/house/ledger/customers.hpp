// Finds the documents of one customer. A person or an account is the same customer in every sale and in the shop. A
// typed name is a customer only within its sale.
#pragma once

#include <vector>

#include "common/base/result.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "node/house/ledger/document_table.hpp"

namespace gavel::ledger {

/// Whom the document belongs to now, after merges and links.
PartyKey customer_of(const DocumentTable& documents, const DocumentRow& row);
bool have_same_customer(const DocumentTable& documents, const DocumentRow& one, const DocumentRow& other);

/// All documents of a person or an account, oldest first. Empty for a typed name.
std::vector<DocumentRow> documents_of_customer(const DocumentTable& documents, const PartyKey& key);
/// A page has up to 1,000 documents.
Result<CustomerBalance> customer_balance(const DocumentTable& documents, const AskBalance& ask);

}  // namespace gavel::ledger
