gavel_add_directories(services sale shop host survivor)

# The program is the outermost layer: the only part of the node that sees sockets and the clock.
find_package(spdlog REQUIRED)
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
set(settings ${sources})
list(FILTER settings INCLUDE REGEX "/settings[a-z_]*\\.cpp$")
list(REMOVE_ITEM sources ${settings})
# What it was told, by flags, environment and file: apart from the rest, with large libraries (CLI11, toml++).
add_library(gavel_settings OBJECT ${settings})
target_link_libraries(gavel_settings PRIVATE gavel_host gavel_bus gavel_keys)
gavel_unity(gavel_settings)
gavel_quick_to_build(gavel_settings)
add_executable(gavel-node ${sources})
find_package(Threads REQUIRED)
target_link_libraries(gavel-node PRIVATE gavel_settings gavel_survivor gavel_host gavel_services gavel_order gavel_store gavel_bus gavel_keys spdlog::spdlog
                                         Threads::Threads)
target_link_libraries(gavel-node PRIVATE gavel_own_pid)
gavel_fast_malloc(gavel-node)
gavel_one_unit(gavel-node)
# Alone with its large library (Boost.Beast): who changes something else need not wait for it. It is asked every few seconds.
set_source_files_properties(metrics_server.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON
                                                          COMPILE_OPTIONS $<$<NOT:$<BOOL:${GAVEL_SANITIZE}>>:-O1>)
if(GAVEL_SANITIZE STREQUAL "tsan")  # which does not understand fences; Asio's locks say the same
  set_source_files_properties(metrics_server.cpp PROPERTIES COMPILE_DEFINITIONS BOOST_ASIO_DISABLE_FENCED_BLOCK)
endif()
install(TARGETS gavel-node)
