#include "tools/sniffer/capture/source.hpp"

#include <archive.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include "tools/sniffer/capture/patient_io.hpp"

namespace gavel::sniffer {
namespace {

using std::literals::string_view_literals::operator""sv;

constexpr std::array kPackedMagics{"\x1f\x8b"sv, "BZh"sv, "\xfd\x37zXZ\0"sv, "\x28\xb5\x2f\xfd"sv};
constexpr std::size_t kLongestMagic = 6;
constexpr std::size_t kPackedAtOnce = 64U << 10U;

}  // namespace

void Source::Free::operator()(archive* unpacked) const { archive_read_free(unpacked); }

Source::~Source() {
  unpacked_.reset();
  if (fd_ >= 0) ::close(fd_);
}

/// As it lies in the file.
std::optional<std::size_t> Source::read_packed(char* to, std::size_t bytes) {
  if (!first_.empty()) {
    const auto taken = std::min(bytes, first_.size());
    std::copy_n(first_.data(), taken, to);
    first_.erase(0, taken);
    return taken;
  }
  const auto got = read_some(fd_, to, bytes);
  if (!got && errno == EINTR)
    interrupted_ = true;
  else if (!got)
    problem_ = std::strerror(errno);
  return got;
}

bool Source::begin() {
  begun_ = true;
  while (first_.size() < kLongestMagic) {
    Bytes more(kLongestMagic - first_.size(), '\0');
    const Bytes before = std::exchange(first_, {});
    const auto got = read_packed(more.data(), more.size());
    if (!got) return false;
    first_ = before + more.substr(0, *got);
    if (*got == 0) break;
  }
  const bool packed = std::any_of(kPackedMagics.begin(), kPackedMagics.end(),
                                  [this](std::string_view magic) { return BytesView(first_).starts_with(magic); });
  return !packed || unpack();
}

ssize_t Source::feed(archive* unpacked, void* self, const void** bytes) {
  auto& source = *static_cast<Source*>(self);
  source.packed_.resize(kPackedAtOnce);
  const auto got = source.read_packed(source.packed_.data(), source.packed_.size());
  *bytes = source.packed_.data();
  if (got) return static_cast<ssize_t>(*got);
  archive_set_error(unpacked, EIO, "it cannot be read");
  return ARCHIVE_FATAL;
}

bool Source::unpack() {
  unpacked_.reset(archive_read_new());
  auto* const unpacked = unpacked_.get();
  archive_entry* entry = nullptr;
  const bool ready = unpacked != nullptr && archive_read_support_filter_gzip(unpacked) == ARCHIVE_OK &&
                     archive_read_support_filter_bzip2(unpacked) == ARCHIVE_OK &&
                     archive_read_support_filter_xz(unpacked) == ARCHIVE_OK &&
                     archive_read_support_filter_zstd(unpacked) == ARCHIVE_OK &&
                     archive_read_support_format_raw(unpacked) == ARCHIVE_OK &&
                     archive_read_open(unpacked, this, nullptr, &Source::feed, nullptr) == ARCHIVE_OK &&
                     archive_read_next_header(unpacked, &entry) == ARCHIVE_OK;
  if (ready || interrupted_) return ready;
  const char* why = unpacked == nullptr ? nullptr : archive_error_string(unpacked);
  problem_ = "decompression failed: " + std::string(why == nullptr ? "the file is empty" : why);
  return false;
}

std::optional<std::size_t> Source::read(char* to, std::size_t bytes) {
  if (interrupted_ || !problem_.empty() || (!begun_ && !begin())) return std::nullopt;
  if (!unpacked_) return read_packed(to, bytes);
  const auto got = archive_read_data(unpacked_.get(), to, bytes);
  if (got >= 0) return static_cast<std::size_t>(got);
  if (!interrupted_) {
    const char* why = archive_error_string(unpacked_.get());
    problem_ = "decompression failed: " + std::string(why == nullptr ? "the file is corrupt" : why);
  }
  return std::nullopt;
}

}  // namespace gavel::sniffer
