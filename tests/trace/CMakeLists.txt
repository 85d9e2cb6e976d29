gavel_add_test(trace_scenarios LABEL trace SOURCES trace_test.cpp ../sim/mistakes_made.cpp
               LIBRARIES gavel_simulator_parts gavel_client gavel_store gavel_order)
target_compile_definitions(trace_scenarios PRIVATE GAVEL_TRACES="${CMAKE_CURRENT_SOURCE_DIR}")
