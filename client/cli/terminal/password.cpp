#include "client/cli/terminal/password.hpp"

#include <termios.h>
#include <unistd.h>

#include <iostream>

#include "client/cli/terminal/piped_line.hpp"
#include "client/remote/sign_in.hpp"

namespace gavel::cli {
namespace {

/// Turns off terminal echo for its lifetime.
class Unseen {
 public:
  Unseen() {
    if (::tcgetattr(STDIN_FILENO, &before_) != 0) return;
    termios now = before_;
    now.c_lflag &= ~static_cast<tcflag_t>(ECHO);
    now.c_lflag |= ICANON | ISIG;
    changed_ = ::tcsetattr(STDIN_FILENO, TCSADRAIN, &now) == 0;
  }
  ~Unseen() {
    if (changed_) ::tcsetattr(STDIN_FILENO, TCSADRAIN, &before_);
  }
  Unseen(const Unseen&) = delete;
  Unseen& operator=(const Unseen&) = delete;
  explicit operator bool() const { return changed_; }

 private:
  termios before_{};
  bool changed_ = false;
};

/// Reads unbuffered, because the following lines may be another program's input.
std::string line_of_input(Context& context) {
  constexpr std::size_t kLongestInput = 4096;  // A terminal's line is no longer.
  std::string line;
  for (;;) {
    if (interrupted()) fail_with(Exit::interrupted, "");
    if (!context.cluster().connection().turn(kNever, STDIN_FILENO)) continue;
    char byte = 0;
    if (::read(STDIN_FILENO, &byte, 1) <= 0 || byte == '\n') return line;
    line += byte;
    if (line.size() > kLongestInput)
      fail_with(Exit::usage, "the line on standard input is too long: a password has at most " +
                                 std::to_string(desk::kMostPassword) + " bytes");
  }
}

std::string typed_unseen(Context& context, const std::string& prompt) {
  const Unseen unseen;
  if (!unseen)
    fail_with(Exit::internal, "cannot hide the password on this terminal; pass it on standard input instead");
  std::cerr << prompt << std::flush;
  const auto end_line = std::shared_ptr<void>(nullptr, [](void*) { std::cerr << '\n'; });
  return line_of_input(context);
}

}  // namespace

desk::Password ask_password(Context& context, const std::string& prompt, const std::string& what) {
  std::string typed = context.next_line             ? context.next_line().value_or("")
                      : ::isatty(STDIN_FILENO) != 0 ? typed_unseen(context, prompt)
                                                    : piped_line(line_of_input(context));
  if (typed.empty())
    fail_with(Exit::usage, "no " + what + " was given; type it at the prompt, or pass it on standard input");
  return {std::move(typed)};
}

desk::Password ask_code(Context& context) {
  return ask_password(context, "code from your authenticator app, or a recovery code: ", "second-factor code");
}

namespace {

bool types_passwords(const Context& context) { return !context.next_line && ::isatty(STDIN_FILENO) != 0; }

void check_staff_password(Context& context, const std::string& name, const desk::Password& password) {
  const std::string weakness = need(weakness_of(context.cluster(), name, password));
  if (weakness.empty()) return;
  if (types_passwords(context)) fail_with(Exit::usage, weakness);
  std::cerr << "gavel: warning: weak password for a staff account: " << weakness << '\n';
}

void confirm_password(Context& context, const desk::Password& password) {
  if (types_passwords(context) && ask_password(context, "repeat the password: ").bytes != password.bytes)
    fail_with(Exit::usage, "the passwords do not match; nothing was changed");
}

}  // namespace

desk::Password ask_new_password(Context& context, const std::string& name, const shop::Profile& profile) {
  auto password = ask_password(context, "new password for " + harmless(name) + ": ");
  need(check_password(password));
  if (profile.role == shop::AccountRole::house || profile.clerk) check_staff_password(context, name, password);
  confirm_password(context, password);
  return password;
}

desk::Password ask_repeated_password(Context& context, const std::string& name) {
  auto password = ask_password(context, "new password for " + harmless(name) + ": ");
  confirm_password(context, password);
  return password;
}

}  // namespace gavel::cli
