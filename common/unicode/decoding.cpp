#include "common/unicode/decoding.hpp"

#include <iconv.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <string_view>
#include <utility>

#include "common/base/phrase.hpp"

namespace gavel::unicode {
namespace {

/// Empty if the file has no byte order mark.
std::string marked_encoding(BytesView bytes) {
  if (bytes.starts_with(BytesView("\xff\xfe\0\0", 4)) || bytes.starts_with(BytesView("\0\0\xfe\xff", 4)))
    return "UTF-32";
  if (bytes.starts_with("\xff\xfe") || bytes.starts_with("\xfe\xff")) return "UTF-16";
  return bytes.starts_with("\xef\xbb\xbf") ? "UTF-8" : "";
}

/// Needs no second copy of a large file. `with` must not be longer than `what`.
void shorten_in_place(std::string& text, std::string_view what, std::string_view with) {
  std::size_t length = std::min(text.find(what), text.size());
  for (std::size_t at = length; at < text.size();) {
    const std::size_t from = at + what.size();
    at = std::min(text.find(what, from), text.size());
    length += with.copy(text.data() + length, with.size());
    std::memmove(text.data() + length, text.data() + from, at - from);
    length += at - from;
  }
  text.resize(length);
}

/// `option` has the likely values of --encoding.
tl::unexpected<Error> refuse_encoding(const Phrase& reason, EncodingInput input, std::string_view option) {
  if (input == EncodingInput::form)
    return fail(phrase("{0}. Save it as UTF-8, or choose its character encoding in the import options", reason));
  Phrase advice = phrase("{0}. Save it as UTF-8", reason);
  if (input == EncodingInput::option) advice.append(Phrase(option), ", or add --encoding ");
  return fail(std::move(advice));
}

Result<std::string> as_utf8(BytesView bytes, const std::string& encoding, EncodingInput input) {
  const auto is_text = [](const Result<Bytes>& text) { return text && text->find('\0') == Bytes::npos; };
  // A mistyped name must not go unnoticed, because a bank layout stores it for later files.
  if (!encoding.empty())
    if (auto known = converted({}, encoding, "UTF-8"); !known) return known;
  const std::string marked = marked_encoding(bytes);
  auto text = converted(bytes, marked.empty() ? "UTF-8" : marked, "UTF-8");
  if (is_text(text)) return text;
  if (!marked.empty())
    return refuse_encoding(
        text ? phrase("the file is not a text file") : phrase("{0}, although the file is marked so", text.error()),
        EncodingInput::none, {});
  if (!encoding.empty()) text = converted(bytes, encoding, "UTF-8");
  if (is_text(text)) return text;
  if (bytes.find('\0') != BytesView::npos)
    return refuse_encoding(phrase("the file is not a text file, or is UTF-16 without a byte order mark"), input,
                           "UTF-16LE or UTF-16BE");
  return refuse_encoding(encoding.empty() ? phrase("{0}, so the file probably has a Windows code page", text.error())
                                          : phrase("{0}, so the file probably has another code page", text.error()),
                         input, "windows-1252 (Western Europe), windows-1250 (Central Europe) or another code page");
}

}  // namespace

Result<Bytes> converted(BytesView bytes, const std::string& from, const std::string& to) {
  iconv_t converter = ::iconv_open(to.c_str(), from.c_str());
  if (reinterpret_cast<std::intptr_t>(converter) == -1)
    return fail(phrase("unknown encoding {0}. Run iconv --list to see the valid names", from));
  Bytes text;
  text.reserve(bytes.size());
  std::array<char, 65'536> piece{};
  char* next = const_cast<char*>(bytes.data());  // iconv does not write to its input.
  std::size_t left = bytes.size();
  for (bool has_more = true; has_more;) {
    char* end = piece.data();
    std::size_t room = piece.size();
    // A last call without input releases a letter that some code pages hold back for a following accent.
    const bool is_last = left == 0;
    ::iconv(converter, is_last ? nullptr : &next, &left, &end, &room);
    has_more = !is_last && (left == 0 || errno == E2BIG);
    text.append(piece.data(), end);
  }
  ::iconv_close(converter);
  if (left == 0) return text;
  const auto line_ends = std::max(std::ranges::count(text, '\n'), std::ranges::count(text, '\r'));
  return fail(phrase("line {0} is not {1}", line_ends + 1, from));
}

Result<std::string> decode_text(BytesView bytes, const std::string& encoding, EncodingInput input) {
  auto text = as_utf8(bytes, encoding, input);
  if (!text) return text;
  if (text->ends_with('\x1a')) text->pop_back();  // The DOS end-of-file marker.
  shorten_in_place(*text, "\ufeff", "");
  for (const char* line_end : {"\r\r\n", "\r\n", "\r"}) shorten_in_place(*text, line_end, "\n");
  return text;
}

}  // namespace gavel::unicode
