#include "node/house/files/task_runner.hpp"

#include <algorithm>
#include <thread>
#include <tuple>

#include "common/base/check.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/machine.hpp"
#include "common/house/sale/picture_type.hpp"
#include "common/wire/family.hpp"
#include "common/wire/visit.hpp"
#include "node/host/archive_task.hpp"
#include "node/house/files/default_store.hpp"
#include "node/house/files/s3_backend.hpp"
#include "node/house/files/store_claim.hpp"

namespace gavel::files {
namespace {

constexpr std::size_t kMaxBackends = 4;
constexpr int kPutAttempts = 5;
constexpr Duration kWaitForReaders = 5s;

Bytes encoded(wire::MessageRef<Response> response) { return wire::encode_as(response); }

/// A store that this node does not find may be on another node's machine.
Bytes refusal_for(const Error& error) {
  return encoded(
      FileRefused{error.code == ErrorCode::not_found ? Problem::unreachable : Problem::failed, error.message});
}

Bytes upload_refusal(const Error& error) {
  return error.code == ErrorCode::corrupt ? encoded(FileRefused{Problem::start_again, error.message})
                                          : refusal_for(error);
}

Bytes done_or_refusal(const Result<void>& result) { return result ? encoded(Done{true}) : refusal_for(result.error()); }

/// A client sends the default region if the operator names none.
Location with_known_region(Location location, const std::string& credentials_file) {
  if (location.region != kDefaultRegion) return location;
  if (const auto known = read_s3_credentials(credentials_file, location.address); known && !known->region.empty())
    location.region = known->region;
  return location;
}

/// Stops early, so that the response stays small and a slow store does not occupy the worker for long.
FilePieces first_pieces(Store& store, const std::vector<Permit>& permits) {
  constexpr std::size_t kEnoughBytes = std::size_t{1} << 20U;
  const TimePoint stop = bus::steady_now() + 100ms;
  FilePieces found;
  std::size_t bytes = 0;
  for (const Permit& permit : permits) {
    bytes += found.pieces.emplace_back(store.read(permit.hash, 0).value_or(FilePiece{})).bytes.size();
    if (bytes >= kEnoughBytes || bus::steady_now() > stop) break;
  }
  return found;
}

/// Scaled photographs have these formats. Documents and archives have others.
bool is_photograph(const Contents& contents) {
  constexpr std::uint64_t kSignatureBytes = 12;
  return !sale::picture_type(contents.read(0, std::min(contents.size, kSignatureBytes)).value_or("")).empty();
}

}  // namespace

Store TaskRunner::store_at(const Location& location) {
  const std::string name = location.region + " " + location.address;
  if (backends_.size() >= kMaxBackends && !backends_.contains(name)) backends_.clear();
  auto& backend = backends_[name];
  if (!backend)
    backend =
        location.is_s3() ? s3_backend(location, paths_.s3_credentials, stop_) : directory_backend(location.address);
  return {*backend, location, &failed_write_};
}

Result<void> TaskRunner::check(const Location& location) {
  std::ignore = claim_store(paths_.data_directory, location);  // Only a removal depends on the result.
  return store_at(location).check();
}

host::FileResult TaskRunner::result_of(const host::FileTask& task) {
  if (!task.archive) return {task.id, run(task)};
  auto opened = task.kind == host::FileTask::Kind::load_archive ? load_archive(task) : store_archive(task);
  if (!opened) return {task.id, refusal_for(opened.error())};
  return {task.id, encoded(Done{true}), std::make_shared<host::OpenedArchive>(*std::move(opened))};
}

Bytes TaskRunner::run(const host::FileTask& task) {
  if (task.kind != host::FileTask::Kind::request) return set_up_default(task);
  const wire::Decoded<Request> request(task.request);
  GAVEL_CHECK(request, "the gateway has decoded this request");
  const auto with_checked_store = [&](const auto& work) -> Bytes {
    Store store = store_at(task.store);
    const auto checked = store.check();
    return checked ? work(store) : refusal_for(checked.error());
  };
  return wire::visit<Bytes>(
      *request,
      [&](const wire::OneOf<PutPiece, RestoreFilePiece> auto& put) { return add_piece(task.store, put.piece); },
      [&](const FinishPut& put) { return finish(task, put.whole); },
      [&](const FinishRestore& put) { return restore(task, put.whole, {put.whole.size}); },
      [&](const FinishRestoreBatch& put) { return restore(task, put.whole, put.sizes); },
      [&](const AskLostFiles& ask) {
        return with_checked_store([&](Store& store) { return find_lost(store, ask.hashes); });
      },
      [&](const ExportArchive& get) {
        const auto piece = read_own_archive(paths_.data_directory, get);
        if (piece) return encoded(*piece);
        return encoded(FileRefused{piece.error().code == ErrorCode::not_found ? Problem::not_found : Problem::failed,
                                   piece.error().message});
      },
      [&](const ReadFile& get) { return read(task.store, get.permit.hash, get.offset); },
      [&](const ReadFiles& get) {
        return with_checked_store([&](Store& store) { return encoded(first_pieces(store, get.permits)); });
      },
      [&](const ExportFile& get) { return read(task.store, get.hash, get.offset); },
      [&](const PrepareStore& prepare) {
        const auto prepared =
            store_at(with_known_region(task.store, paths_.s3_credentials)).prepare(task.cluster, prepare.take_over);
        if (prepared && prepare.take_over) take_over_store(paths_.data_directory, task.store);
        if (prepared) return encoded(Prepared{*prepared});
        const bool is_taken = prepared.error().code == ErrorCode::unspecified;
        return encoded(FileRefused{is_taken ? Problem::invalid : Problem::failed, prepared.error().message});
      },
      [&](const CheckStore&) { return done_or_refusal(store_at(task.store).check()); },
      [&](const ListFiles& list) {
        return with_checked_store([&](Store& store) {
          const auto page = store.list(list.after);
          return page ? encoded(*page) : refusal_for(page.error());
        });
      },
      [&](const RemoveFile& file) {
        return with_checked_store([&](Store& store) { return remove(task, store, file, false); });
      },
      [&](const AskRemovable& file) {
        return with_checked_store([&](Store& store) { return remove(task, store, {file.hash, file.written}, true); });
      },
      [&](const CloseFormerStore&) {
        return with_checked_store([&](Store& store) {
          // The original of a copied data directory must still be able to upload.
          return claim_store(paths_.data_directory, task.store) ? done_or_refusal(store.close()) : encoded(Done{false});
        });
      },
      [](const wire::OneOf<AskPermit, AskPermits, AskFilesUsed, AskFileOwners, AskFileUsers> auto&) {
        GAVEL_CHECK(false, "the gateway responds to these requests itself");
        return Bytes();
      });
}

Bytes TaskRunner::remove(const host::FileTask& task, Store& store, const RemoveFile& file, bool dry_run) {
  if (const auto own = claim_store(paths_.data_directory, task.store); !own) return refusal_for(own.error());
  auto keeps = archived_.contains(store, task.file_lists, file.hash);
  if (keeps && !*keeps) keeps = store.protects(file.hash);
  if (!keeps) return refusal_for(keeps.error());
  if (*keeps || dry_run) return encoded(Done{!*keeps});
  const auto removed = store.remove(file.hash, file.written);
  return removed ? encoded(Done{*removed}) : refusal_for(removed.error());
}

Bytes TaskRunner::add_piece(const Location& location, const Piece& piece) {
  if (!uploads_.has(piece.upload))
    if (const auto checked = check(location); !checked) return refusal_for(checked.error());
  const auto written = uploads_.write(bus::steady_now(), piece);
  if (written || written.error().code != ErrorCode::too_large) return done_or_refusal(written);
  std::this_thread::sleep_for(10ms);  // The client sends the piece again as soon as it has the response.
  return encoded(Working{});
}

bool TaskRunner::depends_on_this_machine(const host::FileTask& task) {
  std::vector<Uid> elsewhere;
  for (const auto& [node, endpoint] : task.peers)
    if (bus::machine_at(endpoint) != bus::machine_at(task.endpoint)) elsewhere.push_back(node);
  if (elsewhere.empty()) return false;
  Store store = store_at(task.store);
  const TimePoint give_up = bus::steady_now() + kWaitForReaders;
  while (std::ranges::none_of(elsewhere, [&store](Uid node) { return store.has_reader(node); })) {
    if (!store.is_new() || stop_ || bus::steady_now() > give_up) return true;
    std::this_thread::sleep_for(50ms);
  }
  return false;
}

Bytes TaskRunner::finish(const host::FileTask& task, const Whole& whole) {
  const auto contents = uploads_.finish(whole);
  if (!contents) return upload_refusal(contents.error());
  Store store = store_at(task.store);
  // Copying a lot uploads its photographs again, which adds no file.
  if (!task.peers.empty() && is_photograph(*contents) && !store.read(whole.hash, 0) && depends_on_this_machine(task))
    return encoded(FileRefused{Problem::invalid,
                               "cannot add photographs: the file store is a directory that only one of the cluster's "
                               "machines has, so they would be lost with its disk. Move the store to a bucket or a "
                               "shared folder: set files.store in house.toml, or run gavel files move LOCATION"});
  return put_all(store, {&*contents, 1});
}

Bytes TaskRunner::restore(const host::FileTask& task, const Whole& whole, const std::vector<std::uint64_t>& sizes) {
  const auto upload = uploads_.finish(whole);
  if (!upload) return upload_refusal(upload.error());
  std::vector<Contents> files;
  std::uint64_t start = 0;
  for (const std::uint64_t size : sizes) {
    const auto read = [&upload, start](std::uint64_t at, std::size_t length) {
      return upload->read(start + at, length);
    };
    auto file = Contents::of(size, read);
    if (!file) return refusal_for(file.error());
    // A node that cannot read the former store cannot tell, and keeping a file is the safe choice.
    if (task.former && store_at(*task.former).is_inherited(file->sha256).value_or(true))
      if (const auto kept = store_at(task.store).keep(file->sha256); !kept) return refusal_for(kept.error());
    files.push_back(*std::move(file));
    start += size;
  }
  Store store = store_at(task.store);
  return put_all(store, files);
}

Bytes TaskRunner::find_lost(Store& store, const std::vector<Hash>& hashes) {
  LostFiles lost;
  for (const Hash& hash : hashes) {
    if (stop_) return encoded(FileRefused{Problem::unreachable, "this node is stopping"});
    const auto intact = store.is_intact(hash);
    if (!intact) return refusal_for(intact.error());
    if (!*intact) lost.hashes.push_back(hash);
  }
  return encoded(lost);
}

Bytes TaskRunner::put_all(Store& store, std::span<const Contents> files) {
  for (int attempt = 1; attempt <= kPutAttempts && !stop_; ++attempt) {
    const auto stored = store.put_all(files);
    if (!stored) return refusal_for(stored.error());
    if (*stored) return encoded(Done{true});
    std::this_thread::sleep_for(attempt * 50ms);
  }
  return encoded(
      FileRefused{Problem::failed, "a clean-up is removing an earlier copy of this file; try again in 10 minutes"});
}

Bytes TaskRunner::read(const Location& location, const Hash& hash, std::uint64_t offset) {
  Store store = store_at(location);
  const auto piece = store.read(hash, offset);
  if (piece) return encoded(*piece);
  if (piece.error().code != ErrorCode::not_found) return refusal_for(piece.error());
  if (const auto checked = store.check(); !checked) return refusal_for(checked.error());
  return encoded(FileRefused{Problem::not_found, "file " + to_hex(hash) + " is missing from the file store"});
}

Bytes TaskRunner::set_up_default(const host::FileTask& task) const {
  const auto location =
      set_up_default_store(paths_.data_directory, task.cluster, task.kind == host::FileTask::Kind::create_default);
  if (!location)
    return encoded(FileRefused{Problem::failed, "cannot set up the file store: " + location.error().message +
                                                    ". Choose another location with gavel files move"});
  const std::optional<Location>& made = *location;
  return made ? encoded(Prepared{*made}) : encoded(Done{false});
}

}  // namespace gavel::files
