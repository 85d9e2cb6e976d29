# The program `gavel`.
find_package(CLI11 REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
pkg_check_modules(EDIT REQUIRED IMPORTED_TARGET libedit)

# Everything but main(), so that tests can print and parse without a process.
gavel_library(gavel_cli program terminal auction account room shop load sale cluster backup)
target_link_libraries(gavel_cli PUBLIC gavel_remote gavel_sheet gavel_order gavel_survivor PkgConfig::EDIT PRIVATE sodium)
gavel_quickest_to_build(gavel_cli)
add_executable(gavel main.cpp)
target_link_libraries(gavel PRIVATE gavel_cli)
gavel_quickest_to_build(gavel)
install(TARGETS gavel)
