#include "client/house/photo/scaling.hpp"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <fstream>
#include <sstream>
#include <system_error>
#include <utility>
#include <vector>

#include "client/house/photo/colour_spaces.hpp"
#include "client/house/photo/jpeg_header.hpp"
#include "client/house/photo/limited_process.hpp"

namespace gavel::photo {
namespace {

namespace fs = std::filesystem;

constexpr const char* kFormats = "JPEG, PNG, GIF, WebP, TIFF, HEIC or AVIF";
/// The name under which vips sees the original. It would read a name such as "a.jpg[page=2]" as options.
constexpr const char* kOriginal = "original";
/// The metadata of a picture lies within this many bytes of its start.
constexpr std::size_t kHeadBytes = std::size_t{128} << 10U;

/// libvips chooses its decoder by content and has many more, so everything else is refused before it runs.
bool has_known_signature(std::string_view head) {
  using namespace std::string_view_literals;
  constexpr std::array kStarts{
      "\xff\xd8\xff"sv, "\x89PNG\r\n\x1a\n"sv, "GIF87a"sv, "GIF89a"sv, "II*\0"sv, "MM\0*"sv, "II+\0"sv, "MM\0+"sv};
  constexpr std::array kHeifBrands{"avif"sv, "avis"sv, "heic"sv, "heix"sv, "heim"sv,
                                   "heis"sv, "hevc"sv, "hevx"sv, "mif1"sv, "msf1"sv};
  if (std::ranges::any_of(kStarts, [head](std::string_view start) { return head.starts_with(start); })) return true;
  if (head.size() < 12) return false;
  if (head.starts_with("RIFF")) return head.substr(8, 4) == "WEBP";
  return head.substr(4, 4) == "ftyp" && std::ranges::count(kHeifBrands, head.substr(8, 4)) > 0;
}

/// The first line in which a program of libvips reports an error, without the name of the function that found it.
std::string reason_in(const std::string& output) {
  std::istringstream lines(output);
  for (std::string line; std::getline(lines, line);) {
    if (line.empty() || line.find("WARNING") != std::string::npos) continue;
    if (const auto colon = line.find(": "); colon < line.find(' ')) line.erase(0, colon + 2);
    std::erase_if(line, [](char c) { return c < ' ' || c > '~'; });
    return " (" + line.substr(0, 100) + ")";
  }
  return {};
}

/// Why this machine cannot read a HEIC or AVIF file that may well be intact. Empty if nothing suggests that.
std::string heif_obstacle(BytesView head, const std::string& output) {
  const auto reports = [&output](const char* text) { return output.find(text) != std::string::npos; };
  if (reports("Unsupported codec") || reports("decoding plugin"))
    return "this machine's libheif has no decoder for the picture. Install libheif-plugin-libde265 for HEIC or "
           "libheif-plugin-dav1d for AVIF, or export the picture as JPEG";
  // Since iOS 18, an HDR photograph has an item of the type "tmap".
  if (head.substr(0, head.find("mdat")).find("tmap") != BytesView::npos ||
      reports("Too many auxiliary image references") || reports("Metadata not correctly assigned") ||
      reports("Metadata assigned to non-existing image"))
    return "this machine's libheif cannot read HDR pictures such as those of iOS 18 and later. Export the picture as "
           "JPEG, or install libheif 1.18 or later (on Debian 12, from bookworm-backports)";
  return {};
}

/// Reads the size of a PNG or JPEG file that vips has written. The width is 0 for any other file.
PictureHeader header_of_copy(const Bytes& file) {
  const auto number_at = [&file](std::size_t at) {
    return static_cast<unsigned char>(file[at]) * 256U + static_cast<unsigned char>(file[at + 1]);
  };
  if (file.starts_with("\x89PNG") && file.size() >= 24) return {number_at(18), number_at(22)};
  std::istringstream jpeg(file);
  return read_jpeg_header(jpeg);
}

/// Runs libvips on one original, in a temporary directory that it removes afterwards.
class Scaler {
 public:
  Scaler(std::string name, const ScaleOptions& options) : name_(std::move(name)), options_(options) {}
  ~Scaler() {
    std::error_code ignored;
    if (!directory_.empty()) fs::remove_all(directory_, ignored);
  }
  Scaler(const Scaler&) = delete;
  Scaler& operator=(const Scaler&) = delete;

