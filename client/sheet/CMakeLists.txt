# Reads and writes spreadsheets: CSV, TSV and xlsx.
gavel_library(gavel_sheet .)
target_link_libraries(gavel_sheet PUBLIC gavel_base PRIVATE csv pugixml xlsxwriter zip)
