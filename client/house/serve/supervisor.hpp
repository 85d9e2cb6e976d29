// Starts child processes, restarts those that end or hang, and merges their output into this process's log.
#pragma once

#include <functional>
#include <list>

#include "client/house/serve/liveness.hpp"

namespace gavel::serve {

struct House;

/// Writes one line to stderr, behind the name of its source.
void log(const std::string& source, const std::string& text);
/// Starts the text with "warning: ".
void log_warning(const std::string& source, const std::string& text);
/// Writes a line that already names its source. In systemd's journal, a warning of any child gets that priority.
void write_log_line(const std::string& line);

struct Program {
  std::string name;
  Words command;
  std::optional<User> user = {};
  Words environment = {};  ///< NAME=VALUE, in addition to this process's variables.
  bool binds_low_ports = false;
  /// Receives each line of output in place of the log.
  std::function<void(const std::string&)> on_line = {};
  /// Receives the exit code, or the negated signal, and returns whether to restart. The default is to restart.
  std::function<bool(int)> on_exit = {};
  std::string input = {};  ///< Its standard input.
  /// For a program without a bus::Watchdog: where it responds to HTTP unless it hangs.
  std::optional<bus::Address> http_probe = {};
  fs::path folder = {};          ///< Its working directory, if that differs from this process's.
  Words first_run_options = {};  ///< Added to the command, but not for a restart.

  void add(const Words& words) { command.insert(command.end(), words.begin(), words.end()); }
};

/// Use it on one thread, because children receive SIGTERM when the thread that started them ends.
class Supervisor {
 public:
  Supervisor() = default;
  /// Also restarts children that hang, and raises findings about those that hang or keep crashing.
  explicit Supervisor(const House& house) : house_(&house) {}
  Supervisor(const Supervisor&) = delete;
  Supervisor& operator=(const Supervisor&) = delete;
  /// Stops the children one at a time, the latest first.
  ~Supervisor();

  void start(Program program);
  /// Whether the program runs, or waits for its restart.
  bool has(const std::string& name) const;
  /// Returns when the program has ended.
  void stop(const std::string& name);
  /// Stops the program, and runs it once with these further options.
  void restart(const std::string& name, Words options);
  /// Waits for output for at most this long, and then handles exits and restarts.
  void turn(Duration wait);

 private:
  struct Child {
    Program program;
    pid_t pid = 0;
    Descriptor output = Descriptor();
    std::string partial_line = {};
    TimePoint started = kLongAgo;
    TimePoint restart_at = kLongAgo;
    Duration delay = {};
    Liveness liveness = {};
    int hangs = 0;                 ///< How often it has hung without a long run in between.
    bool may_have_finding = true;  ///< An earlier supervisor may have left one.
    CrashHistory crashes = {};
    bool may_have_crash_finding = true;
    bool was_killed = false;  ///< This run has ended because it hung.
  };
  static void spawn(Child& child);
  static void read_output(Child& child);
  static std::optional<int> reap(Child& child);
  void copy_output(Duration wait);
  void terminate(Child& child);
  void watch(Child& child, TimePoint now) const;
  void count_crash(Child& child, int code, TimePoint now) const;

  const House* house_ = nullptr;
  std::list<Child> children_;
};

}  // namespace gavel::serve
