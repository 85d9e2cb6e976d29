# Tests are named as claims (without semicolons or backslashes), and each Catch2 test case is a test of ctest. Their labels
# are the directories below.
if(GAVEL_FUZZ)
  add_subdirectory(fuzz)
  return()
endif()

include(${PROJECT_SOURCE_DIR}/tests/areas.cmake)
include(${PROJECT_SOURCE_DIR}/tests/catch2.cmake)
include(${PROJECT_SOURCE_DIR}/tests/cpu_time.cmake)
include(${PROJECT_SOURCE_DIR}/tests/mutants.cmake)
# Debian's interpreter has the modules in tools/packages.txt. It also starts much faster than a version manager's wrapper.
find_program(Python3_EXECUTABLE python3 HINTS /usr/bin)
find_package(Python3 REQUIRED COMPONENTS Interpreter)

# The long tests have the labels cluster, fuzz, sim and toolchain. All others are the quick tests.
# Each of these targets builds what its tests need.
add_custom_target(sim-tests)
add_custom_target(quick-tests)
add_dependencies(quick-tests gavel gavel-node gavel-web gavel-payment gavel-mail gavel-sniff gavel_group)

# `make test-bus` builds and runs only these quick tests, which have the label bus.
# With large units, all_order replaces the first five programs, and must contain no other.
set(bus_programs unit_base unit_wire unit_order property_order unit_client all_order unit_store unit_bus unit_sniffer)
add_custom_target(bus-tests)
add_dependencies(quick-tests bus-tests)

# `make tsan` builds and runs only the tests of code with threads. In that build, they have the label threads.
# These are regular expressions for Catch2 programs, for MODULE[.CLASS[.METHOD]] in cluster/, and for files in web/.
set(threaded_programs "unit_(base|bus|database|documents|files|group|integrity|payment|program|store|web)")
set(threaded_cluster_tests
    # The node: log writer, scrubbers, database workers, password hashing, metrics, file store and archives
    corruption_test databases_test death_test.Death.test_auctioneer passing_faults_test.LoneNode people_test.Erasure
    sign_in_test metrics_http_test file_store_test archived_sales_test
    # The adapters, and the command line's workers
    cards_test stripe_test mail_test mail_backlog_test documents_test photographs_test
    # Clients that follow host names
    host_names_test
    # gavel serve and the screens
    serve_test alerts_test bid_screen_test sniffer_screen_test sales_test.Terminals)
list(JOIN threaded_cluster_tests "|" threaded_cluster_tests)
set(threaded_web_tests "cluster|invoice_document|office_caches|office_import|search|site_api")
if(GAVEL_SANITIZE STREQUAL "tsan")
  add_custom_target(threads-tests)
  add_dependencies(threads-tests gavel gavel-node gavel-web gavel-payment gavel-mail gavel-pdf gavel-sniff)
endif()

# Headers that most tests include are parsed once. With CATCH_CONFIG_FAST_COMPILE, an assertion has no try block of its own:
# an exception fails the whole test case.
gavel_add_precompiled(gavel_test_headers <filesystem> <fstream> <thread> <catch2/catch.hpp> <common/wire/envelope.hpp>
                      <common/wire/services/catalogue.hpp>)
target_link_libraries(gavel_test_headers PRIVATE gavel_catch2)
target_compile_definitions(gavel_test_headers PRIVATE CATCH_CONFIG_FAST_COMPILE)

if(NOT GAVEL_SANITIZE)
  add_link_options(${link_with_lld})
endif()

function(gavel_use_catch name)
  target_link_libraries(${name} PRIVATE gavel_catch2)
  target_precompile_headers(${name} REUSE_FROM gavel_test_headers)
  target_compile_definitions(${name} PRIVATE CATCH_CONFIG_FAST_COMPILE)
  target_compile_options(${name} PRIVATE -Wno-parentheses)  # Catch2 turns it off, but GCC forgets that in a precompiled header
  target_compile_options(${name} PRIVATE $<$<CXX_COMPILER_ID:Clang>:-Wno-c2y-extensions>)  # Catch2's macros use __COUNTER__.
  gavel_optimize_less(${name} -Og)
  gavel_unity(${name})
endfunction()

# A few nodes in one process, which several test programs share.
add_library(gavel_small_world STATIC unit/node/host/host_cluster.cpp unit/node/host/host_small_world.cpp)
target_link_libraries(gavel_small_world PUBLIC gavel_host)
gavel_use_catch(gavel_small_world)

# gavel_add_test(<name> LABEL <label> SOURCES <file>... [LIBRARIES <library>...] [PROPERTIES <name> <value>...])
# One Catch2 program; the properties are those of ctest (TIMEOUT, RUN_SERIAL, ...) and hold for each of its test cases.
# A test case that cannot run reports that with WARN("TEST skipped 'REASON'").
# Files are compiled together. If a file's local names collide with another's, give the file a namespace of its own.
function(gavel_add_test name)
  cmake_parse_arguments(PARSE_ARGV 1 test "" "LABEL" "SOURCES;LIBRARIES;PROPERTIES")
  add_executable(${name} ${test_SOURCES})
  # Catch2's library needs members of std::string. They must come from libstdc++, and not from an object that
  # gavel_link_mutants replaces.
  target_link_libraries(${name} PRIVATE stdc++ ${test_LIBRARIES})
  gavel_use_catch(${name})
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
  if(merged_tests MATCHES " ${name}( |;|$)")
    set_target_properties(${name} PROPERTIES EXCLUDE_FROM_ALL ON)
    return()
  endif()
  if(name IN_LIST bus_programs)
    set(test_LABEL bus)
  endif()
  if(TARGET threads-tests AND name MATCHES "^${threaded_programs}$")
    set(test_LABEL threads)
  endif()
  if(TARGET ${test_LABEL}-tests)
    add_dependencies(${test_LABEL}-tests ${name})
  else()
    add_dependencies(quick-tests ${name})
  endif()
  # These builds take up to ten times as long. So does the simulator in CI, where it gets only idle CPU time.
  if(GAVEL_SANITIZE OR GAVEL_QUICK OR test_LABEL STREQUAL "sim")
    list(APPEND test_PROPERTIES TIMEOUT 900)
  endif()
  # Otherwise, malloc returns each large buffer to the kernel, which must then clear its pages again.
  list(APPEND test_PROPERTIES ENVIRONMENT GLIBC_TUNABLES=glibc.malloc.top_pad=16777216)
  catch_discover_tests(${name} TEST_PREFIX "${name}: " DISCOVERY_MODE PRE_TEST EXTRA_ARGS --warn NoTests
                       PROPERTIES LABELS ${test_LABEL} TIMEOUT 120 SKIP_REGULAR_EXPRESSION TEST.skipped ${test_PROPERTIES})
