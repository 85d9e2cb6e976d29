# The deterministic state machines.
add_library(gavel_services STATIC
  auction_book.cpp
  auction_service.cpp
  auctioneer.cpp
  bid_history.cpp
  directory_checks.cpp
  directory_service.cpp
  directory_staff.cpp
  directory_state.cpp
  floor.cpp
  likes_service.cpp
  mistakes.cpp
  records.cpp
  room.cpp
  room_book.cpp
  room_rules.cpp
  rooms.cpp
  service.cpp
  serving.cpp
  text.cpp)
add_library(gavel::services ALIAS gavel_services)
target_link_libraries(gavel_services PUBLIC gavel_sale gavel_base gavel_wire)
gavel_unity(gavel_services)