  Result<Scaled> scale(const fs::path& file) {
    if (auto prepared = prepare(file); !prepared) return tl::unexpected(prepared.error());
    head_.resize(kHeadBytes);
    std::ifstream(file, std::ios::binary).read(head_.data(), std::ssize(head_));
    needs_modules_ = head_.substr(4, 4) == "ftyp";
    const auto original = head_.starts_with("\xff\xd8") ? measure_jpeg(file) : measure_with_vips();
    if (!original) return tl::unexpected(original.error());
    const std::uint32_t width = original->width;
    const std::uint32_t height = original->height;
    if (width == 0 || height == 0)
      return problem(ErrorCode::corrupt,
                     "the picture is corrupt or incomplete (it has no size); export or copy it again");
    if (std::uint64_t{width} * height > kMaxPixels)
      return problem(ErrorCode::too_large, "the picture has " + std::to_string(width) + " x " + std::to_string(height) +
                                               " pixels, but the limit is 100 megapixels; scale it down");

    // Only the largest copy decodes the original. A copy that would be no smaller is the same file.
    std::vector<std::string> copies;
    for (const std::uint32_t edge : {kLargeEdge, kMediumEdge, kSmallEdge}) {
      if (!copies.empty() && std::max(width, height) <= edge) {
        copies.push_back(copies.front());
        continue;
      }
      copies.push_back(std::to_string(edge) + (options_.keep_transparency ? ".png" : ".jpg"));
      const auto made =
          edge == kLargeEdge ? shrink_original(*original, copies.back()) : shrink(copies.front(), copies.back(), edge);
      if (!made) return tl::unexpected(made.error());
      needs_modules_ = false;
    }
    return read_copies(copies);
  }

 private:
  tl::unexpected<Error> problem(ErrorCode code, const std::string& what) const {
    return fail(code, name_ + ": " + what);
  }

  Result<void> prepare(const fs::path& file) {
    std::error_code error;
    std::string pattern = (fs::temp_directory_path(error) / "gavel-photo-XXXXXX").string();
    if (!error && ::mkdtemp(pattern.data()) == nullptr) error.assign(errno, std::generic_category());
    if (!error) directory_ = fs::absolute(pattern, error);
    const fs::path target = error ? fs::path() : fs::absolute(file, error);
    if (!error) fs::create_symlink(target, directory_ / kOriginal, error);
    if (error)
      return problem(ErrorCode::io, "cannot create a temporary directory: " + error.message() + "; set TMPDIR");
    return {};
  }

