gavel_add_tests_by_layer(property rapidcheck)
# It instantiates code for every message, which is enough for one translation unit.
set_source_files_properties(wire_messages.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
set_target_properties(property_services PROPERTIES UNITY_BUILD_BATCH_SIZE 3)
# The group that they trouble.
target_sources(property_order PRIVATE ${PROJECT_SOURCE_DIR}/tests/unit/order_pipe.cpp)
# The marketplace beside a plain model of it, with mistakes that can be switched on.
gavel_add_test(property_shop LABEL property SOURCES shop_model.cpp shop_world.cpp)
gavel_link_mutants(property_shop node/services node/shop)
# A sale beside its rules on paper, with mistakes that can be switched on.
gavel_add_test(property_sale LABEL property SOURCES sale_model.cpp sale_play.cpp)
gavel_link_mutants(property_sale common/sale node/sale)
# Who may do what, on whole nodes with mistakes that can be switched on.
gavel_add_test(property_access LABEL property LIBRARIES gavel_host
               SOURCES access_cases.cpp access_drafts.cpp access_model.cpp ../unit/host_cluster.cpp ../unit/host_small_world.cpp)
gavel_link_mutants(property_access node/services node/access node/gateway)
gavel_add_test(property_spread LABEL property SOURCES spread_test.cpp LIBRARIES gavel_directory)
# Drawn recoveries of a lost quorum, on whole nodes with bugs that can be injected.
gavel_add_test(property_recovery LABEL sim LIBRARIES gavel_host
               SOURCES recovery_model.cpp ../unit/host_cluster.cpp ../unit/host_small_world.cpp)
gavel_link_mutants(property_recovery node/services node/host)
