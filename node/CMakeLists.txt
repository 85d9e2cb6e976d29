gavel_add_directories(host services outbox directory auction rooms likes house/sale shop house/people house/ledger
                      house/files survivor process)
add_library(gavel_services INTERFACE)
target_link_libraries(gavel_services INTERFACE gavel_directory gavel_auction gavel_rooms gavel_likes)

add_executable(gavel-node main.cpp)
target_link_libraries(gavel-node PRIVATE gavel_process gavel_own_pid)
gavel_fast_malloc(gavel-node)
install(TARGETS gavel-node)
