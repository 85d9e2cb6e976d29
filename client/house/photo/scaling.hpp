// Turns a picture file into the scaled copies that Gavel stores. The programs of libvips do the decoding, in child
// processes with limits on time and memory, so a hostile file cannot crash or exhaust the caller.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"

namespace gavel::photo {

/// The limits of an original file.
inline constexpr std::uint64_t kMaxFileBytes = std::uint64_t{50} << 20U;
inline constexpr std::uint64_t kMaxPixels = 100'000'000;

/// The longest edge of each scaled copy, in pixels.
inline constexpr std::uint32_t kSmallEdge = 400;
inline constexpr std::uint32_t kMediumEdge = 1000;
inline constexpr std::uint32_t kLargeEdge = 2400;

struct ScaledCopy {
  Bytes bytes = {};
  std::uint32_t width = 0;
  std::uint32_t height = 0;
};

/// The copies are upright, in sRGB and without metadata. They are never larger than the original.
struct Scaled {
  Bytes original_hash = {};
  std::string type = {};  ///< "image/jpeg" or "image/png"
  ScaledCopy small = {};
  ScaledCopy medium = {};
  ScaledCopy large = {};
};

struct ScaleOptions {
  /// Writes PNG files, as a logo needs. Otherwise the copies are JPEG files, and transparent areas become white.
  bool keep_transparency = false;
  /// The limits of each child process. It may take five times its CPU time on the clock.
  std::chrono::seconds cpu_time{60};
  std::uint64_t memory_bytes = std::uint64_t{2} << 30U;
  /// When another thread sets this flag, the child process is stopped and scale() fails.
  const std::atomic<bool>* cancelled = nullptr;
};

/// Whether `vips` and `vipsheader` are on the PATH.
bool can_scale();
inline constexpr std::string_view kNeedsVips =
    "the program vips is not installed. Install it (on Debian: apt install libvips-tools)";

/// Accepts JPEG, PNG, GIF, WebP, TIFF, HEIC and AVIF, which it recognizes by content. It blocks, and may be called from
/// several threads. The error message begins with `name`. Its code is not_found for a missing file, and too_large for
/// a file above a limit.
Result<Scaled> scale(const std::filesystem::path& file, const std::string& name, const ScaleOptions& options = {});

/// The `original_hash` that scale() would return. It checks the file's size and format as scale() does.
Result<Bytes> hash_of_original(const std::filesystem::path& file, const std::string& name);

}  // namespace gavel::photo
