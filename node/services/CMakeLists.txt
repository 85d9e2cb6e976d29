# What all services share.
gavel_library(gavel_service .)
target_link_libraries(gavel_service PUBLIC gavel_text gavel_sale gavel_wire)
