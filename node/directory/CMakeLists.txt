# Nodes, items, auctions and sales, and which nodes serve each group.
gavel_library(gavel_directory .)
target_link_libraries(gavel_directory PUBLIC gavel_service)
