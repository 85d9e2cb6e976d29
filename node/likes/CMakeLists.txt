# The likes of items, auctions and lots.
gavel_library(gavel_likes .)
target_link_libraries(gavel_likes PUBLIC gavel_service)