  Result<std::string> run(const std::string& program, std::vector<std::string> arguments) const {
    constexpr std::uint64_t kMostFileBytes = std::uint64_t{1} << 30U;
    const auto path = find_program(program);
    if (!path) return problem(ErrorCode::unspecified, "cannot scale the picture: " + std::string(kNeedsVips));
    std::vector<std::string> environment{"VIPS_BLOCK_UNTRUSTED=1", "VIPS_CONCURRENCY=1", "LC_ALL=C",
                                         "TMPDIR=" + directory_.string()};
    for (const std::string inherited : {"PATH", "LD_LIBRARY_PATH"})
      if (const char* value = std::getenv(inherited.c_str())) environment.push_back(inherited + "=" += value);
    // Loading its modules takes libvips longer than scaling a small picture. It finds none in the temporary directory.
    if (const char* home = needs_modules_ ? std::getenv("VIPSHOME") : directory_.c_str())
      environment.push_back(std::string("VIPSHOME=") + home);
    auto result = run_limited(
        *path, std::move(arguments), std::move(environment), directory_,
        {options_.cpu_time, 5 * options_.cpu_time, options_.memory_bytes, kMostFileBytes, options_.cancelled});
    if (!result) return problem(ErrorCode::io, result.error().message);
    if (result->end == ProcessEnd::succeeded) return std::move(result->output);
    if (result->end == ProcessEnd::cancelled) return problem(ErrorCode::unspecified, "cancelled");
    if (result->end == ProcessEnd::timed_out)
      return problem(ErrorCode::too_large, "scaling the picture took too long; save it as a smaller JPEG");
    if (result->output.find("No space left") != std::string::npos)
      return problem(ErrorCode::io, "the disk of the temporary directory is full; free some space, or set TMPDIR");
    if (const std::string obstacle = needs_modules_ ? heif_obstacle(head_, result->output) : ""; !obstacle.empty())
      return problem(ErrorCode::corrupt, obstacle);
    if (result->end == ProcessEnd::crashed || result->output.find("memory") != std::string::npos)
      return problem(ErrorCode::too_large, "the picture is corrupt, or needs more than " +
                                               std::to_string(options_.memory_bytes >> 20U) +
                                               " MiB of memory; save it as a smaller JPEG");
    return problem(ErrorCode::corrupt,
                   "the picture is corrupt or incomplete" + reason_in(result->output) + "; export or copy it again");
  }

  /// Starting a program of libvips costs more than scaling a small picture, and most photographs are JPEG files.
  static Result<PictureHeader> measure_jpeg(const fs::path& file) {
    std::ifstream in(file, std::ios::binary);
    return read_jpeg_header(in);
  }

  /// vipsheader prints a line such as "original: 6000x4000 uchar, 3 bands, srgb, tiffload", and then each field.
  Result<PictureHeader> measure_with_vips() const {
    const auto output = run("vipsheader", {"--all", kOriginal});
    if (!output) return tl::unexpected(output.error());
    const std::string lines = "\n" + *output;
    const std::string label = std::string("\n") + kOriginal + ": ";
    const auto at = lines.find(label);
    if (at == std::string::npos) return PictureHeader();
    const std::string summary = lines.substr(at + label.size(), lines.find('\n', at + 1) - at - label.size());
    PictureHeader header{.is_cmyk = summary.find(" bands, cmyk") != std::string::npos,
                         .has_profile = lines.find("\nicc-profile-data: ", at) != std::string::npos};
    char times = 0;
    std::istringstream(summary) >> header.width >> times >> header.height;
    return header;
  }

  /// Makes the large copy, in sRGB. Only a picture with a profile may get --export-profile: libvips 8.14 shifts the
  /// colours of any other.
  Result<std::string> shrink_original(const PictureHeader& header, const std::string& to) const {
    const auto named = profile_named_in(head_);
    Result<std::string> made;
    if (header.is_cmyk) {
      // The thumbnail operation ignores a CMYK file's own profile. Some profiles have only the perceptual intent.
      for (const char* intent : {"relative", "perceptual"}) {
        made = run("vips", {"icc_transform", std::string(kOriginal) + "[fail_on=truncated]", "srgb.tif", "srgb",
                            "--embedded", "--input-profile", "cmyk", "--intent", intent});
        if (!made || made->find("does not support") == std::string::npos) break;
      }
      if (made) made = shrink("srgb.tif", to, kLargeEdge);
    } else if (header.has_profile) {
      made = shrink(kOriginal, to, kLargeEdge, {"--export-profile", "srgb"});
    } else if (named) {
      if (!(std::ofstream(directory_ / "named.icc", std::ios::binary) << *named << std::flush))
        return problem(ErrorCode::io, "cannot write to the temporary directory; free some space, or set TMPDIR");
      made = shrink(kOriginal, to, kLargeEdge, {"--import-profile", "named.icc", "--export-profile", "srgb"});
    } else {
      return shrink(kOriginal, to, kLargeEdge);
    }
    // Browsers ignore a profile that is corrupt or does not fit the picture, and so does this.
    if (!made && made.error().code == ErrorCode::corrupt) return shrink(kOriginal, to, kLargeEdge);
    return made;
  }

