gavel_library(gavel_group .)
add_library(gavel::group ALIAS gavel_group)
target_link_libraries(gavel_group PUBLIC gavel_hosting gavel_bus)
