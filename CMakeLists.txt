# Gavel. Presets (quick, release, dev, asan, tsan, fuzz) are in CMakePresets.json; the everyday commands are in the Makefile.
# common/ is a library of its own, exported as gavel::base, gavel::wire, gavel::order, ...; whoever adds this directory to a
# project of theirs (FetchContent) gets nothing else.
cmake_minimum_required(VERSION 4.4)
file(STRINGS common/base/version.hpp version REGEX "kVersion = ")
string(REGEX REPLACE ".*\"(.*)\".*" "\\1" version "${version}")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS common/base/version.hpp)
project(Gavel VERSION ${version} DESCRIPTION "Live-commerce house on a totally ordered, replicated core" LANGUAGES CXX)

include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

set(GAVEL_SANITIZE "" CACHE STRING "Run under sanitizers: asan (with ubsan), tsan, or empty")
set_property(CACHE GAVEL_SANITIZE PROPERTY STRINGS "" asan tsan)
option(GAVEL_PROGRAMS "Build the programs, and not the library alone" ${PROJECT_IS_TOP_LEVEL})
option(GAVEL_TESTS "Build the tests of library and programs" ${PROJECT_IS_TOP_LEVEL})
option(GAVEL_INSTALL "Install what is built" ${PROJECT_IS_TOP_LEVEL})
option(GAVEL_FUZZ "Build the fuzz targets, and only what they need (clang)" OFF)
# Another project has fetched the library, and builds only the layers that it links.
set(gavel_embedded OFF)
if(NOT (PROJECT_IS_TOP_LEVEL OR GAVEL_PROGRAMS OR GAVEL_INSTALL))
  set(gavel_embedded ON)
endif()
option(GAVEL_UNITY "Compile the files of a target many at a time: a whole build in a third of the time" ${gavel_embedded})
option(GAVEL_CORE_ONLY "Omit the auction house's messages unless gavel::wire is linked. Ignored with programs or installation" OFF)
option(GAVEL_QUICK "Mark the programs as unoptimized, and link them with lld if it is installed" OFF)
option(GAVEL_OPTIMIZE_CORE "In the quick build, optimize the ordering protocol, the wire library and the host" OFF)
option(GAVEL_MUTANTS "Compile the injected bugs that tests turn on. Such a build cannot be installed" OFF)
option(GAVEL_RELATIVE_PATHS "Keep the paths of the source and build directories out of the programs" OFF)
option(GAVEL_BENCH "Build the measuring programs" OFF)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # Gavel has no modules, and the scan would preprocess each file twice.
include(tools/cmake/compiler.cmake)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME programs)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)

find_program(GAVEL_CCACHE ccache)
if(GAVEL_CCACHE)
  # What it wants to be told before it caches what was compiled with a precompiled header. Huge pages spare the compiler page faults.
  # In depend mode, a cache miss does not preprocess the file twice.
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_DEPEND=1 CCACHE_SLOPPINESS=pch_defines,time_macros
      GLIBC_TUNABLES=glibc.malloc.hugetlb=1 ${GAVEL_CCACHE})
endif()

# Who takes the library may want it in a shared library of theirs. Nobody can replace its functions, so they are inlined as
# ever. (As an option, for programs too: a precompiled header serves only what is compiled as it was.)
if(NOT DEFINED CMAKE_POSITION_INDEPENDENT_CODE)
  add_compile_options(-fPIC -fno-semantic-interposition)
endif()

# Flags that every target of the project is built with. They go no further: whoever links an installed gavel::base keeps
# flags of their own. (Fuzzing is by clang, which words its warnings differently, as other people's compilers may.)
add_compile_options(-Wall -Wextra)
if(PROJECT_IS_TOP_LEVEL AND NOT GAVEL_FUZZ)
  # Off by default, because GCC's warnings depend on what it inlines, and so on the size of the translation units.
  option(GAVEL_WERROR "Treat warnings as errors" OFF)
  # In C++, only clang's -Wconversion includes sign conversions. Both compilers get GCC's meaning.
  add_compile_options(-Wpedantic -Wshadow -Wconversion $<$<CXX_COMPILER_ID:Clang>:-Wno-sign-conversion>
                      -Wnon-virtual-dtor $<$<BOOL:${GAVEL_WERROR}>:-Werror>)
  # A dropped result is always an error (common/base/result.hpp).
  add_compile_options(-Werror=$<IF:$<CXX_COMPILER_ID:Clang>,unused-value,unused-result>)
  add_compile_definitions(GAVEL_OWN_BUILD)
endif()

