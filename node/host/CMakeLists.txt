# What lives on a node, and the gateway: everything between the ordering core and the world, without I/O.
add_library(gavel_host STATIC
  backup_export.cpp
  backup_import.cpp
  catalogue.cpp
  cluster_clock.cpp
  counters.cpp
  cut_off.cpp
  event_history.cpp
  exposition.cpp
  faults.cpp
  group_restore.cpp
  group_standstills.cpp
  leader_tasks.cpp
  listed_group.cpp
  mesh.cpp
  node_deaths.cpp
  placement.cpp
  proposals.cpp
  purchase_steps.cpp
  purchases.cpp
  registration.cpp
  replicas.cpp
  restart_check.cpp
  row_count.cpp
  upgrades.cpp
  ../access/attribution.cpp
  ../access/likeness.cpp
  ../access/permissions.cpp
  ../gateway/calls.cpp
  ../gateway/clients.cpp
  ../gateway/balancer.cpp
  ../gateway/desk.cpp
  ../gateway/gateway.cpp
  ../gateway/operations.cpp
  ../gateway/guard.cpp
  ../gateway/log_ins.cpp
  ../gateway/passing.cpp
  ../gateway/watches.cpp
  ../core/metrics.cpp
  ../core/node.cpp
  ../core/node_parts.cpp
  payment_calls.cpp
  ../core/services.cpp)
add_library(gavel::host ALIAS gavel_host)
gavel_one_unit(gavel_host)
target_link_libraries(gavel_host PUBLIC gavel_hosting gavel_order gavel_services gavel_shop gavel_database gavel_store gavel_wire gavel_base PRIVATE sodium icui18n icuuc)
