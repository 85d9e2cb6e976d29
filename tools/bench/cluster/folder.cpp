#include "tools/bench/cluster/folder.hpp"

#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "client/print/failure.hpp"
#include "tools/bench/report/files.hpp"

namespace gavel::bench {

std::filesystem::path place_or_default(const std::string& place) {
  return place.empty() ? std::filesystem::temp_directory_path() : std::filesystem::path(place);
}

std::filesystem::path fresh_directory(const std::string& place) {
  const auto parent = place_or_default(place);
  std::string path = (parent / kFolderPrefix).string() + "XXXXXX";
  if (::mkdtemp(path.data()) == nullptr)
    cli::fail_with(cli::Exit::usage, "cannot create a directory in " + parent.string() + ": " + std::strerror(errno));
  return path;
}

std::string Folder::directory(const std::string& name) const {
  std::filesystem::create_directories(path_ + "/" + name);
  return path_ + "/" + name;
}

std::string Folder::file(const std::string& name, const std::string& text) const {
  write_file(path_ + "/" + name, text);
  return path_ + "/" + name;
}

void Folder::remove() const {
  std::error_code error;
  // Servers that are being killed can still create files.
  for (int attempt = 0; attempt < 50 && std::filesystem::exists(path_, error); ++attempt) {
    std::filesystem::remove_all(path_, error);
    if (error) ::usleep(20'000);
  }
}

}  // namespace gavel::bench
