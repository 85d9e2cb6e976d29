#include "client/house/files/file_client.hpp"

#include <sodium.h>

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "client/house/files/file_link.hpp"
#include "client/print/output.hpp"
#include "client/remote/slices.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

constexpr std::size_t kPiecesInFlight = 4;
constexpr int kAttemptsPerFile = 3;

class RunningHash {
 public:
  RunningHash() { crypto_hash_sha256_init(&state_); }
  void add(BytesView bytes) {
    crypto_hash_sha256_update(&state_, reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size());
  }
  files::Hash finish() {
    files::Hash hash(files::kHashBytes, '\0');
    crypto_hash_sha256_final(&state_, reinterpret_cast<unsigned char*>(hash.data()));
    return hash;
  }

 private:
  crypto_hash_sha256_state state_{};
};

}  // namespace

files::Hash hash_of_file(BytesView contents) {
  RunningHash hash;
  hash.add(contents);
  return hash.finish();
}

class FileClient::Impl {
 public:
  explicit Impl(const Settings& settings) : link(settings) {}

  FileLink link;

  /// `finish` is the last request, without its `whole`.
  template <class PutPiece, class Finish>
  FileReply upload(BytesView contents, const Finish& finish = {}) {
    if (contents.empty() || contents.size() > files::kMaxFileBytes)
      return {{},
              ClusterError{ErrorKind::misused, std::string("cannot store the file: it is ") +
                                                   (contents.empty() ? "empty" : "larger than 64 MiB")}};
    return link.at_any_node([&] {
      FileReply reply = upload_once<PutPiece>(contents, finish);
      for (int attempt = 1; attempt < kAttemptsPerFile && reply.is(files::Problem::start_again); ++attempt)
        reply = upload_once<PutPiece>(contents, finish);
      return reply;
    });
  }

  FileReply ask_owner(const files::Owner& owner, FileLink::Request request) {
    const auto ask = [&] { return link.ask(request); };
    return link.at_any_node([&] {
      FileReply first = ask();
      // The node may not have applied the command that added the file yet.
      Slot slot;
      return first.is(files::Problem::not_found) && !link.catch_up(owner.group, slot).error ? ask() : first;
    });
  }

  ClusterResult<files::Permit> permit(const files::Owner& owner, const files::Hash& hash) {
    return ask_owner(owner, files::AskPermit{owner, hash}).as<files::Permit>();
  }

  /// A query to a group that is gone takes most of a second to fail. This takes one round trip.
  bool exists(GroupId group) {
    return !link.ask_any_node(files::AskFilesUsed{group, {}, Bytes(files::kHashBytes, '\xff')})
                .is(files::Problem::not_found);
  }

  using ReadPiece = std::function<FileReply(std::uint64_t offset, bool former)>;

  ClusterResult<void> download(const files::Hash& hash, const ReadPiece& read, const Sink& sink) {
    RunningHash received;
    bool former = false;
    for (std::uint64_t offset = 0;;) {
      FileReply reply = read(offset, former);
      // During a move, the file is in one store or the other. The move may also end between two requests.
      for (int tries = 0; tries < 2 && reply.is(files::Problem::not_found); ++tries) {
        former = !former;
        reply = read(offset, former);
      }
      const auto piece = reply.as<files::FilePiece>();
      if (!piece && reply.is(files::Problem::not_found))
        return fail("file_lost"_code, ErrorKind::not_found, piece.error().message);
      if (!piece) return fail(piece.error());
      if (piece->bytes.empty() || piece->size > files::kMaxFileBytes) break;
      if (!sink(piece->bytes, piece->size)) return fail(ErrorKind::interrupted, "the download was cancelled");
      received.add(piece->bytes);
      offset += piece->bytes.size();
      if (offset >= piece->size) break;
    }
    if (received.finish() == hash) return {};
    return fail(
        "file_lost"_code, ErrorKind::internal,
        "file " + files::to_hex(hash) + " is corrupt in the file store; upload it again, or restore it from a backup");
  }

 private:
  template <class PutPiece, class Finish>
  FileReply upload_once(BytesView contents, Finish finish) {
    const Bytes id = bus::random_bytes(files::kUploadIdBytes);
    RunningHash hash;
    for (std::uint64_t offset = 0; offset < contents.size();) {
      // The first piece travels alone, because it shows whether this node can use the store.
      const std::size_t count = offset == 0 ? 1 : kPiecesInFlight;
      std::vector<Bytes> requests;
      while (requests.size() < count && offset < contents.size()) {
        const PutPiece put{{id, offset, Bytes(contents.substr(offset, files::kUploadPieceBytes))}};
        hash.add(put.piece.bytes);
        offset += put.piece.bytes.size();
        requests.push_back(wire::encode_as<files::Request>(put));
      }
      if (FileReply reply = link.ask_all(std::move(requests)); reply.error) return reply;
    }
    finish.whole = {id, contents.size(), hash.finish()};
    return link.ask(finish);
  }
};

