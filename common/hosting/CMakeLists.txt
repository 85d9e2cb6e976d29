gavel_library(gavel_hosting .)
add_library(gavel::hosting ALIAS gavel_hosting)
target_link_libraries(gavel_hosting PUBLIC gavel_order gavel_store)
