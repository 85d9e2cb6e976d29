find_package(SQLiteCpp REQUIRED)
find_package(Threads REQUIRED)

gavel_library(gavel_database .)
target_link_libraries(gavel_database PUBLIC gavel_order gavel_store gavel_threads SQLiteCpp PRIVATE sqlite3 Threads::Threads)
add_library(gavel::database ALIAS gavel_database)
