# The client of the file store.
gavel_library(gavel_file_client .)
target_link_libraries(gavel_file_client PUBLIC gavel_remote PRIVATE sodium)
