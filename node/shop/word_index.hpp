// An inverted index that finds items by category and keywords, sorted by the number of matches and then by ID. Each row
// covers one word of a category and a block of 4096 item IDs, as a bitmap or a short list. A search adds up the
// bitmaps, so it reads one small row for each word and block, however common the word is. Search terms never become
// part of the SQL text.
//
// The empty category holds the text index of feature level 3: all words of all items, in stock or not. Its empty word
// marks the items in stock, so an item that sells out changes one row however long its description is.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/wire/shop/products.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::shop {

struct WordRow {
  static constexpr std::string_view kTable = "words";
  static constexpr std::size_t kKeys = 3;
  static constexpr std::size_t kFixed = 3;
  std::string category;
  /// The empty word lists all items of the category.
  std::string word;
  std::uint64_t block = 0;
  /// The items' offsets in the block, as ascending 16-bit little-endian numbers. From 256 items on, it is a bitmap.
  Blob items;
  GAVEL_FIELDS(category, word, block, items);
};

/// Callers must pass folded categories and words (text.hpp), without duplicates.
class WordIndex {
 public:
  WordIndex(SQLite::Database& database, RowSum& sum);

  void add(const std::string& category, const std::vector<std::string>& words, std::uint64_t item);
  void remove(const std::string& category, const std::vector<std::string>& words, std::uint64_t item);

  /// search() returns at most `limit` items after the rank `after`, each with its number of matching words. Without
  /// words, every item of the category has one match. The index folds only Latin-1, so `cases` (products::Search) lists
  /// the other letters that are equivalent.
  using Cases = std::vector<std::vector<std::string>>;
  std::vector<products::Rank> search(const std::string& category, std::vector<std::string> words,
                                     const std::optional<products::Rank>& after, std::size_t limit,
                                     const Cases& cases = {}) const;
  /// Adds an item to some words of the text index, or removes it from them.
  void set_text(const std::vector<std::string>& words, std::uint64_t item, bool present);
  /// At most `limit` items in stock, from `last` down, that have all the words in the text index. A word also matches
  /// with or without a final "s". An empty category means all categories.
  std::vector<std::uint64_t> find(const std::string& category, const std::vector<std::string>& words,
                                  std::uint64_t last, std::size_t limit, const Cases& cases) const;
  /// The next category in which there are items; nothing after the last.
  std::optional<std::string> category_after(const std::string& category) const;

  std::uint64_t count() const { return rows_.count(); }

 private:
  void set(const std::string& category, const std::string& word, std::uint64_t item, bool present);

  Table<WordRow> rows_;
  Statement blocks_;
  Statement block_;
  Statement next_category_;
  Statement category_from_;
  Statement word_from_;
};

}  // namespace gavel::shop
