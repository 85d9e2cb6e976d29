find_package(SQLiteCpp REQUIRED)
find_package(Threads REQUIRED)

add_library(gavel_database STATIC copies.cpp state_database.cpp worker.cpp)
target_link_libraries(gavel_database PUBLIC gavel_order gavel_store SQLiteCpp PRIVATE sqlite3 Threads::Threads)
add_library(gavel::database ALIAS gavel_database)
gavel_unity(gavel_database)
