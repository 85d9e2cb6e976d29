# What runs on a node, and the gateway: everything between the ordering core and the world, without I/O.
gavel_library(gavel_host . ../access ../gateway ../core)
add_library(gavel::host ALIAS gavel_host)

# These sources do no work for a bid, or only a look-up. They are a second unit, which is optimized less.
set(upkeep_names
    backup_export backup_import balancer catalogue cluster_clock cut_off database_check default_store desk erasure
    exposition faults file_requests file_seals group_recovery group_restore group_standstills integrity_metrics
    integrity_watch job_forwarding leader_tasks listed_group mesh metrics node_deaths older_clients operations
    outboxes passing password_requests password_rules people_access placement registration rest_watch restart_check
    row_count services staff_actions staff_log unavailability upgrades)
list(JOIN upkeep_names "|" upkeep_names)
get_target_property(host_sources gavel_host SOURCES)
set(upkeep_sources ${host_sources})
list(FILTER upkeep_sources INCLUDE REGEX "/(${upkeep_names})\\.cpp$")
list(REMOVE_ITEM host_sources ${upkeep_sources})
set_target_properties(gavel_host PROPERTIES SOURCES "${host_sources}")
gavel_library(gavel_host_upkeep)
target_sources(gavel_host_upkeep PRIVATE ${upkeep_sources})
gavel_units(gavel_host "access|guard[a-z_]*|ledger_relay|log_ins|mail_watch")
gavel_units(gavel_host_upkeep "gateway|access")
gavel_quick_to_build(gavel_host_upkeep)

# The common passwords become string literals of 4,000 lines each, which is within every compiler's limit.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ../access/common_passwords.txt)
file(STRINGS ../access/common_passwords.txt passwords)
list(LENGTH passwords count)
math(EXPR last "${count} - 1")
set(literals "")
foreach(first RANGE 0 ${last} 4000)
  list(SUBLIST passwords ${first} 4000 piece)
  list(JOIN piece "\\n" piece)
  string(APPEND literals "\"\\n${piece}\\n\",\n")
endforeach()
file(GENERATE OUTPUT generated/common_passwords.inc CONTENT "${literals}")
target_include_directories(gavel_host_upkeep PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/generated)

target_link_libraries(gavel_host_upkeep PUBLIC gavel_host PRIVATE gavel_totp gavel_unicode)
target_link_libraries(gavel_host PUBLIC gavel_host_upkeep gavel_hosting gavel_order gavel_outbox gavel_sale_service gavel_services
                                        gavel_people gavel_ledger gavel_shop gavel_database gavel_store gavel_wire gavel_base PRIVATE sodium icui18n icuuc)
