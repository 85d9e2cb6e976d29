gavel_library(gavel_wire . services sale shop)
target_link_libraries(gavel_wire PUBLIC gavel_base)
add_library(gavel::wire ALIAS gavel_wire)
