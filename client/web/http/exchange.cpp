#include "client/web/http/exchange.hpp"

#include <zlib.h>

#include <algorithm>
#include <charconv>
#include <optional>

#include "common/base/check.hpp"

namespace gavel::web {
namespace {

std::optional<std::string> unescaped(std::string_view text, char plus) {
  if (std::ranges::none_of(text, [](char c) { return c == '%' || c == '+'; })) return std::string(text);
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    out += text[i] == '+' ? plus : text[i];
    if (text[i] != '%') continue;
    const auto digits = text.substr(i + 1, 2);
    unsigned char byte = 0;
    if (std::from_chars(digits.data(), digits.data() + digits.size(), byte, 16).ptr - digits.data() != 2) return {};
    out.back() = static_cast<char>(byte);
    i += 2;
  }
  return out;
}

}  // namespace

std::vector<std::string_view> split(std::string_view text, char at) {
  std::vector<std::string_view> parts;
  constexpr std::size_t kUsualParts = 8;
  if (!text.empty()) parts.reserve(kUsualParts);
  while (!text.empty()) {
    auto part = text.substr(0, text.find(at));
    text.remove_prefix(std::min(text.size(), part.size() + 1));
    while (part.starts_with(' ') || part.starts_with('\t')) part.remove_prefix(1);
    while (part.ends_with(' ') || part.ends_with('\t')) part.remove_suffix(1);
    if (!part.empty()) parts.push_back(part);
  }
  return parts;
}

std::string_view Request::header(std::string_view name) const {
  const auto found = headers.find(name);
  return found == headers.end() ? std::string_view() : found->second;
}

bool Request::read_target(std::string_view target) {
  const auto mark = std::min(target.find('?'), target.size());
  const auto segments = split(target.substr(0, mark), '/');
  path.reserve(segments.size());
  for (const auto part : segments) {
    auto segment = unescaped(part, '+');
    if (!segment) return false;
    path.push_back(*std::move(segment));
  }
  for (const auto part : split(target.substr(std::min(mark + 1, target.size())), '&')) {
    const auto equals = std::min(part.find('='), part.size());
    const auto name = unescaped(part.substr(0, equals), ' ');
    const auto value = unescaped(part.substr(std::min(equals + 1, part.size())), ' ');
    if (!name || !value) return false;
    query[*name] = *value;
  }
  return target.starts_with('/');
}

Content compressed(std::string_view type, SharedBytes plain) {
  constexpr int kWithGzipHeader = MAX_WBITS + 16;
  z_stream stream{};
  GAVEL_CHECK(deflateInit2(&stream, 4, Z_DEFLATED, kWithGzipHeader, 8, Z_DEFAULT_STRATEGY) == Z_OK, "zlib has memory");
  Bytes gzip(deflateBound(&stream, plain->size()), '\0');
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(plain->data()));
  stream.avail_in = static_cast<uInt>(plain->size());
  stream.next_out = reinterpret_cast<Bytef*>(gzip.data());
  stream.avail_out = static_cast<uInt>(gzip.size());
  GAVEL_CHECK(deflate(&stream, Z_FINISH) == Z_STREAM_END, "deflateBound is enough");
  deflateEnd(&stream);
  return {type, std::move(plain), share(gzip.substr(0, stream.total_out))};
}

Response json_response(std::string json, unsigned status) {
  constexpr std::size_t kWorthCompressing = 2048;
  // Larger responses mostly come from worker threads, and compressing them later would delay the serving thread.
  constexpr std::size_t kMostDeferred = std::size_t{256} << 10U;
  const SharedBytes plain = share(std::move(json));
  if (plain->size() > kMostDeferred) return {status, compressed(kJson, plain)};
  return {status, {kJson, plain, {}, plain->size() >= kWorthCompressing}};
}

}  // namespace gavel::web
