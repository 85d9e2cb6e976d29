# Somebody else's projects build on the library, with flags of their own: on the installed one, and on these sources.
set(flags ${sanitizers} ${use_default_gcc})
if(use_default_gcc)
  list(APPEND flags -Wl,-rpath,${gcc_folder} -Wno-unused-command-line-argument)
endif()
list(JOIN flags " " flags)  # A list would become several arguments of the test's command.
function(gavel_add_install_test name script label)
  add_test(NAME ${name}
           COMMAND ${CMAKE_COMMAND} -D SOURCE=${PROJECT_SOURCE_DIR} -D BUILD=${PROJECT_BINARY_DIR}
                   -D SCRATCH=${CMAKE_CURRENT_BINARY_DIR}/${script} -D COMPILER=${CMAKE_CXX_COMPILER}
                   -D "FLAGS=${flags}" -P ${CMAKE_CURRENT_SOURCE_DIR}/${script}.cmake)
  set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT 300)
endfunction()

gavel_add_install_test("install: projects elsewhere build on the installed library" install_and_consume install)
gavel_add_install_test("install: a project elsewhere fetches the library alone, for a shared library of its own" fetch toolchain)
set(name "install: a fetched library builds with and without the auction house's messages")
gavel_add_install_test(${name} fetch_layers toolchain)
set_tests_properties(${name} PROPERTIES TIMEOUT 900)
if(NOT GAVEL_SANITIZE)  # A sanitizer's runtime has its own imports.
  gavel_add_install_test("install: no program's timed wait follows the system clock" steady_waits install)
endif()
set(name "install: a dropped result fails Gavel's own build")
add_test(NAME ${name}
         COMMAND ${CMAKE_CXX_COMPILER} ${use_default_gcc} -std=c++23 -fsyntax-only -I ${PROJECT_SOURCE_DIR}
                 "$<FILTER:$<TARGET_PROPERTY:gavel_print,COMPILE_OPTIONS>,INCLUDE,^-Werror=>"
                 "-D$<FILTER:$<TARGET_PROPERTY:gavel_print,COMPILE_DEFINITIONS>,INCLUDE,OWN_BUILD>"
                 ${CMAKE_CURRENT_SOURCE_DIR}/dropped_results.cpp COMMAND_EXPAND_LISTS)
set_tests_properties(${name} PROPERTIES LABELS toolchain PASS_REGULAR_EXPRESSION "error: ignoring.*error: ignoring.*error: ignoring")
if(GAVEL_MUTANTS)
  gavel_add_install_test("install: a build with injected bugs cannot be installed" refuse_mutants install)
endif()
if(GAVEL_RELATIVE_PATHS)
  gavel_add_install_test("install: the release programs contain no build path and no injected bug" release_programs toolchain)
endif()

add_test(NAME "install: the example's store outlives the death of its leader"
         COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/kv_test.py
                 ${CMAKE_CURRENT_BINARY_DIR}/install_and_consume/examples/kv)
set_tests_properties("install: projects elsewhere build on the installed library" PROPERTIES FIXTURES_SETUP examples)
set_tests_properties("install: the example's store outlives the death of its leader"
                     PROPERTIES LABELS install TIMEOUT 120 FIXTURES_REQUIRED examples)

# gavel_add_service_tests(<prefix> <script> <program> <source>...) runs a script's tests with a program that embeds the library.
function(gavel_add_service_tests prefix script program)
  add_executable(${program} ${ARGN})
  target_link_libraries(${program} PRIVATE gavel::group gavel::group_client gavel::keys gavel::server)
  set_target_properties(${program} PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/tests)
  add_dependencies(quick-tests ${program})
  gavel_add_script_tests("install: ${prefix}" install ${script} env GAVEL_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}
                         ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} $<TARGET_FILE:${program}>)
endfunction()

set(examples ${PROJECT_SOURCE_DIR}/common/examples)
gavel_add_service_tests("the example service" service_test.py example_service ${examples}/service.cpp hosts_file.cpp)
gavel_add_service_tests("a server with its own settings" guarded_test.py guarded_service guarded_service.cpp)
gavel_add_service_tests("a service's versions" versions_test.py versioned_service versioned_service.cpp)
gavel_add_service_tests("the tutorial" tutorial_test.py example_locks ${examples}/locks.cpp)
gavel_add_service_tests("a service's clients" clients_test.py counter_service counter.cpp partition.cpp)

# This is a long test, because it needs Prometheus, zsh and fish. It waits for a terminal, so it runs with the cluster tests.
set(name "install: examples, alerts, man pages and completions of the packages work")
add_test(NAME ${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/package_files_test.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(${name} PROPERTIES LABELS cluster TIMEOUT 120 RESOURCE_LOCK cluster-patient)

set(name "install: a package upgrade stops before it would leave a service down")
add_test(NAME ${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/package_upgrade_test.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(${name} PROPERTIES LABELS cluster TIMEOUT 300)

set(name "install: builds estimate their time, release checks resume, and skipped tests are reported")
add_test(NAME ${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/build_scripts_test.py)
set_tests_properties(${name} PROPERTIES LABELS install TIMEOUT 120)

set(name "install: make installs only missing packages, and gives advice without apt or root")
add_test(NAME ${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/install_packages_test.py)
set_tests_properties(${name} PROPERTIES LABELS install TIMEOUT 120)

gavel_allow_for_slow_programs()
gavel_label_areas(install/)