# A standard library that was configured for glibc before 2.30, as conda-forge's is, measures timed waits with the system
# clock. A wait then lasts an hour longer if that clock goes back an hour. These switch it to the steady clock.
# gavel::base exports them, because the linker may take a wait's template from the user's objects.
set(steady_waits _GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT=1 _GLIBCXX_USE_PTHREAD_MUTEX_CLOCKLOCK=1 _GLIBCXX_USE_PTHREAD_RWLOCK_CLOCKLOCK=1)
add_compile_definitions(${steady_waits})

if(GAVEL_FUZZ)
  set(sanitizers -fsanitize=address,undefined,fuzzer-no-link -fno-sanitize-recover=all)
  if(GAVEL_FUZZ_SECONDS LESS 60 AND NOT GAVEL_FUZZ_MINUTES)  # to optimize would take longer than the run
    add_compile_options(-O0)
  endif()
elseif(GAVEL_SANITIZE STREQUAL "asan")
  set(sanitizers -fsanitize=address,undefined -fno-sanitize-recover=all)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    add_compile_options(-fsanitize-ignorelist=${PROJECT_SOURCE_DIR}/tests/ubsan.ignorelist)
  endif()
elseif(GAVEL_SANITIZE STREQUAL "tsan")
  set(sanitizers -fsanitize=thread)
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-tsan>)  # Asio has fences, which the sanitizer does not see
elseif(GAVEL_SANITIZE)
  message(FATAL_ERROR "GAVEL_SANITIZE is '${GAVEL_SANITIZE}': it can be asan, tsan, or empty")
endif()
add_compile_options(${sanitizers})
add_link_options(${sanitizers})

include(tools/cmake/large_units.cmake)

# GCC spends a seventh of its time on collecting its garbage. Where each core has 3 GiB, it begins with that at a third of what it has.
if(GAVEL_UNITY AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND memory_per_core GREATER 3072)
  math(EXPR third "${memory_per_core} / 3072 * 1048576")
  add_compile_options(--param=ggc-min-heapsize=${third})
endif()

# Without a timestamp, a precompiled header is reproducible, so ccache can reuse what was compiled with it.
add_compile_options("$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")

if(GAVEL_QUICK)
  add_compile_definitions(GAVEL_QUICK)
  string(APPEND CMAKE_EXE_LINKER_FLAGS " -no-pie")  # Otherwise, each start relocates every pointer, and UBSan adds millions.
  add_link_options(${link_with_lld})
endif()

if(GAVEL_RELATIVE_PATHS)
  add_compile_options(-ffile-prefix-map=${PROJECT_SOURCE_DIR}/= -ffile-prefix-map=${PROJECT_BINARY_DIR}/=)
endif()

# The programs and the tests share their objects, but only tests have code that turns an injected bug on.
# The test of the installed library is the only exception to the refusal, and installs no program.
if(GAVEL_MUTANTS)
  add_compile_definitions(GAVEL_MUTANTS)
  install(CODE [[
    if(NOT (GAVEL_INSTALL_TEST AND CMAKE_INSTALL_COMPONENT STREQUAL "library"))
      message(FATAL_ERROR "Cannot install this build, because it contains the tests' injected bugs. Run make install.")
    endif()]] ALL_COMPONENTS)
endif()

include(tools/cmake/edited_sources.cmake)
include(tools/cmake/targets.cmake)

# Links programs that allocate for each request with tcmalloc, which costs them less than glibc's malloc
# (tools/bench/README.md); without it they are built all the same. The sanitizers bring an allocator of their own.
find_library(GAVEL_MALLOC NAMES tcmalloc_minimal libtcmalloc_minimal.so.4)
function(gavel_fast_malloc)
  if(GAVEL_MALLOC AND NOT sanitizers)
    foreach(target IN LISTS ARGN)
      target_link_libraries(${target} PRIVATE -Wl,--push-state,--no-as-needed ${GAVEL_MALLOC} -Wl,--pop-state)
    endforeach()
  endif()
endfunction()

function(gavel_add_directories)
  foreach(directory IN LISTS ARGN)
    add_subdirectory(${directory})
  endforeach()
endfunction()

if(NOT GAVEL_PROGRAMS)
  include(tools/cmake/library_packages.cmake)
endif()

enable_testing()
if(GAVEL_FUZZ)
  add_subdirectory(common EXCLUDE_FROM_ALL)
  add_subdirectory(tests)
elseif(gavel_embedded)
  add_subdirectory(common EXCLUDE_FROM_ALL)
else()
  add_subdirectory(common)
  if(GAVEL_PROGRAMS)
    gavel_add_directories(node client tools)
    if(GAVEL_TESTS)
      add_subdirectory(tests)
    endif()
    gavel_precompile(${PROJECT_SOURCE_DIR})
    gavel_merge_libraries()
    gavel_optimize_for_long_runs(gavel_wire gavel_order gavel_host gavel_all_host)
  endif()
endif()
