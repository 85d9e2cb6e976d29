# The rules of a sale, its money and its proofs: for the service, and for who shows or verifies one.
gavel_library(gavel_sale .)
add_library(gavel::sale ALIAS gavel_sale)
target_link_libraries(gavel_sale PUBLIC gavel_text gavel_wire gavel_base PRIVATE sodium)
