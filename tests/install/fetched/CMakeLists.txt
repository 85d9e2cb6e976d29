cmake_minimum_required(VERSION 3.25)
project(Fetched LANGUAGES CXX)
include(FetchContent)
FetchContent_Declare(Gavel SOURCE_DIR ${GAVEL})
FetchContent_MakeAvailable(Gavel)

foreach(target IN ITEMS gavel-node gavel gavel_host unit_base)
  if(TARGET ${target})
    message(FATAL_ERROR "${target} came along")
  endif()
endforeach()

# The smallest layer will do: all are compiled alike.
add_library(plugin SHARED plugin.cpp)
target_link_libraries(plugin PRIVATE gavel::base)
add_executable(fetched main.cpp)
target_link_libraries(fetched PRIVATE plugin)

# fetch_layers.cmake builds these two.
add_executable(service EXCLUDE_FROM_ALL ${GAVEL}/common/examples/service.cpp)
target_link_libraries(service PRIVATE gavel::server)
add_executable(house EXCLUDE_FROM_ALL house.cpp)
target_link_libraries(house PRIVATE gavel::order)
if(GAVEL_CORE_ONLY)
  target_link_libraries(house PRIVATE gavel::wire)
endif()
