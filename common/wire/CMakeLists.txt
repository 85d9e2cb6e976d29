gavel_library(gavel_wire . services sale shop people ledger)
# It instantiates the codecs of all frames, which is enough work for one unit.
set_source_files_properties(frames.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_link_libraries(gavel_wire PUBLIC gavel_base)
add_library(gavel::wire ALIAS gavel_wire)
