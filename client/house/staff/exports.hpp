// Makes a sale's books and the journal. The caller only converts them to a file format.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "client/house/staff/document_source.hpp"
#include "client/house/staff/progress.hpp"

namespace gavel::staff {

struct ExportRequest {
  std::string name = {};   ///< One of export_names().
  bool printed = false;    ///< Also lays out the documents, for PDF or HTML.
  std::string party = {};  ///< Selects one buyer or seller.
  std::string lots = {};   ///< For consignors' receipts, selects these lots. Commas separate the numbers.
  /// Prints an empty list if there is no document, for example when no invoice is overdue.
  bool prints_empty_list = false;
  /// If set, a user who is not staff gets the invoices of this buyer.
  std::function<std::string()> own_name = {};
  StepProgress progress = {};
};

struct Export {
  std::string title = {};
  Currency currency = {};
  office::Parts<office::Book> book = {};
  office::Parts<office::Document> printed = {};
  std::shared_ptr<office::SaleRecords> records = {};  ///< The parts are made from these on demand.
};

std::vector<std::string> export_names();
/// Checks the name and the filters, which needs no cluster. export_sale() checks them too.
cli::ClusterResult<void> check_export(const ExportRequest& request);

cli::ClusterResult<Export> export_sale(DocumentSource& source, cli::RemoteSale& sale, const ExportRequest& request);
/// The journal of all sales and the shop.
cli::ClusterResult<Export> export_journal(cli::Cluster& cluster, cli::FileClient& files, const office::Period& period,
                                          bool printed);

}  // namespace gavel::staff
