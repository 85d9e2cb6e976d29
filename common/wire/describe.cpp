#include "common/wire/describe.hpp"

#include "common/base/utf8.hpp"

namespace gavel::wire {
namespace {

/// Bytes of the UTF-8 character that begins here, or 0 if none does or it is a control character.
std::size_t character_at(BytesView bytes) {
  const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(bytes[i]); };
  const unsigned char first = byte(0);
  if (first < 0x80) return first >= 0x20 && first != 0x7f ? 1 : 0;
  const std::size_t length = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : 2;
  if (first < 0xc2 || first > 0xf4 || bytes.size() < length) return 0;
  for (std::size_t i = 1; i < length; ++i)
    if (!is_continuation_byte(bytes[i])) return 0;
  return first == 0xc2 && byte(1) < 0xa0 ? 0 : length;
}

constexpr std::size_t kBlock = 64;

/// Whether the first kBlock bytes are printable ASCII. The loop has no early exit, so that the compiler vectorizes it.
bool starts_with_plain_block(BytesView bytes) {
  if (bytes.size() < kBlock) return false;
  unsigned char others = 0;
  for (std::size_t i = 0; i < kBlock; ++i) others |= static_cast<unsigned char>(bytes[i] < ' ' || bytes[i] > '~');
  return others == 0;
}

std::string with_point(std::uint64_t micros) {
  const std::string fraction = std::to_string(micros % 1'000'000);
  return std::to_string(micros / 1'000'000) + "." + std::string(6 - fraction.size(), '0') + fraction;
}

}  // namespace

std::string shown(BytesView bytes) {
  std::size_t printed = 0;
  for (std::size_t at = 0; at < bytes.size();) {
    const std::size_t length =
        at >= kShownText && starts_with_plain_block(bytes.substr(at)) ? kBlock : character_at(bytes.substr(at));
    if (length == 0) return "<" + std::to_string(bytes.size()) + " bytes>";
    at += length;
    if (at <= kShownText) printed = at;
  }
  std::string out = "\"";
  out.reserve(printed + 2);
  for (const char letter : bytes.substr(0, printed)) {
    if (letter == '"' || letter == '\\') out += '\\';
    out += letter;
  }
  out += printed < bytes.size() ? "…\"" : "\"";
  return out;
}

std::string shown(Duration duration) {
  const auto micros = duration.count();
  return micros % 1000 == 0 ? std::to_string(micros / 1000) + "ms" : std::to_string(micros) + "us";
}

std::string shown(WallTime time) {
  const auto micros = static_cast<std::uint64_t>(time.micros);
  return time.micros < 0 ? "-" + with_point(0 - micros) : with_point(micros);
}

std::string describing::shown_fields(const Field* fields, std::size_t count, std::string_view names) {
  std::string out = "{";
  for (std::size_t i = 0; i < count; ++i) {
    out.append(i > 0 ? ", " : "").append(field_name(names, 0)).append("=").append(fields[i].shown(fields[i].value));
    names.remove_prefix(std::min(names.find(','), names.size() - 1) + 1);
  }
  out += '}';
  return out;
}

std::string describing::named(std::string_view name, Field message) {
  return std::string(name) + message.shown(message.value);
}

}  // namespace gavel::wire
