# A single auction with its chat room.
gavel_library(gavel_auction .)
target_link_libraries(gavel_auction PUBLIC gavel_rooms)
