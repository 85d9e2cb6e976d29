add_library(gavel_keys STATIC inquiry.cpp key.cpp key_file.cpp key_text.cpp)
target_link_libraries(gavel_keys PUBLIC gavel_base PRIVATE gavel_bus gavel_wire sodium)
gavel_unity(gavel_keys)
