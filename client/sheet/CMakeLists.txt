# Spreadsheets as people save them, and the catalogue in one.
add_library(gavel_sheet STATIC catalogue.cpp catalogue_file.cpp column_names.cpp columns.cpp csv.cpp empty_rows.cpp
            lot_fields.cpp lot_label.cpp markup.cpp number_format.cpp questions.cpp text_file.cpp xlsx.cpp)
target_link_libraries(gavel_sheet PUBLIC gavel_sale PRIVATE gavel_print gavel_services csv pugixml xlsxwriter zip)
gavel_unity(gavel_sheet)
gavel_quickest_to_build(gavel_sheet)