FileClient::FileClient(const Settings& settings) : impl_(std::make_unique<Impl>(settings)) {}
FileClient::~FileClient() = default;

void FileClient::act_for(std::optional<wire::Visitor> visitor) { impl_->link.act_for(std::move(visitor)); }

namespace {

ClusterResult<files::Receipt> receipt_in(const FileReply& reply) {
  // Only a cluster that is not fully upgraded finds no store for an upload.
  if (reply.error && reply.problem == files::Problem::not_found)
    return fail("file_not_found"_code, ErrorKind::rejected, reply.error->message);
  const auto stored = reply.as<files::Stored>();
  if (!stored) return fail(stored.error());
  return stored->receipt;
}

ClusterResult<void> success_of(const FileReply& reply) {
  if (reply.error) return fail(*reply.error);
  return {};
}

}  // namespace

ClusterResult<files::Receipt> FileClient::put(BytesView contents) {
  return receipt_in(impl_->upload<files::PutPiece, files::FinishPut>(contents));
}

ClusterResult<files::Receipt> FileClient::put_as_operator(BytesView contents) {
  return receipt_in(impl_->upload<files::RestoreFilePiece, files::FinishRestore>(contents));
}

ClusterResult<void> FileClient::restore(BytesView contents) {
  return success_of(impl_->upload<files::RestoreFilePiece, files::FinishRestore>(contents));
}

ClusterResult<void> FileClient::restore_batch(BytesView contents, std::vector<std::uint64_t> sizes) {
  const files::FinishRestoreBatch finish{{}, std::move(sizes)};
  const auto done = impl_->upload<files::RestoreFilePiece>(contents, finish).as<files::Done>();
  if (!done) return fail(done.error());
  return {};
}

ClusterResult<std::vector<files::Hash>> FileClient::lost_among(std::span<const files::Hash> hashes) {
  std::vector<files::Hash> lost;
  for (const auto& some : slices_of(hashes, files::kMaxBatchFiles)) {
    const FileReply reply = impl_->link.ask_any_node(files::AskLostFiles{some});
    // A cluster that was restored without its files has no store.
    const auto found = reply.is(files::Problem::not_found) ? files::LostFiles{some} : reply.as<files::LostFiles>();
    if (!found) return fail(found.error());
    lost.insert(lost.end(), found->hashes.begin(), found->hashes.end());
  }
  return lost;
}

ClusterResult<void> FileClient::get(const files::Owner& owner, const files::Hash& hash, const Sink& sink) {
  auto permit = impl_->permit(owner, hash);
  if (!permit) return fail(permit.error());
  const auto read = [&](std::uint64_t offset, bool former) -> FileReply {
    FileReply reply = impl_->link.ask_any_node(files::ReadFile{*permit, offset, former});
    if (!reply.is(files::Problem::start_again)) return reply;
    permit = impl_->permit(owner, hash);
    if (!permit) return {{}, permit.error()};
    return impl_->link.ask_any_node(files::ReadFile{*permit, offset, former});
  };
  return impl_->download(hash, read, sink);
}

ClusterResult<Bytes> FileClient::get(const files::Owner& owner, const files::Hash& hash) {
  Bytes contents;
  const auto got = get(owner, hash, [&](BytesView piece, std::uint64_t /*size*/) {
    contents += piece;
    return true;
  });
  if (!got) return fail(got.error());
  return contents;
}

ClusterResult<void> FileClient::get_all(const files::Owner& owner, const std::vector<files::Hash>& hashes,
                                        const FileVisitor& visit) {
  files::ReadFiles read;
  for (auto rest = std::span(hashes); !rest.empty();) {
    if (read.permits.empty()) {
      const auto batch = rest.first(std::min(rest.size(), files::kMaxFilesInRead));
      auto given = impl_->ask_owner(owner, files::AskPermits{owner, {batch.begin(), batch.end()}}).as<files::Permits>();
      if (!given) return fail(given.error());
      read.permits = std::move(given->permits);
    }
    auto page = impl_->link.ask_any_node(read).as<files::FilePieces>();
    if (!page) return fail(page.error());
    const std::size_t count = std::min({page->pieces.size(), read.permits.size(), rest.size()});
    if (count == 0) return fail(ErrorKind::internal, "the node sent none of the requested files. Try again");
    for (std::size_t i = 0; i < count; ++i) {
      Bytes& piece = page->pieces[i].bytes;
      // get() reads the rest of a large file, finds a file that has not moved yet, and reports a lost one.
      auto contents = hash_of_file(piece) == rest[i] ? std::move(piece) : get(owner, rest[i]);
      if (!contents) return fail(contents.error());
      visit(rest[i], *std::move(contents));
    }
    rest = rest.subspan(count);
    read.permits.erase(read.permits.begin(), read.permits.begin() + static_cast<std::ptrdiff_t>(count));
  }
  return {};
}

