// Reads spreadsheets: CSV, xlsx and ods. A cell is read as it is displayed, so 7.1 in the format 0.00 is "7.10".
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "client/house/sheet/table.hpp"

namespace gavel::sheet {

/// The limits of a sheet. Empty rows and empty columns at the end do not count.
inline constexpr std::size_t kMostLines = 120'000;
inline constexpr std::size_t kMostColumns = 1'024;
/// The limit on the memory for all cells of a file.
inline constexpr std::size_t kMostSheetBytes = std::size_t{100} << 20U;
inline constexpr std::size_t kMostCellBytes = std::size_t{8} << 20U;
/// The header is among this many lines at the top.
inline constexpr std::size_t kMostTitleLines = 50;

/// The cells of one row in a single buffer. Empty cells use no memory, because contact exports consist mostly of them.
class PackedCells {
 public:
  std::size_t size() const { return size_; }
  bool has_values() const { return !entries_.empty(); }
  /// A cell beyond the last one is empty.
  Cell at(std::size_t column) const;
  std::string_view text(std::size_t column) const;
  /// The columns that have a value, in order.
  std::vector<std::size_t> filled() const;
  /// Extends the row if necessary. The column must be below kMostColumns.
  void set(std::size_t column, const Cell& cell);
  std::size_t memory() const { return bytes_.capacity() + entries_.capacity() * sizeof(Entry); }

 private:
  struct Entry {
    std::uint16_t column;
    bool is_number;
    bool has_details;  ///< Its fault follows the text, and then its other strings, each ended by a null.
    std::uint32_t begin;
    std::uint32_t size;
  };
  std::size_t position_of(std::size_t column) const;

  std::vector<Entry> entries_;
  std::string bytes_;
  std::size_t size_ = 0;
};

struct SheetRow {
  std::size_t number = 0;  ///< As an editor or a spreadsheet counts.
  PackedCells cells = {};
  std::shared_ptr<const Phrase> fault = {};  ///< Why the row cannot be read. Null if it can.
  bool has_stray_quote = false;              ///< A misplaced quote may have joined two cells.
  bool is_struck = false;                    ///< Some of its text is struck through.

  void set_fault(Phrase why) { fault = std::make_shared<const Phrase>(std::move(why)); }
};

struct Sheet {
  std::string name = {};             ///< Empty for a text file.
  std::vector<SheetRow> lines = {};  ///< Without the empty ones.
  std::vector<Phrase> remarks = {};
  /// The limit that the sheet exceeds. It then has only its first lines, and must not be imported.
  Phrase fault = {};
};

/// Expects UTF-8 with plain line ends (text_file.hpp). With `only_top`, stops after kMostTitleLines.
Sheet read_csv(const std::string& text, char separator, bool only_top = false);

/// Returns the visible sheets of an xlsx or ods file.
Result<std::vector<Sheet>> read_workbook(BytesView file);

}  // namespace gavel::sheet
