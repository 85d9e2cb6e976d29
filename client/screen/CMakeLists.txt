# What the full-screen programs share. Only terminal.cpp includes ncurses.
find_package(PkgConfig REQUIRED)
pkg_check_modules(NCURSES REQUIRED ncursesw)

gavel_library(gavel_screen .)
# The package's feature macros are left out, because they would not match the precompiled headers.
target_include_directories(gavel_screen SYSTEM PRIVATE ${NCURSES_INCLUDE_DIRS})
target_link_libraries(gavel_screen PUBLIC gavel_print PRIVATE gavel_remote ${NCURSES_LINK_LIBRARIES})
