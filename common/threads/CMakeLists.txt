# Threads for work that blocks.
find_package(Threads REQUIRED)
gavel_library(gavel_threads .)
target_link_libraries(gavel_threads PUBLIC gavel_base PRIVATE Threads::Threads)
