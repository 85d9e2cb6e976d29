#include "common/wire/archive_stream.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "common/base/check.hpp"
#include "common/base/print.hpp"
#include "common/wire/archive_records.hpp"
#include "common/wire/codec.hpp"

namespace gavel::wire {

using namespace archive;

// ---- writing --------------------------------------------------------------------------------------------------------

Result<void> ArchiveWriter::write(BytesView bytes) {
  digest_.add(bytes);
  written_ += bytes.size();
  return write_(bytes);
}

Result<void> ArchiveWriter::begin(const std::string& cluster, WallTime made, bool extended) {
  extended_ = extended;
  const Head head{extended ? kVersionWithFiles : kVersionWithDatabases, cluster, made, 0};
  return write(Bytes(kMagic) + record(encode(head)));
}

Result<void> ArchiveWriter::add(const ArchivedGroup& group) {
  const GroupHead head{group.group, group.slot, digest_of(*group.state), group.database};
  if (auto written = write(record(encode(head))); !written) return written;
  GAVEL_CHECK(group.state->size() <= UINT32_MAX, "an archive's record fits its length");
  // The state can have gigabytes, and record() would copy it.
  if (auto written = write(number(group.state->size(), kLengthBytes)); !written) return written;
  return write(*group.state);
}

Result<void> ArchiveWriter::add_piece(BytesView piece) {
  if (auto written = write(number(digest_of(piece).value, kDigestBytes)); !written) return written;
  return write(piece);
}

Result<void> ArchiveWriter::end_groups() {
  if (std::exchange(groups_ended_, true)) return {};
  return write(record({}));
}

Result<void> ArchiveWriter::add_file(BytesView hash, BytesView contents) {
  GAVEL_CHECK(extended_ && contents.size() <= kLargestArchivedFile, "an archive can hold the files that it is given");
  if (auto written = end_groups(); !written) return written;
  if (auto written = write(record(encode(FileHead{Bytes(hash), contents.size()}))); !written) return written;
  return write(contents);
}

Result<void> ArchiveWriter::end(const std::vector<std::string>& warnings) {
  GAVEL_CHECK(extended_ || warnings.empty(), "an archive can hold the warnings that it is given");
  if (auto written = end_groups(); !written) return written;
  if (extended_)
    if (auto written = write(record({}) + record(encode(Warnings{warnings}))); !written) return written;
  return write(number(digest_.value().value, kDigestBytes));
}

// ---- reading --------------------------------------------------------------------------------------------------------

namespace {

std::uint64_t little_endian(BytesView bytes) {
  std::uint64_t value = 0;
  for (std::size_t i = 0; i < bytes.size(); ++i)
    value |= static_cast<std::uint64_t>(static_cast<unsigned char>(bytes[i])) << (8 * i);
  return value;
}

tl::unexpected<Error> damaged(const std::string& how) { return fail("is corrupt: " + how); }

/// Reads a file sequentially, but holds back the trailing digest, which covers all other bytes.
class Front {
 public:
  explicit Front(const ReadArchive& read) : read_(read) {}

  /// Returns fewer bytes only at the end. Even with a corrupt length, the file's size bounds the memory used.
  Result<Bytes> take(std::size_t length) {
    if (auto filled = fill(length); !filled) return tl::unexpected<Error>(filled.error());
    Bytes taken = ahead_.substr(at_, std::min(length, left()));
    at_ += taken.size();
    digest_.add(taken);
    return taken;
  }
  /// Call it before the first take().
  Result<bool> begins_with(BytesView bytes) {
    if (auto filled = fill(bytes.size()); !filled) return tl::unexpected<Error>(filled.error());
    return ahead_.starts_with(bytes);
  }
  /// Whether only the digest remains, and it matches the bytes before it.
  Result<bool> ends_whole() {
    if (auto filled = fill(1); !filled) return tl::unexpected<Error>(filled.error());
    return ahead_.size() - at_ == kDigestBytes &&
           little_endian(BytesView(ahead_).substr(at_, kDigestBytes)) == digest_.value().value;
  }
  Result<void> skip_all() {
    for (;;) {
      const auto taken = take(kDatabasePiece);
      if (!taken) return tl::unexpected<Error>(taken.error());
      if (taken->empty()) return {};
    }
  }

