# Tests are named as claims (without semicolons or backslashes), and each Catch2 test case is a test of ctest. Their labels
# are the directories below.
if(GAVEL_FUZZ)
  add_subdirectory(fuzz)
  return()
endif()

find_package(Catch2 2 REQUIRED)
include(Catch)
find_package(Python3 REQUIRED COMPONENTS Interpreter)

# What nearly every test includes is read once. GCC forgets there that Catch2 has switched a warning off.
file(CONFIGURE OUTPUT nothing.cpp CONTENT "")
add_library(gavel_test_headers OBJECT ${CMAKE_CURRENT_BINARY_DIR}/nothing.cpp)
target_link_libraries(gavel_test_headers PRIVATE gavel_base)
target_precompile_headers(gavel_test_headers PRIVATE ${standard_headers} <catch2/catch.hpp> <common/wire/envelope.hpp>
                          <common/wire/client_messages.hpp> <common/wire/order_messages.hpp>)

# gavel_add_test(<name> LABEL <label> SOURCES <file>... [LIBRARIES <library>...] [PROPERTIES <name> <value>...])
# One Catch2 program; the properties are those of ctest (TIMEOUT, RUN_SERIAL, ...) and hold for each of its test cases.
function(gavel_add_test name)
  cmake_parse_arguments(PARSE_ARGV 1 test "" "LABEL" "SOURCES;LIBRARIES;PROPERTIES")
  add_executable(${name} ${test_SOURCES})
  target_link_libraries(${name} PRIVATE ${test_LIBRARIES} Catch2::Catch2WithMain)
  target_precompile_headers(${name} REUSE_FROM gavel_test_headers)
  target_compile_options(${name} PRIVATE -Wno-parentheses)
  gavel_quickest_to_build(${name})
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
  if(GAVEL_SANITIZE)  # they take up to ten times as long
    list(APPEND test_PROPERTIES TIMEOUT 900)
  endif()
  catch_discover_tests(${name} TEST_PREFIX "${name}: " DISCOVERY_MODE PRE_TEST EXTRA_ARGS --warn NoTests
                       PROPERTIES LABELS ${test_LABEL} TIMEOUT 120 ${test_PROPERTIES})
endfunction()

# gavel_add_tests_by_layer(<label> [<library>...]): the files <layer>_*.cpp here become one program for each layer,
# <label>_<layer>, with that layer's library and the given ones.
function(gavel_add_tests_by_layer label)
  foreach(layer IN ITEMS base wire order store database bus keys group services host client sniffer bench payment web)
    file(GLOB sources CONFIGURE_DEPENDS ${layer}_*.cpp)
    if(sources AND TARGET gavel_${layer})
      # Tests of real sockets and disks have deadlines, and would meet in them: one at a time.
      if(layer MATCHES "bus|store|database|group|payment")
        set(properties RESOURCE_LOCK ${layer})
      else()
        set(properties)
      endif()
      gavel_add_test(${label}_${layer} LABEL ${label} SOURCES ${sources} LIBRARIES gavel_${layer} ${ARGN}
                     PROPERTIES ${properties})
      if(layer MATCHES "base|host|bench|bus|group" OR (label STREQUAL "unit" AND layer MATCHES "wire|order|store|services|sniffer"))
        gavel_unity(${label}_${layer})
      endif()
    endif()
  endforeach()
endfunction()

gavel_add_directories(unit property sim trace cluster terminal web released fuzz lint install)

# The simulator, a hundred seeds at a time, so that all cores have something to do. A failing seed prints its replay.
set(GAVEL_SIM_SEEDS 2000 CACHE STRING "How many seeds the tests simulate")
if(TARGET gavel-sim)
  foreach(first RANGE 1 ${GAVEL_SIM_SEEDS} 100)
    math(EXPR last "${first} + 99")
    set(name "sim: seeds ${first} to ${last} keep all ten invariants")
    add_test(NAME ${name} COMMAND gavel-sim --seeds ${first}..${last})
    set_tests_properties(${name} PROPERTIES LABELS sim TIMEOUT 600)
  endforeach()
endif()
