#include "client/cli/terminal/question.hpp"

#include <strings.h>
#include <termios.h>
#include <unistd.h>

#include <iostream>
#include <sstream>

namespace gavel::cli {

bool somebody_is_there(const Context& context) {
  if (context.ask) return true;
  return context.output().for_people() && ::isatty(STDIN_FILENO) != 0 && ::isatty(STDERR_FILENO) != 0;
}

std::string read_answer(Context& context, const std::string& prompt) {
  std::cerr << prompt << ' ' << std::flush;
  std::string answer;
  while (answer.find('\n') == std::string::npos) {
    if (interrupted()) fail_with(Exit::interrupted, "");
    if (!context.cluster().connection().turn(kNever, STDIN_FILENO)) continue;
    char buffer[256];
    const auto count = ::read(STDIN_FILENO, buffer, sizeof buffer);
    if (count <= 0) break;
    answer.append(buffer, static_cast<std::size_t>(count));
  }
  return answer;
}

bool agrees(Context& context, const std::string& question) {
  if (context.ask) return context.ask(question);
  // The whole line must say yes, because it may have been pasted or typed before the question appeared.
  std::istringstream answer(read_answer(context, question + " [y/N]"));
  std::string word;
  std::string rest;
  answer >> word >> rest;
  if (rest.empty() && (strcasecmp(word.c_str(), "y") == 0 || strcasecmp(word.c_str(), "yes") == 0)) return true;
  ::tcflush(STDIN_FILENO, TCIFLUSH);  // The remaining lines of a paste must not run as commands.
  return false;
}

bool needs_confirmation(const Context& context) { return !context.assume_yes && somebody_is_there(context); }

void confirm(Context& context, const std::string& question) {
  if (needs_confirmation(context) && !agrees(context, question))
    fail_with(Exit::rejected, "cancelled; nothing was changed");
}

wire::Despite ask_about_doubts(Context& context, const wire::Doubts& doubts) {
  constexpr std::size_t kWidestProgressLine = 60;
  if (!context.ask) std::cerr << '\r' << std::string(kWidestProgressLine, ' ') << '\r';
  const auto warning = [](const wire::Doubt& one) { return "gavel: warning: " + harmless(one.message) + '\n'; };
  std::string warnings;
  for (const wire::Doubt& one : doubts)
    if (one.otherwise.empty()) warnings += warning(one);
  if (!warnings.empty() && !agrees(context, warnings + "continue anyway?")) return {};
  wire::Despite answers;
  for (const wire::Doubt& one : doubts) {
    const bool accepts =
        one.otherwise.empty() ||
        agrees(context,
               warning(one) + "If you answer no, the command continues without this change.\nmake this change?");
    answers.push_back(accepts ? one.answer : one.otherwise);
  }
  return answers;
}

}  // namespace gavel::cli
