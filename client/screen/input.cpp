#include "client/screen/input.hpp"

#include <algorithm>

#include "common/base/utf8.hpp"

namespace gavel::screen {
namespace {

bool is_inside_character(const std::string& text, std::size_t at) {
  return at < text.size() && is_continuation_byte(text[at]);
}

}  // namespace

bool Input::edit(const Key& key, std::size_t max_bytes) {
  switch (key.code) {
    case Key::Code::text:
    case Key::Code::paste:
      insert(displayable(key.text), max_bytes);
      return true;
    case Key::Code::left:
      cursor_ = previous();
      return true;
    case Key::Code::right:
      cursor_ = next();
      return true;
    case Key::Code::word_left:
      cursor_ = previous_word();
      return true;
    case Key::Code::word_right:
      cursor_ = std::min(text_.find(' ', text_.find_first_not_of(' ', cursor_)), text_.size());
      return true;
    case Key::Code::home:
      cursor_ = 0;
      return true;
    case Key::Code::end:
      cursor_ = text_.size();
      return true;
    case Key::Code::backspace:
      erase(previous(), cursor_);
      return true;
    case Key::Code::erase:
      erase(cursor_, next());
      return true;
    case Key::Code::erase_to_end:
      erase(cursor_, text_.size());
      return true;
    case Key::Code::erase_word:
      erase(previous_word(), cursor_);
      return true;
    case Key::Code::clear_line:
      clear();
      return true;
    default:
      return false;
  }
}

void Input::draw(Frame& frame, const std::string& prompt, std::size_t columns) const {
  const std::size_t room = columns - std::min(columns, width_of(prompt) + 1);
  const std::string after = text_.substr(cursor_);
  const std::string before = tail(text_.substr(0, cursor_), room - std::min(width_of(after), room / 2));
  frame.cursor_row = frame.lines.size();
  frame.cursor_column = width_of(prompt) + width_of(before);
  frame.lines.push_back(line(prompt, Ink::strong).add(head(before + after, room)));
}

void Input::insert(std::string added, std::size_t max_bytes) {
  std::size_t length = std::min(added.size(), max_bytes - std::min(max_bytes, text_.size()));
  while (length > 0 && is_inside_character(added, length)) --length;
  added.resize(length);
  text_.insert(cursor_, added);
  cursor_ += length;
}

void Input::erase(std::size_t from, std::size_t to) {
  text_.erase(from, to - from);
  cursor_ = from;
}

std::size_t Input::previous() const {
  std::size_t at = std::max<std::size_t>(cursor_, 1) - 1;
  while (at > 0 && is_inside_character(text_, at)) --at;
  return at;
}

std::size_t Input::next() const {
  std::size_t at = std::min(cursor_ + 1, text_.size());
  while (is_inside_character(text_, at)) ++at;
  return at;
}

std::size_t Input::previous_word() const {
  std::size_t at = cursor_;
  while (at > 0 && text_[at - 1] == ' ') --at;
  while (at > 0 && text_[at - 1] != ' ') --at;
  return at;
}

}  // namespace gavel::screen
