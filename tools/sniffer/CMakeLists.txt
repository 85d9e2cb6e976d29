# The program `gavel-sniff`. Everything but main() is a library, so that tests can look at recordings without a process.
find_package(nlohmann_json REQUIRED)
find_package(LibArchive REQUIRED)  # reads recordings that were compressed

gavel_library(gavel_sniffer . capture diagnosis message rows screen stories view watch)
gavel_library(gavel_sniffer_core watch)

# The core is the part that gavel-web needs too. It captures and checks messages, and traces elections and requests.
get_target_property(rest gavel_sniffer SOURCES)
set(core ${rest})
list(FILTER core INCLUDE REGEX
     "/(sniffing|(capture|watch)/[a-z_]+|message/(decode|names|open_calls|shown)|stories/(causes|election|request))\\.cpp$")
list(FILTER core EXCLUDE REGEX "/secrets\\.cpp$")
list(REMOVE_ITEM rest ${core})
set_target_properties(gavel_sniffer_core PROPERTIES SOURCES "${core}")
set_target_properties(gavel_sniffer PROPERTIES SOURCES "${rest}")
target_link_libraries(gavel_sniffer_core PUBLIC gavel_remote gavel_requests gavel_bus gavel_wire nlohmann_json::nlohmann_json
                                         PRIVATE LibArchive::LibArchive)
target_link_libraries(gavel_sniffer PUBLIC gavel_sniffer_core gavel_args gavel_screen)
gavel_units(gavel_sniffer "diagnosis|screen" "rows")

add_executable(gavel-sniff main.cpp)
target_link_libraries(gavel-sniff PRIVATE gavel_sniffer)
install(TARGETS gavel-sniff)
