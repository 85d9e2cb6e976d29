#include "common/base/bounded_file.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <system_error>

namespace gavel {
namespace {

tl::unexpected<Error> file_too_large(const std::string& path, std::size_t limit) {
  return fail(ErrorCode::too_large, path + " is too large; the limit is " + std::to_string(limit >> 20U) + " MiB");
}

}  // namespace

Result<Bytes> read_bounded_file(const std::string& path, std::size_t limit) {
  if (const auto fits = check_file_size(path, limit); !fits) return tl::unexpected(fits.error());
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> in(std::fopen(path.c_str(), "rbe"), std::fclose);
  Bytes bytes;
  std::array<char, 65'536> piece{};
  while (in && std::feof(in.get()) == 0 && std::ferror(in.get()) == 0) {
    const std::size_t count = std::fread(piece.data(), 1, piece.size(), in.get());
    if (bytes.size() + count > limit) return file_too_large(path, limit);
    bytes.append(piece.data(), count);
  }
  if (in && std::ferror(in.get()) == 0) return bytes;
  const int error = errno;
  return fail(error == ENOENT ? ErrorCode::not_found : ErrorCode::io,
              "cannot read " + path + ": " + std::generic_category().message(error));
}

Result<void> check_file_size(const std::string& path, std::size_t limit) {
  std::error_code unknown;
  const auto size = std::filesystem::file_size(path, unknown);
  if (!unknown && size > limit) return file_too_large(path, limit);
  return {};
}

// It counts the dots of the whole text, because the keys of nested tables add up across lines.
Result<void> check_toml_depth(std::string_view text) {
  constexpr std::ptrdiff_t kMaxDots = 5'000;
  if (std::ranges::count(text, '.') <= kMaxDots) return {};
  return fail(ErrorCode::too_large, "a settings file may contain at most " + std::to_string(kMaxDots) + " dots");
}

}  // namespace gavel
