# The program `gavel-bench`. Everything but main() is a library, so that its parts can be tested without a cluster.
find_package(CLI11 REQUIRED)
find_package(nlohmann_json REQUIRED)

file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
list(FILTER sources EXCLUDE REGEX "/(main\\.cpp$|peers/)")
add_library(gavel_bench STATIC ${sources})
target_link_libraries(gavel_bench PUBLIC gavel_remote gavel_bus gavel_bus_bench gavel_wire CLI11::CLI11 nlohmann_json::nlohmann_json)
gavel_unity(gavel_bench)
add_executable(gavel-bench main.cpp)
target_link_libraries(gavel-bench PRIVATE gavel_bench)
target_link_libraries(gavel-bench PRIVATE gavel_own_pid)
gavel_fast_malloc(gavel-bench)
install(TARGETS gavel-bench)
