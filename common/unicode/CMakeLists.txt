# Decoding with iconv, and normalization and folding with ICU.
gavel_library(gavel_unicode .)
target_link_libraries(gavel_unicode PUBLIC gavel_base PRIVATE icui18n icuuc)
