// Prints a list whose rows arrive in parts.
#pragma once

#include "client/print/output.hpp"

namespace gavel::cli {

/// JSON is written immediately. A table needs the widths of its columns first, so its text waits for finish().
class ListWriter {
 public:
  /// `section` provides the columns, and must outlive this object. Its rows are not used.
  ListWriter(std::ostream& out, const Section& section, Format format, bool coloured = false);

  void add(const std::vector<Row>& rows);
  void finish();

 private:
  struct Cells {
    std::string text;
    std::vector<std::size_t> offsets{0};  ///< Where each cell starts in `text`, and where the last one ends.
    std::vector<Ink> inks;
    std::size_t width = 0;
    bool is_number = true;

    void add(const std::string& shown, Ink ink);
  };

  void add_to_table(const Row& row);
  void print_table();

  std::ostream& out_;
  const Section& section_;
  Format format_;
  bool coloured_;
  std::vector<Cells> columns_;
  std::size_t rows_ = 0;
};

}  // namespace gavel::cli
