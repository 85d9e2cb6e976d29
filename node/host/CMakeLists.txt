# What lives on a node, and the gateway: everything between the ordering core and the world, without I/O.
gavel_library(gavel_host . ../access ../gateway ../core)
add_library(gavel::host ALIAS gavel_host)
target_link_libraries(gavel_host PUBLIC gavel_hosting gavel_order gavel_sale_service gavel_services gavel_shop gavel_database gavel_store gavel_wire gavel_base PRIVATE sodium icui18n icuuc)
