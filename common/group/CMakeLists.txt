add_library(gavel_group STATIC attendance.cpp calls.cpp host.cpp life.cpp seats.cpp)
add_library(gavel::group ALIAS gavel_group)
target_link_libraries(gavel_group PUBLIC gavel_hosting gavel_bus)
gavel_unity(gavel_group)
