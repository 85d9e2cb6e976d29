// The worker threads' connections to the file store.
#pragma once

#include "client/house/files/file_client.hpp"
#include "client/web/http/exchange.hpp"

namespace gavel::web {

/// The calling thread's client, set to act for this visitor, or else for the public.
inline cli::FileClient& file_client(const cli::Settings& settings, const std::optional<wire::Visitor>& visitor) {
  thread_local cli::FileClient client(settings);
  client.act_for(visitor);
  return client;
}

/// `what` says what failed.
inline Response store_refusal(const std::string& what, const cli::ClusterError& error) {
  const std::string message = what + ": " + error.message;
  if (error.kind == cli::ErrorKind::not_found) return refusal(404, "not_found", message, error.code);
  if (error.kind == cli::ErrorKind::not_allowed) return refusal(403, "forbidden", message, error.code);
  if (error.kind == cli::ErrorKind::rejected) return refusal(409, "refused", message, error.code);
  return refusal(503, "unavailable", message, error.code);
}

}  // namespace gavel::web
