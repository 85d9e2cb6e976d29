# The program gavel-pdf. Only it needs Pango, so the other programs also build on a machine without Pango's headers.
find_package(PkgConfig REQUIRED)
pkg_check_modules(PANGO QUIET pangocairo>=1.44 cairo-pdf)
if(NOT PANGO_FOUND)
  message(STATUS "gavel-pdf is not built, because Pango was not found (Debian: libpango1.0-dev)")
  return()
endif()

add_executable(gavel-pdf block.cpp main.cpp pages.cpp pictures.cpp table.cpp)
# Pango's own compiler flags include -pthread, with which clang rejects the precompiled header.
target_include_directories(gavel-pdf SYSTEM PRIVATE ${PANGO_INCLUDE_DIRS})
target_link_libraries(gavel-pdf PRIVATE gavel_wire ${PANGO_LINK_LIBRARIES})
target_precompile_headers(gavel-pdf REUSE_FROM gavel_base)
gavel_unity(gavel-pdf)
install(TARGETS gavel-pdf)
