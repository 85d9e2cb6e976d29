#include "client/screen/key_decoder.hpp"

#include <bit>

#include "common/base/utf8.hpp"

namespace gavel::screen {
namespace {

constexpr char kEscapeByte = '\x1b';
/// An escape byte that nothing follows within this time is the Esc key.
constexpr Duration kEscapeDelay = 25ms;
/// How long the rest of a character, an escape sequence or pasted text may take to arrive.
constexpr Duration kRestDelay = 2s;

constexpr char control(char letter) { return static_cast<char>(letter & 0x1f); }

std::optional<Key> key_of_control(char byte) {
  using Code = Key::Code;
  constexpr std::pair<char, Code> kKeys[] = {{'\n', Code::enter},
                                             {'\r', Code::enter},
                                             {'\t', Code::tab},
                                             {'\x7f', Code::backspace},
                                             {'\b', Code::backspace},
                                             {control('A'), Code::home},
                                             {control('B'), Code::left},
                                             {control('D'), Code::quit},
                                             {control('E'), Code::end},
                                             {control('F'), Code::right},
                                             {control('K'), Code::erase_to_end},
                                             {control('L'), Code::resize},
                                             {control('U'), Code::clear_line},
                                             {control('W'), Code::erase_word}};
  for (const auto& [known, code] : kKeys)
    if (known == byte) return Key{code};
  return std::nullopt;
}

/// `sequence` is what follows the escape byte, such as "[1;5D" or "Op".
std::optional<Key> key_of_sequence(const std::string& sequence) {
  using Code = Key::Code;
  constexpr std::string_view kKeypad = "*+,-./0123456789";  // In application mode, these send "Oj" to "Oy".
  constexpr std::pair<std::string_view, Code> kKeys[] = {
      {"A", Code::up},      {"B", Code::down},      {"C", Code::right}, {"D", Code::left},  {"H", Code::home},
      {"F", Code::end},     {"Z", Code::back_tab},  {"1", Code::home},  {"3", Code::erase}, {"4", Code::end},
      {"5", Code::page_up}, {"6", Code::page_down}, {"7", Code::home},  {"8", Code::end}};
  const char last = sequence.back();
  // Ctrl or Alt with Left or Right. All other modifiers are ignored.
  if (sequence == "[1;5D" || sequence == "[1;3D" || sequence == "Od") return Key{Code::word_left};
  if (sequence == "[1;5C" || sequence == "[1;3C" || sequence == "Oc") return Key{Code::word_right};
  if (sequence == "OM") return Key{Code::enter};
  if (sequence.front() == 'O' && last >= 'j' && last <= 'y')
    return Key{Code::text, std::string(1, kKeypad[static_cast<std::size_t>(last - 'j')])};
  const std::string name = last == '~' ? sequence.substr(1, sequence.find_first_of(";~") - 1) : std::string(1, last);
  for (const auto& [known, code] : kKeys)
    if (known == name) return Key{code};
  return std::nullopt;
}

/// A slash joins lines and cells, because "1 200" would be a valid amount.
std::string pasted_line(std::string_view pasted) {
  std::string joined;
  bool after_break = false;
  for (const char byte : pasted) {
    const bool is_break = static_cast<unsigned char>(byte) < ' ' || byte == '\x7f';
    if (!is_break && after_break && !joined.empty()) joined += " / ";
    if (!is_break) joined += byte;
    after_break = is_break;
  }
  return displayable(joined);
}

}  // namespace

std::optional<Key> KeyDecoder::read(Duration wait) {
  constexpr int kMostSkipped = 4096;
  for (int skipped = 0; skipped < kMostSkipped; ++skipped) {
    const auto byte = unread_ ? std::exchange(unread_, std::nullopt) : source_(skipped == 0 ? wait : Duration{});
    if (!byte) break;
    const bool after_escape = std::exchange(after_escape_, false);
    if (std::exchange(after_lone_escape_, false) && *byte == '[') return read_late_sequence();
    if (auto key = *byte == kEscapeByte ? read_escape_sequence() : read_character(*byte)) {
      key->after_escape = after_escape;
      return key;
    }
  }
  return std::nullopt;
}

std::optional<Key> KeyDecoder::read_character(char first) {
  if (auto key = key_of_control(first)) return key;
  std::string bytes(1, first);
  for (int left = std::countl_one(static_cast<unsigned char>(first)) - 1; left > 0; --left) {
    unread_ = source_(kRestDelay);
    if (!unread_ || !is_continuation_byte(*unread_)) break;
    bytes += *std::exchange(unread_, std::nullopt);
  }
  std::string text = displayable(bytes);
  if (text.empty()) return std::nullopt;
  return Key{Key::Code::text, std::move(text)};
}

std::optional<Key> KeyDecoder::read_escape_sequence() {
  const auto introducer = source_(kEscapeDelay);
  // These edit a line in a shell. Read as Esc, they would clear it.
  if (introducer == '\x7f' || introducer == '\b') return Key{Key::Code::erase_word};
  if (introducer == 'b') return Key{Key::Code::word_left};
  if (introducer == 'f') return Key{Key::Code::word_right};
  if (!introducer || (*introducer != '[' && *introducer != 'O')) {
    unread_ = introducer;
    after_escape_ = introducer.has_value();
    after_lone_escape_ = !introducer;
    return Key{.code = Key::Code::escape, .may_be_alt = after_escape_};
  }
  return finish_sequence(*introducer);
}

/// A slow link can delay the rest of a sequence until its first byte has acted as Esc and cleared the line. A question
/// mark replaces the rest, so that pasted letters are not commands, and the end of an amount is not bid.
Key KeyDecoder::read_late_sequence() {
  unread_ = source_(kEscapeDelay);
  if (!unread_) return {Key::Code::text, "["};
  finish_sequence('[');
  return {Key::Code::paste, "?"};
}

std::optional<Key> KeyDecoder::finish_sequence(char introducer) {
  constexpr std::size_t kLongestSequence = 256;
  std::string sequence(1, introducer);
  // The Linux console sends "[[A" for F1, and rxvt ends some sequences with '$'.
  while (sequence.size() == 1 || sequence == "[[" || (sequence.back() < '@' && sequence.back() != '$')) {
    const auto byte = unread_ ? std::exchange(unread_, std::nullopt) : source_(kRestDelay);
    if (byte == kEscapeByte) unread_ = byte;
    if (!byte || unread_ || sequence.size() == kLongestSequence) return std::nullopt;
    sequence += *byte;
  }
  if (sequence == "[200~") return read_paste();
  return sequence.starts_with("[[") ? std::nullopt : key_of_sequence(sequence);
}

Key KeyDecoder::read_paste() {
  constexpr std::string_view kEndMarker = "\x1b[201~";
  constexpr std::size_t kMostBytes = 4096;
  std::string pasted;
  while (const auto byte = source_(kRestDelay)) {
    if (pasted.size() == kMostBytes + kEndMarker.size()) pasted.erase(kMostBytes, 1);
    pasted += *byte;
    if (!pasted.ends_with(kEndMarker)) continue;
    pasted.resize(pasted.size() - kEndMarker.size());
    break;
  }
  return {Key::Code::paste, pasted_line(pasted)};
}

}  // namespace gavel::screen
