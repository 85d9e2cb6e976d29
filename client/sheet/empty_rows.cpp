#include "client/sheet/empty_rows.hpp"

#include <algorithm>
#include <cstring>

namespace gavel::sheet {
namespace {

/// The name of a tag without its namespace prefix. `tag` runs from '<' to '>'.
std::string_view local_tag_name(const char* tag) {
  const char* begin = tag + (tag[1] == '/' ? 2 : 1);
  const char* end = begin;
  for (; *end > ' ' && *end != '/' && *end != '>'; ++end)
    if (*end == ':') begin = end + 1;
  return {begin, static_cast<std::size_t>(end - begin)};
}

}  // namespace

void EmptyRowFilter::feed(std::string_view piece) {
  constexpr auto kNone = std::string::npos;
  const std::size_t fresh = xml_.size();
  xml_.append(piece);
  if (piece.find('>') == kNone) return;
  // The XML is compacted in place: `kept` is the end of the output, and `from` the start of what is not yet moved.
  char* const xml = xml_.data();
  std::size_t kept = scanned_;
  std::size_t from = scanned_;
  const auto keep_until = [&](std::size_t end) {
    std::memmove(xml + kept, xml + from, end - from);
    kept += end - from;
    from = end;
  };
  std::size_t at = scanned_;
  while (at < xml_.size()) {
    const std::size_t open = std::min(xml_.find('<', at), xml_.size());
    const std::size_t close = xml_.find('>', std::max(open, fresh));
    if (close == kNone) {
      at = open;
      break;
    }
    at = close + 1;
    const std::string_view name = local_tag_name(xml + open);
    if (name.size() == 1 && name[0] == 'c') continue;
    if (name != "row") {
      empty_row_ = kNone;
      continue;
    }
    const bool is_end_tag = xml[open + 1] == '/';
    if (!is_end_tag) {
      empty_row_ = kept + (open - from);
      row_has_number_ = std::string_view(xml + open, close - open).find(" r=") != kNone;
    }
    if (!is_end_tag && xml[close - 1] != '/') continue;
    if (empty_row_ != kNone) {
      keep_until(at);
      kept = empty_row_;
      // A row without a number counts towards the numbers of the rows after it.
      if (!row_has_number_) kept += std::string_view("<row/>").copy(xml + kept, kNone);
    }
    empty_row_ = kNone;
  }
  keep_until(at);
  scanned_ = kept;
  keep_until(xml_.size());
  xml_.resize(kept);
}

}  // namespace gavel::sheet
