#include "common/server/control.hpp"

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <format>
#include <system_error>
#include <utility>

namespace gavel::server {
namespace {

constexpr const char* kSocketName = "control";
/// How long a stalled command can occupy a worker, and so delay the member's exit.
constexpr Duration kStalledCommand = 5s;
constexpr std::size_t kMaxRequestBytes = 64U << 10U;

std::string last_error() { return std::generic_category().message(errno); }
int open_directory(const std::string& path) { return ::open(path.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC); }

/// Calls bind() or connect(). The address goes through the directory's descriptor, because it has only 108 bytes.
bool attach(int (*function)(int, const sockaddr*, socklen_t), const Descriptor& socket, const Descriptor& directory) {
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  std::format_to(address.sun_path, "/proc/self/fd/{}/{}", directory.fd(), kSocketName);
  return function(socket.fd(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
}

void limit_waits(int fd, Duration timeout) {
  const timeval limit{.tv_sec = timeout / 1s, .tv_usec = (timeout % 1s) / 1us};
  for (const int option : {SO_RCVTIMEO, SO_SNDTIMEO}) ::setsockopt(fd, SOL_SOCKET, option, &limit, sizeof limit);
}

/// Unlike write(), it raises no SIGPIPE.
bool send_all(int fd, BytesView bytes) {
  while (!bytes.empty()) {
    const auto sent = ::send(fd, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno != EINTR) return false;
    if (sent > 0) bytes.remove_prefix(static_cast<std::size_t>(sent));
  }
  return true;
}

/// Returns what arrives before the end of the stream, a timeout or the limit.
Bytes receive_all(int fd, std::size_t limit) {
  Bytes all;
  std::array<char, 65'536> piece{};
  while (all.size() < limit) {
    const auto length = ::recv(fd, piece.data(), piece.size(), 0);
    if (length == 0 || (length < 0 && errno != EINTR)) break;
    if (length > 0) all.append(piece.data(), static_cast<std::size_t>(length));
  }
  return all;
}

}  // namespace

std::string json_line(const Json& value) { return value.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n"; }

Descriptor::~Descriptor() { ::close(fd_); }

Result<Response> ask_member(const std::string& directory, const Json& request, Duration timeout) {
  const Descriptor socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  limit_waits(socket.fd(), timeout);
  const Descriptor folder(open_directory(directory));
  if (folder.fd() < 0 || !attach(::connect, socket, folder)) {
    if (errno == ENOENT || errno == ECONNREFUSED)
      return fail(ErrorCode::not_found, "no member is running on " + directory + "; start it, or check the directory");
    return fail("cannot reach the member on " + directory + ": " + last_error() +
                "; name its data directory, and run this command as the member's user");
  }
  if (send_all(socket.fd(), json_line(request))) ::shutdown(socket.fd(), SHUT_WR);
  Bytes received = receive_all(socket.fd(), SIZE_MAX);
  const auto end = received.find('\n');
  const Json head = Json::parse(BytesView(received).substr(0, end), nullptr, false);
  if (!head.is_object() || head.value("bytes", std::size_t{0}) != received.size() - end - 1)
    return fail("the member on " + directory + " has stopped or did not respond in time; check its log, and retry");
  if (head.contains("error")) return fail(head.at("error").get<std::string>());
  return Response{.fields = head.at("result"), .payload = std::move(received.erase(0, end + 1))};
}

ControlSocket::ControlSocket(const std::string& directory, Handler handler)
    : path_(directory + "/" + kSocketName),
      directory_(open_directory(directory)),
      listener_(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)),
      handler_(std::move(handler)) {}

ControlSocket::~ControlSocket() { ::unlinkat(directory_.fd(), kSocketName, 0); }

Result<void> ControlSocket::listen(group::Host& host) {
  ::unlinkat(directory_.fd(), kSocketName, 0);
  // The socket refuses connections until listen(), and by then only its owner can open it.
  if (!attach(::bind, listener_, directory_) || ::fchmodat(directory_.fd(), kSocketName, 0600, 0) != 0 ||
      ::listen(listener_.fd(), SOMAXCONN) != 0)
    return fail("cannot listen at " + path_ + ": " + last_error() + "; use a local file system, and mount /proc");
  host.watch_fd(listener_.fd(), [this] {
    auto connection = std::make_unique<Descriptor>(::accept4(listener_.fd(), nullptr, nullptr, SOCK_CLOEXEC));
    if (connection->fd() < 0) return;
    workers_.give([this, own = std::move(connection)](const std::stop_token& stop) { respond(own->fd(), stop); });
  });
  return {};
}

void ControlSocket::respond(int fd, const std::stop_token& stop) const {
  limit_waits(fd, kStalledCommand);
  Result<Response> response;
  try {
    response = handler_(Json::parse(receive_all(fd, kMaxRequestBytes)));
  } catch (const std::exception& exception) {
    response = fail(std::string("the member could not handle the request: ") + exception.what());
  }
  if (!response) return void(send_all(fd, json_line({{"error", response.error().message}})));
  if (!send_all(fd, json_line({{"result", response->fields}, {"bytes", response->payload.size()}}))) return;
  for (const auto& piece : response->payload.pieces())
    if (stop.stop_requested() || !send_all(fd, *piece)) return;
}

}  // namespace gavel::server
