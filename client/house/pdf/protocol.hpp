// What gavel-pdf reads from its standard input and writes to its standard output. Each message is preceded by its
// length, as 8 bytes in the machine's order. The protocol is private, so both sides must come from the same build.
#pragma once

#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/house/office/document.hpp"

namespace gavel::pdf {

/// The argument with which a parent starts gavel-pdf.
inline constexpr const char* kServeFlag = "--serve";
inline constexpr std::uint64_t kMaxMessageBytes = 1U << 30U;

/// Asks for one PDF file, in which each document starts a new page and counts its own pages. The documents follow,
/// each in a message of its own, so that neither side holds all of them.
struct Request {
  std::string title = {};
  std::uint64_t documents = 0;
  GAVEL_FIELDS(title, documents);
};

/// One part of Document::more_rows. The parts follow their document, and an empty message ends them.
struct MoreRows {
  std::vector<office::TableRow> rows = {};
  GAVEL_FIELDS(rows);
};

/// Either `file` or `error` is set.
struct Response {
  Bytes file = {};
  std::string error = {};
  std::string warning = {};  ///< Names the characters that no font has.
  GAVEL_FIELDS(file, error, warning);
};

/// Returns false if the other side has closed the socket.
inline bool send_message(int socket, BytesView message) {
  const std::uint64_t size = message.size();
  for (BytesView rest : {BytesView(reinterpret_cast<const char*>(&size), sizeof size), message})
    while (!rest.empty()) {
      const ssize_t count = ::send(socket, rest.data(), rest.size(), MSG_NOSIGNAL);
      if (count < 0 && errno != EINTR) return false;
      if (count > 0) rest.remove_prefix(static_cast<std::size_t>(count));
    }
  return true;
}

/// Returns nothing if the other side has closed the socket, or if the socket's timeout has passed.
inline std::optional<Bytes> receive_message(int socket) {
  const auto fill = [socket](char* to, std::size_t size) {
    for (std::size_t done = 0; done < size;) {
      const ssize_t count = ::read(socket, to + done, size - done);
      if (count == 0 || (count < 0 && errno != EINTR)) return false;
      if (count > 0) done += static_cast<std::size_t>(count);
    }
    return true;
  };
  std::uint64_t size = 0;
  if (!fill(reinterpret_cast<char*>(&size), sizeof size) || size > kMaxMessageBytes) return {};
  Bytes message(size, '\0');
  if (!fill(message.data(), message.size())) return {};
  return message;
}

}  // namespace gavel::pdf
