# Each translation unit instantiates the standard library's templates again, so a few large units take much less CPU time
# than many small ones. Small units use many cores better, need less memory, and rebuild sooner after an edit.

set(GAVEL_UNITS auto CACHE STRING "The size of translation units: small, large, or auto to choose by cores and memory")
if(NOT GAVEL_UNITS MATCHES "^(auto|small|large)$")
  message(FATAL_ERROR "Invalid size of translation units '${GAVEL_UNITS}'. Set UNITS to auto, small or large.")
endif()

# The cores and the MiB of memory that the build may use. A container can have less than its machine.
include(ProcessorCount)
ProcessorCount(cores)
if(cores EQUAL 0)
  set(cores 1)
endif()
cmake_host_system_information(RESULT memory QUERY TOTAL_PHYSICAL_MEMORY)
if(EXISTS /sys/fs/cgroup/memory.max)
  file(STRINGS /sys/fs/cgroup/memory.max limit REGEX "^[0-9]+$")
  if(limit)
    math(EXPR limit "${limit} / 1048576")
    if(limit LESS memory)
      set(memory ${limit})
    endif()
  endif()
endif()
math(EXPR memory_per_core "${memory} / ${cores}")

# The largest unit needs about 1.8 GiB with clang at -O0, and 4.6 GiB with GCC at -O2.
set(large_unit_memory 5000)
if(GAVEL_QUICK AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND NOT sanitizers)
  set(large_unit_memory 2500)
endif()
set(large_units OFF)
if(GAVEL_UNITY AND NOT GAVEL_FUZZ)
  if(GAVEL_UNITS STREQUAL "large" OR (GAVEL_UNITS STREQUAL "auto" AND cores LESS_EQUAL 4 AND memory_per_core GREATER large_unit_memory))
    set(large_units ON)
  endif()
endif()

# Only the quick build merges targets. A release program links no more than it needs.
set(merged_libraries "")
set(merged_tests "")
if(large_units AND GAVEL_QUICK)
  set(merged_libraries
      "gavel_all_services: gavel_service gavel_outbox gavel_rooms gavel_auction gavel_directory gavel_likes gavel_sale_service"
      "gavel_all_databases: gavel_sql gavel_people gavel_ledger gavel_shop"
      "gavel_all_host: gavel_host gavel_survivor"
      "gavel_all_remote: gavel_remote gavel_file_client"
      "gavel_all_staff: gavel_books gavel_people_office gavel_documents gavel_staff"
      "gavel_all_cli: gavel_cli gavel_serve")
  set(merged_tests
      "all_order: unit_base unit_wire unit_order property_order unit_client"
      "all_services: unit_services property_services unit_shop property_shop"
      "all_host: unit_host unit_pool unit_market unit_domains unit_integrity"
      "all_access: property_access property_sign_in unit_parties unit_files"
      "all_sale: unit_sale unit_catalogue unit_import unit_amounts unit_documents property_sale property_ledger"
      "all_people: unit_people unit_mail property_people property_cards property_house"
      "all_terminal: terminal_parts terminal_market terminal_backup")
endif()

# gavel_merge(<target> <part>...) compiles the sources of the parts as one unit of the target, with all their settings.
function(gavel_merge target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
  foreach(part IN LISTS ARGN)
    get_target_property(folder ${part} SOURCE_DIR)
    get_target_property(sources ${part} SOURCES)
    foreach(source IN LISTS sources)
      get_filename_component(source ${source} ABSOLUTE BASE_DIR ${folder})
      target_sources(${target} PRIVATE ${source})
      get_source_file_property(apart ${source} TARGET_DIRECTORY ${part} SKIP_UNITY_BUILD_INCLUSION)
      set_source_files_properties(${source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ${apart})
    endforeach()
    foreach(property IN ITEMS COMPILE_DEFINITIONS INCLUDE_DIRECTORIES)
      set_property(TARGET ${target} APPEND PROPERTY ${property} $<TARGET_PROPERTY:${part},${property}>)
    endforeach()
    get_property(dependencies TARGET ${part} PROPERTY MANUALLY_ADDED_DEPENDENCIES)
    if(dependencies)
      add_dependencies(${target} ${dependencies})
    endif()
  endforeach()
endfunction()

# Each merged library takes over the sources of its parts. A part remains as an empty library that links the merged one.
function(gavel_merge_libraries)
  foreach(line IN LISTS merged_libraries)
    string(REGEX MATCHALL "[a-z_]+" parts ${line})
    list(POP_FRONT parts library)
    add_library(${library} STATIC)
    gavel_merge(${library} ${parts})
    target_link_libraries(${library} PRIVATE ${parts})
    foreach(part IN LISTS parts)
      get_target_property(headers ${part} PRECOMPILE_HEADERS_REUSE_FROM)
      set_target_properties(${part} PROPERTIES SOURCES ${PROJECT_BINARY_DIR}/empty.cpp DISABLE_PRECOMPILE_HEADERS ON)
      target_link_libraries(${part} INTERFACE ${library})
    endforeach()
    target_precompile_headers(${library} REUSE_FROM ${headers})
  endforeach()
endfunction()

# `make test` builds and runs each merged program instead of its parts. You can still build a part by its name.
function(gavel_merge_tests)
  foreach(line IN LISTS merged_tests)
    string(REGEX MATCHALL "[a-z_]+" parts ${line})
    list(POP_FRONT parts program)
    gavel_add_test(${program} LABEL unit)
    gavel_merge(${program} ${parts})
    foreach(part IN LISTS parts)
      get_target_property(libraries ${part} LINK_LIBRARIES)
      target_link_libraries(${program} PRIVATE ${libraries})
    endforeach()
  endforeach()
endfunction()
