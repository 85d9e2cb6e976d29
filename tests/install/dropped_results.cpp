// Must not compile with Gavel's own flags. Each call drops a result.
#include "client/print/cluster_error.hpp"
#include "common/base/result.hpp"

gavel::Result<void> result();
gavel::cli::ClusterResult<void> empty_cluster_result();
gavel::cli::ClusterResult<int> cluster_result();

void drop_results() {
  result();
  empty_cluster_result();
  cluster_result();
}
