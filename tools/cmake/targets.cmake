# Functions that declare targets so that they build quickly.

# gavel_library(<name> <folder>...) adds a static library of all sources in these folders and their subfolders named house,
# except main.cpp. GAVEL_UNITY compiles them as one translation unit, because each unit instantiates its templates again.
function(gavel_library name)
  set(sources "")
  foreach(folder IN LISTS ARGN)
    get_filename_component(folder ${folder} ABSOLUTE)
    file(GLOB found CONFIGURE_DEPENDS ${folder}/*.cpp ${folder}/house/*.cpp)
    list(SORT found COMPARE FILE_BASENAME)
    list(APPEND sources ${found})
  endforeach()
  list(FILTER sources EXCLUDE REGEX "/main\\.cpp$")
  add_library(${name} STATIC ${sources})
  set_target_properties(${name} PROPERTIES UNITY_BUILD ${GAVEL_UNITY} UNITY_BUILD_BATCH_SIZE 0)
  foreach(source IN LISTS edited_sources)
    if(source IN_LIST sources)
      set_source_files_properties(${source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    endif()
  endforeach()
endfunction()

# gavel_split(<target> <names>...) splits a target's translation unit.
# Each <names> becomes one unit. It is a regular expression for the names of files (without .cpp) or of their folders.
# The last match counts, and the remaining sources stay together.
function(gavel_split target)
  get_target_property(sources ${target} SOURCES)
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  set_source_files_properties(${sources} PROPERTIES UNITY_GROUP rest)
  foreach(names IN LISTS ARGN)
    set(matching ${sources})
    list(FILTER matching INCLUDE REGEX "(^|/)(${names})(/house)?(/[^/]+)?\\.cpp$")
    string(REGEX MATCH "[a-z_]*[a-z]" unit ${names})
    set_source_files_properties(${matching} PROPERTIES UNITY_GROUP ${unit})
  endforeach()
endfunction()

# Splits a target only in a build with small units (large_units.cmake). In an optimized build, only the CLI can be a large
# unit. The size of a unit changes what is inlined, and a server's code should not depend on the machine that built it.
function(gavel_units target)
  if(NOT large_units OR NOT (GAVEL_QUICK OR target STREQUAL "gavel_cli"))
    gavel_split(${target} ${ARGN})
  endif()
endfunction()

# For targets that list their sources: compiles 16 of them at a time.
function(gavel_unity)
  set_target_properties(${ARGN} PROPERTIES UNITY_BUILD ${GAVEL_UNITY} UNITY_BUILD_BATCH_SIZE 16)
endfunction()

# For test code in an optimized build, which would take longer to compile at -O2 than it runs.
function(gavel_optimize_less target level)
  if(GAVEL_QUICK)
    return()
  endif()
  target_compile_options(${target} PRIVATE ${level})
  # GCC implies these flags at -O2, and rejects a precompiled header in a unit that lacks them.
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64" AND CMAKE_CXX_FLAGS_RELWITHDEBINFO MATCHES "-O2")
    target_compile_options(${target} PRIVATE -munroll-only-small-loops -mvzeroupper)
  endif()
endfunction()

# Optimizes these sources even in the quick build, because the tests spend much of their time in them.
# A sanitizer's build needs it too, because xxHash does not compile at -Og.
function(gavel_always_optimize)
  if(GAVEL_QUICK OR GAVEL_SANITIZE)
    set_source_files_properties(${ARGN} PROPERTIES COMPILE_OPTIONS -O2 SKIP_PRECOMPILE_HEADERS ON SKIP_UNITY_BUILD_INCLUSION ON)
  endif()
endfunction()

# The tests of `make asan` and of CI spend more time in these targets than it takes to optimize them.
function(gavel_optimize_for_long_runs)
  foreach(target IN LISTS ARGN)
    if((GAVEL_SANITIZE STREQUAL "asan" OR GAVEL_OPTIMIZE_CORE) AND TARGET ${target})
      target_compile_options(${target} PRIVATE -O1 -fno-omit-frame-pointer)
      set_target_properties(${target} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
    endif()
  endforeach()
endfunction()

set(standard_headers
    <algorithm> <array> <charconv> <chrono> <concepts> <cstdint> <deque> <functional> <limits> <map> <memory> <optional>
    <set> <span> <sstream> <string> <string_view> <type_traits> <unordered_map> <utility> <variant> <vector>
    <common/base/result.hpp>)
if(GAVEL_QUICK)
  list(PREPEND standard_headers <tools/cmake/strings.hpp>)
endif()

set(message_headers
    <common/wire/envelope.hpp> <common/wire/family.hpp> <common/wire/sale/messages.hpp> <common/wire/services/auction.hpp>
    <common/wire/services/chat.hpp> <common/wire/services/directory.hpp> <common/wire/services/likes.hpp>
    <common/wire/shop/customers.hpp> <common/wire/shop/products.hpp> <common/wire/ledger/messages.hpp>
    <common/wire/people/messages.hpp> <filesystem>)

set(client_headers <iostream> <mutex> <thread> <client/print/output.hpp> <client/remote/cluster.hpp>)

function(gavel_add_precompiled name)
  file(CONFIGURE OUTPUT empty.cpp CONTENT "")
  add_library(${name} OBJECT ${CMAKE_CURRENT_BINARY_DIR}/empty.cpp)
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR})
  target_precompile_headers(${name} PRIVATE ${standard_headers} ${ARGN})
endfunction()

# Gives each target below a directory precompiled headers, unless it has its own. Targets in common/ get the standard
# headers. The others also get the services' messages, and clients get JSON and the connection to a cluster. Sources
# must still include what they need, because the library alone is built without.
function(gavel_precompile directory)
  if(NOT TARGET gavel_message_headers)
    target_precompile_headers(gavel_base PRIVATE ${standard_headers})
    gavel_add_precompiled(gavel_message_headers ${message_headers})
    gavel_add_precompiled(gavel_client_headers ${message_headers} ${client_headers})
    find_package(nlohmann_json REQUIRED)
    target_link_libraries(gavel_client_headers PRIVATE nlohmann_json::nlohmann_json)
  endif()
  set(source gavel_message_headers)
  file(RELATIVE_PATH relative ${PROJECT_SOURCE_DIR} ${directory})
  if(relative MATCHES "^(common/|client/(core|library)$)")
    set(source gavel_base)
  elseif(relative MATCHES "^(client|tools)/" AND NOT relative MATCHES "/(photo|sheet|sim)$")
    set(source gavel_client_headers)
  endif()
  get_property(targets DIRECTORY ${directory} PROPERTY BUILDSYSTEM_TARGETS)
  foreach(target IN LISTS targets)
    get_target_property(type ${target} TYPE)
    get_target_property(own ${target} PRECOMPILE_HEADERS)
    get_target_property(reused ${target} PRECOMPILE_HEADERS_REUSE_FROM)
    if(type MATCHES "EXECUTABLE|STATIC_LIBRARY|OBJECT_LIBRARY" AND NOT own AND NOT reused)
      target_precompile_headers(${target} REUSE_FROM ${source})
    endif()
  endforeach()
  get_property(directories DIRECTORY ${directory} PROPERTY SUBDIRECTORIES)
  foreach(below IN LISTS directories)
    gavel_precompile(${below})
  endforeach()
endfunction()

# After inlining, GCC 16 wrongly reports that an empty std::optional in these targets destroys an uninitialized value.
function(gavel_ignore_empty_optionals target)
  target_compile_options(${target} PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
endfunction()
