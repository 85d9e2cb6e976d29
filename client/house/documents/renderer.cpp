#include "client/house/documents/renderer.hpp"

#include <spawn.h>
#include <sys/wait.h>

#include <array>
#include <csignal>
#include <filesystem>
#include <iostream>
#include <system_error>
#include <utility>

#include "client/house/pdf/protocol.hpp"
#include "client/print/output.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/watchdog.hpp"
#include "common/wire/codec.hpp"

namespace gavel::documents {
namespace {

constexpr const char* kRendererName = "gavel-pdf";
constexpr timeval kRenderTimeout{300, 0};
/// A child's list of fonts counts as current for this long, so that a missing font does not cost a start per document.
constexpr Duration kFontsAreCurrent = 1s;

/// Prefers the program beside this one, which is of the same version. Otherwise the PATH is searched.
std::string renderer_program() {
  std::error_code error;
  const auto beside = std::filesystem::read_symlink("/proc/self/exe", error).replace_filename(kRendererName);
  return !error && ::access(beside.c_str(), X_OK) == 0 ? beside.string() : kRendererName;
}

bool send_document(int socket, const office::Document& document) {
  bool is_sent = pdf::send_message(socket, wire::encode(document));
  for (std::size_t part = 0; is_sent && part < document.more_rows.count; ++part)
    is_sent = pdf::send_message(socket, wire::encode(pdf::MoreRows{document.more_rows.make(part)}));
  return is_sent && pdf::send_message(socket, {});
}

}  // namespace

Bytes with_warning(Pdf pdf) {
  if (!pdf.missing_font.empty())
    std::cerr << "gavel-pdf: the PDF shows \ufffd, because " + cli::harmless(pdf.missing_font) + "\n";
  return std::move(pdf.file);
}

Result<void> Renderer::start() {
  const auto cannot_start = [](int error) {
    if (error == ENOENT)
      return fail(
          ErrorCode::not_found,
          "cannot write PDF files: gavel-pdf is not installed. Install the package gavel-pdf, or run make build");
    return fail(ErrorCode::io, "cannot start gavel-pdf: " + std::generic_category().message(error));
  };
  std::array<int, 2> ends{};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) return cannot_start(errno);
  socket_ = ends[0];
  for (const int option : {SO_RCVTIMEO, SO_SNDTIMEO})
    ::setsockopt(socket_, SOL_SOCKET, option, &kRenderTimeout, sizeof kRenderTimeout);

  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  ::posix_spawn_file_actions_adddup2(&actions, ends[1], STDIN_FILENO);
  ::posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO);
  ::posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
  std::string program = renderer_program();
  std::string flag = pdf::kServeFlag;
  const std::array<char*, 3> arguments{program.data(), flag.data(), nullptr};
  const int error = ::posix_spawnp(&child_, program.c_str(), &actions, nullptr, arguments.data(), environ);
  ::posix_spawn_file_actions_destroy(&actions);
  ::close(ends[1]);
  started_ = bus::steady_now();
  if (error == 0) return {};
  child_ = -1;
  stop();
  return cannot_start(error);
}

void Renderer::stop() {
  if (socket_ >= 0) ::close(std::exchange(socket_, -1));
  if (child_ < 0) return;
  ::kill(child_, SIGKILL);
  while (::waitpid(child_, nullptr, 0) < 0 && errno == EINTR) {
  }
  child_ = -1;
}

Result<Bytes> Renderer::render(std::string title, std::vector<office::Document> documents) {
  return render_parts(std::move(title), office::parts_of(std::move(documents)));
}

Result<Bytes> Renderer::render_parts(std::string title, const office::Parts<office::Document>& documents) {
  return render_checked(std::move(title), documents).map(with_warning);
}

Result<Pdf> Renderer::render_checked(std::string title, const office::Parts<office::Document>& documents) {
  const Bytes request = wire::encode(pdf::Request{std::move(title), documents.count});
  const auto send = [&] {
    try {
      bool is_sent = pdf::send_message(socket_, request);
      for (std::size_t index = 0; is_sent && index < documents.count; ++index)
        is_sent = send_document(socket_, documents.make(index));
      bus::Watchdog::pause();  // The wait for the file has its own, longer timeout.
      return is_sent;
    } catch (...) {
      stop();  // Otherwise the child would read the next request as a document of this one.
      throw;
    }
  };
  // A child that was started earlier may have died, or may not know a font that was installed since.
  for (bool is_new = child_ < 0;; is_new = true) {
    if (const auto started = is_new ? start() : Result<void>(); !started) return tl::unexpected(started.error());
    const auto message = send() ? pdf::receive_message(socket_) : std::nullopt;
    auto response = wire::decode<pdf::Response>(message ? BytesView(*message) : BytesView());
    const bool knows_all_fonts = is_new || bus::steady_now() < started_ + kFontsAreCurrent;
    if (response && response->error.empty() && (knows_all_fonts || response->warning.empty()))
      return Pdf{.file = std::move(response->file), .missing_font = std::move(response->warning)};
    stop();
    if (!is_new) continue;
    if (response) return fail(std::move(response->error));
    return fail(ErrorCode::io, "cannot write the PDF file: gavel-pdf stopped or did not respond. Try again");
  }
}

}  // namespace gavel::documents
