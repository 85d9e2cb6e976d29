#include "client/house/serve/system.hpp"

#include <fcntl.h>
#include <grp.h>
#include <netdb.h>
#include <netinet/in.h>
#include <pwd.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <fstream>
#include <sstream>
#include <system_error>

#include "client/print/times.hpp"
#include "client/remote/private_file.hpp"
#include "common/base/bounded_file.hpp"
#include "common/store/file.hpp"

namespace gavel::serve {
namespace {

/// `attach` is bind or connect.
Descriptor socket_at(const bus::Address& address, int type, int (*attach)(int, const sockaddr*, socklen_t)) {
  addrinfo hints{};
  hints.ai_flags = AI_NUMERICHOST;
  addrinfo* found = nullptr;
  if (::getaddrinfo(address.host.c_str(), std::to_string(address.port).c_str(), &hints, &found) != 0) {
    errno = EINVAL;
    return Descriptor();
  }
  Descriptor socket(::socket(found->ai_family, type | SOCK_CLOEXEC, 0));
  const int on = 1;
  ::setsockopt(socket.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  limit_waiting(socket);
  const bool attached = attach(socket.get(), found->ai_addr, found->ai_addrlen) == 0;
  ::freeaddrinfo(found);
  return attached ? std::move(socket) : Descriptor();
}

}  // namespace

void fail_with_errno(const std::string& what) {
  fail_with(Exit::internal, what + ": " + std::generic_category().message(errno));
}

std::string failure_of(const std::function<void()>& work) {
  try {
    work();
    return {};
  } catch (const cli::Failure& failure) {
    return failure.message.empty() ? "interrupted" : failure.message;
  } catch (const fs::filesystem_error& error) {
    return error.what();
  }
}

Descriptor::~Descriptor() {
  if (fd_ >= 0) ::close(fd_);
}

std::optional<User> find_user(const std::string& name) {
  const passwd* entry = ::getpwnam(name.c_str());
  if (entry == nullptr) return {};
  User user{entry->pw_uid, entry->pw_gid};
  for (int count = 0; ::getgrouplist(name.c_str(), user.gid, user.groups.data(), &count) < 0;)
    user.groups.resize(static_cast<std::size_t>(count));
  return user;
}

bool become(const User& user) {
  return ::setgroups(user.groups.size(), user.groups.data()) == 0 && ::setgid(user.gid) == 0 && ::setuid(user.uid) == 0;
}

bool succeeds_as(const std::optional<User>& user, const std::function<bool()>& work) {
  const pid_t child = ::fork();
  if (child < 0) fail_with_errno("cannot start a process");
  if (child == 0) {
    bool succeeded = false;
    failure_of([&] { succeeded = (!user || become(*user)) && work(); });
    ::_exit(succeeded ? 0 : 1);
  }
  int status = 0;
  while (::waitpid(child, &status, 0) < 0)
    if (errno != EINTR) return false;
  return status == 0;
}

void give_to(const std::optional<User>& user, const fs::path& path) {
  struct stat status {};
  if (!user || (::lstat(path.c_str(), &status) == 0 && status.st_uid == user->uid)) return;
  // A folder changes last, so root never walks one that the user can modify, and an interrupted change resumes.
  if (S_ISDIR(status.st_mode))
    for (const auto& entry : fs::directory_iterator(path)) give_to(user, entry.path());
  if (::lchown(path.c_str(), user->uid, user->gid) != 0) fail_with_errno("cannot change the owner of " + path.string());
}

void create_parents(const fs::path& path) {
  std::error_code error;
  const mode_t mask = ::umask(022);
  fs::create_directories(path.parent_path(), error);
  ::umask(mask);
  if (error) fail_with(Exit::internal, "cannot create " + path.parent_path().string() + ": " + error.message());
}

bool is_within(const fs::path& path, const fs::path& folder) {
  return (path / "").lexically_normal().string().starts_with((folder / "").string());
}

Bytes read_file(const fs::path& file) {
  std::ifstream in(file, std::ios::binary);
  if (!in) fail_with_errno("cannot read " + file.string());
  Bytes contents(fs::file_size(file), '\0');
  if (!in.read(contents.data(), std::ssize(contents))) fail_with_errno("cannot read " + file.string());
  return contents;
}

Bytes read_small_file(const fs::path& file) {
  auto bytes = read_bounded_file(file);
  if (!bytes)
    fail_with(bytes.error().code == ErrorCode::too_large ? Exit::usage : Exit::internal, bytes.error().message);
  return *std::move(bytes);
}

void write_file(const fs::path& file, BytesView contents) {
  cli::need(cli::write_private(fs::absolute(file), contents));
}

void rename_durably(const fs::path& from, const fs::path& to) {
  fs::rename(from, to);
  or_fail(store::sync_directory(to.parent_path()));
}

Descriptor try_lock(const fs::path& folder) {
  Descriptor file(::open((folder / ".lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (file && ::flock(file.get(), LOCK_EX | LOCK_NB) == 0) return file;
  if (errno != EWOULDBLOCK) fail_with_errno("cannot lock " + folder.string());
  return Descriptor();
}

std::string time_stamp(WallTime time) {
  std::string text = cli::iso(time);
  std::erase_if(text, [](char c) { return c == '-' || c == ':'; });
  return text.substr(0, text.find('.')) + "Z";
}

const fs::path& program_folder() {
  static const fs::path kFolder = fs::read_symlink("/proc/self/exe").parent_path();
  return kFolder;
}

std::string find_program(const std::string& name, const std::string& package) {
  const char* path = std::getenv("PATH");
  std::istringstream folders(path != nullptr ? path : "/usr/bin");
  std::string folder = program_folder();
  do {
    const fs::path program = fs::path(folder) / name;
    if (program.is_absolute() && ::access(program.c_str(), X_OK) == 0) return program;
  } while (std::getline(folders, folder, ':'));
  fail_with(Exit::usage, "cannot find the program " + name + "; install the package " + package);
}

Descriptor listen_on(const bus::Address& address) {
  Descriptor socket = socket_at(address, SOCK_STREAM, ::bind);
  return socket && ::listen(socket.get(), 64) == 0 ? std::move(socket) : Descriptor();
}

Descriptor connect_to(const bus::Address& address) { return socket_at(address, SOCK_STREAM, ::connect); }

bool is_own_address(const std::string& host) {
  return static_cast<bool>(socket_at({host, 0}, SOCK_STREAM, [](int fd, const sockaddr* address, socklen_t size) {
    const int on = 1;
    ::setsockopt(fd, IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT, &on, sizeof on);
    return ::bind(fd, address, size);
  }));
}

void limit_waiting(const Descriptor& socket) {
  const timeval limit{5, 0};
  for (const int option : {SO_RCVTIMEO, SO_SNDTIMEO})
    ::setsockopt(socket.get(), SOL_SOCKET, option, &limit, sizeof limit);
}

std::string address_towards(const bus::Address& peer) {
  const Descriptor socket = socket_at(peer, SOCK_DGRAM, ::connect);
  sockaddr_storage storage{};
  auto* own = reinterpret_cast<sockaddr*>(&storage);
  socklen_t size = sizeof storage;
  std::array<char, NI_MAXHOST> host{};
  if (!socket || ::getsockname(socket.get(), own, &size) != 0 ||
      ::getnameinfo(own, size, host.data(), NI_MAXHOST, nullptr, 0, NI_NUMERICHOST) != 0)
    fail_with_errno("cannot find a route to " + peer.host);
  return host.data();
}

}  // namespace gavel::serve
