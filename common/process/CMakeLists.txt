# The parts of a server process that gavel-node and gavel::server share: the log, signals and the metrics endpoint.
gavel_library(gavel_process_parts .)
target_link_libraries(gavel_process_parts PUBLIC gavel_threads gavel_hosting gavel_bus
                                          PRIVATE "$<BUILD_INTERFACE:spdlog::spdlog;nlohmann_json::nlohmann_json;microhttpd>")
