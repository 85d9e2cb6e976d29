#include "node/shop/word_index.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <set>

#include "node/shop/text.hpp"

namespace gavel::shop {
namespace {

using products::Rank;

constexpr std::size_t kBlock = 4096;
constexpr std::size_t kWords = kBlock / 64;
constexpr std::size_t kBitmapBytes = kBlock / 8;

/// The items of a block, a bit each.
struct Members {
  std::array<std::uint64_t, kWords> bits{};

  void set(std::size_t place, bool present) {
    const std::uint64_t bit = std::uint64_t{1} << place % 64;
    bits[place / 64] = present ? bits[place / 64] | bit : bits[place / 64] & ~bit;
  }
  void add(const Members& others) {
    for (std::size_t i = 0; i < kWords; ++i) bits[i] |= others.bits[i];
  }
  /// Returns false if no item is left.
  bool keep_only(const Members& others) {
    std::uint64_t left = 0;
    for (std::size_t i = 0; i < kWords; ++i) left |= bits[i] &= others.bits[i];
    return left != 0;
  }
};

Members unpacked(BytesView packed) {
  Members members;
  const auto byte = [packed](std::size_t i) { return std::uint64_t{static_cast<unsigned char>(packed[i])}; };
  if (packed.size() == kBitmapBytes) {
    for (std::size_t i = 0; i < kBitmapBytes; ++i) members.bits[i / 8] |= byte(i) << i % 8 * 8;
  } else {
    for (std::size_t i = 0; i + 1 < packed.size(); i += 2) members.set((byte(i) | byte(i + 1) << 8U) % kBlock, true);
  }
  return members;
}

/// Visits the block offset of each set bit in `word`, which is element `index` of a bitmap.
template <class Visit>
void each_place(std::size_t index, std::uint64_t word, Visit&& visit) {
  for (; word != 0; word &= word - 1) visit(index * 64 + static_cast<std::size_t>(std::countr_zero(word)));
}

/// The encoding is canonical, so that the replicas' digests agree.
Bytes packed(const Members& members) {
  std::size_t count = 0;
  for (const auto word : members.bits) count += static_cast<std::size_t>(std::popcount(word));
  Bytes out;
  const auto append = [&out](std::uint64_t value, std::size_t bytes) {
    for (std::size_t i = 0; i < bytes; ++i) out += static_cast<char>(value >> i * 8 & 0xffU);
  };
  if (count * 2 >= kBitmapBytes) {
    for (const auto word : members.bits) append(word, 8);
  } else {
    for (std::size_t i = 0; i < kWords; ++i)
      each_place(i, members.bits[i], [&](std::size_t place) { append(place, 2); });
  }
  return out;
}

/// Counts the matching words of each item in a block. Each plane has one bit of every 3-bit counter, so one operation
/// handles 64 items.
struct Tally {
  std::array<std::array<std::uint64_t, kWords>, 3> planes{};

