add_library(gavel_hosting STATIC life_record.cpp records.cpp)
add_library(gavel::hosting ALIAS gavel_hosting)
target_link_libraries(gavel_hosting PUBLIC gavel_order gavel_store)
gavel_unity(gavel_hosting)
