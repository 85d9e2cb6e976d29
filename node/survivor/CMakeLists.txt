# What a node held that runs no more, for the client as for a node.
gavel_library(gavel_survivor .)
add_library(gavel::survivor ALIAS gavel_survivor)
target_link_libraries(gavel_survivor PUBLIC gavel_sale_service gavel_store gavel_wire gavel_base PRIVATE gavel_host)
