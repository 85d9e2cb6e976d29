#include "tools/bench/report/files.hpp"

#include <cerrno>
#include <cstring>
#include <deque>
#include <fstream>
#include <sstream>

#include "client/print/failure.hpp"

namespace gavel::bench {

void check_writable(const std::string& option, const std::string& file) {
  if (!std::ofstream(file, std::ios::app))
    cli::fail_with(cli::Exit::usage, option + " " + file + ": " + std::strerror(errno));
}

void write_file(const std::string& file, const std::string& content) {
  std::ofstream out(file, std::ios::binary | std::ios::trunc);
  if (!(out << content).flush())
    cli::fail_with(cli::Exit::internal, "cannot write " + file + ": " + std::strerror(errno));
}

std::string read_file(const std::string& option, const std::string& file) {
  if (!std::ifstream(file)) cli::fail_with(cli::Exit::not_found, option + " " + file + ": " + std::strerror(errno));
  return text_of_file(file);
}

std::string text_of_file(const std::string& file) {
  std::ostringstream text;
  text << std::ifstream(file, std::ios::binary).rdbuf();
  return text.str();
}

std::string last_lines(const std::string& file) {
  constexpr std::size_t kShown = 5;
  std::ifstream log(file);
  std::deque<std::string> lines;
  for (std::string line; std::getline(log, line);) {
    lines.push_back(line);
    if (lines.size() > kShown) lines.pop_front();
  }
  std::string all;
  for (const std::string& line : lines) all += "\n  " + line;
  return all;
}

}  // namespace gavel::bench
