# The program `gavel-mail`.
find_package(CURL 7.75 REQUIRED)

file(GLOB_RECURSE templates CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}/templates templates/*)
set(rows "")
foreach(name IN LISTS templates)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS templates/${name})
  file(READ templates/${name} content)
  string(APPEND rows "{\"${name}\", R\"template(${content})template\"},\n")
endforeach()
file(CONFIGURE OUTPUT built_in_templates.inc CONTENT "@rows@" @ONLY)

gavel_library(gavel_mail .)
target_include_directories(gavel_mail PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
target_link_libraries(gavel_mail PUBLIC gavel_remote gavel_documents PRIVATE gavel_sale gavel_unicode CURL::libcurl sodium)
add_executable(gavel-mail main.cpp)
target_link_libraries(gavel-mail PRIVATE gavel_mail)
gavel_fast_malloc(gavel-mail)
install(TARGETS gavel-mail)
