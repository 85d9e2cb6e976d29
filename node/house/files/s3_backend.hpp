// A store in a bucket of an S3-compatible service, reached through libcurl.
#pragma once

#include <atomic>
#include <memory>
#include <string>

#include "node/house/files/backend.hpp"

namespace gavel::files {

struct S3Credentials {
  std::string access_key;
  std::string secret_key;
  std::string session_token;
  std::string region;  ///< Only from the store's own section.
};

/// Reads NAME=VALUE lines with AWS's names, in either case. Without a file, reads the variables of the same names.
/// The lines after `[ADDRESS]` apply only to the store at that address, and replace all others for it.
Result<S3Credentials> read_s3_credentials(const std::string& file, const std::string& address = {});

/// The credentials are read for each request, so that they can change without a restart. Requests fail soon after
/// `stop` becomes true.
std::unique_ptr<Backend> s3_backend(const Location& location, std::string credentials_file,
                                    const std::atomic<bool>& stop);

}  // namespace gavel::files
