#include "common/text/text.hpp"

#include "common/base/utf8.hpp"
#include "common/text/wording.hpp"
#include "common/wire/services/directory_records.hpp"

namespace gavel {
namespace {

constexpr std::string_view kNonJoiner = "\xe2\x80\x8c";

/// Whether the text begins with a character from U+0600 to U+0DFF.
bool begins_with_joining_letter(std::string_view text) {
  if (text.size() < 2) return false;
  const auto first = static_cast<unsigned char>(text[0]);
  return (first >= 0xd8 && first <= 0xdf) || (first == 0xe0 && static_cast<unsigned char>(text[1]) <= 0xb7);
}

/// Removes the non-joiners that are allowed.
std::string without_non_joiners(std::string_view text) {
  std::string out;
  std::size_t previous = text.size();
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool allowed = text.substr(at).starts_with(kNonJoiner) && begins_with_joining_letter(text.substr(previous)) &&
                         begins_with_joining_letter(text.substr(at + kNonJoiner.size()));
    if (allowed) at += kNonJoiner.size();
    if (!is_continuation_byte(text[at])) previous = at;
    out += text[at];
  }
  return out;
}

}  // namespace

bool is_user_text(std::string_view text, std::size_t min, std::size_t max) {
  return is_plain_text(text, min, max) || (scope_level() >= 3 && text.size() >= min && text.size() <= max &&
                                           is_plain_text(without_non_joiners(text), 0, max));
}

bool is_user_lines(std::string_view text, std::size_t max) {
  return is_plain_lines(text, max) ||
         (scope_level() >= 3 && text.size() <= max && is_plain_lines(without_non_joiners(text), max));
}

std::string Quoted::operator()(std::string_view text) const {
  constexpr std::size_t kShown = 48;
  if (is_user_text(text, 0, kShown)) return "'" + std::string(text) + "'";
  std::string shown;
  for (const char c : text.substr(0, kShown)) shown += c >= ' ' && c <= '~' ? c : '?';
  return "'" + shown + (text.size() > kShown ? "...'" : "'");
}

bool is_item_id(std::string_view id) {
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'); };
  if (id.empty() || id.size() > directory::kMaxItemId || !is_letter(id.front()) || !is_letter(id.back())) return false;
  for (std::size_t i = 0; i < id.size(); ++i)
    if (!is_letter(id[i]) && (id[i] != '-' || id[i - 1] == '-')) return false;
  return true;
}

}  // namespace gavel
