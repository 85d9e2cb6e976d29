gavel_add_directories(host services outbox directory auction rooms likes sale shop people ledger files survivor process)
add_library(gavel_services INTERFACE)
target_link_libraries(gavel_services INTERFACE gavel_directory gavel_auction gavel_rooms gavel_likes)

add_executable(gavel-node main.cpp process/runtime.cpp process/network/tap.cpp)
gavel_unity(gavel-node)
# The linker keeps the first copy of an inline function, so the fully optimized libraries come first.
target_link_libraries(gavel-node PRIVATE gavel_host gavel_wire gavel_process gavel_own_pid)
gavel_fast_malloc(gavel-node)
install(TARGETS gavel-node)