  Result<std::string> shrink(const std::string& from, const std::string& to, std::uint32_t edge,
                             std::vector<std::string> arguments = {}) const {
    const char* const format = options_.keep_transparency ? "[strip]" : "[Q=82,strip,optimize_coding,background=255]";
    // Without --fail-on, vips fills the missing part of a truncated file with grey, and succeeds.
    arguments.insert(arguments.begin(), {"thumbnail", from, to + format, std::to_string(edge), "--size", "down",
                                         "--fail-on", "truncated"});
    return run("vips", std::move(arguments));
  }

  /// `files`: the large, the medium and the small copy.
  Result<Scaled> read_copies(const std::vector<std::string>& files) const {
    Scaled scaled{.type = options_.keep_transparency ? "image/png" : "image/jpeg"};
    const std::array copies{&scaled.large, &scaled.medium, &scaled.small};
    for (std::size_t i = 0; i < copies.size(); ++i) {
      std::ostringstream bytes;
      bytes << std::ifstream(directory_ / files[i], std::ios::binary).rdbuf();
      const PictureHeader size = header_of_copy(bytes.str());
      if (!bytes || size.width == 0)
        return problem(ErrorCode::io, "cannot read the scaled picture in " + directory_.string());
      *copies.at(i) = {std::move(bytes).str(), size.width, size.height};
    }
    return scaled;
  }

  std::string name_;
  ScaleOptions options_;
  fs::path directory_;
  Bytes head_;
  bool needs_modules_ = false;  ///< Of the accepted formats, only HEIC and AVIF have their decoder in a module.
};

}  // namespace

bool can_scale() { return find_program("vips") && find_program("vipsheader"); }

Result<Bytes> hash_of_original(const fs::path& file, const std::string& name) {
  std::error_code error;
  if (fs::is_directory(file, error)) return fail(name + ": this is a directory; name the files in it");
  if (!fs::is_regular_file(file, error)) return fail(ErrorCode::not_found, name + ": there is no such file");
  const auto size = fs::file_size(file, error);
  if (!error && size > kMaxFileBytes)
    return fail(ErrorCode::too_large, name + ": the file has " + std::to_string(((size - 1) >> 20U) + 1) +
                                          " MB, but the limit is 50 MB; save it as a smaller JPEG");
  std::ifstream in(file, std::ios::binary);
  if (!in) return fail(ErrorCode::io, name + ": cannot open the file: " + std::generic_category().message(errno));

  // This is the hash of a picture of release 1.0.0, so an import recognizes a file that was stored that way.
  [[maybe_unused]] static const int kReady = sodium_init();
  Bytes hash(crypto_generichash_BYTES, '\0');
  crypto_generichash_state state;
  crypto_generichash_init(&state, nullptr, 0, hash.size());
  Bytes piece(std::size_t{64} << 10U, '\0');
  for (bool first = true; in; first = false) {
    in.read(piece.data(), static_cast<std::streamsize>(piece.size()));
    if (in.bad()) return fail(ErrorCode::io, name + ": cannot read the file");
    const std::string_view read(piece.data(), static_cast<std::size_t>(in.gcount()));
    if (first && !has_known_signature(read))
      return fail(ErrorCode::corrupt,
                  name + ": the file is not a " + kFormats + " picture; convert it to one of these");
    crypto_generichash_update(&state, reinterpret_cast<const unsigned char*>(read.data()), read.size());
  }
  crypto_generichash_final(&state, reinterpret_cast<unsigned char*>(hash.data()), hash.size());
  return hash;
}

Result<Scaled> scale(const fs::path& file, const std::string& name, const ScaleOptions& options) {
  auto hash = hash_of_original(file, name);
  if (!hash) return tl::unexpected(hash.error());
  auto scaled = Scaler(name, options).scale(file);
  if (scaled) scaled->original_hash = *std::move(hash);
  return scaled;
}

}  // namespace gavel::photo
