#include "client/house/office/bank/misreadings.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "common/base/digest.hpp"

namespace gavel::bank {
namespace {

struct Misreading {
  std::string saved_as = {};  ///< The code page that the file had before staff saved it as UTF-8, if they did.
  std::string read_as = {};   ///< If it is empty, the named encoding was applied to a file in UTF-8.
};

std::vector<Misreading> possible_misreadings(const StatementFile& file) {
  std::vector<Misreading> all{{.read_as = kFormerDefaultEncoding}, {}};
  if (file.stored_layout) all.push_back({.read_as = file.stored_layout->encoding});
  if (file.next_layout)
    for (const char* code_page : {"windows-1250", "windows-1251", "windows-1253", "windows-1254", "windows-1257",
                                  "ISO-8859-2", "ISO-8859-15", "CP850", "CP852", "MACINTOSH"})
      all.push_back({.saved_as = code_page, .read_as = kFormerDefaultEncoding});
  return all;
}

/// Returns the right text if the mistake cannot have happened to this file.
std::string misread_text(BytesView bytes, const std::string& text, const std::string& named, const Misreading& how) {
  const std::string& read_as = how.read_as.empty() ? named : how.read_as;
  if (read_as.empty()) return text;
  return (how.saved_as.empty() ? Result<Bytes>(bytes) : unicode::converted(text, "UTF-8", how.saved_as))
      .and_then([&](const Bytes& saved) { return unicode::converted(saved, read_as, "UTF-8"); })
      .and_then([](const Bytes& garbled) { return unicode::decode_text(garbled); })
      .value_or(text);
}

/// Pairs the lines of two readings by what no code page changes, and otherwise by their order.
void adopt_known_keys(std::vector<Line>& lines, const std::vector<Line>& misread, const HouseFacts& house) {
  const auto place_of = [](const Line& line) { return std::tuple(line.row, line.day, line.amount.minor); };
  std::multimap<std::tuple<std::size_t, Day, std::int64_t>, std::string> keys;
  for (const Line& line : misread) keys.emplace(place_of(line), line.key);
  std::set<std::string> used;
  for (const Line& line : lines) used.insert(line.key);
  for (Line& line : lines) {
    const auto other = keys.lower_bound(place_of(line));
    if (other == keys.end() || other->first != place_of(line)) continue;
    if (!house.has_line(line.key) && house.has_line(other->second) && used.insert(other->second).second)
      line.key = other->second;
    keys.erase(other);
  }
}

}  // namespace

void keep_imported_keys(StatementFile& file, const HouseFacts& house,
                        const std::function<std::vector<Line>(const Decoder&)>& read_again) {
  if (!house.has_line) return;
  const auto may_be_known = [&house](const Line& line) {
    return line.day <= house.last_imported_day && !house.has_line(line.key);
  };
  std::set<std::uint64_t> tried;
  for (const Misreading& how : possible_misreadings(file)) {
    if (std::ranges::none_of(file.lines, may_be_known)) return;
    const auto misread = [&](BytesView bytes, const std::string& encoding) -> Result<std::string> {
      const auto text = unicode::decode_text(bytes, encoding);
      if (!text) return tl::unexpected(text.error());
      std::string garbled = misread_text(bytes, *text, encoding, how);
      // Many code pages give the same text, so a table is parsed only once for each result.
      if (file.next_layout && (garbled == *text || !tried.insert(digest_of(garbled).value).second))
        return fail("this reading adds no keys");
      return garbled;
    };
    adopt_known_keys(file.lines, read_again(misread), house);
  }
}

}  // namespace gavel::bank
