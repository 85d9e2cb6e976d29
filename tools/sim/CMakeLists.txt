# The simulator itself is in tests/sim: without the tests there is nothing to run.
if(NOT GAVEL_TESTS)
  return()
endif()

set(sources main.cpp jobs.cpp report.cpp)
add_executable(gavel-sim ${sources})
target_link_libraries(gavel-sim PRIVATE gavel_args gavel_simulator)
gavel_unity(gavel-sim)
gavel_quick_to_build(gavel-sim)
gavel_fast_malloc(gavel-sim)
# The same with `--mistake`: a core in which one deliberate mistake can be switched on.
add_executable(gavel-sim-mutants EXCLUDE_FROM_ALL ${sources})
target_link_libraries(gavel-sim-mutants PRIVATE gavel_args gavel_simulator_mutants)
