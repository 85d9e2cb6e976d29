# Debian's SQLiteCpp links SQLite by a name that CMake has deprecated.
cmake_diagnostic(SET CMD_AUTHOR IGNORE)
find_package(SQLiteCpp REQUIRED GLOBAL)
find_package(Threads REQUIRED)

gavel_library(gavel_database .)
target_link_libraries(gavel_database PUBLIC gavel_order gavel_store gavel_threads SQLiteCpp PRIVATE sqlite3 Threads::Threads)
add_library(gavel::database ALIAS gavel_database)
