#include "client/cli/backup/store_reader.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <iterator>
#include <random>
#include <utility>

#include "client/print/advice.hpp"
#include "client/serve/backup_notes.hpp"
#include "common/bus/clock.hpp"
#include "node/survivor/linked_files.hpp"

namespace gavel::cli {
namespace {

constexpr std::size_t kFilesPerSampledFile = 50;

/// Hourly backups together download about as much as one daily backup.
std::size_t bucket_sample_size(std::size_t files, const std::vector<std::string>& previous) {
  constexpr std::chrono::minutes kDay = 24h;
  auto age = kDay;
  for (const std::string& backup : previous) {
    std::error_code error;
    const auto written = std::filesystem::last_write_time(backup, error);
    if (error) continue;
    const auto since = std::filesystem::file_time_type::clock::now() - written;
    age = std::min(age, std::chrono::ceil<std::chrono::minutes>(std::chrono::abs(since)));
  }
  return 1 + static_cast<std::size_t>(age * files / kDay) / kFilesPerSampledFile;
}

}  // namespace

StoreReader::StoreReader(const Settings& settings, std::vector<std::string> previous)
    : client_(std::make_shared<FileClient>(settings)), previous_(std::move(previous)) {
  from_store_ = [client = client_](const files::Hash& hash) -> ClusterResult<Bytes> {
    Bytes contents;
    const auto got = client->get_any(hash, [&](BytesView piece, std::uint64_t /*size*/) {
      contents += piece;
      return true;
    });
    if (!got) return fail(got.error());
    return contents;
  };
}

StoreReader::StoreReader(ReadStoredFile from_store, std::vector<std::string> previous)
    : from_store_(std::move(from_store)), previous_(std::move(previous)) {}

std::set<files::Hash> StoreReader::list(bool is_bucket) {
  outage_.reset();
  sizes_in_bucket_.clear();
  std::set<files::Hash> hashes;
  // Files move from the former store to the current one, so this order misses none.
  for (const auto store : {FileClient::Store::former, FileClient::Store::current}) {
    const auto entries = client_->list(store);
    if (!entries) {
      if (entries.error().kind == ErrorKind::interrupted) need(entries);
      outage_ = entries.error();
      return hashes;
    }
    for (const files::Entry& entry : *entries) {
      hashes.insert(entry.hash);
      if (is_bucket) sizes_in_bucket_[entry.hash] = entry.size;
    }
  }
  if (sample_.empty())
    std::sample(hashes.begin(), hashes.end(), std::inserter(sample_, sample_.end()),
                bucket_sample_size(hashes.size(), previous_), std::mt19937_64(bus::random_seed()));
  return hashes;
}

std::set<files::Hash> StoreReader::files_of_previous() const {
  std::set<files::Hash> hashes;
  for (const std::string& backup : previous_) hashes.merge(survivor::list_linked_files(backup));
  return hashes;
}

std::optional<Bytes> StoreReader::previous_copy(const files::Hash& hash) const {
  for (const std::string& backup : previous_)
    if (auto copy = survivor::read_linked_file(backup, hash); copy && hash_of_file(*copy) == hash)
      return *std::move(copy);
  return {};
}

ClusterResult<Bytes> StoreReader::fetch(const files::Hash& hash, bool repairs) {
  if (const auto listed = sizes_in_bucket_.find(hash); listed != sizes_in_bucket_.end() && !sample_.contains(hash))
    if (auto copy = previous_copy(hash); copy && copy->size() == listed->second) return *std::move(copy);

  auto contents = outage_ ? ClusterResult<Bytes>(fail(*outage_)) : from_store_(hash);
  if (contents) return contents;
  if (contents.error().kind == ErrorKind::interrupted) need(contents);
  if (!is_bad_file(contents.error())) outage_ = contents.error();
  auto copy = previous_copy(hash);
  if (!copy) return contents;
  if (repairs && !outage_) repair(contents.error(), *copy);
  return *std::move(copy);
}

void StoreReader::repair(const ClusterError& damage, BytesView contents) {
  const std::string problem = damage.message.substr(0, damage.message.find(';'));
  std::string cause;
  if (client_ && !repair_has_failed_) {
    // A node writes only to a store that has the cluster's marker, so this never fills a bare mount point.
    const auto stored = client_->restore(contents);
    if (stored) {
      std::cerr << serve::kRepairedNote << problem << ", so it was restored from a previous backup's copy\n";
      return;
    }
    if (stored.error().kind == ErrorKind::interrupted) need(stored);
    repair_has_failed_ = true;
    cause = " The repair failed: " + stored.error().message + '.';
  }
  std::cerr << serve::kMissingNote << problem << "; using a previous backup's copy." << cause
            << " To repair the store, run: gavel cluster restore BACKUP --files\n";
}

}  // namespace gavel::cli
