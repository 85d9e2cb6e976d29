#include <catch2/catch.hpp>

#include "tools/bench/cluster/folder.hpp"
#include "tools/bench/cluster/process.hpp"
#include "tools/bench/report/files.hpp"

using namespace gavel;

TEST_CASE("process: a program's exit code, output and errors are kept apart") {
  const bench::Folder folder("");
  const std::string log = folder.path() + "/log";
  const std::string output = folder.path() + "/output";
  CHECK(bench::run_process({{"sh", "-c", "echo result; seq 7 >&2; exit 3"}, log, output}, 10s) == 3);
  CHECK(bench::text_of_file(output) == "result\n");
  CHECK(bench::last_lines(log) == "\n  3\n  4\n  5\n  6\n  7");
}

TEST_CASE("process: a signal, a failed preparation and a timeout have different results") {
  CHECK(bench::run_process({{"sh", "-c", "kill -9 $$"}}, 10s) == 128 + SIGKILL);
  CHECK(bench::run_process({.command = {"true"}, .prepare = [] { return false; }}, 10s) == 127);
  CHECK_FALSE(bench::run_process({{"sleep", "60"}}, 50ms));
}
