gavel_add_tests_by_layer(property rapidcheck)
# The group that they trouble.
target_sources(property_order PRIVATE ${PROJECT_SOURCE_DIR}/tests/unit/order_pipe.cpp)
# The marketplace beside a plain model of it, with mistakes that can be switched on.
get_target_property(shop_sources gavel_shop SOURCES)
list(TRANSFORM shop_sources PREPEND ${PROJECT_SOURCE_DIR}/node/shop/)
gavel_add_test(property_shop LABEL property SOURCES shop_model.cpp shop_world.cpp ${shop_sources}
               LIBRARIES gavel_services SQLiteCpp)
target_compile_definitions(property_shop PRIVATE GAVEL_MUTANTS)
# A sale beside its rules on paper, with mistakes that can be switched on.
file(GLOB sale_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/common/sale/*.cpp ${PROJECT_SOURCE_DIR}/node/sale/*.cpp)
gavel_add_test(property_sale LABEL property SOURCES sale_model.cpp sale_play.cpp ${sale_sources} LIBRARIES gavel_services sodium)
target_compile_definitions(property_sale PRIVATE GAVEL_MUTANTS)
gavel_unity(property_sale)
# Who may do what, on whole nodes with mistakes that can be switched on.
gavel_add_test(property_access LABEL property LIBRARIES gavel_mutants
               SOURCES access_cases.cpp access_model.cpp ../unit/host_cluster.cpp ../unit/host_small_world.cpp)
gavel_unity(property_access)
