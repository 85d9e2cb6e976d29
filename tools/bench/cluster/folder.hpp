// Temporary directories for the data of servers.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

namespace gavel::bench {

inline constexpr std::string_view kFolderPrefix = "gavel-bench.";

/// Returns `place`, or the system's temporary directory if it is empty.
std::filesystem::path place_or_default(const std::string& place);
/// Creates a directory in place_or_default(place). Throws cli::Failure.
std::filesystem::path fresh_directory(const std::string& place);

/// A fresh directory that is deleted with the object.
class Folder {
 public:
  explicit Folder(const std::string& place) : path_(fresh_directory(place)) {}
  ~Folder() { remove(); }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;

  const std::string& path() const { return path_; }
  /// Both create the entry, and return its path.
  std::string directory(const std::string& name) const;
  std::string file(const std::string& name, const std::string& text) const;
  void remove() const;

 private:
  std::string path_;
};

}  // namespace gavel::bench
