// Renders documents as PDF in a child process, gavel-pdf.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "client/house/office/document.hpp"
#include "client/house/office/parts.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace gavel::documents {

struct Pdf {
  Bytes file = {};
  /// Empty unless the file shows U+FFFD for characters that no font has. It names one, and the font to install.
  std::string missing_font = {};
};

/// Returns the file. If it lacks characters, this warns on standard error.
Bytes with_warning(Pdf pdf);

/// Starts the child on first use and keeps it, because loading fonts takes longer than rendering an invoice. Use one
/// Renderer for each thread.
class Renderer {
 public:
  Renderer() = default;
  ~Renderer() { stop(); }
  Renderer(const Renderer&) = delete;
  Renderer& operator=(const Renderer&) = delete;

  /// Blocks, and returns one PDF file with all the documents. The error's code is `not_found` if gavel-pdf is not
  /// installed, `io` if it failed, and `unspecified` if only these documents cannot be printed. A character that no
  /// font has becomes U+FFFD, with a warning on standard error.
  Result<Bytes> render(std::string title, std::vector<office::Document> documents);
  Result<Bytes> render_parts(std::string title, const office::Parts<office::Document>& documents);
  /// The same without the warning, for a file that is stored or mailed only if it is complete.
  Result<Pdf> render_checked(std::string title, const office::Parts<office::Document>& documents);

 private:
  Result<void> start();
  void stop();

  pid_t child_ = -1;
  int socket_ = -1;
  TimePoint started_ = kLongAgo;
};

}  // namespace gavel::documents
