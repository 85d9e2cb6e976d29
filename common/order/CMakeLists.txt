add_library(gavel_order STATIC
  acquaintance.cpp admission.cpp announcer.cpp applier.cpp candidacy.cpp carrier.cpp commitment.cpp core.cpp doubt.cpp
  election.cpp follower.cpp journal.cpp leadership.cpp log.cpp membership.cpp mistakes.cpp peers.cpp publisher.cpp repair.cpp
  replica.cpp ring_election.cpp rotation.cpp sequencer.cpp sessions.cpp streams.cpp token_ring.cpp transfer.cpp vote_election.cpp)
add_library(gavel::order ALIAS gavel_order)
target_link_libraries(gavel_order PUBLIC gavel_wire)
gavel_one_unit(gavel_order)
