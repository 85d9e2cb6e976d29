# An auction house's office work as functions over plain data. The caller does all input and output.

# Lot fields and printable documents. A program that needs only these links no spreadsheet library.
gavel_library(gavel_office .)
target_link_libraries(gavel_office PUBLIC gavel_sale PRIVATE gavel_print)
gavel_quickest_to_build(gavel_office)

# Import plans, and a sale's books for export.
gavel_library(gavel_books import books)
target_link_libraries(gavel_books PUBLIC gavel_office gavel_sheet gavel_print PRIVATE gavel_text sodium)
gavel_quickest_to_build(gavel_books)
