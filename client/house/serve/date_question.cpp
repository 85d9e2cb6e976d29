#include "client/house/serve/date_question.hpp"

#include <poll.h>
#include <strings.h>
#include <termios.h>
#include <unistd.h>

#include <array>
#include <ctime>
#include <iomanip>
#include <iostream>
#include <sstream>

#include "client/house/serve/supervisor.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/alarm.hpp"
#include "common/wire/finding_codes.hpp"

namespace gavel::serve {
namespace {

/// Reading from the terminal would stop a process in the background.
bool can_ask_at_terminal() { return ::isatty(STDERR_FILENO) != 0 && ::tcgetpgrp(STDIN_FILENO) == ::getpgrp(); }

}  // namespace

void DateQuestion::on_node_line(const std::string& line) {
  if (is_open_ || line.find(wire::with_code("", wire::finding::kClockUnconfirmed)) == std::string::npos) return;
  is_open_ = true;
  is_asked_ = can_ask_at_terminal();
  if (!is_asked_) return;
  ::tcflush(STDIN_FILENO, TCIFLUSH);  // What was typed earlier does not answer this question.
  const std::time_t now = bus::wall_now().micros / 1'000'000;
  std::tm today{};
  ::localtime_r(&now, &today);
  std::cerr << "\nIs today " << std::put_time(&today, "%F") << "? [y/N]\n\n";
}

bool DateQuestion::is_confirmed() {
  pollfd input{STDIN_FILENO, POLLIN, 0};
  if (!is_asked_ || !can_ask_at_terminal() || ::poll(&input, 1, 0) <= 0) return false;
  std::array<char, 256> line{};
  std::string answer;
  if (::read(STDIN_FILENO, line.data(), line.size() - 1) > 0) std::istringstream(line.data()) >> answer;
  is_asked_ = false;
  if (::strcasecmp(answer.c_str(), "y") == 0 || ::strcasecmp(answer.c_str(), "yes") == 0) {
    close();
    return true;
  }
  log("serve", "the house waits until you correct the system clock, or until NTP has synchronized it");
  return false;
}

}  // namespace gavel::serve
