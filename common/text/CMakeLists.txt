# What text from outside may be, for services and clients alike.
gavel_library(gavel_text .)
target_link_libraries(gavel_text PUBLIC gavel_wire)