ClusterResult<void> FileClient::get_any(const files::Hash& hash, const Sink& sink, Store first) {
  const auto read = [&](std::uint64_t offset, bool other) {
    return impl_->link.ask_any_node(files::ExportFile{hash, offset, other != (first == Store::former)});
  };
  return impl_->download(hash, read, sink);
}

ClusterResult<std::vector<files::Entry>> FileClient::list(Store store) {
  std::vector<files::Entry> all;
  for (;;) {
    const FileReply reply =
        impl_->link.ask_any_node(files::ListFiles{all.empty() ? Bytes() : all.back().hash, store == Store::former});
    if (all.empty() && reply.is(files::Problem::not_found)) return all;
    const auto page = reply.as<files::FileList>();
    if (!page) return fail(page.error());
    all.insert(all.end(), page->entries.begin(), page->entries.end());
    if (!page->more || page->entries.empty()) return all;
  }
}

ClusterResult<std::vector<files::Hash>> FileClient::used_by(GroupId group) {
  std::vector<files::Hash> all;
  for (;;) {
    const FileReply reply = impl_->link.at_any_node([&] {
      Slot slot;
      if (FileReply caught_up = impl_->link.catch_up(group, slot); caught_up.error) return caught_up;
      return impl_->link.ask(files::AskFilesUsed{group, slot, all.empty() ? Bytes() : all.back()});
    });
    const auto page = reply.as<files::FilesUsed>();
    if (!page) return fail(page.error());
    all.insert(all.end(), page->hashes.begin(), page->hashes.end());
    if (!page->more || page->hashes.empty()) return all;
  }
}

ClusterResult<std::vector<files::Hash>> FileClient::used() {
  const FileReply reply = impl_->link.at_any_node([&] {
    Slot slot;
    if (FileReply caught_up = impl_->link.catch_up(kDirectoryGroup, slot); caught_up.error) return caught_up;
    return impl_->link.ask(files::AskFileOwners{slot});
  });
  if (reply.is(files::Problem::not_found)) return std::vector<files::Hash>();
  const auto owners = reply.as<files::FileOwners>();
  if (!owners) return fail(owners.error());
  std::set<files::Hash> all;
  for (const GroupId group : owners->groups) {
    const auto hashes = used_by(group);
    if (!hashes) return fail(hashes.error());
    all.insert(hashes->begin(), hashes->end());
  }
  for (const GroupId group : owners->archived) {
    if (!impl_->exists(group)) continue;
    const auto hashes = used_by(group);
    if (hashes)
      all.insert(hashes->begin(), hashes->end());
    else if (hashes.error().kind != ErrorKind::not_found)
      return fail(hashes.error());
  }
  return std::vector<files::Hash>(all.begin(), all.end());
}

ClusterResult<bool> FileClient::remove(const files::Entry& entry) {
  const auto done = impl_->link.ask_any_node(files::RemoveFile{entry.hash, entry.written}).as<files::Done>();
  if (!done) return fail(done.error());
  return done->changed;
}

ClusterResult<bool> FileClient::is_removable(const files::Entry& entry) {
  const auto done = impl_->link.ask_any_node(files::AskRemovable{entry.hash, entry.written}).as<files::Done>();
  if (!done) return fail(done.error());
  return done->changed;
}

std::vector<std::string> FileClient::users_of(const std::vector<files::Hash>& hashes) {
  std::vector<std::string> users(hashes.size());
  auto owners = impl_->link.ask_any_node(files::AskFileOwners{}).as<files::FileOwners>().value_or(files::FileOwners{});
  owners.groups.insert(owners.groups.end(), owners.archived.begin(), owners.archived.end());
  for (const GroupId group : owners.groups)
    for (std::size_t first = 0; first < hashes.size(); first += files::kListPage) {
      files::AskFileUsers ask{group, {}};
      for (std::size_t i = first; i < std::min(hashes.size(), first + files::kListPage); ++i)
        ask.hashes.push_back(hashes[i]);
      const auto page = impl_->link.ask_any_node(ask).as<files::FileUsers>();
      if (!page || page->users.size() != ask.hashes.size()) break;
      for (std::size_t i = 0; i < page->users.size(); ++i)
        if (!page->users[i].empty())
          users[first + i].append(users[first + i].empty() ? "" : ", ").append(page->users[i]);
    }
  return users;
}

ClusterResult<bool> FileClient::close_former() {
  const FileReply reply = impl_->link.at_any_node([&] {
    Slot slot;
    if (FileReply caught_up = impl_->link.catch_up(kDirectoryGroup, slot); caught_up.error) return caught_up;
    return impl_->link.ask(files::CloseFormerStore{});
  });
  return reply.as<files::Done>().map([](const files::Done& done) { return done.changed; });
}

}  // namespace gavel::cli