endfunction()

# gavel_find_tests(<result> <prefix>...) lists the files <prefix>_*.cpp in this folder and below it. They are sorted by
# file name, so that moving one does not change which files compile together.
function(gavel_find_tests result)
  list(TRANSFORM ARGN APPEND "_*.cpp" OUTPUT_VARIABLE patterns)
  file(GLOB_RECURSE found CONFIGURE_DEPENDS ${patterns})
  list(SORT found COMPARE FILE_BASENAME)
  set(${result} ${found} PARENT_SCOPE)
endfunction()

# gavel_add_tests_by_layer(<label> [<library>...]): the files <layer>_*.cpp below become one program for each layer,
# <label>_<layer>, with that layer's library and the given ones.
function(gavel_add_tests_by_layer label)
  foreach(layer IN ITEMS base wire order store database bus keys group services host outbox client sniffer payment web)
    gavel_find_tests(sources ${layer})
    list(FILTER sources EXCLUDE REGEX "/host_(cluster|small_world)\\.cpp$|/property/house/")
    if(sources AND TARGET gavel_${layer})
      # Tests of real sockets and disks have deadlines, and would meet in them: one at a time.
      if(layer MATCHES "bus|store|database|group|payment")
        set(properties RESOURCE_LOCK ${layer})
      else()
        set(properties)
      endif()
      gavel_add_test(${label}_${layer} LABEL ${label} SOURCES ${sources} LIBRARIES gavel_${layer} ${ARGN}
                     PROPERTIES ${properties})
    endif()
  endforeach()
endfunction()

# gavel_add_script_tests(<prefix> <label> <script> <command>...) makes each method test_* of a Python script a test.
# The command runs the script, which passes its remaining arguments to unittest.
function(gavel_add_script_tests prefix label script)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${script})
  file(STRINGS ${script} methods REGEX "^    def test_")
  list(TRANSFORM methods REPLACE "^    def test_([a-z0-9_]+).*" "\\1")
  foreach(method IN LISTS methods)
    string(REPLACE _ " " claim ${method})
    add_test(NAME "${prefix}: ${claim}" COMMAND ${ARGN} -k "*.test_${method}")
    set_tests_properties("${prefix}: ${claim}" PROPERTIES LABELS ${label} TIMEOUT 200 FAIL_REGULAR_EXPRESSION "Ran 0 tests")
  endforeach()
endfunction()

# Each cluster or browser test keeps several processes busy, so locks limit how many run at once: one timed and one patient
# test, and two idle ones (LANE in cluster/harness.py). A browser test counts as half of these. The tests of a lane take the
# entries of its list in turn. Some patient tests use the timed lock, so that both are busy for equally long.
set(locks_timed cluster-timed)
set(locks_patient cluster-patient cluster-patient cluster-patient cluster-timed)
set(locks_idle cluster-idle cluster-idle-2)
set(locks_browser cluster-timed,cluster-idle cluster-patient,cluster-idle-2)
set(locks_alone cluster-timed,cluster-idle,cluster-patient,cluster-idle-2)
macro(gavel_next_locks lane result)
  list(POP_FRONT locks_${lane} ${result})
  list(APPEND locks_${lane} ${${result}})
  string(REPLACE , ";" ${result} ${${result}})
endmacro()

# Gives the current folder's tests more time if the programs are unoptimized or run under a sanitizer.
function(gavel_allow_for_slow_programs)
  if(GAVEL_QUICK OR GAVEL_SANITIZE)
    get_property(tests DIRECTORY PROPERTY TESTS)
    set_tests_properties(${tests} PROPERTIES TIMEOUT 900)
  endif()
endfunction()

gavel_add_directories(unit property sim trace cluster contract python terminal web released fuzz lint install)
gavel_merge_tests()

# The simulator's seeds run in batches, so that all cores have something to do. A failing seed prints its replay.
set(GAVEL_SIM_SEEDS 2000 CACHE STRING "How many seeds the tests simulate in an optimized build")
set(seeds ${GAVEL_SIM_SEEDS})
set(batch 100)
if(GAVEL_QUICK)
  set(seeds 50)
  set(batch 5)
endif()
if(TARGET gavel-sim)
  foreach(first RANGE 1 ${seeds} ${batch})
    math(EXPR last "${first} + ${batch} - 1")
    set(name "sim: seeds ${first} to ${last} keep all ten invariants")
    add_test(NAME ${name} COMMAND gavel-sim --seeds ${first}..${last})
    set_tests_properties(${name} PROPERTIES LABELS sim TIMEOUT 600)
  endforeach()
endif()
