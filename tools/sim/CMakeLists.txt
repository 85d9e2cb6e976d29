# The simulator itself is in tests/sim: without the tests there is nothing to run.
if(NOT GAVEL_TESTS)
  return()
endif()

set(sources main.cpp jobs.cpp report.cpp)
add_executable(gavel-sim ${sources})
target_link_libraries(gavel-sim PRIVATE gavel_args gavel_simulator)
gavel_unity(gavel-sim)
gavel_fast_malloc(gavel-sim)

# A test tool: the same program, with `--mistake` to turn on an injected bug.
add_executable(gavel-sim-mutants EXCLUDE_FROM_ALL ${sources})
target_link_libraries(gavel-sim-mutants PRIVATE gavel_args gavel_simulator_mutants)
target_compile_definitions(gavel-sim-mutants PRIVATE GAVEL_MISTAKE_OPTION)
set_target_properties(gavel-sim-mutants PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
gavel_fast_malloc(gavel-sim-mutants)
