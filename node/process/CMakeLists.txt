# The outermost layer: the only part of the node that sees sockets, the disk and the clock.
find_package(spdlog REQUIRED)
find_package(Threads REQUIRED)

gavel_library(gavel_process . disk network)
target_link_libraries(gavel_process PUBLIC gavel_host gavel_survivor gavel_bus gavel_keys spdlog::spdlog Threads::Threads
                                           gavel_settings gavel_metrics_server)

# These two use large libraries, and their speed does not matter.
gavel_library(gavel_settings settings)
target_link_libraries(gavel_settings PRIVATE gavel_process tomlplusplus)
target_compile_definitions(gavel_settings PRIVATE TOML_HEADER_ONLY=0)
gavel_library(gavel_metrics_server metrics)
target_link_libraries(gavel_metrics_server PRIVATE gavel_bus)
gavel_quick_to_build(gavel_settings gavel_metrics_server)
if(GAVEL_SANITIZE STREQUAL "tsan")  # which does not understand fences; Asio's locks say the same
  target_compile_definitions(gavel_metrics_server PRIVATE BOOST_ASIO_DISABLE_FENCED_BLOCK)
endif()
