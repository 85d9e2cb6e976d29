// Checks a spreadsheet of results against a sale, and records them. Importing the same file again changes nothing.
#pragma once

#include <string>
#include <vector>

#include "client/house/office/import/result_sheet.hpp"
#include "client/house/staff/progress.hpp"
#include "client/remote/house/remote_sale.hpp"

namespace gavel::staff {

struct PlannedResult {
  std::uint64_t row = 0;
  std::string lot = {};
  std::string title = {};
  sale::Amount price = 0;
  sale::Paddle paddle = 0;
  std::string buyer = {};  ///< The name of the paddle's holder.
  bool unchanged = false;
  Phrase problem = {};
  std::string lot_id = {};  ///< As in sale::EnteredResult.

  bool is_new() const { return problem.empty() && !unchanged; }
};
using PlannedResults = std::vector<PlannedResult>;

/// `options` has no results.
cli::ClusterResult<PlannedResults> plan_results(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                const office::ResultSheet& file, const sale::EnterResults& options);
/// The sale's doubts about the rows that an import would record.
cli::ClusterResult<wire::Doubts> result_doubts(cli::RemoteSale& sale, const PlannedResults& plan,
                                               const sale::EnterResults& options);
/// Records nothing if a doubt has no answer, or if a row has a problem and `skip_bad` is not set.
cli::ClusterResult<void> import_results(cli::Cluster& cluster, cli::RemoteSale& sale, const PlannedResults& plan,
                                        const sale::EnterResults& options, bool skip_bad,
                                        const Progress& progress = {});

}  // namespace gavel::staff
