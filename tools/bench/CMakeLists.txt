# The program `gavel-bench`. Everything but main() is a library, so that its parts can be tested without a cluster.
find_package(nlohmann_json REQUIRED)
find_package(OpenSSL REQUIRED)

gavel_library(gavel_bench . cluster commands figures goals library limits load report runs shop site)
gavel_split(gavel_bench "commands" "site" "cluster|figures|goals|library|limits|report")
target_link_libraries(gavel_bench PUBLIC gavel_remote gavel_bus gavel_bus_bench gavel_wire gavel_args nlohmann_json::nlohmann_json)
target_link_libraries(gavel_bench PRIVATE gavel_group OpenSSL::SSL)
add_executable(gavel-bench main.cpp)
target_link_libraries(gavel-bench PRIVATE gavel_bench)
target_link_libraries(gavel-bench PRIVATE gavel_own_pid)
gavel_fast_malloc(gavel-bench)
install(TARGETS gavel-bench)
