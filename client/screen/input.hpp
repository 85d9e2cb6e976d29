// A line of input with a cursor.
#pragma once

#include <string>
#include <utility>

#include "client/screen/frame.hpp"

namespace gavel::screen {

class Input {
 public:
  Input() = default;
  /// The cursor starts at the end.
  explicit Input(std::string text) : text_(std::move(text)), cursor_(text_.size()) {}

  /// Applies a character, pasted text or an editing key. Returns false for any other key.
  bool edit(const Key& key, std::size_t max_bytes = 500);
  /// Inserts a question mark for a key or a paste whose meaning is unclear. The line is then not a valid amount.
  void mark_slip() { insert("?", text_.size() + 1); }
  /// Appends the line to the frame, and puts the frame's cursor in it. A long line scrolls with the cursor.
  void draw(Frame& frame, const std::string& prompt, std::size_t columns) const;

  const std::string& text() const { return text_; }
  bool empty() const { return text_.empty(); }
  void clear() { erase(0, text_.size()); }
  /// Returns the text, and clears the line.
  std::string take() { return std::exchange(*this, {}).text_; }

 private:
  void insert(std::string added, std::size_t max_bytes);
  void erase(std::size_t from, std::size_t to);
  std::size_t previous() const;
  std::size_t next() const;
  std::size_t previous_word() const;

  std::string text_;
  std::size_t cursor_ = 0;  ///< In bytes, and never inside a character.
};

}  // namespace gavel::screen
