# A cluster as programs see it: what they ask it, and what they are told.
find_package(Threads REQUIRED)

add_library(gavel_remote STATIC
  auction_ids.cpp chat_room.cpp chat_rows.cpp chat_secret.cpp cluster.cpp cluster_view.cpp connection.cpp
  follower.cpp group_probes.cpp group_view.cpp interrupts.cpp joined_rooms.cpp like_calls.cpp node_answers.cpp
  outbox.cpp pass.cpp private_file.cpp replica_history.cpp room_and_likes.cpp room_calls.cpp sale_board.cpp
  sale_calls.cpp sale_notices.cpp shop_calls.cpp shop_memory.cpp shop_rows.cpp state_place.cpp)
target_link_libraries(gavel_remote PUBLIC gavel_print gavel_client gavel_services gavel_bus gavel_keys Threads::Threads)
gavel_one_unit(gavel_remote)
gavel_quickest_to_build(gavel_remote)
