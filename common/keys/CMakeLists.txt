gavel_library(gavel_keys .)
add_library(gavel::keys ALIAS gavel_keys)
target_link_libraries(gavel_keys PUBLIC gavel_base PRIVATE gavel_bus gavel_wire_core sodium)
