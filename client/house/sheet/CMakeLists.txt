# Reads and writes spreadsheets: CSV, TSV and xlsx. It also reads ods.
gavel_library(gavel_sheet .)
target_link_libraries(gavel_sheet PUBLIC gavel_base PRIVATE csv expat gumbo xlsxwriter zip)
