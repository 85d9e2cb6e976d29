# Scales photographs with the programs of libvips, which it runs as child processes.
gavel_library(gavel_photo .)
target_link_libraries(gavel_photo PUBLIC gavel_base PRIVATE sodium)
