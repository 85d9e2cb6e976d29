gavel_add_directories(sim sniffer bench payment mail)
# Compares with other systems: only `make bench-peers` builds it.
gavel_add_directories(bench/peers)
