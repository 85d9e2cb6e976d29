#include "client/print/cluster_error.hpp"

namespace gavel::cli {

Failed::~Failed() = default;

Failed fail(ErrorKind kind, std::string message, Help help) { return {{kind, std::move(message), std::move(help)}}; }
Failed fail(RefusalCode code, ErrorKind kind, std::string message, Help help) {
  return {with_code(code, ClusterError{kind, std::move(message), std::move(help)})};
}
Failed fail(const ClusterError& error) { return {error}; }

ClusterResult<void>::ClusterResult() = default;
ClusterResult<void>::ClusterResult(Failed&& failed) : succeeded_(false), error_(std::move(failed.error)) {}
ClusterResult<void>::ClusterResult(const ClusterResult& other) = default;
ClusterResult<void>& ClusterResult<void>::operator=(const ClusterResult& other) = default;
ClusterResult<void>::~ClusterResult() = default;

}  // namespace gavel::cli
