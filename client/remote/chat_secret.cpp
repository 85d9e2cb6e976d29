#include "client/remote/chat_secret.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <iostream>
#include <optional>

#include "client/remote/private_file.hpp"
#include "client/remote/state_place.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

constexpr mode_t kOnlyMine = 0600;

/// Nothing if there is no such file.
ClusterResult<std::optional<chat::Secret>> read_secret(const std::string& file) {
  auto bytes = read_private(file, "impersonate you");
  if (!bytes) return fail(bytes.error());
  if (!*bytes) return std::nullopt;
  if ((*bytes)->size() != chat::kSecretBytes)
    return fail(ErrorKind::internal, "your chat identity in " + file + " is corrupt: expected " +
                                         std::to_string(chat::kSecretBytes) +
                                         " bytes. To start with a new identity, run: rm " + file);
  return chat::Secret{**std::move(bytes)};
}

/// Under that name if nobody has kept one meanwhile. False: it could not be written.
bool keep_secret(const std::string& file, const chat::Secret& secret) {
  const std::string temporary = file + ".new-" + std::to_string(::getpid());
  const int fd = ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, kOnlyMine);
  if (fd < 0) return false;
  const auto count = ::write(fd, secret.bytes.data(), secret.bytes.size());
  const bool whole = count == static_cast<ssize_t>(secret.bytes.size()) && ::fsync(fd) == 0;
  ::close(fd);
  const bool kept = whole && (::link(temporary.c_str(), file.c_str()) == 0 || errno == EEXIST);
  ::unlink(temporary.c_str());
  return kept;
}

}  // namespace

chat::Secret draw_secret() { return {bus::random_bytes(chat::kSecretBytes)}; }

ClusterResult<chat::Secret> secret_kept_in(const std::string& file) {
  for (const bool draws : {true, false}) {
    if (file.empty()) break;
    auto kept = read_secret(file);
    if (!kept) return fail(kept.error());
    if (*kept) return **std::move(kept);
    if (draws && !keep_secret(file, draw_secret())) break;
  }
  std::cerr << "gavel: cannot save your chat identity"
            << (file.empty() ? ": there is no state directory (set XDG_STATE_HOME)" : " to " + file)
            << "; the next command will use a new identity\n";
  return draw_secret();
}

ClusterResult<chat::Secret> own_secret() { return secret_kept_in(state_file("person")); }

}  // namespace gavel::cli
