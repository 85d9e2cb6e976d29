// Removes rows without values from a worksheet's XML while it is unpacked. Formatting whole columns can leave a million
// such rows, which would need gigabytes as a parsed document.
#pragma once

#include <string>
#include <string_view>

namespace gavel::sheet {

class EmptyRowFilter {
 public:
  /// Accepts the next piece of XML, which may end anywhere.
  void feed(std::string_view piece);
  const std::string& xml() const { return xml_; }

 private:
  std::string xml_;
  std::size_t scanned_ = 0;  ///< Everything before this offset has been examined.
  /// The offset of the open row while it has no value. The row is dropped if it ends that way.
  std::size_t empty_row_ = std::string::npos;
  bool row_has_number_ = false;
};

}  // namespace gavel::sheet
