gavel_add_tests_by_layer(unit)
# Compiled by themselves, for they have names that others of their layer have.
set(apart order_journal order_policies order_rank order_sessions services_directory services_floor services_likes services_put_off
    services_room services_rooms services_seats sniffer_follow sniffer_keeping sniffer_ladder sniffer_lines sniffer_stamps
    sniffer_stories sniffer_top sniffer_watch sniffer_watch_limits store_durable_store wire_envelope)
list(TRANSFORM apart APPEND _test.cpp)
set_source_files_properties(${apart} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# The program's own rule of when a node may go on under its uid.
target_link_libraries(unit_store PRIVATE gavel_process)
# Parts of the program around the node that need neither sockets nor a disk.
gavel_add_test(unit_program LABEL unit SOURCES program_proofs_test.cpp program_surroundings_test.cpp
               LIBRARIES gavel_process gavel_own_pid)
gavel_unity(unit_program)
# What the comparison with other systems says to them, and how it judges.
gavel_add_test(unit_peers LABEL unit SOURCES peers_comparison_test.cpp peers_etcd_messages_test.cpp LIBRARIES gavel_peers)
gavel_unity(unit_peers)
target_link_libraries(unit_host PRIVATE gavel_survivor)
# A program of its own, for it counts all that is allocated.
gavel_add_test(unit_counts LABEL unit SOURCES counts_test.cpp host_cluster.cpp host_small_world.cpp LIBRARIES gavel_host)
gavel_unity(unit_counts)
# The node's way to the payment service.
target_link_libraries(unit_payment PRIVATE gavel_process)
file(GLOB shop_tests CONFIGURE_DEPENDS shop_*.cpp)
gavel_add_test(unit_shop LABEL unit SOURCES ${shop_tests} LIBRARIES gavel_shop)
# A whole marketplace on a node: what it costs, and its way into a backup.
gavel_add_test(unit_market LABEL unit SOURCES market_backup_test.cpp market_size_test.cpp LIBRARIES gavel_host)
gavel_unity(unit_market unit_payment)
gavel_add_test(unit_import LABEL unit SOURCES import_test.cpp LIBRARIES gavel_sheet xlsxwriter zip)
target_compile_definitions(unit_import PRIVATE GAVEL_CATALOGUES="${CMAKE_CURRENT_SOURCE_DIR}/catalogues")
file(GLOB sale_tests CONFIGURE_DEPENDS sale_*.cpp)
gavel_add_test(unit_sale LABEL unit SOURCES ${sale_tests} LIBRARIES gavel_sale_service gavel_directory gavel_sheet gavel_print xlsxwriter)
gavel_unity(unit_sale)
