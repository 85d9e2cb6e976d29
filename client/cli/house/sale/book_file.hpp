// Writes a book to a file, in the format that the file's name ends with.
#pragma once

#include <string>

#include "client/cli/commands.hpp"
#include "client/house/staff/exports.hpp"

namespace gavel::cli {

class BookFile {
 public:
  /// An empty name means standard output. Fails for an unknown format.
  BookFile(std::string name, const std::string& decimal_mark);

  bool is_pdf() const { return format_ == "pdf"; }
  bool is_printed() const { return is_pdf() || format_ == "html"; }
  void write(Context& context, const staff::Export& made) const;

 private:
  std::string name_;
  std::string format_;
  bool has_decimal_comma_;
};

/// Prints a table. It leaves out the currency, which each amount shows, and text of several lines.
void list_book(Context& context, const office::Parts<office::Book>& book);
/// On a terminal, asks before an existing file is replaced.
void confirm_replacing(Context& context, const std::string& file);

}  // namespace gavel::cli