  Result<Bytes> next_record(std::uint64_t most = UINT32_MAX) {
    const auto length = take(kLengthBytes);
    if (!length) return length;
    if (length->size() < kLengthBytes) return damaged("it ends where a record should be");
    if (little_endian(*length) > most) return damaged("a record has an impossible length");
    auto record = take(little_endian(*length));
    if (record && record->size() < little_endian(*length)) return damaged("it ends within a record");
    return record;
  }
  template <Fielded T>
  Result<T> next_as() {
    const auto record = next_record();
    if (!record) return tl::unexpected<Error>(record.error());
    auto decoded = decode<T>(*record);
    if (!decoded) return damaged(decoded.error().message);
    return *std::move(decoded);
  }

 private:
  std::size_t left() const { return ahead_.size() - at_ - std::min(ahead_.size() - at_, kDigestBytes); }
  Result<void> fill(std::size_t length) {
    while (!ended_ && ahead_.size() - at_ < length + kDigestBytes) {
      ahead_.erase(0, std::exchange(at_, 0));
      const auto more = read_(kDatabasePiece);
      if (!more) return tl::unexpected<Error>(more.error());
      ended_ = more->empty();
      ahead_ += *more;
    }
    return {};
  }

  const ReadArchive& read_;
  RunningDigest digest_;
  Bytes ahead_;
  std::size_t at_ = 0;
  bool ended_ = false;
};

/// "piece 3 of 120", "pieces 3, 4 and 9 more of 120"
std::string named(const std::vector<std::uint64_t>& pieces, std::uint64_t all) {
  constexpr std::size_t kNamed = 8;
  std::string text = pieces.size() == 1 ? "piece " : "pieces ";
  for (std::size_t i = 0; i < std::min(pieces.size(), kNamed); ++i)
    text += (i > 0 ? ", " : "") + std::to_string(pieces[i]);
  if (pieces.size() > kNamed) text += " and " + std::to_string(pieces.size() - kNamed) + " more";
  return text + " of " + std::to_string(all);
}

class Reading {
 public:
  Reading(const ReadArchive& read, const TakePiece& take, const TakeFile& take_file)
      : from_(read), take_(take), take_file_(take_file) {}

  Result<Archive> all() {
    if (const auto ours = from_.begins_with(kMagic); !ours)
      return tl::unexpected<Error>(ours.error());
    else if (!*ours)
      return fail("is not a Gavel backup or archive");
    if (const auto magic = from_.take(kMagic.size()); !magic)
      return tl::unexpected<Error>(magic.error());
    else if (magic->size() < kMagic.size())
      return damaged("the file is truncated");
    const auto head = from_.next_as<Head>();
    if (!head) return tl::unexpected<Error>(head.error());
    if (head->version < kVersion || head->version > kVersionWithFiles) return of_another_version(head->version);
    archive_.cluster = head->cluster;
    archive_.made = head->made;
    counted_ = head->version == kVersion;
    for (std::uint64_t i = 0; !counted_ || i < head->groups; ++i) {
      const auto more = next_group();
      if (!more) return tl::unexpected<Error>(more.error());
      if (!*more) break;
    }
    if (head->version == kVersionWithFiles)
      if (auto read = files_and_warnings(); !read) return tl::unexpected<Error>(read.error());
    const auto whole = from_.ends_whole();
    if (!whole) return tl::unexpected<Error>(whole.error());
    if (!changed_.empty()) return damaged(changed_);
    if (!*whole) return damaged("the file is truncated, or was changed");
    return std::move(archive_);
  }

