# Chat rooms.
gavel_library(gavel_rooms .)
target_link_libraries(gavel_rooms PUBLIC gavel_service)
