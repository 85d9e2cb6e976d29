cmake_minimum_required(VERSION 3.25)
project(Consumer LANGUAGES CXX)
find_package(Gavel 0.1 REQUIRED)
add_subdirectory(part)

# The one piece of C++ in the document that is installed beside the library.
file(READ ${PROTOCOL} protocol)
string(REGEX REPLACE ".*\n```cpp\n(class Loop.*\n};\n)```.*" "\\1" loop "${protocol}")
file(WRITE ${CMAKE_CURRENT_BINARY_DIR}/loop.inc "${loop}")

add_executable(consumer main.cpp loop.cpp own_code.cpp)
set_source_files_properties(own_code.cpp PROPERTIES COMPILE_OPTIONS "-Werror=unused-result;-Werror=unused-value")
target_include_directories(consumer PRIVATE ${CMAKE_CURRENT_BINARY_DIR})

# Whatever of the library is installed must be there to be linked.
foreach(layer IN ITEMS base wire order store bus hosting group)
  target_link_libraries(consumer PRIVATE gavel::${layer})
endforeach()
