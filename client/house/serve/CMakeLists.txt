# `gavel serve`: runs all the programs of an auction house from one folder.
find_package(OpenSSL 3 REQUIRED)
find_package(Threads REQUIRED)

gavel_library(gavel_serve .)
target_link_libraries(gavel_serve PUBLIC gavel_remote PRIVATE gavel_store sqlite3 tomlplusplus Threads::Threads)
target_link_libraries(gavel_serve PRIVATE gavel_staff OpenSSL::SSL)
target_compile_definitions(gavel_serve PRIVATE TOML_HEADER_ONLY=0)
target_link_libraries(gavel_serve PRIVATE gavel_file_client gavel_survivor gavel_unicode)
