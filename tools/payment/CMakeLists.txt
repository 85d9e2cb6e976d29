# The program `gavel-payment`. Everything but main() is a library, so that its parts can be tested without a process.
find_package(CURL REQUIRED)

gavel_library(gavel_payment . stripe)
target_link_libraries(gavel_payment PUBLIC gavel_print gavel_bus gavel_keys gavel_store gavel_wire PRIVATE SQLiteCpp CURL::libcurl
                                    microhttpd sodium)
add_executable(gavel-payment main.cpp)
target_link_libraries(gavel-payment PRIVATE gavel_payment)
install(TARGETS gavel-payment)
