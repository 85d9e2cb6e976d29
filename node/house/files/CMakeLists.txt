# The file store: a directory or an S3 bucket, and the threads that work on it.
find_package(CURL 7.75 REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(Threads REQUIRED)

gavel_library(gavel_file_store .)
target_link_libraries(gavel_file_store PUBLIC gavel_threads gavel_wire
                      PRIVATE gavel_bus gavel_store CURL::libcurl OpenSSL::Crypto pugixml Threads::Threads)
