# What people and scripts read, and the options that all programs share.
find_package(nlohmann_json REQUIRED)

gavel_library(gavel_print .)
target_link_libraries(gavel_print PUBLIC gavel_wire gavel_args nlohmann_json::nlohmann_json)
