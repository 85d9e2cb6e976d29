#include "node/house/files/store.hpp"

#include <algorithm>
#include <sstream>
#include <tuple>

#include "common/base/print.hpp"
#include "common/bus/clock.hpp"

namespace gavel::files {
namespace {

constexpr const char* kLabelKey = "gavel-store";
constexpr const char* kTakenOverKey = "taken-over";
constexpr const char* kLabelFormat = "gavel-store-1";
constexpr Duration kNewStoreAge = 5s;
constexpr std::uint64_t kLargestTestWrite = std::uint64_t{8} << 20U;

std::string random_name() { return to_hex(bus::random_bytes(kUploadIdBytes)); }
std::string kept_key(const Hash& hash) { return "kept/" + key_of(hash); }
std::string reader_key(Uid node) { return "readers/" + hex(node.value); }
std::string marker_prefix(const Hash& hash) { return "removing/" + to_hex(hash); }

}  // namespace

Result<Store::Label> Store::read_label() {
  const auto text = backend_.read(kLabelKey, 0, 1024);
  if (!text) return failed(text.error());
  Label label;
  std::string format;
  std::string state;
  std::istringstream(text->bytes) >> format >> label.id >> label.cluster >> state;
  label.open = state == "open";
  if (format == kLabelFormat && (label.open || state == "closed")) return label;
  return fail(ErrorCode::corrupt, location_.address + "/" + kLabelKey +
                                      " is corrupt; to replace it, run gavel files use --take-over " +
                                      location_.address);
}

Result<Store::Label> Store::own_label() {
  auto label = read_label();
  if (!label && label.error().code == ErrorCode::not_found)
    return fail(ErrorCode::not_found, "this node finds no file store at " + location_.address);
  if (label && label->id != location_.id)
    return fail(ErrorCode::not_found, "this node finds another file store at " + location_.address);
  return label;
}

Result<void> Store::write_label(const Label& label) {
  const Bytes text =
      std::string(kLabelFormat) + " " + label.id + " " + label.cluster + (label.open ? " open\n" : " closed\n");
  return backend_.write(kLabelKey, Contents::of(text));
}

Result<Location> Store::prepare(ClusterId cluster, bool take_over) {
  if (auto created = backend_.create(); !created) return failed(created.error());
  const auto found = read_label();
  if (!found && found.error().code != ErrorCode::not_found && !(take_over && found.error().code == ErrorCode::corrupt))
    return failed(found.error());
  const bool is_own = found && found->cluster == hex(cluster.value);
  if (found && !is_own && !take_over)
    return fail(location_.address +
                " is the file store of another cluster, and each cluster's clean-up would remove the other's files. "
                "Choose another location, or add --take-over if that cluster is gone");
  if (found && !is_own)
    if (auto marked =
            backend_.write(kTakenOverKey, Contents::of("A clean-up keeps all files that are older than this one.\n"));
        !marked)
      return failed(marked.error());
  location_.id = is_own ? found->id : random_name();
  if (auto written = write_label({location_.id, hex(cluster.value), true}); !written) return failed(written.error());
  if (const auto listed = list({}); !listed) return failed(listed.error());
  return location_;
}

Result<void> Store::check() {
  return own_label().map([](const Label& /*label*/) {});
}

Result<void> Store::close() {
  return own_label().and_then([this](const Label& label) { return write_label({label.id, label.cluster, false}); });
}

Result<void> Store::add_reader(Uid node) {
  if (has_reader(node)) return {};
  return backend_.write(reader_key(node), Contents::of(location_.address));
}

bool Store::has_reader(Uid node) {
  // A copy of the store has the markers of its original, but another path.
  const auto marker = backend_.read(reader_key(node), 0, kReadPieceBytes);
  return marker && marker->bytes == location_.address;
}

bool Store::is_new() {
  const auto label = backend_.list(kLabelKey, "", 1);
  return label && !label->objects.empty() && label->now - label->objects.front().written < kNewStoreAge;
}

Result<bool> Store::has_survived(const Contents& contents) {
  const auto markers = backend_.list(marker_prefix(contents.sha256), "", kListPage);
  if (!markers) return failed(markers.error());
  for (const Object& marker : markers->objects) {
    if (markers->now - marker.written < kMarkerLifetime) return false;
    if (auto removed = backend_.remove(marker.key); !removed) return failed(removed.error());
  }
  const auto stored = backend_.list(key_of(contents.sha256), "", 1);
  if (!stored) return failed(stored.error());
  return !stored->objects.empty() && stored->objects.front().size == contents.size;
}

Result<bool> Store::put_all(std::span<const Contents> files) {
  std::vector<NewObject> objects;
  for (const Contents& contents : files) objects.push_back({key_of(contents.sha256), contents});
  if (auto written = backend_.write_all(objects); !written) {
    const Contents& largest = *std::ranges::max_element(files, {}, &Contents::size);
    // A store that this node does not find has its own finding, or is on another machine.
    if (failed_write_ != nullptr && written.error().code != ErrorCode::not_found)
      *failed_write_ = FailedWrite{location_, largest.sha256, largest.size, written.error().message};
    return failed(written.error());
  }
  for (const Contents& contents : files)
    if (auto survived = has_survived(contents); !survived || !*survived) return survived;

  // A move closes the store before it lists the files. If the store is still open, that list will include these files.
  const auto label = own_label();
  if (!label) return failed(label.error());
  if (!label->open) return fail(ErrorCode::not_found, "the files have moved away from " + location_.address);
  return true;
}

bool Store::accepts(const FailedWrite& write) {
  const std::string file = key_of(write.hash);
  const std::string key = file.substr(0, file.rfind('/')) + "/write-test";
  const Bytes zeros(std::min(write.size, kLargestTestWrite), '\0');
  if (!check() || !backend_.write(key, Contents::of(zeros))) return false;
  std::ignore = backend_.remove(key);  // Listings skip it, and the next test replaces it.
  return true;
}

Result<FilePiece> Store::read(const Hash& hash, std::uint64_t offset) {
  return backend_.read(key_of(hash), offset, kReadPieceBytes);
}

Result<bool> Store::is_intact(const Hash& hash) {
  auto piece = read(hash, 0);
  if (!piece && piece.error().code == ErrorCode::not_found) return false;
  if (!piece) return failed(piece.error());
  if (piece->size > kMaxFileBytes) return false;
  std::uint64_t start = 0;
  const auto contents = Contents::of(piece->size, [&](std::uint64_t offset, std::size_t length) -> Result<Bytes> {
    if (offset >= start + piece->bytes.size()) piece = read(hash, start = offset);
    if (!piece) return failed(piece.error());
    return piece->bytes.substr(offset - start, length);
  });
  if (!contents) return failed(contents.error());
  return contents->sha256 == hash;
}

Result<FileList> Store::list(const Hash& after) {
  FileList page{{}, true};
  // Other objects are skipped, and a whole page may consist of them.
  for (std::string from = after.empty() ? "" : key_of(after); page.more && page.entries.empty();) {
    const auto listing = backend_.list("files/", from, kListPage);
    if (!listing) return failed(listing.error());
    page.more = listing->more;
    if (page.more && (listing->objects.empty() || listing->objects.back().key <= from))
      return fail(ErrorCode::io, "cannot list " + location_.address + ": the service returned an incomplete list");
    for (const Object& object : listing->objects) {
      from = object.key;
      const auto hash = hash_from_hex(object.key.substr(object.key.rfind('/') + 1));
      if (hash && key_of(*hash) == object.key)
        page.entries.push_back({*hash, object.size, object.written, listing->now - object.written});
    }
  }
  return page;
}

Result<bool> Store::is_inherited(const Hash& hash) {
  const auto kept = backend_.list(kept_key(hash), "", 1);
  if (!kept) return failed(kept.error());
  if (!kept->objects.empty()) return true;
  const auto taken = backend_.list(kTakenOverKey, "", 1);
  if (!taken) return failed(taken.error());
  if (taken->objects.empty()) return false;
  const auto file = backend_.list(key_of(hash), "", 1);
  if (!file) return failed(file.error());
  return !file->objects.empty() && file->objects.front().written <= taken->objects.front().written;
}

Result<void> Store::keep(const Hash& hash) { return backend_.write(kept_key(hash), Contents::of("kept\n")); }

Result<bool> Store::protects(const Hash& hash) {
  constexpr std::string_view kPdfStart = "%PDF-";
  if (auto inherited = is_inherited(hash); !inherited || *inherited) return inherited;
  const auto start = backend_.read(key_of(hash), 0, kPdfStart.size());
  if (!start && start.error().code != ErrorCode::not_found) return failed(start.error());
  return start && start->bytes == kPdfStart;
}

Result<bool> Store::remove(const Hash& hash, WallTime written) {
  const std::string marker = marker_prefix(hash) + "-" + random_name();
  const TimePoint began = bus::steady_now();
  if (auto marked = backend_.write(marker, Contents::of("removing\n")); !marked) return failed(marked.error());
  const auto found = backend_.list(key_of(hash), "", 1);
  const bool remove = found && !found->objects.empty() && found->objects.front().written == written &&
                      found->now - written >= kMinAgeToRemove && bus::steady_now() < began + kMarkerLifetime / 10;
  // After a failure, the marker stays, because the service may still carry out the removal.
  if (remove)
    if (auto removed = backend_.remove(key_of(hash)); !removed) return failed(removed.error());
  if (auto unmarked = backend_.remove(marker); !unmarked) return failed(unmarked.error());
  if (!found) return failed(found.error());
  return remove;
}

}  // namespace gavel::files
