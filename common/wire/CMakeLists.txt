# The subfolders have the auction house's messages. GAVEL_CORE_ONLY keeps them out of gavel_wire_core, which the other
# layers link.
set(house_folders services sale shop people ledger)
if(GAVEL_CORE_ONLY AND gavel_embedded)
  gavel_library(gavel_wire_core .)
  target_link_libraries(gavel_wire_core PUBLIC gavel_base)
  gavel_library(gavel_wire ${house_folders})
  target_link_libraries(gavel_wire PUBLIC gavel_wire_core)
else()
  gavel_library(gavel_wire . ${house_folders})
  # The bid codec shares a unit with the writer, which it inlines.
  gavel_units(gavel_wire "sale" "ledger|people" "shop" "frames|msgpack|bid_codec")
  target_link_libraries(gavel_wire PUBLIC gavel_base)
  add_library(gavel_wire_core ALIAS gavel_wire)
endif()
add_library(gavel::wire ALIAS gavel_wire)
gavel_always_optimize(msgpack.cpp codec.cpp describe.cpp layout.cpp)
