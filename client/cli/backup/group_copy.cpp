#include "client/cli/backup/group_copy.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <thread>
#include <utility>

#include "client/cli/backup/disk_room.hpp"
#include "client/cli/backup/unpacked_group.hpp"
#include "common/base/digest.hpp"
#include "common/bus/clock.hpp"
#include "common/store/file.hpp"
#include "common/wire/archive_stream.hpp"
#include "common/wire/replica_log.hpp"
#include "node/survivor/held_group.hpp"

namespace gavel::cli {
namespace {

/// The node has dropped its export, as it does after a long pause.
struct ExportLost {
  std::string message;
};

/// Receives one export from one node, piece by piece.
class Download {
 public:
  Download(const Settings& settings, const NodeAnswer& node, const CopyRequest& request, bool tail)
      : timeout_(settings.timeout),
        request_(request),
        tail_(tail),
        connection_(settings, node.node.endpoints.client, Connection::ForTransfers{}) {}

  /// The first part of the export, once the node has applied the log index.
  wire::ArchivedGroup state(Slot at_least) {
    const TimePoint deadline = bus::steady_now() + timeout_;
    Bytes whole;
    wire::BackupPiece first;
    while (whole.empty() || whole.size() < first.size) {
      auto piece = ask(whole.size());
      if (whole.empty() && piece.slot < at_least) {
        if (bus::steady_now() > deadline)
          fail_with(Exit::no_quorum, "its replica is behind, at log index " + std::to_string(piece.slot.value));
        connection_.turn(bus::steady_now() + 20ms);
        continue;
      }
      if (whole.empty()) first = piece;
      const bool fits = piece.slot == first.slot && piece.size == first.size;
      if (!fits || !piece.bytes || piece.bytes->empty())
        fail_with(Exit::internal, "it sent inconsistent parts of the snapshot");
      whole += *piece.bytes;
    }
    if (whole.size() != first.size || digest_of(whole) != first.digest)
      fail_with(Exit::internal, "the snapshot that it sent does not match its checksum");
    state_size_ = whole.size();
    return {request_.group, first.slot, share(std::move(whole))};
  }

  /// Writes the database that follows the state to `path`, and returns its size and digest.
  order::StateCopy::Extent database(const std::string& path) {
    const auto first = first_piece();
    if (request_.leaves_room)
      if (auto why = lack_of_room(request_.scratch, first.database); !why.empty()) throw LocalFailure{std::move(why)};
    auto file = store::File::open(path, true, nullptr);
    if (!file) throw LocalFailure{file.error().message};
    Digest digest;
    for (std::uint64_t at = 0; at < first.database;) {
      const auto piece = at == 0 ? first : ask(state_size_ + at);
      const auto length = std::min<std::uint64_t>(wire::kDatabasePiece, first.database - at);
      if (piece.database != first.database || !piece.bytes || piece.bytes->size() != length)
        fail_with(Exit::internal, "it sent inconsistent parts of the database");
      digest = digest_of(digest, *piece.bytes);
      if (auto written = file->write(at, *piece.bytes); !written) throw LocalFailure{written.error().message};
      at += length;
      show_progress(in_megabytes(at) + " of " + in_megabytes(first.database));
    }
    if (digest != first.database_digest)
      fail_with(Exit::internal, "the database that it sent does not match its checksum");
    return {first.database, digest};
  }

 private:
  wire::BackupPiece ask(std::uint64_t offset) {
    const wire::BackupQuery query{0, request_.group, offset, is_database(request_.title), tail_};
    const TimePoint previous_request = std::exchange(requested_, bus::steady_now());
    const auto outcome = need(checked(connection_.backup(query)));
    auto piece = wire::decode<wire::BackupPiece>(outcome.body);
    if (!piece) fail_with(Exit::internal, "cannot decode its response: " + piece.error().message);
    if (!piece->message.empty() && offset > 0 && bus::steady_now() - previous_request > 1s)
      throw ExportLost{harmless(piece->message)};
    if (!piece->message.empty()) fail_with(Exit::no_quorum, harmless(piece->message));
    if (piece->offset != offset) fail_with(Exit::internal, "it sent inconsistent parts of the snapshot");
    return *std::move(piece);
  }

