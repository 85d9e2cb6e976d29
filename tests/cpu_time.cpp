// cpu-time LOG COMMAND...
// Runs a test, and appends a line to LOG with its CPU seconds, its elapsed seconds and its command.
// Unlike time(1), it also counts processes that outlive their parents, such as a browser's renderers.

#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <cstdio>
#include <fstream>

namespace {

// Returns the child's exit code as a shell reports it. Meanwhile, it reaps the orphans that end.
int exit_code_of(pid_t child) {
  int status = 0;
  for (pid_t ended = 0; ended != child;) {
    ended = wait(&status);
    if (ended < 0) return 1;
  }
  while (waitpid(-1, nullptr, WNOHANG) > 0) {
  }
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

double cpu_seconds_of_children() {
  rusage used{};
  getrusage(RUSAGE_CHILDREN, &used);
  return static_cast<double>(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
         static_cast<double>(used.ru_utime.tv_usec + used.ru_stime.tv_usec) / 1e6;
}

}  // namespace

int main(int argc, char** argv) {
  if (argc < 3) {
    std::fputs("usage: cpu-time LOG COMMAND...\n", stderr);
    return 2;
  }
  const auto started = std::chrono::steady_clock::now();
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  const pid_t child = fork();
  if (child == 0) execvp(argv[2], argv + 2);
  if (child <= 0) {
    std::perror(argv[2]);
    return 127;
  }
  const int code = exit_code_of(child);
  const std::chrono::duration<double> elapsed = std::chrono::steady_clock::now() - started;

  std::ofstream log{argv[1], std::ios::app};
  log << cpu_seconds_of_children() << '\t' << elapsed.count();
  for (int index = 2; index < argc; ++index) log << '\t' << argv[index];
  log << '\n';
  return code;
}
