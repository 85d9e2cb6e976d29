#include "common/wire/file_messages.hpp"

#include "common/base/hex.hpp"
#include "common/base/plain_text.hpp"
#include "common/base/print.hpp"

GAVEL_CODECS(, gavel::files::Request);
GAVEL_CODECS(, gavel::files::Response);

namespace gavel::files {
namespace {

constexpr std::string_view kHexDigits = "0123456789abcdef";
constexpr std::string_view kUrlNameLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._";

bool consists_of(std::string_view text, std::string_view further) {
  return text.find_first_not_of(std::string(kUrlNameLetters) + std::string(further)) == std::string_view::npos;
}

/// Whether a path that starts with a slash has no empty, "." or ".." part.
bool is_normal_path(std::string_view path) {
  const std::string closed = std::string(path) + "/";
  return closed.find("//") == std::string::npos && closed.find("/./") == std::string::npos &&
         closed.find("/../") == std::string::npos;
}

}  // namespace

// The metadata group puts these texts into its replies, so a change needs a new feature level.
std::string problem_with(const Location& location) {
  const std::string_view address = location.address;
  if (!is_plain_text(address, 1, kMaxAddressBytes)) return "the location is empty, too long, or not plain text";
  if (!location.is_s3()) {
    if (!location.region.empty()) return "a directory has no region";
    return is_normal_path(address) ? "" : "the directory must be an absolute path without . or .. in it";
  }
  const std::size_t host = address.starts_with("https://") ? 8 : address.starts_with("http://") ? 7 : 0;
  const std::size_t path = address.find('/', host);
  if (address.find('@') != std::string_view::npos)
    return "the location must not contain credentials; give them to each node with --s3-credentials FILE";
  if (host == 0 || path == std::string_view::npos || path == host ||
      !consists_of(address.substr(host, path - host), ":[]"))
    return "the location must be an absolute directory, or a URL such as https://HOST/BUCKET";
  if (!is_normal_path(address.substr(path)) || !consists_of(address.substr(path), "/"))
    return "the bucket and the prefix may contain only letters, digits, dots, dashes and underscores";
  if (location.region.empty() || location.region.size() > 64 || !consists_of(location.region, ""))
    return "invalid region; use a name such as eu-central-1";
  return {};
}

std::string to_hex(const Hash& hash) { return in_hex(hash); }

std::optional<Hash> hash_from_hex(std::string_view text) {
  if (text.size() != 2 * kHashBytes || text.find_first_not_of(kHexDigits) != std::string_view::npos) return {};
  return from_hex(text);
}

}  // namespace gavel::files
