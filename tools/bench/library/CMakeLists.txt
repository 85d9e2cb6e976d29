# A project of its own, which builds the benchmark's member with an installed library (../README.md).
cmake_minimum_required(VERSION 4.4)
project(GavelLibraryMember LANGUAGES CXX)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
find_package(Gavel REQUIRED)
add_executable(member main.cpp member.cpp ../cluster/usage.cpp ../figures/latencies.cpp)
target_link_libraries(member PRIVATE gavel::group)
# The installed headers must win over those in this tree.
target_compile_options(member PRIVATE -O2 -idirafter ${PROJECT_SOURCE_DIR}/../../..)
