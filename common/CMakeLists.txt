# The library: what nodes, clients and tools share, and what stands under a service that is not ours.
# Installed, it is found with find_package(Gavel) and linked as gavel::base, gavel::wire, gavel::order, ...
set(layers base wire order store bus hosting group)
# Only gavel::keys needs libsodium, so the library builds without both.
find_path(GAVEL_SODIUM_HEADERS sodium.h)
mark_as_advanced(GAVEL_SODIUM_HEADERS)
if(GAVEL_PROGRAMS OR GAVEL_SODIUM_HEADERS)
  list(APPEND layers keys)
else()
  message(STATUS "Omitting gavel::keys, because sodium.h was not found (Debian package libsodium-dev)")
endif()
gavel_add_directories(${layers})
# The client is part of the library too.
foreach(part IN ITEMS core library)
  add_subdirectory(../client/${part} ${PROJECT_BINARY_DIR}/client/${part})
endforeach()
if(GAVEL_PROGRAMS)
  gavel_add_directories(args database house/ledger requests house/sale text threads totp unicode)
endif()
if(NOT GAVEL_INSTALL)
  return()
endif()

foreach(layer IN LISTS layers)
  set_target_properties(gavel_${layer} PROPERTIES EXPORT_NAME ${layer})
  install(TARGETS gavel_${layer} EXPORT GavelTargets COMPONENT library)
endforeach()

set(package ${CMAKE_INSTALL_LIBDIR}/cmake/Gavel)
write_basic_package_version_file(${CMAKE_CURRENT_BINARY_DIR}/GavelConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
install(FILES GavelConfig.cmake ${CMAKE_CURRENT_BINARY_DIR}/GavelConfigVersion.cmake DESTINATION ${package}
        COMPONENT library)
install(EXPORT GavelTargets NAMESPACE gavel:: DESTINATION ${package} COMPONENT library)
install(DIRECTORY ${layers} DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/gavel/common COMPONENT library
        FILES_MATCHING PATTERN *.hpp PATTERN bench EXCLUDE)

install(FILES ${PROJECT_SOURCE_DIR}/LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT library)
foreach(document IN ITEMS order/PROTOCOL.md wire/WIRE.md wire/vectors.json store/README.md bus/README.md)
  cmake_path(GET document PARENT_PATH layer)
  # The manual is not installed with the library, and the headers are installed elsewhere, so links to them become text.
  file(READ ${document} text)
  string(REGEX REPLACE [=[\[([^]]*)\]\(\.\./\.\./(tools/docs/[^)]*)\)]=] [[\1 (`\2`)]] text "${text}")
  string(REGEX REPLACE [=[\[([^]]*)\]\([^)]*\.hpp\)]=] [[\1]] text "${text}")
  file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/doc/${document} "${text}")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${document})
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/doc/${document} DESTINATION ${CMAKE_INSTALL_DOCDIR}/${layer} COMPONENT library)
endforeach()
# Only the source, because running an example leaves keys and data in its folder.
file(GLOB examples CONFIGURE_DEPENDS examples/*.[ch]pp examples/CMakeLists.txt examples/README.md)
install(FILES ${examples} DESTINATION ${CMAKE_INSTALL_DOCDIR}/examples COMPONENT library)
