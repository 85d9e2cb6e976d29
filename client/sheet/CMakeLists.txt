# Spreadsheets as people save them, and the catalogue in one.
gavel_library(gavel_sheet .)
target_link_libraries(gavel_sheet PUBLIC gavel_sale PRIVATE gavel_print gavel_text csv pugixml xlsxwriter zip)
gavel_quickest_to_build(gavel_sheet)
