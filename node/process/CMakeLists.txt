# The outermost layer: the only part of the node that sees sockets, the disk and the clock.
find_package(Threads REQUIRED)

gavel_library(gavel_process . disk network)
target_link_libraries(gavel_process PUBLIC gavel_host gavel_file_store gavel_survivor gavel_bus gavel_keys gavel_process_parts Threads::Threads
                                           gavel_settings)

gavel_library(gavel_settings settings)
target_link_libraries(gavel_settings PRIVATE gavel_args gavel_process gavel_unicode tomlplusplus)
target_compile_definitions(gavel_settings PRIVATE TOML_HEADER_ONLY=0)
