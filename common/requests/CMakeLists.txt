# The table of requests. Its rows are compiled once, in table.cpp.
gavel_library(gavel_requests .)
target_link_libraries(gavel_requests PUBLIC gavel_wire gavel_base)
