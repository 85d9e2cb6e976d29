# Builds a project that fetches the sources, and runs what comes of it.
file(REMOVE_RECURSE ${SCRATCH})
set(without_server -DCMAKE_DISABLE_FIND_PACKAGE_spdlog=ON -DCMAKE_DISABLE_FIND_PACKAGE_CLI11=ON)
foreach(step IN ITEMS
        "-S;${SOURCE}/tests/install/fetched;-B;${SCRATCH};-G;Ninja;-DGAVEL=${SOURCE};${without_server};-DCMAKE_CXX_COMPILER=${COMPILER};-DCMAKE_CXX_FLAGS=${FLAGS}"
        "--build;${SCRATCH}")
  execute_process(COMMAND ${CMAKE_COMMAND} ${step} COMMAND_ERROR_IS_FATAL ANY)
endforeach()
execute_process(COMMAND ${SCRATCH}/fetched COMMAND_ERROR_IS_FATAL ANY)
file(GLOB_RECURSE libraries ${SCRATCH}/*.a)
if(NOT libraries MATCHES "^[^;]*/libgavel_base.a$")
  message(FATAL_ERROR "The project links only gavel::base, but has built ${libraries}")
endif()

# Without the system's headers, every package is missing. Only a project that sets GAVEL_CORE_ONLY has to stop.
# GCC needs at least one include directory, even for __has_include.
foreach(core_only IN ITEMS 0 1)
  execute_process(COMMAND ${CMAKE_COMMAND} -D "CMAKE_CXX_FLAGS=-nostdinc -I." -D GAVEL_CORE_ONLY=${core_only} ${SCRATCH}
                  RESULT_VARIABLE code ERROR_VARIABLE errors OUTPUT_QUIET)
  if(NOT code EQUAL core_only OR NOT errors MATCHES "liburing-dev.*libzmq3-dev.*tl/expected.hpp .Debian package libexpected-dev")
    message(FATAL_ERROR "With GAVEL_CORE_ONLY=${core_only}, CMake exited with code ${code} and printed:\n${errors}")
  endif()
endforeach()
