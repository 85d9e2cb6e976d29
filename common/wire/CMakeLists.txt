gavel_library(gavel_wire . services sale shop people ledger)
# The codecs of all frames are enough work for one unit. The bid codec shares a unit with the writer, which it inlines.
get_target_property(wire_sources gavel_wire SOURCES)
set_target_properties(gavel_wire PROPERTIES UNITY_BUILD_MODE GROUP)
set_source_files_properties(${wire_sources} PROPERTIES UNITY_GROUP messages)
set_source_files_properties(frames.cpp msgpack.cpp sale/bid_codec.cpp PROPERTIES UNITY_GROUP frames)
target_link_libraries(gavel_wire PUBLIC gavel_base)
add_library(gavel::wire ALIAS gavel_wire)
