# Labels the cluster and browser tests with their subjects from areas.txt, as in area-bus.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${CMAKE_CURRENT_LIST_DIR}/areas.txt)
file(STRINGS ${CMAKE_CURRENT_LIST_DIR}/areas.txt area_lines REGEX "^[a-z]")

# gavel_label_areas(<entry of areas.txt> [<test>]). Without a test, it labels all tests of the current folder.
function(gavel_label_areas entry)
  set(tests ${ARGN})
  if(NOT tests)
    get_property(tests DIRECTORY PROPERTY TESTS)
  endif()
  list(FILTER area_lines INCLUDE REGEX " ${entry}( |$)")
  list(TRANSFORM area_lines REPLACE "^([a-z]+) .*" "area-\\1" OUTPUT_VARIABLE labels)
  set_property(TEST ${tests} APPEND PROPERTY LABELS ${labels})
endfunction()
