// The words of a row, which the screen, `--requests` and the filters share. They contain only public fields.
#pragma once

#include <array>
#include <string>

#include "client/print/output.hpp"
#include "tools/sniffer/message/names.hpp"
#include "tools/sniffer/rows/row.hpp"

namespace gavel::sniffer {

namespace row_column {
enum Index : std::uint8_t { time, who, request, group, via, index, result, took, client, count };
constexpr bool is_numeric(std::size_t column) { return column == index || column == took; }
}  // namespace row_column

using RowCells = std::array<std::string, row_column::count>;
using RowWidths = std::array<std::size_t, row_column::count>;

RowCells row_headings();
RowCells cells_of(const RequestRow& row, const Names& names);
cli::Ink ink_of_cell(const RequestRow& row, std::size_t column);
/// The cells from WHO to RESULT and the label, separated by single spaces.
std::string searchable_text(const RequestRow& row, const Names& names);
cli::Row row_as_json(const RequestRow& row, const Names& names);

CommandSummary summarize_command(const Bytes& command, const Names& names);
/// Empty until the command's batch has been seen.
const CommandSummary& summary_of(const RequestRow& row, const Names& names);

}  // namespace gavel::sniffer
