# If the environment variable GAVEL_CPU_LOG names a file, each test appends its CPU time to it. .ci/run sets it.
# CMAKE_TEST_LAUNCHER could do this, but only for tests whose command is a target.
if("$ENV{GAVEL_CPU_LOG}" STREQUAL "")
  return()
endif()

set(cpu_time ${PROJECT_BINARY_DIR}/cpu-time)
if(${CMAKE_CURRENT_LIST_DIR}/cpu_time.cpp IS_NEWER_THAN ${cpu_time})
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} -o ${cpu_time} ${CMAKE_CURRENT_LIST_DIR}/cpu_time.cpp COMMAND_ERROR_IS_FATAL ANY)
endif()

# catch_discover_tests starts each test case with this command.
set(CMAKE_CROSSCOMPILING_EMULATOR ${cpu_time} $ENV{GAVEL_CPU_LOG})

# Wraps add_test(NAME <name> COMMAND <program> <argument>...).
function(add_test name_keyword name command_keyword program)
  if(TARGET ${program})
    set(program $<TARGET_FILE:${program}>)
  endif()
  _add_test(${name_keyword} ${name} ${command_keyword} ${CMAKE_CROSSCOMPILING_EMULATOR} ${program} ${ARGN})
endfunction()
