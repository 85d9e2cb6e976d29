#include "client/cli/backup/house/store_reader.hpp"

#include <array>
#include <deque>
#include <future>
#include <iostream>
#include <utility>

#include "client/house/files/in_flight.hpp"
#include "client/house/serve/backup_notes.hpp"
#include "client/print/advice.hpp"
#include "common/bus/clock.hpp"
#include "common/threads/worker_pool.hpp"

namespace gavel::cli {
namespace {

/// Larger files are read one at a time, which bounds the memory.
constexpr std::uint64_t kMaxReadAheadBytes = 4U << 20U;

ClusterResult<Bytes> read_whole_file(FileClient& client, const files::Hash& hash) {
  Bytes contents;
  const auto got = client.get_any(hash, [&](BytesView piece, std::uint64_t /*size*/) {
    contents += piece;
    return true;
  });
  if (!got) return fail(got.error());
  return contents;
}

}  // namespace

class StoreReader::ReadAhead {
 public:
  explicit ReadAhead(Settings settings) : settings_(std::move(settings)) {}

  void expect(std::deque<files::Hash> hashes) {
    stop();
    started_.clear();
    waiting_ = std::move(hashes);
    start_more();
  }

  /// Returns nothing if the caller must read this file itself.
  std::optional<ClusterResult<Bytes>> take(const files::Hash& hash) {
    auto read = started_.extract(hash);
    if (!read) return {};
    auto contents = read.mapped().get();
    if (contents || is_bad_file(contents.error())) start_more();
    if (contents || contents.error().kind != ErrorKind::unavailable) return contents;
    // On a slow link, the reads delay each other until they time out. The remaining files get the link to themselves.
    stop();
    return {};
  }

 private:
  /// Also closes the connections, because responses to abandoned requests would continue to arrive.
  void stop() {
    waiting_.clear();
    for (const auto& [hash, read] : started_) read.wait();
    clients_ = {};
  }

  void start_more() {
    for (; !waiting_.empty() && started_.size() < kFilesInFlight; waiting_.pop_front()) {
      std::packaged_task task([this, hash = waiting_.front()](const std::stop_token& /*stop*/) {
        auto& client = clients_.at(WorkerPool::thread_index());
        if (!client) client = std::make_unique<FileClient>(settings_);
        return read_whole_file(*client, hash);
      });
      started_[waiting_.front()] = task.get_future();
      pool_.give(std::move(task));
    }
  }

  const Settings settings_;
  std::deque<files::Hash> waiting_;
  std::map<files::Hash, std::future<ClusterResult<Bytes>>> started_;
  std::array<std::unique_ptr<FileClient>, kFilesInFlight> clients_;
  WorkerPool pool_{kFilesInFlight};
};

StoreReader::StoreReader(const Settings& settings, std::vector<std::string> previous)
    : client_(std::make_shared<FileClient>(settings)),
      ahead_(std::make_shared<ReadAhead>(settings)),
      previous_(std::move(previous)) {
  from_store_ = [client = client_, ahead = ahead_](const files::Hash& hash) {
    auto contents = ahead->take(hash);
    return contents ? *std::move(contents) : read_whole_file(*client, hash);
  };
}

StoreReader::StoreReader(ReadStoredFile from_store, std::vector<std::string> previous)
    : from_store_(std::move(from_store)), previous_(std::move(previous)) {}

std::set<files::Hash> StoreReader::list() {
  outage_.reset();
  unchanged_sizes_.clear();
  small_files_.clear();
  std::set<files::Hash> hashes;
  // Files move from the former store to the current one, so this order misses none.
  for (const auto store : {FileClient::Store::former, FileClient::Store::current}) {
    const auto entries = client_->list(store);
    if (!entries) {
      if (entries.error().kind == ErrorKind::interrupted) need(entries);
      outage_ = entries.error();
      return hashes;
    }
    // The store has its own clock, so only the age of a file is comparable.
    const WallTime listed = bus::wall_now();
    for (const files::Entry& entry : *entries) {
      hashes.insert(entry.hash);
      if (entry.size <= kMaxReadAheadBytes) small_files_.insert(entry.hash);
      unchanged_sizes_.erase(entry.hash);
      if (previous_.is_unchanged(entry.hash, entry.size, listed + -entry.age))
        unchanged_sizes_[entry.hash] = entry.size;
    }
  }
  return hashes;
}

std::optional<std::uint64_t> StoreReader::size_if_unchanged(const files::Hash& hash) const {
  const auto found = unchanged_sizes_.find(hash);
  return found == unchanged_sizes_.end() ? std::nullopt : std::optional(found->second);
}

void StoreReader::read_ahead(const std::set<files::Hash>& hashes) {
  if (!ahead_ || outage_) return;
  std::deque<files::Hash> wanted;
  for (const files::Hash& hash : hashes)
    if (small_files_.contains(hash) && !unchanged_sizes_.contains(hash)) wanted.push_back(hash);
  ahead_->expect(std::move(wanted));
}

ClusterResult<Bytes> StoreReader::fetch(const files::Hash& hash, bool repairs) {
  if (unchanged_sizes_.contains(hash)) {
    if (auto copy = previous_.intact_copy(hash)) return *std::move(copy);
    unchanged_sizes_.erase(hash);
  }
  auto contents = outage_ ? ClusterResult<Bytes>(fail(*outage_)) : from_store_(hash);
  if (contents) return contents;
  if (contents.error().kind == ErrorKind::interrupted) need(contents);
  if (!is_bad_file(contents.error())) outage_ = contents.error();
  auto copy = previous_.intact_copy(hash);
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
  previous_.check_again(hash_of_file(contents));
  std::cerr << serve::kMissingNote << problem << "; using a previous backup's copy." << cause
            << " To repair the store, run: gavel cluster restore BACKUP --files\n";
}

}  // namespace gavel::cli
