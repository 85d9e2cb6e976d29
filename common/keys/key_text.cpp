#include "common/keys/key_text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <map>
#include <optional>
#include <sstream>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/digest.hpp"
#include "common/base/hex.hpp"
#include "common/base/print.hpp"

namespace gavel::keys {
namespace {

constexpr std::string_view kVersion = " 1";

struct Kind {
  Holder holder;
  std::string_view first_line;  ///< Without the version.
  std::string_view name;
  std::string_view comment;
};

constexpr std::array<Kind, 6> kKinds{{
    {Holder::nodes, "gavel house key", "a cluster key",
     "Anyone with this file can run a node and read all cluster traffic. Keep it readable by the nodes only."},
    {Holder::operators, "gavel operators key", "an operator key",
     "Anyone with this file can operate the cluster. Keep it readable by its owner only."},
    {Holder::payments, "gavel payments key", "a payment key",
     "Anyone with this file can act as the cluster's payment service. Keep it readable by its owner only."},
    {Holder::web, "gavel web key", "a web key",
     "Anyone with this file can send requests on behalf of any number of visitors. Keep it readable by its owner "
     "only."},
    {Holder::clients, "gavel client key", "a client key",
     "Anyone with this file can send commands and queries to the group. Keep it readable by its owner only."},
    {Holder::everybody, "gavel public key", "a public key", "This file is public. Bidders need it to connect."},
}};

const Kind& kind_of(Holder holder) {
  return *std::find_if(kKinds.begin(), kKinds.end(), [&](const Kind& kind) { return kind.holder == holder; });
}

std::optional<Bytes> key_from_hex(const std::string& text) {
  return text.size() == 2 * kKeyBytes ? from_hex(text) : std::nullopt;
}

/// The lines that the checksum covers.
std::string checked_lines(const Key& key) {
  std::string out = std::string(kind_of(key.holder).first_line) + std::string(kVersion) + "\n";
  out += "door " + std::to_string(key.open.door) + "\n";
  if (key.holder != Holder::nodes)
    out += "nodes " + in_hex(key.open.nodes) + "\nbeacons " + in_hex(key.open.beacons) + "\n";
  if (!key.secret.empty()) out += "secret " + in_hex(key.secret) + "\n";
  return out + "fingerprint " + fingerprint(key.open) + "\n";
}

std::string trimmed(const std::string& line) {
  constexpr const char* kBlank = " \t\r\n";
  const auto begin = line.find_first_not_of(kBlank);
  return begin == std::string::npos ? std::string() : line.substr(begin, line.find_last_not_of(kBlank) - begin + 1);
}

std::vector<std::string> lines_of(std::string text) {
  std::replace(text.begin(), text.end(), '\r', '\n');
  constexpr std::string_view kByteOrderMark = "\xef\xbb\xbf";
  std::istringstream in(text.starts_with(kByteOrderMark) ? text.substr(kByteOrderMark.size()) : text);
  std::vector<std::string> out;
  for (std::string line; std::getline(in, line);)
    if (line = trimmed(line); !line.empty() && !line.starts_with('#')) out.push_back(line);
  return out;
}

/// Builds a key from the file's fields. The caller verifies the fingerprint and the checksum.
std::optional<Key> key_in(Holder holder, std::map<std::string, std::string>& values) {
  std::uint32_t door = 0;
  const std::string& number = values["door"];
  std::from_chars(number.data(), number.data() + number.size(), door);
  if (door < 1 || door > kDoors) return std::nullopt;
  const auto secret = key_from_hex(values["secret"]);
  if (holder != Holder::everybody && !secret) return std::nullopt;
  if (holder == Holder::nodes) return key_from(*secret, door);
  const auto nodes = key_from_hex(values["nodes"]);
  const auto beacons = key_from_hex(values["beacons"]);
  if (!nodes || !beacons) return std::nullopt;
  return Key{holder, {*nodes, *beacons, door}, secret.value_or(Bytes())};
}

}  // namespace

std::string what_is(Holder holder) { return std::string(kind_of(holder).name); }

std::string text_of(const Key& key) {
  const std::string checked = checked_lines(key);
  const auto after_first = checked.find('\n') + 1;
  // The checksum omits the origin, so that programs which do not know that line can read the key.
  return checked.substr(0, after_first) + "# " + std::string(kind_of(key.holder).comment) + "\n" +
         (key.has_join_code ? "origin join-code\n" : "") + checked.substr(after_first) + "checksum " +
         hex(digest_of(checked).value) + "\n";
}

Result<Key> parse_key(const std::string& text) {
  const auto lines = lines_of(text);
  if (lines.empty()) return fail("is empty: expected a key file");
  const auto kind = std::find_if(kKinds.begin(), kKinds.end(),
                                 [&](const Kind& one) { return lines.front().starts_with(one.first_line); });
  if (kind == kKinds.end()) return fail("is not a Gavel key file: expected a first line such as 'gavel house key 1'");
  if (lines.front() != std::string(kind->first_line) + std::string(kVersion))
    return fail("has a key format that this version does not support ('" + lines.front().substr(0, 40) + "')");
  std::map<std::string, std::string> values;
  for (const auto& line : lines) {
    const auto space = line.find(' ');
    if (space != std::string::npos) values[line.substr(0, space)] = trimmed(line.substr(space));
  }
  const std::string whole =
      std::string(kind->name) + ", but it is incomplete: copy it again, from 'gavel' in the first line to ";
  if (!values.contains("checksum")) return fail("is " + whole + "the checksum in the last");
  auto key = key_in(kind->holder, values);
  if (!key || values["fingerprint"] != fingerprint(key->open) ||
      values["checksum"] != hex(digest_of(checked_lines(*key)).value))
    return fail("is " + whole + "the checksum in the last; a character was lost or changed");
  key->has_join_code = values["origin"] == "join-code";
  return *std::move(key);
}

}  // namespace gavel::keys
