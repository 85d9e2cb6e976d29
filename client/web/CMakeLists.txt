# The program `gavel-web`, with its pages inside.
find_package(OpenSSL REQUIRED)
find_package(ZLIB REQUIRED)

file(GLOB_RECURSE embedded CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} pages/* api/*.json ../js/src/*.js
     ../../tools/docs/sample/*.csv ../../tools/docs/sample/*.jpg)
list(FILTER embedded EXCLUDE REGEX "\\.d\\.ts$")
list(TRANSFORM embedded PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/ OUTPUT_VARIABLE paths)
add_custom_command(OUTPUT embedded.cpp DEPENDS embed.cmake ${paths} WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR} VERBATIM
                   COMMAND ${CMAKE_COMMAND} "-DFILES=${embedded}" -DOUT=${CMAKE_CURRENT_BINARY_DIR}/embedded.cpp -P embed.cmake)
# Apart, for a target with a generated source is compiled only after all that it links.
add_library(gavel_pages OBJECT ${CMAKE_CURRENT_BINARY_DIR}/embedded.cpp)
target_link_libraries(gavel_pages PRIVATE gavel_base)
target_compile_options(gavel_pages PRIVATE -Wno-overlength-strings)

gavel_library(gavel_http http)
target_link_libraries(gavel_http PRIVATE gavel_bus gavel_web OpenSSL::SSL ZLIB::ZLIB)

gavel_library(gavel_web . api feed cluster_page storefront search photos customer office)
gavel_units(gavel_web "api" "search" "storefront" "photos" "customer" "office")
target_link_libraries(gavel_web PUBLIC gavel_http gavel_sniffer_core gavel_remote gavel_requests sodium
                                PRIVATE gavel_documents gavel_pages gavel_photo gavel_staff gavel_threads gavel_totp gavel_unicode curl qrencode
                                        SQLiteCpp sqlite3 ZLIB::ZLIB)

add_executable(gavel-web main.cpp)
target_link_libraries(gavel-web PRIVATE gavel_web)
gavel_fast_malloc(gavel-web)
install(TARGETS gavel-web)
