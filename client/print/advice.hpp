// Converts a ClusterError to a Failure, with a message, advice and an exit code.
#pragma once

#include <string>
#include <type_traits>
#include <utility>

#include "client/print/cluster_error.hpp"
#include "client/print/failure.hpp"

namespace gavel::cli {

Exit exit_for(ErrorKind kind);
/// The error's message, followed by what to do next.
std::string with_advice(const ClusterError& error);
[[noreturn]] void fail_with(const ClusterError& error);

/// Returns the value, or throws the error as a Failure.
template <class T>
T need(ClusterResult<T> result) {
  if (!result) fail_with(result.error());
  if constexpr (!std::is_void_v<T>) return *std::move(result);
}

}  // namespace gavel::cli
