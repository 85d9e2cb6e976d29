# What runs on a node, and the gateway: everything between the ordering core and the world, without I/O.
gavel_library(gavel_host . ../access ../gateway ../core)
add_library(gavel::host ALIAS gavel_host)

# These sources do no work for a bid, or only a look-up. They are a second unit, which is optimized less.
set(upkeep_names backup_export backup_import balancer catalogue cluster_clock cut_off default_store desk exposition faults
    file_requests file_seals database_check group_recovery group_restore group_standstills integrity_metrics integrity_watch leader_tasks listed_group mesh
    metrics node_deaths operations outboxes passing placement registration
    rest_watch restart_check row_count services unavailability upgrades)
list(JOIN upkeep_names "|" upkeep_names)
get_target_property(host_sources gavel_host SOURCES)
set(upkeep_sources ${host_sources})
list(FILTER upkeep_sources INCLUDE REGEX "/(${upkeep_names})\\.cpp$")
list(REMOVE_ITEM host_sources ${upkeep_sources})
set_target_properties(gavel_host PROPERTIES SOURCES "${host_sources}")
gavel_library(gavel_host_upkeep)
target_sources(gavel_host_upkeep PRIVATE ${upkeep_sources})
gavel_quick_to_build(gavel_host_upkeep)

target_link_libraries(gavel_host_upkeep PUBLIC gavel_host)
target_link_libraries(gavel_host PUBLIC gavel_host_upkeep gavel_hosting gavel_order gavel_outbox gavel_sale_service gavel_services
                                        gavel_shop gavel_database gavel_store gavel_wire gavel_base PRIVATE sodium icui18n icuuc)
