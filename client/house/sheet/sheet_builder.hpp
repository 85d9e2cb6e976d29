// Collects the cells that a reader finds, and enforces the limits of sheet.hpp for every format.
#pragma once

#include <utility>

#include "client/house/sheet/sheet.hpp"

namespace gavel::sheet {

class SheetBuilder {
 public:
  void begin_sheet(std::string_view name);
  void put(SheetRow& row, std::size_t column, const Cell& cell);
  /// Adds the row to the current sheet, unless it is empty.
  void add(const SheetRow& row, bool is_hidden = false, bool is_struck = false);
  /// Repeats a merged cell in each row that it spans.
  void fill_down(std::size_t column, std::size_t first_row, std::size_t last_row);
  void note_pictures();

  std::size_t rows() const { return sheets_.back().lines.size(); }
  /// The current sheet exceeds a limit and accepts no more rows. The other sheets can still be imported.
  bool is_full() const { return !sheets_.back().fault.empty(); }
  /// The file as a whole is too large to continue.
  bool is_exhausted() const;
  std::vector<Sheet> take() { return std::move(sheets_); }

 private:
  void charge(std::size_t bytes);
  void give_up(Phrase fault);

  std::vector<Sheet> sheets_;
  std::size_t memory_ = 0;
  std::size_t ever_charged_ = 0;
  std::size_t too_wide_ = 0;  ///< The number of a row that has a value beyond kMostColumns.
  bool has_pictures_ = false;
};

}  // namespace gavel::sheet
