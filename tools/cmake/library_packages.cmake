# Names each missing package of the library, before a compiler would fail on its header. The list is the section
# [library] of tools/packages.txt. The check compiles, so it finds whatever the project's flags make available.
block()
  file(READ ${PROJECT_SOURCE_DIR}/tools/packages.txt list)
  string(REGEX MATCH "\n\\[library\\]\n[^[]*" list "${list}")
  string(REGEX MATCHALL "[a-z0-9-]+ +[a-z/]+\\.h(pp)?" entries "${list}")
  list(FILTER entries EXCLUDE REGEX "sodium")  # Only gavel::keys needs it.
  list(TRANSFORM entries REPLACE "([^ ]+) +(.+)" "#if !__has_include(<\\2>)\n#error \\2 (Debian package \\1)\n#endif\n")
  string(JOIN "" source ${entries} "int main() {}\n")
  get_directory_property(folders INCLUDE_DIRECTORIES)
  try_compile(complete SOURCE_FROM_VAR packages.cpp source NO_CACHE CMAKE_FLAGS "-DINCLUDE_DIRECTORIES=${folders}"
              OUTPUT_VARIABLE output)
  string(REGEX MATCHALL "[a-z/.]+ \\(Debian package [a-z0-9-]+\\)" missing "${output}")
  list(REMOVE_DUPLICATES missing)
  if(missing)
    # Other projects may build only the layers whose packages they have.
    set(severity WARNING)
    if(PROJECT_IS_TOP_LEVEL OR GAVEL_CORE_ONLY)
      set(severity FATAL_ERROR)
    endif()
    list(JOIN missing "\n  " missing)
    message(${severity} "Gavel's library needs these headers, which were not found:\n  ${missing}\n"
                        "Install them, and run CMake again.")
  endif()
endblock()
