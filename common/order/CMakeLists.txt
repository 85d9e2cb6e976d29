gavel_library(gavel_order .)
add_library(gavel::order ALIAS gavel_order)
target_link_libraries(gavel_order PUBLIC gavel_wire_core)
