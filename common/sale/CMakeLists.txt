# The rules of a sale, its money and its proofs: for the service, and for who shows or verifies one.
add_library(gavel_sale STATIC charges.cpp lot_number.cpp proof.cpp receipt.cpp reckoning.cpp terms.cpp)
add_library(gavel::sale ALIAS gavel_sale)
target_link_libraries(gavel_sale PUBLIC gavel_wire gavel_base PRIVATE sodium)
gavel_unity(gavel_sale)
