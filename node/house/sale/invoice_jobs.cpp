#include "node/house/sale/invoice_jobs.hpp"

#include "node/house/sale/archive.hpp"
#include "node/house/sale/block_jobs.hpp"
#include "node/house/sale/consignor_jobs.hpp"
#include "node/house/sale/import_jobs.hpp"
#include "node/house/sale/ledger_jobs.hpp"
#include "node/house/sale/move_jobs.hpp"
#include "node/house/sale/party_jobs.hpp"

namespace gavel::sale {

outbox::Sources job_sources(const SaleService& sale) {
  outbox::Sources sources;
  sources.push_back(ledger_jobs(sale));
  sources.push_back(move_jobs(sale));
  sources.push_back(party_jobs(sale));
  sources.push_back(consignor_jobs(sale));
  sources.push_back(import_jobs(sale));
  sources.push_back(archive_jobs(sale));
  sources.push_back(block_jobs(sale));
  return sources;
}

}  // namespace gavel::sale
