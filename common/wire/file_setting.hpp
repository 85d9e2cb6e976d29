// The cluster setting that says where the file store is. The metadata group keeps it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "common/base/bytes.hpp"
#include "common/wire/fields.hpp"

namespace gavel::files {

inline constexpr std::size_t kMaxAddressBytes = 1024;
inline constexpr std::size_t kSecretBytes = 32;
inline constexpr std::string_view kDefaultRegion = "us-east-1";
/// Counters in a node's status report, each 0 or 1. They appear once the node has checked the cluster's store.
inline constexpr std::string_view kReadableCounter = "file_store_readable";
inline constexpr std::string_view kDirectoryCounter = "file_store_is_directory";

struct Location {
  /// An absolute directory, or the URL of an S3 bucket with an optional prefix. It never contains credentials.
  std::string address = {};
  std::string region = {};  ///< S3 only.
  /// Written into the store when it is set up. A node uses a store only if it finds this there, so a directory of the
  /// same name on another machine is never mistaken for it.
  std::string id = {};

  bool is_s3() const { return !address.starts_with('/'); }
  bool operator==(const Location&) const = default;
  GAVEL_FIELDS(address, region, id);
};
/// Why the address or the region is invalid. Empty if both are valid.
std::string problem_with(const Location& location);

struct Setting {
  std::uint64_t revision = 0;            ///< Counts the changes.
  std::optional<Location> current = {};  ///< Nothing until the cluster stores its first file.
  std::optional<Location> former = {};   ///< Set while the files move away from there.
  Bytes secret = {};                     ///< Seals receipts and permits. Empty in responses.
  bool operator==(const Setting&) const = default;
  GAVEL_FIELDS(revision, current, former, secret);
};

}  // namespace gavel::files

namespace gavel::directory {

/// Refused (conflict) unless the setting still has that revision. An empty secret keeps the present one.
struct SetFileStore {
  static constexpr std::uint64_t kKind = 1530;
  static constexpr Level kSince = 3;
  std::uint64_t revision = 0;
  files::Location current;
  std::optional<files::Location> former = {};
  Bytes secret = {};
  GAVEL_FIELDS(revision, current, former, secret);
};
struct AskFileStore {
  static constexpr std::uint64_t kKind = 1531;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// The response to SetFileStore and AskFileStore.
struct FileStoreNow {
  static constexpr std::uint64_t kKind = 1532;
  static constexpr Level kSince = 3;
  files::Setting setting;
  GAVEL_FIELDS(setting);
};

}  // namespace gavel::directory
