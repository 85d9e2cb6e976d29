# Provides the target gavel_catch2 (headers and main) and catch_discover_tests, with Catch2 2 or 3.
# The tests use the header and the names of version 2.
find_package(Catch2 REQUIRED)
include(Catch)
add_library(gavel_catch2 INTERFACE)
target_link_libraries(gavel_catch2 INTERFACE Catch2::Catch2WithMain)

if(Catch2_VERSION_MAJOR GREATER 2)
  file(CONFIGURE OUTPUT include/catch2/catch.hpp CONTENT [[
#pragma once
#include <catch2/catch_approx.hpp>
#include <catch2/catch_template_test_macros.hpp>
#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators_all.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <catch2/matchers/catch_matchers_vector.hpp>
namespace Catch {
namespace Matchers {
inline auto Contains(const std::string& text) { return ContainsSubstring(text); }
}
using namespace Matchers;
}
using Catch::Approx;
]])
  target_include_directories(gavel_catch2 SYSTEM INTERFACE ${CMAKE_CURRENT_BINARY_DIR}/include)
endif()

# Wraps Catch2's function. A program that is not built becomes one failing test with the program's labels, so that
# `ctest -L` reports it and `ctest -LE` skips it. Catch2's own placeholder has no labels.
function(catch_discover_tests target)
  if(Catch2_VERSION_MAJOR GREATER 2)
    list(TRANSFORM ARGN REPLACE "^NoTests$" UnmatchedTestSpec)
  endif()
  _catch_discover_tests(${target} ${ARGN})
  cmake_parse_arguments(test "" LABELS "" ${ARGN})
  get_property(lists DIRECTORY PROPERTY TEST_INCLUDE_FILES)
  list(POP_BACK lists discovered)
  file(GENERATE OUTPUT ${target}_or_placeholder.cmake CONTENT "
if(EXISTS [[$<TARGET_FILE:${target}>]])
  include([[${discovered}]])
else()
  add_test(${target}_NOT_BUILT ${target}_NOT_BUILT)
  set_tests_properties(${target}_NOT_BUILT PROPERTIES LABELS [[${test_LABELS}]])
endif()
")
  set_property(DIRECTORY PROPERTY TEST_INCLUDE_FILES ${lists} ${CMAKE_CURRENT_BINARY_DIR}/${target}_or_placeholder.cmake)
endfunction()
