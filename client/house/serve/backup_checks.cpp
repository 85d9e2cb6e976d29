#include "client/house/serve/backup_checks.hpp"

#include <sstream>

#include "client/house/files/file_client.hpp"
#include "client/house/serve/backups.hpp"
#include "client/house/serve/run_once.hpp"
#include "client/remote/interrupts.hpp"
#include "node/survivor/stored_level.hpp"

namespace gavel::serve {
namespace {

constexpr const char* kChecksumFile = "SHA256SUMS";

/// In the format of sha256sum.
std::string checksums_of(const fs::path& backup) {
  std::string lines;
  for (fs::recursive_directory_iterator at(backup); at != fs::recursive_directory_iterator(); ++at) {
    const std::string name = at->path().lexically_relative(backup);
    if (name.starts_with(kClusterBackup))
      at.disable_recursion_pending();
    else if (at->is_regular_file())
      lines += files::to_hex(cli::hash_of_file(read_file(at->path()))) + "  " + name + '\n';
  }
  return lines;
}

void compare_checksums(const fs::path& backup) {
  if (!fs::exists(backup / kChecksumFile)) return;  // Version 1.2.0 wrote none.
  const std::string actual = checksums_of(backup);
  std::istringstream expected(read_file(backup / kChecksumFile));
  for (std::string line; std::getline(expected, line);)
    if (actual.find(line + '\n') == std::string::npos)
      fail_with(Exit::internal, cli::harmless(line.substr(line.rfind(' ') + 1)) + " is missing or has changed");
}

void verify_cluster_backup(const fs::path& file) {
  std::string errors;
  Program verify{"verify", {find_program("gavel", "gavel"), "cluster", "verify", "--file", file}};
  verify.on_line = [&errors](const std::string& line) {
    constexpr std::string_view kPrefix = "gavel: ";
    if (line.starts_with(kPrefix))
      errors += (errors.empty() ? "" : "\n") + line.substr(kPrefix.size());
    else if (!errors.empty() && line.starts_with("  "))
      errors += '\n' + line;
  };
  if (const int code = run_once(verify); code != 0)
    fail_with(Exit::internal, errors.empty() ? "gavel cluster verify " + describe_exit(code) : errors);
  if (!errors.empty()) log("serve", errors);
}

}  // namespace

void write_checksums(const fs::path& backup) { write_file(backup / kChecksumFile, checksums_of(backup)); }

void check_backup(const fs::path& backup, bool is_strict) {
  log("serve", "verifying " + backup.string());
  const Level level = survivor::stored_level_of_backup(fs::is_directory(backup) ? backup / kClusterBackup : backup);
  if (const auto known = survivor::require_known_level(level, backup); !known)
    fail_with(Exit::internal, known.error().message);
  const std::string damage = failure_of([&backup] {
    if (!fs::is_directory(backup)) return verify_cluster_backup(backup);
    verify_cluster_backup(backup / kClusterBackup);
    compare_checksums(backup);
  });
  if (cli::interrupted()) fail_with(Exit::interrupted, "");
  if (damage.empty()) return;
  const std::string message = "the backup failed verification: " + damage;
  if (is_strict)
    fail_with(Exit::internal, message + "\nChoose another backup, or omit --check to restore what is intact");
  log("serve", message);
}

}  // namespace gavel::serve
