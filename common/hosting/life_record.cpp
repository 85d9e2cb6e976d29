#include "common/hosting/life_record.hpp"

#include <algorithm>
#include <sstream>

#include "common/base/digest.hpp"
#include "common/base/numbers.hpp"
#include "common/base/print.hpp"

namespace gavel::hosting {
namespace {

std::string text_of(const Lives& lives) {
  std::string out;
  for (const auto life : lives) out += " " + hex(life.value);
  return out.empty() ? " " + hex(0) : out;
}

Lives lives_in(const std::string& text) {
  Lives out;
  std::istringstream words(text);
  for (std::string word; words >> word;)
    if (const Incarnation life{number_in(word, 16).value_or(0)}; life) add_life(out, life);
  return out;
}

}  // namespace

std::string text_of(const LifeRecord& record) {
  std::string why = record.overtaken;
  std::replace(why.begin(), why.end(), '\n', ' ');
  const std::string text = "gavel life 1\nnode " + hex(record.node.value) + "\nstarts " +
                           std::to_string(record.starts) + "\ntook-part" + text_of(record.took_part) + "\novertaken " +
                           why + "\n";
  return text + "checksum " + hex(digest_of(text).value) + "\n";
}

std::optional<LifeRecord> parse_life(const std::string& text) {
  LifeRecord out;
  std::istringstream in(text);
  for (std::string line; std::getline(in, line);) {
    const auto space = line.find(' ');
    const auto key = line.substr(0, space);
    const auto value = space == std::string::npos ? std::string() : line.substr(space + 1);
    if (key == "node") out.node.value = number_in(value, 16).value_or(0);
    if (key == "starts") out.starts = number_in(value).value_or(0);
    if (key == "took-part") out.took_part = lives_in(value);
    if (key == "overtaken") out.overtaken = value;
  }
  return text == text_of(out) ? std::optional(out) : std::nullopt;
}

}  // namespace gavel::hosting
