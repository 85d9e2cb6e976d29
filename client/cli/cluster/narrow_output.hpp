// Fits the tables and findings of status and health to the width of a terminal.
#pragma once

#include "client/print/output.hpp"

namespace gavel::cli {

/// The width of the terminal on standard output. For a pipe it is 0, with which the functions below change nothing.
std::size_t output_width();

/// Breaks the text between words. A word is never split, because it may be an argument of a command.
std::string folded_text(const std::string& text, std::size_t width);

/// Removes columns until the table fits: first the empty ones, then those in `expendable`, in that order. If that is
/// not enough, it shortens the widest cells. Returns the headings of the removed columns that had values.
std::vector<std::string> narrow_table(Section& table, const std::vector<std::string>& expendable, std::size_t width);

/// Prints a findings_table(), and breaks each text between words.
void print_findings(Output output, const Section& findings, std::size_t width);

}  // namespace gavel::cli