  void add(const Members& members) {
    for (std::size_t i = 0; i < kWords; ++i) {
      std::uint64_t carry = members.bits[i];
      for (auto& plane : planes) {
        const std::uint64_t both = plane[i] & carry;
        plane[i] ^= carry;
        carry = both;
      }
    }
  }
  /// The mask of the items in element `i` that match exactly `count` words.
  std::uint64_t with(std::size_t i, std::uint32_t count) const {
    std::uint64_t found = ~std::uint64_t{0};
    for (std::size_t digit = 0; digit < planes.size(); ++digit)
      found &= (count >> digit & 1U) != 0 ? planes[digit][i] : ~planes[digit][i];
    return found;
  }
};
static_assert(products::kMaxKeywords < 8, "a tally has three binary digits");
using Tallies = std::map<std::uint64_t, Tally>;

/// Appends the items with IDs above `beyond` that match exactly `matches` words, until `found` has `limit` items.
void take(const Tallies& tallies, std::uint32_t matches, std::uint64_t beyond, std::size_t limit,
          std::vector<Rank>& found) {
  for (auto at = tallies.lower_bound(beyond / kBlock); at != tallies.end(); ++at)
    for (std::size_t i = 0; i < kWords; ++i) {
      if (found.size() == limit) return;
      each_place(i, at->second.with(i, matches), [&](std::size_t place) {
        const std::uint64_t item = at->first * kBlock + place;
        if (item > beyond && found.size() < limit) found.push_back({matches, item});
      });
    }
}

/// The folded spellings of each folded piece of a search.
using Spellings = std::map<std::string, std::set<std::string>>;

Spellings spellings_in(const WordIndex::Cases& cases) {
  Spellings all;
  for (const auto& same : cases) {
    if (same.empty()) continue;
    std::set<std::string>& pieces = all[folded(same.front())];
    for (const auto& piece : same) pieces.insert(folded(piece));
  }
  return all;
}

/// Adds to `longer` each start with each piece, if some entry of the index begins with both.
template <class FirstFrom>
void extend_spellings(const std::set<std::string>& starts, const std::set<std::string>& pieces,
                      const FirstFrom& first_from, std::set<std::string>& longer) {
  constexpr std::size_t kMost = 64;
  for (const auto& start : starts) {
    std::string entry;
    for (const auto& piece : pieces) {
      std::string next = start + piece;
      // The pieces ascend, so one look-up rules out all pieces before the entry that it finds.
      if (entry < next) entry = first_from(next);
      if (longer.size() == kMost || (entry.empty() && !next.empty()) || !entry.starts_with(start)) break;
      if (entry.starts_with(next)) longer.insert(std::move(next));
    }
  }
}

/// The spellings of a text that the index may contain. They grow letter by letter, and only while some entry begins
/// with them, so their number is bounded by the index. `first_from` returns the first entry that is not before a text.
template <class FirstFrom>
std::set<std::string> spellings(std::string_view text, const Spellings& known, const FirstFrom& first_from) {
  if (known.empty() || text.empty()) return {std::string(text)};
  std::vector<std::set<std::string>> of_prefix(text.size() + 1);
  of_prefix.front().emplace();
  for (std::size_t at = 0; at <= text.size(); ++at) {
    bool is_listed = false;
    // The empty piece comes first. Its spellings are the accents that can follow a letter.
    for (const auto& [piece, others] : known) {
      if (!text.substr(at).starts_with(piece)) continue;
      is_listed = is_listed || !piece.empty();
      extend_spellings(std::set(of_prefix[at]), others, first_from, of_prefix[at + piece.size()]);
    }
    if (!is_listed && at < text.size())
      extend_spellings(of_prefix[at], {std::string(1, text[at])}, first_from, of_prefix[at + 1]);
  }
  of_prefix.back().erase("");
  return std::move(of_prefix.back());
}

}  // namespace

WordIndex::WordIndex(SQLite::Database& database, RowSum& sum)
    : rows_(database, sum),
      blocks_(database, "SELECT block, items FROM words WHERE category = ? AND word = ? ORDER BY block"),
      block_(database, "SELECT items FROM words WHERE category = ? AND word = ? AND block = ?"),
      next_category_(database, "SELECT category FROM words WHERE category > ? ORDER BY category LIMIT 1"),
      category_from_(database, "SELECT category FROM words WHERE category >= ? ORDER BY category LIMIT 1"),
      word_from_(database, "SELECT word FROM words WHERE category = ? AND word >= ? ORDER BY word LIMIT 1") {}

void WordIndex::set(const std::string& category, const std::string& word, std::uint64_t item, bool present) {
  const std::uint64_t block = item / kBlock;
  const auto before = rows_.find(category, word, block);
  Members members = before ? unpacked(before->items.bytes) : Members();
  members.set(item % kBlock, present);
  const WordRow now{category, word, block, {packed(members)}};
  if (!before && !present) return;
  if (!before)
    rows_.insert(now);
  else if (now.items.bytes.empty())
    rows_.remove(*before);
  else
    rows_.update(*before, now);
}

void WordIndex::add(const std::string& category, const std::vector<std::string>& words, std::uint64_t item) {
  set(category, {}, item, true);
  for (const auto& word : words) set(category, word, item, true);
}

void WordIndex::remove(const std::string& category, const std::vector<std::string>& words, std::uint64_t item) {
  set(category, {}, item, false);
  for (const auto& word : words) set(category, word, item, false);
}

std::vector<Rank> WordIndex::search(const std::string& category, std::vector<std::string> words,
                                    const std::optional<Rank>& after, std::size_t limit, const Cases& cases) const {
  if (words.empty()) words.emplace_back();
  const Spellings known = spellings_in(cases);
  Tallies tallies;
  const auto first_category = [this](const std::string& from) { return category_from_.value_or(std::string(), from); };
  for (const auto& spelled : spellings(category, known, first_category)) {
    const auto first_word = [&](const std::string& from) { return word_from_.value_or(std::string(), spelled, from); };
    std::set<std::set<std::string>> distinct;
    for (const auto& word : words) distinct.insert(spellings(word, known, first_word));
    for (const auto& same : distinct) {
      // An item counts once for a word, even if it has the word in several spellings.
      std::map<std::uint64_t, Members> blocks;
      const auto add = [&blocks](const SQLite::Statement& row) {
        std::uint64_t block = 0;
        read(row.getColumn(0), block);
        const SQLite::Column items = row.getColumn(1);
        const auto* const bytes = static_cast<const char*>(items.getBlob());
        blocks[block].add(unpacked(BytesView(bytes, static_cast<std::size_t>(items.getBytes()))));
      };
      for (const auto& word : same) blocks_.each(add, spelled, word);
      for (const auto& [block, members] : blocks) tallies[block].add(members);
    }
  }

  std::vector<Rank> found;
  const auto most = static_cast<std::uint32_t>(words.size());
  const Rank start = after.value_or(Rank{most, 0});
  for (std::uint32_t matches = std::min(most, start.matches); matches > 0 && found.size() < limit; --matches)
    take(tallies, matches, matches == start.matches ? start.item : 0, limit, found);
  return found;
}

void WordIndex::set_text(const std::vector<std::string>& words, std::uint64_t item, bool present) {
  for (const auto& word : words) set({}, word, item, present);
}

std::vector<std::uint64_t> WordIndex::find(const std::string& category, const std::vector<std::string>& words,
                                           std::uint64_t last, std::size_t limit, const Cases& cases) const {
  // An item must be in one row of each term. A row is named by its category and its word.
  using Term = std::vector<std::pair<std::string, std::string>>;
  const std::string none;
  const Spellings known = spellings_in(cases);
  const auto first_category = [this](const std::string& from) { return category_from_.value_or(std::string(), from); };
  const auto first_word = [&](const std::string& from) { return word_from_.value_or(std::string(), none, from); };
  std::vector<Term> terms;
  for (const auto& word : words) {
    Term& term = terms.emplace_back();
    const bool is_plural = word.size() > 3 && word.ends_with('s');
    for (const auto& form : {word, is_plural ? word.substr(0, word.size() - 1) : word + 's'})
      for (const auto& spelled : spellings(form, known, first_word))
        if (first_word(spelled) == spelled) term.emplace_back(none, spelled);
  }
  Term& in_stock = terms.emplace_back();
  for (const auto& spelled : spellings(category, known, first_category)) in_stock.emplace_back(spelled, none);

  std::vector<std::uint64_t> found;
  for (std::uint64_t block = last / kBlock + 1; block-- > 0 && found.size() < limit;) {
    Members all;
    all.bits.fill(~std::uint64_t{0});
    for (auto term = terms.begin(); term != terms.end(); ++term) {
      Members any;
      for (const auto& [in, word] : *term) any.add(unpacked(block_.value_or(Blob{}, in, word, block).bytes));
      if (all.keep_only(any)) continue;
      // This term is likely to rule out the next block too, so it goes first.
      std::iter_swap(terms.begin(), term);
      break;
    }
    for (std::size_t i = kWords; i-- > 0;) {
      for (std::uint64_t bits = all.bits[i]; bits != 0 && found.size() < limit; bits ^= std::bit_floor(bits)) {
        const std::uint64_t item = block * kBlock + i * 64 + 63 - static_cast<std::uint64_t>(std::countl_zero(bits));
        if (item <= last) found.push_back(item);
      }
    }
  }
  return found;
}

std::optional<std::string> WordIndex::category_after(const std::string& category) const {
  std::string next = next_category_.value_or(std::string(), category);
  if (next.empty()) return {};
  return next;
}

}  // namespace gavel::shop
