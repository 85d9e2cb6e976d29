add_library(gavel_rapidcheck INTERFACE)
target_link_libraries(gavel_rapidcheck INTERFACE rapidcheck)
# RapidCheck's templates use std::aligned_storage, and clang reports that despite their system header.
target_compile_options(gavel_rapidcheck INTERFACE $<$<CXX_COMPILER_ID:Clang>:-Wno-deprecated-declarations>)

gavel_add_tests_by_layer(property gavel_rapidcheck)
# Each instantiates code for many messages, which is enough for one translation unit.
set_source_files_properties(wire_messages.cpp wire_service_messages.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_link_libraries(property_wire PRIVATE sodium)
set_target_properties(property_services PROPERTIES UNITY_BUILD_BATCH_SIZE 3)
# The group that they trouble.
target_sources(property_order PRIVATE ${PROJECT_SOURCE_DIR}/tests/unit/common/order/order_pipe.cpp)
gavel_add_test(property_spread LABEL property SOURCES spread_test.cpp LIBRARIES gavel_directory)
# Drawn recoveries of a lost quorum, on whole nodes with bugs that can be injected.
gavel_add_test(property_recovery LABEL sim LIBRARIES gavel_small_world
               SOURCES recovery_model.cpp)
gavel_link_mutants(property_recovery node/services node/host)

# The remaining tests prove their checkers with injected bugs.
if(NOT GAVEL_MUTANTS)
  return()
endif()
# The client's watches against the gateways' side of them.
gavel_add_test(property_watch LABEL property SOURCES watch_model.cpp LIBRARIES gavel_client gavel_hosting)
# The marketplace beside a plain model of it, with mistakes that can be switched on.
gavel_add_test(property_shop LABEL property SOURCES shop_model.cpp shop_world.cpp LIBRARIES gavel_shop)
# Card payments with the real payment simulator.
gavel_add_test(property_cards LABEL property SOURCES cards_model.cpp cards_restore.cpp LIBRARIES gavel_payment gavel_ledger gavel_shop)
# A sale beside its rules on paper, with mistakes that can be switched on.
gavel_add_test(property_sale LABEL property SOURCES desk_model.cpp sale_model.cpp sale_play.cpp LIBRARIES gavel_sale_service)
# Who may do what, on whole nodes with mistakes that can be switched on.
gavel_add_test(property_access LABEL property LIBRARIES gavel_small_world
               SOURCES access_cases.cpp access_drafts.cpp access_lists.cpp access_model.cpp)
# People, their accounts and a sale, connected by the real outbox jobs over a network that loses and repeats.
gavel_add_test(property_people LABEL property SOURCES people_model.cpp LIBRARIES gavel_people gavel_shop gavel_sale_service gavel_directory)
# Passwords, links and second factors, with bugs that can be injected.
gavel_add_test(property_sign_in LABEL property LIBRARIES gavel_small_world gavel_people gavel_totp gavel_totp_codes gavel_unicode sodium
               SOURCES sign_in_cases.cpp sign_in_safeguards.cpp sign_in_state.cpp)
# Every cent balances on the ledger service, with a bug that can be injected.
gavel_add_test(property_ledger LABEL property SOURCES ledger_balance.cpp LIBRARIES gavel_ledger)
# Sales, the ledger, people, accounts and the shop together, beside a model of the real people and objects.
file(GLOB house_sources CONFIGURE_DEPENDS house/*.cpp)
gavel_add_test(property_house LABEL property SOURCES ${house_sources} LIBRARIES gavel_bank_statements gavel_host gavel_payment)
set_target_properties(property_house PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
# The back office's reports and searches in that house, beside the results from all records.
target_sources(property_house PRIVATE office_reads/office_reads_test.cpp)
target_link_libraries(property_house PRIVATE gavel_staff)
