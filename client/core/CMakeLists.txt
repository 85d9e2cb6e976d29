# The client as a library: no sockets, no clock. The programs in client/cli and the simulator stand on it.
gavel_library(gavel_client .)
target_link_libraries(gavel_client PUBLIC gavel_wire_core)
add_library(gavel::client ALIAS gavel_client)
