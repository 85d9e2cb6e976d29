# The simulator is a library, used by the program gavel-sim (tools/sim) and by the tests here. It comes twice: with
# production code as it is, and with one in which a mistake can be switched on, for proving that the checkers fire.
add_library(gavel_simulator_parts OBJECT
  abandoned.cpp aimed_faults.cpp clients.cpp disk.cpp divergence.cpp fault_injector.cpp faults.cpp group_checks.cpp group_world.cpp group_world_end.cpp
  group_world_nodes.cpp group_world_return.cpp group_world_step.cpp lasting_faults.cpp ledger.cpp ledger_file.cpp membership_faults.cpp network.cpp partial_partition.cpp plan.cpp run.cpp scenario.cpp
  statistics.cpp cluster/cluster_moments.cpp
  checkers/boundedness.cpp checkers/durability.cpp checkers/election_safety.cpp checkers/exactly_once.cpp
  checkers/fifo.cpp checkers/fresh_reads.cpp checkers/leader_completeness.cpp checkers/linearizability.cpp checkers/liveness.cpp
  checkers/log_matching.cpp checkers/total_order.cpp checkers/violation.cpp thin_link.cpp message_filter.cpp)
target_link_libraries(gavel_simulator_parts PUBLIC gavel_wire)

add_library(gavel_simulator_cluster OBJECT
  cluster/auction_checks.cpp cluster/directory_history.cpp cluster/directory_replay.cpp cluster/floor_checks.cpp cluster/cluster_aims.cpp
  cluster/cluster_calls.cpp cluster/cluster_checks.cpp cluster/cluster_faults.cpp cluster/cluster_likes.cpp cluster/cluster_market.cpp cluster/cluster_operator.cpp
  cluster/cluster_plan.cpp cluster/cluster_rest.cpp cluster/cluster_run.cpp cluster/cluster_standing.cpp cluster/cluster_step.cpp
  cluster/cluster_survival.cpp cluster/cluster_talk.cpp cluster/cluster_trade.cpp cluster/cluster_users.cpp cluster/cluster_world.cpp
  cluster/kept_replicas.cpp cluster/likes_checks.cpp cluster/market_machine.cpp cluster/meeting.cpp cluster/payment_house.cpp
  cluster/purchase_aims.cpp cluster/purchase_checks.cpp cluster/room_checks.cpp cluster/service_checks.cpp
  cluster/cluster_sale.cpp cluster/sale_checks.cpp cluster/domain_checks.cpp cluster/domain_drill.cpp cluster/cluster_mail.cpp
  cluster/ledger_checks.cpp cluster/pool_drill.cpp cluster/closing_drill.cpp cluster/drills.cpp
  cluster/bid_outcomes.cpp cluster/cut_off_drill.cpp cluster/lockout_drill.cpp)
target_link_libraries(gavel_simulator_cluster PUBLIC gavel_wire)

gavel_unity(gavel_simulator_parts gavel_simulator_cluster)
set_target_properties(gavel_simulator_cluster PROPERTIES UNITY_BUILD_BATCH_SIZE 8)

add_library(gavel_simulator STATIC
  mistakes_made.cpp $<TARGET_OBJECTS:gavel_simulator_cluster> $<TARGET_OBJECTS:gavel_simulator_parts>)
target_link_libraries(gavel_simulator PUBLIC gavel_host gavel_services gavel_client gavel_store gavel_order)

add_library(gavel_simulator_mutants STATIC
  mistakes_made.cpp $<TARGET_OBJECTS:gavel_simulator_cluster> $<TARGET_OBJECTS:gavel_simulator_parts>)
target_link_libraries(gavel_simulator_mutants PUBLIC gavel_host gavel_services gavel_client gavel_store gavel_order)
gavel_link_mutants(gavel_simulator_mutants common node)

gavel_add_test(sim_checkers LABEL sim SOURCES checkers_test.cpp directory_replay_test.cpp cluster_checks_test.cpp cluster_moments_test.cpp cluster_placement_test.cpp purchase_checks_test.cpp room_checks_test.cpp LIBRARIES gavel_simulator)
gavel_add_test(sim_distance LABEL sim SOURCES distance_test.cpp progress_test.cpp LIBRARIES gavel_simulator)
gavel_add_test(sim_domains LABEL sim SOURCES domains_test.cpp LIBRARIES gavel_simulator)
gavel_add_test(sim_pool LABEL sim SOURCES pool_test.cpp LIBRARIES gavel_simulator_mutants)
gavel_add_test(sim_mutants LABEL sim SOURCES mutants_test.cpp mail_test.cpp LIBRARIES gavel_simulator_mutants)

# The sniffer's watch over what simulated nodes send.
gavel_add_test(sim_watch LABEL sim SOURCES watch_test.cpp LIBRARIES gavel_simulator_mutants gavel_sniffer)
foreach(test sim_mutants sim_watch)
  target_compile_definitions(${test} PRIVATE GAVEL_SCRIPTS="${CMAKE_CURRENT_SOURCE_DIR}/scripts")
endforeach()
gavel_fast_malloc(sim_checkers sim_distance sim_domains sim_mutants sim_pool sim_watch)
