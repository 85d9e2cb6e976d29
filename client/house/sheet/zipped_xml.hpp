// Streams the XML files in a ZIP archive through Expat. A small workbook can unpack to gigabytes, so read() never has
// a whole file in memory.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"

struct zip;

namespace gavel::sheet {

struct XmlElement {
  std::string_view name;  ///< Without its namespace prefix, which differs between writers.
  std::size_t depth;      ///< The root has depth 1.
  const char** attributes;

  /// Finds an attribute by its name, with or without the prefix.
  std::string_view attribute(std::string_view wanted) const;
  std::size_t number(std::string_view wanted, std::size_t otherwise = 0) const;
  bool flag(std::string_view wanted, bool otherwise = false) const;
};

class XmlHandler {
 public:
  virtual ~XmlHandler() = default;
  virtual void open(const XmlElement& element) = 0;
  virtual void text(std::string_view /*piece*/) {}
  virtual void close(std::string_view /*name*/, std::size_t /*depth*/) {}
  /// Ends the reading early, without an error.
  virtual bool is_done() const = 0;
};

class ZippedXml {
 public:
  explicit ZippedXml(BytesView file);
  bool contains(const char* path) const;
  Result<void> read(const std::string& path, XmlHandler& handler);
  /// All files by their paths. Fails with ErrorCode::too_large if they have more than `most` bytes together.
  Result<std::map<std::string, Bytes>> unpack(std::size_t most);

 private:
  std::unique_ptr<zip, void (*)(zip*)> archive_;
  std::size_t unpacked_ = 0;
};

/// Reads a document in memory. It must be UTF-8, whatever it declares.
Result<void> read_xml(std::string_view text, XmlHandler& handler);

tl::unexpected<Error> workbook_corrupt();
tl::unexpected<Error> workbook_too_large();

}  // namespace gavel::sheet