  /// Waits while the node copies its database.
  wire::BackupPiece first_piece() {
    for (;;) {
      auto piece = ask(state_size_);
      if (piece.database > 0) return piece;
      connection_.turn(bus::steady_now() + 50ms);
      show_progress("waiting for the node to copy its database");
    }
  }

  void show_progress(const std::string& text) {
    if (bus::steady_now() - shown_ < 3s) return;
    shown_ = bus::steady_now();
    std::cerr << "gavel: " << request_.title << ": " << text << '\n';
  }

  Duration timeout_;
  const CopyRequest& request_;
  bool tail_;
  Connection connection_;
  std::uint64_t state_size_ = 0;
  TimePoint requested_ = bus::steady_now();
  TimePoint shown_ = bus::steady_now();
};

class DownloadedDatabase final : public order::StateCopy {
 public:
  DownloadedDatabase(store::File file, Extent extent) : file_(std::move(file)), extent_(extent) {}

  std::optional<Extent> extent() const override { return extent_; }
  Bytes read(std::uint64_t offset, std::size_t length) const override {
    return file_.read(offset, length).value_or(Bytes());
  }

 private:
  store::File file_;
  Extent extent_;
};

/// Where the group's state machine looks for its database. What an earlier attempt left there is removed.
std::string fresh_database_path(const CopyRequest& request) {
  std::string path = survivor::database_path(request.group, request.scratch);
  std::error_code ignored;
  for (const char* ending : {"", "-wal", "-shm"}) std::filesystem::remove(path + ending, ignored);
  return path;
}

GroupCopy download_committed(const Settings& settings, const NodeAnswer& node, const CopyRequest& request,
                             Slot at_least) {
  Download download(settings, node, request, false);
  GroupCopy copy{download.state(at_least)};
  if (!is_database(request.title)) return copy;
  const std::string path = fresh_database_path(request);
  const auto extent = download.database(path);
  copy.state.database = extent.size;
  if (const auto checked = survivor::check_copy(copy.state, path); !checked) {
    if (checked.error().code == ErrorCode::io) throw LocalFailure{checked.error().message};
    fail_with(Exit::internal, "its database is corrupt: " + checked.error().message);
  }
  auto file = store::File::open_to_read(path);
  if (!file) throw LocalFailure{file.error().message};
  copy.database = std::make_shared<DownloadedDatabase>(*std::move(file), extent);
  return copy;
}

GroupCopy download_whole_log(const Settings& settings, const NodeAnswer& node, const CopyRequest& request,
                             Slot at_least) {
  Download download(settings, node, request, true);
  auto log = wire::decode<wire::ReplicaLog>(*download.state(at_least).state);
  if (!log) fail_with(Exit::internal, "cannot decode its log: " + log.error().message);
  if (is_database(request.title)) download.database(fresh_database_path(request));
  // Replaying verifies the database, both when it opens it and when it copies it.
  auto held =
      survivor::replay(request.group, *std::move(log), {request.scratch, [] { std::this_thread::sleep_for(10ms); }});
  if (!held) fail_with(Exit::internal, "its log cannot be applied: " + harmless(held.error().message));
  return {std::move(held->state), std::move(held->database)};
}

GroupCopy restart_lost_export(const std::function<GroupCopy()>& download) {
  constexpr int kMostAttempts = 5;
  for (int attempt = 1;; ++attempt) {
    try {
      return download();
    } catch (const ExportLost& lost) {
      if (attempt == kMostAttempts) fail_with(Exit::no_quorum, lost.message);
    }
  }
}

}  // namespace

GroupCopy copy_committed(const Settings& settings, const NodeAnswer& node, const CopyRequest& request, Slot at_least) {
  return restart_lost_export([&] { return download_committed(settings, node, request, at_least); });
}

GroupCopy copy_whole_log(const Settings& settings, const NodeAnswer& node, const CopyRequest& request, Slot at_least) {
  return restart_lost_export([&] { return download_whole_log(settings, node, request, at_least); });
}

}  // namespace gavel::cli
