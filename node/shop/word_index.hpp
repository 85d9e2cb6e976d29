// Finds items by category and keywords: those that match most keywords first, then by id. For each word of a category
// the items that have it stand in blocks of 4096 ids, a bit each (or a list while there are few), and a search adds up
// the bits: it reads at most one small row for each word and 4096 items, however common its words are. Nothing that was
// searched for is ever part of a query.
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
  /// Empty: all items of the category.
  std::string word;
  std::uint64_t block = 0;
  /// Their places in the block: ascending, 2 bytes each, little end first; as bits from 256 items on.
  Blob items;
  GAVEL_FIELDS(category, word, block, items);
};

/// Categories and words are folded (text.hpp), and each word comes once.
class WordIndex {
 public:
  WordIndex(SQLite::Database& database, RowSum& sum);

  void add(const std::string& category, const std::vector<std::string>& words, std::uint64_t item);
  void remove(const std::string& category, const std::vector<std::string>& words, std::uint64_t item);

  /// At most `limit` items after that rank, each with how many words it matches; without words all of the category,
  /// which match 1.
  /// The index folds only Latin-1. `cases` (products::Search) says which other letters are the same.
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
