#include "client/house/serve/supervisor.hpp"

#include <fcntl.h>
#include <linux/capability.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <utility>

#include "client/house/serve/findings.hpp"
#include "client/house/serve/run_once.hpp"
#include "client/print/times.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/watchdog.hpp"

namespace gavel::serve {
namespace {

constexpr Duration kFirstRestartDelay = 250ms;
constexpr Duration kLongestRestartDelay = 30s;
/// A program that ran for this long restarts with the first delay again.
constexpr Duration kStableRun = 10s;
constexpr Duration kSilenceToReport = 15s;
constexpr Duration kSilenceToRestart = 60s;
constexpr Duration kRunWithoutHang = 10min;
constexpr Duration kTimeToStop = 20s;
constexpr std::size_t kLongestLine = 65'536;

std::vector<char*> pointers_to(Words& words) {
  std::vector<char*> pointers;
  for (std::string& word : words) pointers.push_back(word.data());
  pointers.push_back(nullptr);
  return pointers;
}

/// The operator's own GAVEL_ variables and saved logins must not configure the children.
Words environment_for(const Program& program) {
  Words variables = program.environment;
  variables.push_back("GAVEL_WATCHDOG=" + std::to_string(::getpid()));
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view variable(*entry);
    // These open the file store, which has invoices and archived bids.
    if (variable.starts_with("AWS_") && program.name != "node") continue;
    // Only machine.backup-command may need these. For restic itself, they would override the settings.
    const bool leads_to_command = program.name == "agent" || program.name == "backup" || program.name == "command";
    if (variable.starts_with("RESTIC_") && !leads_to_command) continue;
    if (!variable.starts_with("GAVEL_") && !variable.starts_with("XDG_") && !variable.starts_with("HOME="))
      variables.emplace_back(variable);
  }
  return variables;
}

/// The text stays in memory, because it may be a secret and the disk may be full.
Descriptor input_for(const Program& program) {
  if (program.input.empty()) return Descriptor(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  Descriptor file(::memfd_create("input", MFD_CLOEXEC));
  if (::pwrite(file.get(), program.input.data(), program.input.size(), 0) < 0) return Descriptor();
  return file;
}

bool drop_privileges(const Program& program) {
  if (!program.user) return true;
  if (::prctl(PR_SET_KEEPCAPS, program.binds_low_ports ? 1L : 0L) != 0 || !become(*program.user)) return false;
  if (!program.binds_low_ports) return true;
  constexpr std::uint32_t kBind = 1U << static_cast<unsigned>(CAP_NET_BIND_SERVICE);
  __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
  std::array<__user_cap_data_struct, 2> sets{{{kBind, kBind, kBind}, {0, 0, 0}}};
  return ::syscall(SYS_capset, &header, sets.data()) == 0 &&
         ::prctl(PR_CAP_AMBIENT, long{PR_CAP_AMBIENT_RAISE}, long{CAP_NET_BIND_SERVICE}, 0L, 0L) == 0;
}

/// Children inherit the variable, so it counts only if it names this process's stderr. See systemd.exec(5).
bool logs_to_journal() {
  const char* stream = std::getenv("JOURNAL_STREAM");
  struct stat status {};
  return stream != nullptr && ::fstat(STDERR_FILENO, &status) == 0 &&
         stream == std::to_string(status.st_dev) + ':' + std::to_string(status.st_ino);
}

}  // namespace

void write_log_line(const std::string& line) {
  const bool has_priority = line.find("| warning: ") != std::string::npos && logs_to_journal();
  static_cast<void>(std::fprintf(stderr, "%s%s\n", has_priority ? "<4>" : "", line.c_str()));
}

void log(const std::string& source, const std::string& text) {
  constexpr std::size_t kSourceWidth = 7;
  write_log_line(source + std::string(kSourceWidth - std::min(source.size(), kSourceWidth), ' ') + " | " + text);
}

void log_warning(const std::string& source, const std::string& text) { log(source, "warning: " + text); }

Supervisor::~Supervisor() {
  for (; !children_.empty(); children_.pop_back()) terminate(children_.back());
}

void Supervisor::start(Program program) { spawn(children_.emplace_back(Child{std::move(program)})); }

bool Supervisor::has(const std::string& name) const {
  return std::ranges::any_of(children_, [&](const Child& child) { return child.program.name == name; });
}

void Supervisor::stop(const std::string& name) {
  const auto child = std::ranges::find_if(children_, [&](const Child& one) { return one.program.name == name; });
  if (child == children_.end()) return;
  terminate(*child);
  if (house_ != nullptr)
    for (const char* code : {wire::finding::kChildHung, wire::finding::kChildCrashing})
      clear_finding(*house_, code, name);
  children_.erase(child);
}

void Supervisor::restart(const std::string& name, Words options) {
  const auto child = std::ranges::find_if(children_, [&](const Child& one) { return one.program.name == name; });
  if (child == children_.end()) return;
  terminate(*child);
  child->program.first_run_options = std::move(options);
  spawn(*child);
}

void Supervisor::spawn(Child& child) {
  Program& program = child.program;
  Words variables = environment_for(program);
  Words command = program.command;
  for (std::string& option : std::exchange(program.first_run_options, {})) command.push_back(std::move(option));
  const auto arguments = pointers_to(command);
  const auto environment = pointers_to(variables);
  const std::string complaint = "cannot run " + program.command.front() + "; check that its user may run it\n";
  const pid_t parent = ::getpid();
  std::array<int, 2> ends{-1, -1};
  const Descriptor input = input_for(program);
  const pid_t pid = input && ::pipe2(ends.data(), O_CLOEXEC) == 0 ? ::fork() : -1;
  if (pid == 0) {
    static_cast<void>(std::signal(SIGTERM, SIG_DFL));
    ::setsid();  // Ctrl-C reaches only the supervisor, which stops the children in order.
    ::dup2(input.get(), STDIN_FILENO);
    ::dup2(ends[1], STDOUT_FILENO);
    ::dup2(ends[1], STDERR_FILENO);
    // A change of user clears the death signal, so it comes first.
    if (drop_privileges(program) && ::prctl(PR_SET_PDEATHSIG, long{SIGTERM}) == 0 && ::getppid() == parent &&
        (program.folder.empty() || ::chdir(program.folder.c_str()) == 0))
      ::execve(arguments.front(), arguments.data(), environment.data());
    ::_exit(::write(STDERR_FILENO, complaint.data(), complaint.size()) < 0 ? 126 : 127);
  }
  if (pid < 0) log("serve", "cannot start " + program.name + ", retrying: " + std::generic_category().message(errno));
  const Descriptor write_end(ends[1]);
  child.output = Descriptor(ends[0]);
  ::fcntl(ends[0], F_SETFL, O_NONBLOCK);
  child.pid = std::max(pid, 0);
  child.liveness = {};
  child.started = bus::steady_now();
  child.restart_at = child.started + kStableRun;
}

void Supervisor::read_output(Child& child) {
  if (!child.output) return;
  std::string buffer(kLongestLine, '\0');
  const ssize_t count = ::read(child.output.get(), buffer.data(), buffer.size());
  if (count < 0) return;
  std::string& text = child.partial_line.append(buffer, 0, static_cast<std::size_t>(count));
  child.liveness.take_signs(text);
  if (count == 0) child.output = Descriptor();
  if (count == 0 || text.size() > 2 * kLongestLine) text += '\n';
  std::size_t begin = 0;
  for (std::size_t end = 0; (end = text.find('\n', begin)) != std::string::npos; begin = end + 1) {
    const std::string line = text.substr(begin, end - begin);
    if (!line.empty()) child.program.on_line ? child.program.on_line(line) : log(child.program.name, line);
  }
  text.erase(0, begin);
}

void Supervisor::copy_output(Duration wait) {
  bus::Watchdog::feed();
  std::vector<pollfd> pipes;
  for (const Child& child : children_) pipes.push_back({child.output.get(), POLLIN, 0});
  if (::poll(pipes.data(), pipes.size(), static_cast<int>(wait / 1ms)) > 0)
    for (Child& child : children_) read_output(child);
}

std::optional<int> Supervisor::reap(Child& child) {
  int status = 0;
  if (child.pid == 0 || ::waitpid(child.pid, &status, WNOHANG) == 0) return {};
  child.pid = 0;
  read_output(child);
  return WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
}

void Supervisor::turn(Duration wait) {
  copy_output(wait);
  const TimePoint now = bus::steady_now();
  for (Child& child : children_) watch(child, now);
  children_.remove_if([this, now](Child& child) {
    if (child.pid == 0 && now >= child.restart_at) spawn(child);
    const auto code = reap(child);
    if (!code) return false;
    // A program that hangs or cannot start has a finding already.
    const bool is_crash = !std::exchange(child.was_killed, false) && house_ != nullptr &&
                          !has_finding(*house_, wire::finding::kCannotStart, child.program.name);
    if (child.program.on_exit && !child.program.on_exit(*code)) return true;
    if (is_crash) count_crash(child, *code, now);
    if (child.hangs == 0 && now >= child.started + kStableRun) child.delay = {};
    child.delay = std::clamp(2 * child.delay, kFirstRestartDelay, kLongestRestartDelay);
    child.restart_at = now + child.delay;
    log("serve", child.program.name + " " + describe_exit(*code) + "; restarting it in " + cli::print(child.delay));
    return false;
  });
}

void Supervisor::count_crash(Child& child, int code, TimePoint now) const {
  child.crashes.add(now);
  if (!child.crashes.is_repeating(now)) return;
  const std::string& name = child.program.name;
  child.may_have_crash_finding = true;
  raise_finding(*house_, wire::finding::kChildCrashing,
                "the " + name + " process keeps crashing, and is restarted each time. Its last run " +
                    describe_exit(code) + ". Check the machine's memory, and read the log",
                name);
}

void Supervisor::watch(Child& child, TimePoint now) const {
  if (house_ == nullptr || child.pid == 0) return;
  const std::string& name = child.program.name;
  if (!child.crashes.is_repeating(now) && std::exchange(child.may_have_crash_finding, false))
    clear_finding(*house_, wire::finding::kChildCrashing, name);
  if (child.program.http_probe) child.liveness.probe(*child.program.http_probe, now);
  child.liveness.advance(now, [&child] { return disk_wait_of(child.pid, child.program.user); });
  if (!child.liveness.is_watched()) return;
  if (now >= child.started + kRunWithoutHang && std::exchange(child.hangs, 0) > 0) child.delay = {};
  if (child.liveness.silence() < kSilenceToReport) {
    // If a restart did not help, the finding stays long enough to cause an alert.
    if (child.hangs < 2 && std::exchange(child.may_have_finding, false))
      clear_finding(*house_, wire::finding::kChildHung, name);
    return;
  }
  if (!std::exchange(child.may_have_finding, true))
    raise_finding(*house_, wire::finding::kChildHung,
                  "the " + name +
                      " process has stopped responding, and is restarted whenever that lasts for a minute. If this "
                      "repeats, check the machine's memory and read its log",
                  name);
  if (child.liveness.silence() < kSilenceToRestart) return;
  log("serve", name + " has not responded for " + cli::print(kSilenceToRestart) + "; killing it");
  ::kill(child.pid, SIGKILL);
  child.liveness = {};
  child.was_killed = true;
  ++child.hangs;
}

void Supervisor::terminate(Child& child) {
  if (child.pid == 0) return;
  ::kill(child.pid, SIGTERM);
  for (TimePoint deadline = bus::steady_now() + kTimeToStop; !reap(child); copy_output(10ms)) {
    if (bus::steady_now() < deadline) continue;
    log("serve", child.program.name + " did not stop within " + cli::print(kTimeToStop) + "; killing it");
    ::kill(child.pid, SIGKILL);
    deadline = kNever;
  }
}

}  // namespace gavel::serve
