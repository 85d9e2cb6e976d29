#include "tools/sniffer/rows/row_printer.hpp"

#include <algorithm>
#include <map>

#include "client/screen/frame.hpp"
#include "tools/sniffer/rows/row_source.hpp"
#include "tools/sniffer/rows/row_text.hpp"

namespace gavel::sniffer {
namespace {

class RowPrinter final : public View {
 public:
  RowPrinter(std::ostream& out, const Names& names, RowPrinterOptions options)
      : out_(out), names_(names), options_(std::move(options)), source_(names, [this](const SharedRow& row) {
          if (!row->is_consumed) held_.try_emplace(row->place, row);
        }) {}

  void show(const Seen& seen) override {
    source_.take(seen);
    if (held_.size() > 2 * RequestTracker::kCapacity) release(has_result);
  }
  void tick(WallTime now) override {
    source_.tick(now);
    if (std::chrono::abs(now - released_at_) < kReleaseEvery) return;
    released_at_ = now;
    release([now](const RequestRow& row) { return has_result(row) && std::chrono::abs(now - row.last_at) >= kHold; });
  }
  void end() override {
    release([](const RequestRow& /*row*/) { return true; });
  }
  bool done() const override { return options_.most > 0 && printed_ >= options_.most; }
  bool filtered_out_everything() const override { return printed_ == 0; }
  std::string shown() const override { return cli::plural(printed_, "row"); }

 private:
  /// The batch, and the name of a new group, can arrive after the response.
  static constexpr Duration kHold = 500ms;
  static constexpr Duration kReleaseEvery = 100ms;

  static bool has_result(const RequestRow& row) { return row.state != RequestRow::State::waiting; }

  void release(const std::function<bool(const RequestRow&)>& is_ready) {
    std::erase_if(held_, [&](const auto& entry) {
      RequestRow& row = *entry.second;
      row.is_consumed = is_ready(row);
      if (row.is_consumed && !done() && options_.filter.lists(row, names_, options_.with_routine)) print_row(row);
      return row.is_consumed;
    });
  }

  void print_row(const RequestRow& row) {
    ++printed_;
    if (options_.jsonl) {
      out_ << row_as_json(row, names_).dump(-1, ' ', false, cli::Row::error_handler_t::replace) << '\n';
      return;
    }
    if (printed_ == 1) print_cells(row_headings(), nullptr);
    print_cells(cells_of(row, names_), &row);
  }

  /// No cell is cut. A long one takes the padding of the next cells, so that the line returns to the columns.
  void print_cells(const RowCells& cells, const RequestRow* row) {
    constexpr RowWidths kIn80Columns{8, 7, 14, 6, 3, 5, 17, 6, 0};
    constexpr RowWidths kIn100Columns{8, 10, 22, 14, 3, 6, 17, 6, 0};
    const RowWidths& widths = options_.columns < 100 ? kIn80Columns : kIn100Columns;
    constexpr std::size_t kGap = 2;
    constexpr std::size_t kColumnsForLabels = 112;
    const bool has_room_for_labels = options_.columns >= kColumnsForLabels;
    std::size_t used = 0;
    for (std::size_t column = 0, start = 0; column < cells.size(); start += widths[column++] + kGap) {
      const std::size_t width = screen::width_of(cells[column]);
      if (width == 0 || (column == row_column::client && !has_room_for_labels)) continue;
      const std::size_t indent = row_column::is_numeric(column) ? widths[column] - std::min(width, widths[column]) : 0;
      const std::size_t at = std::max(start + indent, column == 0 ? 0 : used + kGap);
      const cli::Ink ink = row ? ink_of_cell(*row, column) : cli::Ink::strong;
      out_ << std::string(at - used, ' ') << cli::painted(screen::displayable(cells[column]), ink, options_.colour);
      used = at + width;
    }
    out_ << '\n';
  }

  std::ostream& out_;
  const Names& names_;
  RowPrinterOptions options_;
  RowSource source_;
  std::map<RequestRow::Place, SharedRow> held_;
  WallTime released_at_;
  std::uint64_t printed_ = 0;
};

}  // namespace

std::unique_ptr<View> make_row_printer(std::ostream& out, const Names& names, RowPrinterOptions options) {
  return std::make_unique<RowPrinter>(out, names, std::move(options));
}

}  // namespace gavel::sniffer
