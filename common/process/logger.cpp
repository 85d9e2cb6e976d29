#include "common/process/logger.hpp"

#include <spdlog/logger.h>
#include <spdlog/sinks/base_sink.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <cstdlib>
#include <mutex>
#include <nlohmann/json.hpp>

#include "common/base/check.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"

namespace gavel {
namespace {

constexpr std::size_t kKeptNotes = 100;

/// 2025-01-31T12:00:00.123456Z
std::string time_text(WallTime now) {
  const auto micros = now.micros;
  const std::time_t seconds = micros / 1'000'000;
  std::tm utc{};
  gmtime_r(&seconds, &utc);
  std::array<char, 40> text{};
  const auto length = std::strftime(text.data(), text.size(), "%Y-%m-%dT%H:%M:%S", &utc);
  std::snprintf(text.data() + length, text.size() - length, ".%06dZ", static_cast<int>(micros % 1'000'000));
  return text.data();
}

class LogOutputSink final : public spdlog::sinks::base_sink<std::mutex> {
 public:
  explicit LogOutputSink(LogOutput& output) : output_(output) {}

 private:
  void sink_it_(const spdlog::details::log_msg& message) override {
    output_.write(std::string(message.payload.data(), message.payload.size()) + "\n");
  }
  void flush_() override {}

  LogOutput& output_;
};

}  // namespace

Logger::Logger(const std::string& program, LogLevel least, bool json)
    : output_(STDERR_FILENO),
      logger_(std::make_shared<spdlog::logger>(program, std::make_shared<LogOutputSink>(output_))),
      json_(json) {
  set_level(least);
  logger_->set_error_handler([](const std::string& /*a log that cannot be written stops nobody*/) {});
  set_check_witness([this, program](const std::string& what) {
    std::string text = program + ": " + what + "\nLast log entries before the failure:\n";
    for (const auto& line : last_) text += "  " + line + "\n";
    print(std::move(text));
    if (!output_.flush()) std::abort();  // The failed check would block on its own message.
  });
}

Logger::~Logger() {
  set_check_witness({});
  if (!output_.flush()) return;
  report_dropped_lines();
  output_.flush();
}

void Logger::report_dropped_lines() {
  const std::uint64_t dropped = dropped_lines() - reported_drops_;
  if (dropped == 0 || !output_.is_idle()) return;
  reported_drops_ += dropped;
  warn("dropped " + std::to_string(dropped) +
       " log lines because stderr was not read in time; check the program that collects this log");
}

void Logger::set_level(LogLevel least) { logger_->set_level(static_cast<spdlog::level::level_enum>(least)); }

void Logger::remember(std::string line) {
  last_.push_back(std::move(line));
  if (last_.size() > kKeptNotes) last_.pop_front();
}

void Logger::write(const Line& line) {
  const auto level = static_cast<spdlog::level::level_enum>(line.level);
  if (!logger_->should_log(level)) return;
  const auto level_name = spdlog::level::to_string_view(level);
  const std::string_view level_text(level_name.data(), level_name.size());
  const std::string time = time_text(bus::wall_now());
  if (json_) {
    nlohmann::ordered_json out{{"time", time}, {"level", level_text}, {"node", name_}};
    if (!line.group.empty()) out["group"] = line.group;
    if (!line.group_name.empty()) out["group_name"] = line.group_name;
    if (line.term) out["term"] = {{"round", line.term.round}, {"uid", hex(line.term.uid.value)}};
    if (!line.kind.empty()) out["kind"] = line.kind;
    out["text"] = line.text;
    logger_->log(level,
                 spdlog::string_view_t(out.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace)));
    return;
  }
  std::string out = time + " " + std::string(level_text) + " " + name_;
  if (!line.group.empty()) out += " group " + std::string(line.group);
  if (!line.group_name.empty()) out += " (" + std::string(line.group_name) + ")";
  if (line.term) out += " term " + std::to_string(line.term.round) + "." + hex(line.term.uid.value);
  out += ": ";
  if (!line.kind.empty()) out += std::string(line.kind) + ": ";
  logger_->log(level, spdlog::string_view_t(out.append(line.text)));
}

}  // namespace gavel
