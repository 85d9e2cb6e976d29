# The folders mirror the source tree, without house. The first word of a file's name selects its program, unless the file is listed here.
gavel_add_tests_by_layer(unit)
target_link_libraries(unit_base PRIVATE gavel_threads)
target_link_libraries(unit_group PRIVATE gavel_keys gavel_group_client)
target_sources(unit_group PRIVATE common/order/order_pipe.cpp ../install/hosts_file.cpp)
set_target_properties(unit_host PROPERTIES UNITY_BUILD_BATCH_SIZE 8)
# sniffer_frames.hpp and sniffer_bus.hpp define the same names, so their users are two translation units.
gavel_split(unit_sniffer "sniffer_(follow|diagnosis|ladder|logs|rows|screen|stories|watch)_[a-z_]+")
# The program's own rule of when a node may go on under its uid.
target_link_libraries(unit_store PRIVATE gavel_process)
# Parts of the program around the node that need neither sockets nor a disk.
gavel_add_test(unit_program LABEL unit SOURCES node/process/program_proofs_test.cpp node/process/program_surroundings_test.cpp
               node/process/program_causes_test.cpp node/process/program_faults_test.cpp
               LIBRARIES gavel_process gavel_own_pid)
# The benchmark tool is tested with the simulator, among the long tests, so that the quick tests need not build it.
gavel_find_tests(bench_tests bench peers)
gavel_add_test(unit_bench LABEL sim SOURCES ${bench_tests} LIBRARIES gavel_bench gavel_peers)
target_link_libraries(unit_host PRIVATE gavel_small_world gavel_survivor)
gavel_add_test(unit_pool LABEL unit SOURCES node/host/pool_test.cpp LIBRARIES gavel_small_world)
gavel_add_test(unit_admission LABEL unit SOURCES node/gateway/admission_test.cpp LIBRARIES gavel_small_world)
target_compile_definitions(unit_admission PRIVATE GAVEL_VERDICTS="${CMAKE_CURRENT_SOURCE_DIR}/node/gateway/verdicts.txt")
# A program of its own, for it counts all that is allocated.
gavel_add_test(unit_counts LABEL unit SOURCES node/core/counts_test.cpp LIBRARIES gavel_small_world gavel_books)
# The node's way to the payment service.
target_link_libraries(unit_payment PRIVATE gavel_process)
gavel_find_tests(shop_tests shop)
gavel_add_test(unit_shop LABEL unit SOURCES ${shop_tests} LIBRARIES gavel_shop)
# A whole marketplace on a node: what it costs, and its way into a backup.
gavel_add_test(unit_market LABEL unit
               SOURCES node/host/market_backup_test.cpp node/host/market_size_test.cpp
               LIBRARIES gavel_host)
gavel_add_test(unit_import LABEL unit
               SOURCES client/office/import_test.cpp client/office/import_values_test.cpp client/office/office_books_test.cpp
               LIBRARIES gavel_books xlsxwriter zip)
target_compile_definitions(unit_import PRIVATE GAVEL_CATALOGUES="${CMAKE_CURRENT_SOURCE_DIR}/client/office/catalogues")
gavel_add_test(unit_bank LABEL unit SOURCES client/office/bank_statements_test.cpp client/office/bank_layouts_test.cpp
               client/office/bank_answers_test.cpp
               LIBRARIES gavel_bank_statements gavel_sheet)
target_compile_definitions(unit_bank PRIVATE GAVEL_STATEMENTS="${CMAKE_CURRENT_SOURCE_DIR}/client/office/statements")
gavel_add_test(unit_catalogue LABEL unit
               SOURCES node/sale/catalogue_state_test.cpp client/office/catalogue_import_test.cpp client/photo/photo_scaling_test.cpp
               LIBRARIES gavel_sale_service gavel_directory gavel_shop gavel_books gavel_photo)
gavel_find_tests(sale_tests sale)
gavel_add_test(unit_sale LABEL unit
               SOURCES ${sale_tests}
               LIBRARIES gavel_host gavel_books gavel_print gavel_remote xlsxwriter)
gavel_add_test(unit_files LABEL unit LIBRARIES gavel_file_store gavel_store gavel_small_world
               SOURCES node/files/files_store_test.cpp ../property/archive_model.cpp ../property/files_gateway_test.cpp)
gavel_add_test(unit_domains LABEL unit LIBRARIES gavel_small_world gavel_remote
               SOURCES node/directory/domains_directory_test.cpp node/host/domains_distance_test.cpp)
gavel_add_test(unit_integrity LABEL unit
               SOURCES common/database/integrity_database_test.cpp common/store/integrity_log_test.cpp
               LIBRARIES gavel_host)
gavel_add_test(unit_people LABEL unit
               SOURCES client/office/people_import_test.cpp node/sale/people_paddles_test.cpp common/store/people_purge_test.cpp
                       client/staff/task_doubts_test.cpp
               LIBRARIES gavel_people_office gavel_sale_service gavel_store gavel_staff)
gavel_add_test(unit_parties LABEL unit
               SOURCES node/ledger/parties_test.cpp ../property/parties_gateway_test.cpp client/office/parties_review_test.cpp
                       node/ledger/transfers_test.cpp node/ledger/received_money_test.cpp node/ledger/stored_facts_test.cpp
                       node/sale/participant_test.cpp ../property/merged_bidder_test.cpp node/ledger/open_lines_test.cpp
                       ../property/payout_months_test.cpp node/ledger/people_batches_test.cpp node/ledger/doubts_test.cpp node/ledger/advances_test.cpp
               LIBRARIES gavel_small_world gavel_people_office gavel_bank_statements)
gavel_add_test(unit_mail LABEL unit SOURCES tools/mail/mail_message_test.cpp node/people/mail_queue_test.cpp
               LIBRARIES gavel_mail gavel_people gavel_sale_service)
gavel_add_test(unit_amounts LABEL unit SOURCES common/ledger/ledger_amounts_test.cpp LIBRARIES gavel_books)
gavel_add_test(unit_alerts LABEL unit SOURCES client/serve/alerts_test.cpp client/serve/address_history_test.cpp LIBRARIES gavel_serve)
gavel_add_test(unit_backup_retention LABEL unit SOURCES client/serve/backup_retention_test.cpp LIBRARIES gavel_serve)
gavel_add_test(unit_documents LABEL unit SOURCES client/documents/documents_test.cpp client/documents/documents_ledger_test.cpp
               LIBRARIES gavel_documents gavel_books gavel_ledger)
target_compile_definitions(unit_documents PRIVATE GAVEL_BIN="${CMAKE_RUNTIME_OUTPUT_DIRECTORY}"
                                                  GAVEL_SAMPLES="${PROJECT_SOURCE_DIR}/tools/docs/sample")
if(TARGET gavel-pdf)
  add_dependencies(unit_documents gavel-pdf)
endif()
