// A server's log on stderr, as text or as one JSON object a line. It never waits for its reader.
#pragma once

#include <deque>
#include <memory>
#include <string>
#include <string_view>

#include "common/process/log_output.hpp"
#include "common/wire/log_levels.hpp"
#include "common/wire/order_types.hpp"

namespace spdlog {
class logger;  // NOLINT(readability-identifier-naming): the name is spdlog's.
}

namespace gavel {

class Logger {
 public:
  struct Line {
    LogLevel level;
    std::string_view text;
    std::string_view kind = {};   ///< Empty if it has none.
    std::string_view group = {};  ///< Its number. Empty for the process as a whole.
    std::string_view group_name = {};
    wire::Term term = {};  ///< None if its round is 0.
  };

  /// From now on, a failing assertion prints the remembered lines. So keep the log until the process ends.
  Logger(const std::string& program, LogLevel least, bool json);
  ~Logger();
  Logger(const Logger&) = delete;
  Logger& operator=(const Logger&) = delete;

  /// Sets the name that each line gives this process.
  void set_name(std::string name) { name_ = std::move(name); }
  const std::string& name() const { return name_; }
  void set_level(LogLevel least);
  void write(const Line& line);
  void info(std::string_view text) { write({.level = LogLevel::info, .text = text}); }
  void warn(std::string_view text) { write({.level = LogLevel::warn, .text = text}); }
  void error(std::string_view text) { write({.level = LogLevel::error, .text = text}); }
  /// Writes the text as it is, at any log level.
  void print(std::string text) { output_.write(std::move(text)); }
  /// Keeps the line among the last 100, for a failing assertion.
  void remember(std::string line);
  std::uint64_t dropped_lines() const { return output_.dropped_lines(); }
  /// Call this regularly. Once the reader has caught up, it logs how many lines were dropped.
  void report_dropped_lines();

 private:
  LogOutput output_;
  std::uint64_t reported_drops_ = 0;
  std::shared_ptr<spdlog::logger> logger_;
  bool json_;
  std::string name_;
  std::deque<std::string> last_;
};

}  // namespace gavel
