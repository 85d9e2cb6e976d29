# Each method of a *_test.py here is a test of ctest, named by the claim in its first line: real processes, real faults.
file(GLOB modules CONFIGURE_DEPENDS *.py)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${modules})
if(TARGET gavel-node AND TARGET gavel)
  execute_process(COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/run.py --list
                  OUTPUT_VARIABLE listed COMMAND_ERROR_IS_FATAL ANY)
  string(REPLACE "\n" ";" listed "${listed}")
  foreach(line IN LISTS listed)
    if(line MATCHES "^([^\t]+)\t([^\t]+)\t(.+)$")
      set(name "cluster: ${CMAKE_MATCH_3}")
      set(locks cluster-${CMAKE_MATCH_2})
      if(CMAKE_MATCH_2 STREQUAL "alone")
        set(locks cluster-timed cluster-patient cluster-idle)
      endif()
      add_test(NAME ${name} COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${CMAKE_MATCH_1})
      # One of a lane at a time: they have deadlines, and each keeps several processes busy.
      set_tests_properties(${name} PROPERTIES LABELS cluster TIMEOUT 240 RESOURCE_LOCK "${locks}" SKIP_RETURN_CODE 77
                           ENVIRONMENT GAVEL_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
      if(TARGET threads-tests AND line MATCHES "^(${threaded_cluster_tests})[.\t]")
        set_tests_properties(${name} PROPERTIES LABELS "cluster;threads")
      endif()
      # AddressSanitizer also runs the tests of mail, payment and files.
      if(GAVEL_SANITIZE STREQUAL "asan" AND line MATCHES "^(mail|payment|cards|stripe|file_store|photographs|documents|archive[a-z_]*)_test\\.")
        set_tests_properties(${name} PROPERTIES LABELS services COST 1)
      endif()
    endif()
  endforeach()
endif()
gavel_allow_for_slow_programs()
