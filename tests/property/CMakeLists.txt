gavel_add_tests_by_layer(property rapidcheck)
# The group that they trouble.
target_sources(property_order PRIVATE ${PROJECT_SOURCE_DIR}/tests/unit/order_pipe.cpp)
# The marketplace beside a plain model of it, with mistakes that can be switched on.
gavel_add_test(property_shop LABEL property SOURCES shop_model.cpp shop_world.cpp LIBRARIES gavel_mutants)
gavel_unity(property_shop)
# A sale beside its rules on paper, with mistakes that can be switched on.
gavel_add_test(property_sale LABEL property SOURCES sale_model.cpp sale_play.cpp LIBRARIES gavel_mutants)
gavel_unity(property_sale)
# Who may do what, on whole nodes with mistakes that can be switched on.
gavel_add_test(property_access LABEL property LIBRARIES gavel_mutants
               SOURCES access_cases.cpp access_model.cpp ../unit/host_cluster.cpp ../unit/host_small_world.cpp)
gavel_unity(property_access)
