// Fetches what the accountant's reports need.
#pragma once

#include "client/house/staff/exports.hpp"

namespace gavel::staff {

struct ReportRequest {
  std::string name = {};  ///< "takings", "tax", "open-items" or "consignors".
  /// The last two reports show balances, so they accept no first day. Takings without a period are those of today.
  office::Period period = {};
  bool printed = false;
  bool with_totals = false;   ///< A printed report always has them.
  bool by_treatment = false;  ///< The tax report has separate rows for each treatment.
  std::string cashier = {};   ///< The takings are only those of this account.
};
cli::ClusterResult<Export> export_report(cli::Cluster& cluster, cli::FileClient& files, ReportRequest request);

}  // namespace gavel::staff
