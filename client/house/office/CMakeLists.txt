# An auction house's office work as functions over plain data. The caller does all input and output.

# Lot fields and printable documents. A program that needs only these links no spreadsheet library.
gavel_library(gavel_office .)
target_link_libraries(gavel_office PUBLIC gavel_sale gavel_accounting PRIVATE gavel_print gavel_unicode sodium)
file(GLOB languages CONFIGURE_DEPENDS languages/*.txt)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${languages})
set(language_files "")
foreach(language IN LISTS languages)
  get_filename_component(code ${language} NAME_WE)
  file(READ ${language} text)
  string(APPEND language_files "add(\"${code}\", R\"language(${text})language\");\n")
endforeach()
file(CONFIGURE OUTPUT language_files.inc CONTENT "@language_files@" @ONLY)
target_include_directories(gavel_office PRIVATE ${CMAKE_CURRENT_BINARY_DIR})

# Import plans, and a sale's books for export.
gavel_library(gavel_books import books)
target_link_libraries(gavel_books PUBLIC gavel_office gavel_sheet gavel_print PRIVATE gavel_text gavel_unicode icui18n icuuc sodium)

# Reads bank statements, and matches their lines with invoices.
gavel_library(gavel_bank_statements bank)
target_link_libraries(gavel_bank_statements PUBLIC gavel_accounting PRIVATE gavel_sheet gavel_print gavel_text gavel_unicode)

# People's records: search, duplicates and import plans.
gavel_library(gavel_people_office people)
target_link_libraries(gavel_people_office PUBLIC gavel_books gavel_text PRIVATE gavel_unicode icuuc)
