gavel_add_directories(web sim sniffer bench payment)
# Compares with other systems: only `make bench-peers` builds it.
gavel_add_directories(bench/peers)
