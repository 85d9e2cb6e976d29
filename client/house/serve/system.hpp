// Files, users and TCP ports. Like the rest of this library, these functions throw cli::Failure.
#pragma once

#include <sys/types.h>

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "client/print/advice.hpp"
#include "common/base/bytes.hpp"
#include "common/base/time.hpp"
#include "common/bus/endpoint.hpp"

namespace gavel::serve {

namespace fs = std::filesystem;
using cli::Exit;
using cli::fail_with;
using Words = std::vector<std::string>;

template <class T>
T or_fail(Result<T> result, Exit code = Exit::internal) {
  if (!result) fail_with(code, result.error().message);
  if constexpr (!std::is_void_v<T>) return *std::move(result);
}

/// Fails with `what` and the text of errno.
[[noreturn]] void fail_with_errno(const std::string& what);

/// Runs `work`, and returns why it failed. Empty if it succeeded.
std::string failure_of(const std::function<void()>& work);

class Descriptor {
 public:
  explicit Descriptor(int fd = -1) : fd_(fd) {}
  Descriptor(Descriptor&& other) noexcept : fd_(std::exchange(other.fd_, -1)) {}
  Descriptor& operator=(Descriptor&& other) noexcept {
    std::swap(fd_, other.fd_);
    return *this;
  }
  ~Descriptor();
  int get() const { return fd_; }
  explicit operator bool() const { return fd_ >= 0; }

 private:
  int fd_;
};

struct User {
  uid_t uid = 0;
  gid_t gid = 0;
  std::vector<gid_t> groups = {};
};
std::optional<User> find_user(const std::string& name);
/// Permanently drops root's privileges. It is safe between fork and exec.
bool become(const User& user);
/// Runs `work` in a child process, as that user if there is one. A failure that it throws counts as false.
bool succeeds_as(const std::optional<User>& user, const std::function<bool()>& work);
/// Changes the owner of a file or of a whole folder, without following links. Does nothing without a user.
void give_to(const std::optional<User>& user, const fs::path& path);

/// Creates the missing parents of a path so that every user can pass through them.
void create_parents(const fs::path& path);
/// Whether the path is the folder or is below it. It does not follow links.
bool is_within(const fs::path& path, const fs::path& folder);
Bytes read_file(const fs::path& file);
/// For settings, secrets and invitations, which a user provides. Fails with Exit::usage if the file is too large.
Bytes read_small_file(const fs::path& file);
/// Replaces the file atomically and durably. Only its owner can read it.
void write_file(const fs::path& file, BytesView contents);
void rename_durably(const fs::path& from, const fs::path& to);
/// Returns an empty descriptor if another process holds the lock.
Descriptor try_lock(const fs::path& folder);
/// Such as "20261229T030000Z". These names sort by time.
std::string time_stamp(WallTime time);

/// The folder of the running program.
const fs::path& program_folder();
/// Looks in that folder first, and then in the PATH.
std::string find_program(const std::string& name, const std::string& package);

/// Each returns an empty descriptor and sets errno if it fails.
Descriptor listen_on(const bus::Address& address);
Descriptor connect_to(const bus::Address& address);
/// Whether a program could listen on this IP address. It takes no port.
bool is_own_address(const std::string& host);
/// Limits how long a read or a write can block.
void limit_waiting(const Descriptor& socket);
/// The address of this machine from which it would reach `peer`. Sends nothing.
std::string address_towards(const bus::Address& peer);

}  // namespace gavel::serve
