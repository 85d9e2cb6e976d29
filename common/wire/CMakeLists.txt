gavel_library(gavel_wire . services sale shop people ledger)
# The bid codec shares a unit with the writer, which it inlines.
gavel_units(gavel_wire "sale" "ledger|people" "shop" "frames|msgpack|bid_codec")
target_link_libraries(gavel_wire PUBLIC gavel_base)
add_library(gavel::wire ALIAS gavel_wire)
gavel_always_optimize(msgpack.cpp codec.cpp describe.cpp layout.cpp)
