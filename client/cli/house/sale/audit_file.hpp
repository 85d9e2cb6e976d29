// An audit file holds all that a third party needs to verify a sale: its lots with their reserves, all bids by paddle,
// and the keys of the proofs. Unlike a backup, it has no names, no commission and no key that signs receipts.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/cli/house/sale/command.hpp"

namespace gavel::cli {

struct LotRecordForAudit {
  sale::Story story;
  sale::Bids bids;
  GAVEL_FIELDS(story, bids);
};

void write_audit_file(const std::string& file, const sale::SaleView& sale, std::vector<LotRecordForAudit> lots);

/// Opens the sale in an audit file. Returns nothing if the file is of another kind. Throws Failure if the file is
/// corrupt or holds another sale.
std::optional<OpenedSale> open_audit_file(const std::string& file, const std::string& id);

}  // namespace gavel::cli
