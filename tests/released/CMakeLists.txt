# What released programs wrote is read by today's.
if(TARGET gavel-sniff)
  add_test(NAME "released: backups, archives, recordings and configurations mean what they meant"
           COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/files_test.py $<TARGET_FILE:gavel>
                   $<TARGET_FILE:gavel-node> $<TARGET_FILE:gavel-sniff>)
  set_tests_properties("released: backups, archives, recordings and configurations mean what they meant"
                       PROPERTIES LABELS unit TIMEOUT 120)
endif()
set(name "released: the saved cluster and logins still work")
add_test(NAME ${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/saved_state_test.py $<TARGET_FILE:gavel>)
set_tests_properties(${name} PROPERTIES LABELS unit TIMEOUT 120)
add_test(NAME "released: nodes go on with the data of released ones"
         COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/cluster_test.py)
set_tests_properties("released: nodes go on with the data of released ones" PROPERTIES LABELS cluster TIMEOUT 120
                     RESOURCE_LOCK cluster-timed ENVIRONMENT GAVEL_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set(format 2)
foreach(version IN ITEMS 1.0.0 1.1.0 1.2.0 1.3.0 1.4.0 1.5.0 1.6.0 1.7.0 2.0.0 3.0.0)
  set(name "released: the data of version ${version} opens unchanged")
  add_test(NAME ${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/formats_test.py Format${format})
  set_tests_properties(${name} PROPERTIES LABELS cluster TIMEOUT 720 RESOURCE_LOCK cluster-patient
                       ENVIRONMENT GAVEL_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  math(EXPR format "${format} + 1")
endforeach()
gavel_add_test(released_library LABEL unit SOURCES library_test.cpp ../install/hosts_file.cpp
               LIBRARIES gavel_group gavel_group_client gavel_keys)
target_compile_definitions(released_library PRIVATE GAVEL_RELEASED_SAMPLES="${CMAKE_CURRENT_SOURCE_DIR}")
gavel_allow_for_slow_programs()
gavel_label_areas(released/)
