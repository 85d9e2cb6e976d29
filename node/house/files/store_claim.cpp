#include "node/house/files/store_claim.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <mutex>
#include <tuple>
#include <vector>

#include "node/house/files/default_store.hpp"

namespace gavel::files {
namespace {

constexpr const char* kClaimFile = "/file-store";

/// Two lines of that file.
struct StoreClaim {
  std::string directory;
  std::string address;
};

std::vector<StoreClaim> read_store_claims(const std::string& path) {
  std::vector<StoreClaim> claims;
  std::ifstream in(path);
  for (StoreClaim claim; std::getline(std::getline(in, claim.directory), claim.address);) claims.push_back(claim);
  return claims;
}

/// If this fails, the next check of the store tries again. A clean-up must still work on a full disk.
void write_store_claims(const std::string& path, const std::vector<StoreClaim>& claims) {
  const std::string next = path + ".new";
  std::ofstream out(next);
  for (const StoreClaim& claim : claims) out << claim.directory << '\n' << claim.address << '\n';
  out.close();
  ::chmod(next.c_str(), S_IRUSR | S_IWUSR);
  if (out) std::ignore = std::rename(next.c_str(), path.c_str());
}

Result<void> record_store_claim(const std::string& data_directory, const std::string& address, bool take_over) {
  if (data_directory.empty()) return {};
  struct statx status {};
  if (::statx(AT_FDCWD, data_directory.c_str(), 0, STATX_INO | STATX_BTIME, &status) != 0)
    return fail(ErrorCode::io, "cannot read the data directory " + data_directory);
  // The creation time distinguishes equal inode numbers on different file systems.
  const std::string own = std::to_string(status.stx_ino) + " " + std::to_string(status.stx_btime.tv_sec);

  static std::mutex mutex;
  const std::lock_guard lock(mutex);
  auto claims = read_store_claims(data_directory + kClaimFile);
  const auto known = std::ranges::find(claims, address, &StoreClaim::address);
  if (known != claims.end() && known->directory == own) return {};
  const bool is_copy = std::ranges::any_of(claims, [&own](const StoreClaim& one) { return one.directory != own; });
  // The original may have moved its files anywhere since the copy was made, except next to the copy.
  const bool is_private = known == claims.end() && address.starts_with(default_store_path(data_directory) + "/");
  if (is_copy && !is_private && !take_over)
    return fail(ErrorCode::not_found,
                "cannot remove files: " + data_directory +
                    " is a copy of a data directory, and the original may still need them. If the "
                    "original is gone or has another store, run: gavel files use --take-over " +
                    address);
  if (!claims.empty() && claims.back().address == address) claims.clear();
  std::erase_if(claims, [&address](const StoreClaim& one) { return one.address == address; });
  claims.push_back({own, address});
  write_store_claims(data_directory + kClaimFile, claims);
  return {};
}

}  // namespace

Result<void> claim_store(const std::string& data_directory, const Location& store) {
  return record_store_claim(data_directory, store.address, false);
}

void take_over_store(const std::string& data_directory, const Location& store) {
  std::ignore = record_store_claim(data_directory, store.address, true);
}

}  // namespace gavel::files