 private:
  Result<Archive> of_another_version(std::uint32_t version) {
    if (const auto rest = from_.skip_all(); !rest) return tl::unexpected<Error>(rest.error());
    const auto whole = from_.ends_whole();
    if (!whole) return tl::unexpected<Error>(whole.error());
    if (!*whole) return damaged("the file is truncated, or was changed");
    return fail("is of version " + std::to_string(version) + ", but this program reads only versions " +
                std::to_string(kVersion) + " to " + std::to_string(kVersionWithFiles) +
                "; use a newer release of Gavel");
  }

  /// Returns false if there are no more groups.
  Result<bool> next_group() {
    const auto record = from_.next_record();
    if (!record) return tl::unexpected<Error>(record.error());
    if (record->empty() && !counted_) return false;
    const auto head = decode<GroupHead>(*record);
    if (!head) return damaged(head.error().message);
    auto state = from_.next_record();
    if (!state) return tl::unexpected<Error>(state.error());
    if (digest_of(*state) != head->digest) return damaged("the state of group " + print(head->group) + " has changed");
    const bool in_order = counted_ ? archive_.groups.empty() || archive_.groups.back().group < head->group
                                   : archive_.find(head->group) == nullptr;
    if (!in_order) return damaged("its groups are out of order");
    archive_.groups.push_back({head->group, head->slot, share(*std::move(state)), head->database});
    if (auto taken = take_database(archive_.groups.back()); !taken) return tl::unexpected<Error>(taken.error());
    return true;
  }

  /// Continues after a corrupt piece, so that the error can report all of them.
  Result<void> take_database(const ArchivedGroup& group) {
    std::vector<std::uint64_t> changed;
    for (std::uint64_t at = 0; at < group.database; at += kDatabasePiece) {
      const auto length = static_cast<std::size_t>(std::min<std::uint64_t>(kDatabasePiece, group.database - at));
      const auto digest = from_.take(kDigestBytes);
      if (!digest) return tl::unexpected<Error>(digest.error());
      const auto piece = from_.take(length);
      if (!piece) return tl::unexpected<Error>(piece.error());
      if (piece->size() < length) return damaged("it ends within the database of group " + print(group.group));
      if (little_endian(*digest) != digest_of(*piece).value)
        changed.push_back(at / kDatabasePiece + 1);
      else if (take_ && changed.empty() && changed_.empty())
        if (auto taken = take_(group, at, *piece); !taken) return taken;
    }
    if (!changed.empty())
      changed_ += std::string(changed_.empty() ? "" : "; ") + "the database of group " + print(group.group) +
                  " has changed in " + named(changed, (group.database + kDatabasePiece - 1) / kDatabasePiece);
    return {};
  }

  Result<void> files_and_warnings() {
    constexpr std::uint64_t kLongestHead = 256;
    for (;;) {
      const auto record = from_.next_record(kLongestHead);
      if (!record) return tl::unexpected<Error>(record.error());
      if (record->empty()) break;
      const auto head = decode<FileHead>(*record);
      if (!head) return damaged(head.error().message);
      if (head->size > kLargestArchivedFile) return damaged("a file has an impossible size");
      const auto contents = from_.take(head->size);
      if (!contents) return tl::unexpected<Error>(contents.error());
      if (contents->size() < head->size) return damaged("it ends within a file");
      ++archive_.files;
      archive_.file_bytes += head->size;
      if (take_file_ && changed_.empty())
        if (auto taken = take_file_(head->hash, *contents); !taken) return taken;
    }
    auto warnings = from_.next_as<Warnings>();
    if (!warnings) return tl::unexpected<Error>(warnings.error());
    archive_.warnings = std::move(warnings->texts);
    return {};
  }

  Front from_;
  const TakePiece& take_;
  const TakeFile& take_file_;
  Archive archive_;
  bool counted_ = true;
  std::string changed_;  ///< Describes the corrupt database pieces found so far.
};

}  // namespace

Result<Archive> read_archive(const ReadArchive& read, const TakePiece& take, const TakeFile& take_file) {
  return Reading(read, take, take_file).all();
}

}  // namespace gavel::wire
