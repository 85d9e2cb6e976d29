# The program `gavel`.
find_package(nlohmann_json REQUIRED)
find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
pkg_check_modules(EDIT REQUIRED IMPORTED_TARGET libedit)

# Everything but main(), so that tests can print and parse without a process.
# It is two libraries that use each other, so that each compiles in half the time.
gavel_library(gavel_cli program terminal auction room cluster)
gavel_library(gavel_cli_sale sale backup files account shop load)
target_link_libraries(gavel_cli PUBLIC gavel_remote gavel_file_client gavel_books gavel_order gavel_survivor PkgConfig::EDIT PRIVATE sodium)
target_link_libraries(gavel_cli PRIVATE gavel_cli_sale)
target_link_libraries(gavel_cli_sale PRIVATE gavel_cli sodium)
gavel_library(gavel_cli_site site)
target_link_libraries(gavel_cli_site PRIVATE gavel_cli gavel_cli_sale gavel_file_client gavel_photo Threads::Threads)
target_link_libraries(gavel_cli PRIVATE gavel_cli_site)
target_link_libraries(gavel_cli_sale PRIVATE gavel_cli_site gavel_file_client)
gavel_quickest_to_build(gavel_cli_site)
gavel_quickest_to_build(gavel_cli)
gavel_quickest_to_build(gavel_cli_sale)
add_executable(gavel main.cpp)
target_link_libraries(gavel PRIVATE gavel_cli)
gavel_quickest_to_build(gavel)
install(TARGETS gavel)
