# The program `gavel-sniff`. Everything but main() is a library, so that tests can look at recordings without a process.
find_package(CLI11 REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(LibArchive REQUIRED)  # reads recordings that were compressed

gavel_library(gavel_sniffer . capture message stories view watch)
target_link_libraries(gavel_sniffer PUBLIC gavel_remote gavel_bus gavel_wire CLI11::CLI11 nlohmann_json::nlohmann_json
                                    PRIVATE LibArchive::LibArchive)
gavel_quick_to_build(gavel_sniffer)
add_executable(gavel-sniff main.cpp)
target_link_libraries(gavel-sniff PRIVATE gavel_sniffer)
gavel_quick_to_build(gavel-sniff)
install(TARGETS gavel-sniff)
