# The program `gavel-web`, with its pages inside.
find_package(OpenSSL REQUIRED)
find_package(ZLIB REQUIRED)

file(GLOB_RECURSE embedded CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} pages/* api/*.json ../../client/js/src/*.js)
list(TRANSFORM embedded PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/ OUTPUT_VARIABLE paths)
add_custom_command(OUTPUT embedded.cpp DEPENDS embed.cmake ${paths} WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR} VERBATIM
                   COMMAND ${CMAKE_COMMAND} "-DFILES=${embedded}" -DOUT=${CMAKE_CURRENT_BINARY_DIR}/embedded.cpp -P embed.cmake)
# Apart, for a target with a generated source is compiled only after all that it links.
add_library(gavel_pages OBJECT ${CMAKE_CURRENT_BINARY_DIR}/embedded.cpp)
target_link_libraries(gavel_pages PRIVATE gavel_base)

add_library(gavel_http STATIC http/loop.cpp http/server.cpp http/transport.cpp)
target_link_libraries(gavel_http PRIVATE gavel_bus OpenSSL::SSL)

add_library(gavel_web STATIC
  api/calls.cpp api/log_in.cpp api/openapi.cpp api/operations.cpp api/shape.cpp feed/board.cpp feed/feed.cpp feed/sale_feed.cpp
  feed/sales.cpp house/bid_account.cpp house/chronicle.cpp house/faults.cpp house/house.cpp http/exchange.cpp
  door.cpp files.cpp link.cpp options.cpp site.cpp)
target_link_libraries(gavel_web PUBLIC gavel_http gavel_sniffer gavel_remote sodium PRIVATE gavel_pages ZLIB::ZLIB)
gavel_one_unit(gavel_http)
gavel_one_unit(gavel_web)

add_executable(gavel-web main.cpp)
target_link_libraries(gavel-web PRIVATE gavel_web)
gavel_quick_to_build(gavel_http)
gavel_quickest_to_build(gavel_web)
gavel_quickest_to_build(gavel-web)
install(TARGETS gavel-web)
