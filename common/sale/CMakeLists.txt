# The rules of a sale, its messages and records: for the service, and for who shows or verifies one.
add_library(gavel_sale STATIC lot_number.cpp messages.cpp proof.cpp reckoning.cpp terms.cpp)
add_library(gavel::sale ALIAS gavel_sale)
target_link_libraries(gavel_sale PUBLIC gavel_wire gavel_base PRIVATE sodium)
gavel_unity(gavel_sale)
