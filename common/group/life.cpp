#include "common/group/life.hpp"

#include <filesystem>
#include <optional>

#include "common/store/file.hpp"

namespace gavel::group {
namespace {

constexpr const char* kFile = "life";
/// Longer than a record gets.
constexpr std::size_t kMostBytes = 65'536;

std::optional<hosting::LifeRecord> read(const std::string& path) {
  if (!std::filesystem::exists(path)) return std::nullopt;
  const auto file = store::File::open_to_read(path);
  const auto text = file ? file->read(0, kMostBytes) : Result<Bytes>(Bytes());
  return text ? hosting::parse_life(*text) : std::nullopt;
}

}  // namespace

Result<Life> Life::open(const std::string& directory, const store::NodeIdentity& identity) {
  Life out;
  out.directory_ = directory;
  out.self_ = identity.incarnation();
  if (const auto kept = read(directory + "/" + kFile); kept && kept->node == identity.uid()) {
    if (!kept->overtaken.empty()) return fail(directory + ": " + kept->overtaken);
    if (kept->starts + 1 == identity.starts()) out.former_ = kept->took_part;
  }
  out.record_ = {identity.uid(), identity.starts(), out.former_, {}};
  if (auto written = out.write(); !written) return tl::unexpected<Error>(written.error());
  return out;
}

Result<void> Life::take_part() {
  add_life(record_.took_part, self_);
  return write();
}

Result<void> Life::give_up(const std::string& why) {
  record_.overtaken = why;
  return write();
}

Result<void> Life::write() const { return store::replace_file(directory_, kFile, hosting::text_of(record_)); }

}  // namespace gavel::group
