#include "common/bus/standard_streams.hpp"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <initializer_list>
#include <iostream>

namespace gavel::bus {
namespace {

/// The parent shares the descriptor's flags, so clearing O_NONBLOCK would change its own output too.
class WaitingOutput final : public std::streambuf {
 public:
  WaitingOutput(std::ostream& stream, int fd) : stream_(stream), original_(stream.rdbuf()), fd_(fd) {
    if ((::fcntl(fd, F_GETFL) & O_NONBLOCK) != 0) stream.rdbuf(this);
  }
  ~WaitingOutput() override {
    if (stream_.rdbuf() == this) stream_.rdbuf(original_);
  }

 protected:
  std::streamsize xsputn(const char* bytes, std::streamsize count) override {
    return write_fully(fd_, {bytes, static_cast<std::size_t>(count)}) ? count : 0;
  }
  int_type overflow(int_type c) override {
    const char byte = traits_type::to_char_type(c);
    return c == traits_type::eof() || xsputn(&byte, 1) == 1 ? traits_type::not_eof(c) : traits_type::eof();
  }

 private:
  std::ostream& stream_;
  std::streambuf* original_;
  int fd_;
};

}  // namespace

void keep_standard_streams() {
  for (const int fd : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
    if (::fcntl(fd, F_GETFD) < 0 && ::open("/dev/null", O_RDWR) != fd) std::abort();  // the lowest that is free
  static WaitingOutput output(std::cout, STDOUT_FILENO);
  static WaitingOutput errors(std::cerr, STDERR_FILENO);
}

bool write_fully(int fd, std::string_view bytes) {
  pollfd room{fd, POLLOUT, 0};
  while (!bytes.empty()) {
    const auto count = ::write(fd, bytes.data(), bytes.size());
    if (count > 0)
      bytes.remove_prefix(static_cast<std::size_t>(count));
    else if (count == 0 || (errno == EAGAIN ? ::poll(&room, 1, -1) < 0 : errno != EINTR))
      return false;
  }
  return true;
}

}  // namespace gavel::bus
