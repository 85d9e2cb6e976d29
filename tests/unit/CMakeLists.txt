gavel_add_tests_by_layer(unit)
set_target_properties(unit_host PROPERTIES UNITY_BUILD_BATCH_SIZE 8)
# sniffer_frames.hpp and sniffer_bus.hpp define the same names, so their users are two translation units.
gavel_units(unit_sniffer "sniffer_(follow|ladder|stories|watch)_[a-z_]+")
# The program's own rule of when a node may go on under its uid.
target_link_libraries(unit_store PRIVATE gavel_process)
# Parts of the program around the node that need neither sockets nor a disk.
gavel_add_test(unit_program LABEL unit SOURCES program_proofs_test.cpp program_surroundings_test.cpp
               LIBRARIES gavel_process gavel_own_pid)
# The benchmark tool is tested with the simulator, among the long tests, so that the quick tests need not build it.
file(GLOB bench_tests CONFIGURE_DEPENDS bench_*.cpp peers_*.cpp)
gavel_add_test(unit_bench LABEL sim SOURCES ${bench_tests} LIBRARIES gavel_bench gavel_peers)
target_link_libraries(unit_host PRIVATE gavel_small_world gavel_survivor)
# A program of its own, for it counts all that is allocated.
gavel_add_test(unit_counts LABEL unit SOURCES counts_test.cpp LIBRARIES gavel_small_world)
# The node's way to the payment service.
target_link_libraries(unit_payment PRIVATE gavel_process)
file(GLOB shop_tests CONFIGURE_DEPENDS shop_*.cpp)
gavel_add_test(unit_shop LABEL unit SOURCES ${shop_tests} LIBRARIES gavel_shop)
# A whole marketplace on a node: what it costs, and its way into a backup.
gavel_add_test(unit_market LABEL unit SOURCES market_backup_test.cpp market_size_test.cpp LIBRARIES gavel_host)
gavel_add_test(unit_import LABEL unit SOURCES import_test.cpp import_values_test.cpp office_books_test.cpp
               LIBRARIES gavel_books xlsxwriter zip)
target_compile_definitions(unit_import PRIVATE GAVEL_CATALOGUES="${CMAKE_CURRENT_SOURCE_DIR}/catalogues")
gavel_add_test(unit_catalogue LABEL unit SOURCES catalogue_state_test.cpp catalogue_import_test.cpp photo_scaling_test.cpp
               LIBRARIES gavel_sale_service gavel_directory gavel_shop gavel_books gavel_photo)
file(GLOB sale_tests CONFIGURE_DEPENDS sale_*.cpp)
gavel_add_test(unit_sale LABEL unit SOURCES ${sale_tests} LIBRARIES gavel_ledger gavel_sale_service gavel_directory gavel_books gavel_print xlsxwriter)
gavel_add_test(unit_files LABEL unit LIBRARIES gavel_file_store gavel_store gavel_small_world
               SOURCES files_store_test.cpp ../property/files_gateway_test.cpp)
gavel_add_test(unit_domains LABEL unit LIBRARIES gavel_small_world gavel_remote
               SOURCES domains_directory_test.cpp domains_distance_test.cpp)
gavel_add_test(unit_integrity LABEL unit SOURCES integrity_database_test.cpp integrity_log_test.cpp LIBRARIES gavel_host)
gavel_add_test(unit_people LABEL unit SOURCES people_import_test.cpp people_paddles_test.cpp people_purge_test.cpp
               LIBRARIES gavel_people_office gavel_sale_service gavel_store)
gavel_add_test(unit_parties LABEL unit SOURCES parties_test.cpp ../property/parties_gateway_test.cpp parties_review_test.cpp
               LIBRARIES gavel_small_world gavel_people_office)
gavel_add_test(unit_mail LABEL unit SOURCES mail_message_test.cpp mail_queue_test.cpp
               LIBRARIES gavel_mail gavel_people gavel_sale_service)
gavel_add_test(unit_amounts LABEL unit SOURCES ledger_amounts_test.cpp LIBRARIES gavel_books)
gavel_add_test(unit_documents LABEL unit SOURCES documents_test.cpp documents_ledger_test.cpp
               LIBRARIES gavel_documents gavel_books gavel_ledger)
target_compile_definitions(unit_documents PRIVATE GAVEL_BIN="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}"
                                                  GAVEL_SAMPLES="${PROJECT_SOURCE_DIR}/tools/docs/sample")
if(TARGET gavel-pdf)
  add_dependencies(unit_documents gavel-pdf)
endif()
