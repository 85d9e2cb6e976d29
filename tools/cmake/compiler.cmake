# Gavel needs GCC 16, or clang 22 with the standard library of GCC 16.

# By itself, clang takes the standard library of the newest GCC in /usr, which need not be the default compiler.
if(PROJECT_IS_TOP_LEVEL AND CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND NOT CMAKE_CROSSCOMPILING)
  execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc OUTPUT_STRIP_TRAILING_WHITESPACE)
  cmake_path(GET libgcc PARENT_PATH gcc_folder)
  set(use_default_gcc --gcc-install-dir=${gcc_folder})
  string(APPEND CMAKE_CXX_FLAGS " ${use_default_gcc}")
  string(APPEND CMAKE_EXE_LINKER_FLAGS " -Wl,-rpath,${gcc_folder}")
endif()

block()
  set(source [[
    #if __has_include(<version>)
    #include <version>
    #endif
    #if (defined(_GLIBCXX_RELEASE) && _GLIBCXX_RELEASE < 16) || (defined(__clang__) && __clang_major__ < 22)
    #error
    #endif
    int main() {}]])
  try_compile(is_recent SOURCE_FROM_VAR compiler.cpp source NO_CACHE)
  if(NOT is_recent)
    message(FATAL_ERROR "Cannot build Gavel with ${CMAKE_CXX_COMPILER} (${CMAKE_CXX_COMPILER_VERSION}). It needs GCC 16, or clang 22 "
                        "with the standard library of GCC 16. Make GCC 16 the default g++, and delete the build directory.")
  endif()
endblock()

# The options that select lld, or none if it is missing. It links faster than GCC's linker.
find_path(GAVEL_LLD_FOLDER ld.lld PATHS /usr/lib/llvm-22/bin NO_DEFAULT_PATH NO_CMAKE_FIND_ROOT_PATH)
set(link_with_lld "")
if(GAVEL_LLD_FOLDER)
  set(link_with_lld -B${GAVEL_LLD_FOLDER} -fuse-ld=lld)
endif()
