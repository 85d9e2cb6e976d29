# The program `gavel-bench-peers`, which compares Gavel with other systems: `make bench-peers`. No other target needs it, and
# nothing that it needs is looked for unless GAVEL_BENCH_PEERS says so: an ordinary build knows nothing of peers.
option(GAVEL_BENCH_PEERS "Configure the comparison with other systems (target gavel-bench-peers)" OFF)

# What can be tested without a peer.
add_library(gavel_peers STATIC EXCLUDE_FROM_ALL comparison.cpp etcd_messages.cpp)
target_link_libraries(gavel_peers PUBLIC gavel_bench)
gavel_unity(gavel_peers)

if(NOT GAVEL_BENCH_PEERS)
  return()
endif()

find_package(PkgConfig REQUIRED)
find_package(Threads REQUIRED)
add_executable(gavel-bench-peers EXCLUDE_FROM_ALL cluster_nodes.cpp known.cpp load.cpp main.cpp ours.cpp rounds.cpp scratch.cpp service.cpp turn.cpp)
target_link_libraries(gavel-bench-peers PRIVATE gavel_peers gavel_bench Threads::Threads)
# The peers' libraries bring flags of their own.
set_target_properties(gavel-bench-peers PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)

# The library's example service, which is compared with gavel-node and the key-value stores.
add_executable(gavel-bench-service EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/common/examples/service.cpp)
target_link_libraries(gavel-bench-service PRIVATE gavel::server)
gavel_fast_malloc(gavel-bench-service)
add_dependencies(gavel-bench-peers gavel-bench-service)

# gavel_peer(<NAME> <pkg-config module> <source>...) adds a peer's client, if its library is installed.
function(gavel_peer name module)
  option(GAVEL_PEER_${name} "Compare with it, if its client library is installed" ON)
  if(GAVEL_PEER_${name})
    pkg_check_modules(${name}_CLIENT IMPORTED_TARGET ${module})
    if(TARGET PkgConfig::${name}_CLIENT)
      target_sources(gavel-bench-peers PRIVATE ${ARGN})
      target_link_libraries(gavel-bench-peers PRIVATE PkgConfig::${name}_CLIENT)
    endif()
  endif()
endfunction()

gavel_peer(ETCD grpc++ etcd.cpp)
# Debian's Abseil includes <ciso646>, for which GCC's standard library has a #warning.
set_source_files_properties(etcd.cpp PROPERTIES COMPILE_OPTIONS $<$<CXX_COMPILER_ID:GNU>:-Wno-cpp>)
gavel_peer(NATS libnats nats.cpp)
gavel_peer(COROSYNC libcpg corosync.cpp namespaces.cpp)
gavel_peer(POSTGRESQL libpq postgresql.cpp)

# ZooKeeper has no pkg-config module.
option(GAVEL_PEER_ZOOKEEPER "Compare with it, if its client library is installed" ON)
find_path(ZOOKEEPER_INCLUDE zookeeper/zookeeper.h)
find_library(ZOOKEEPER_LIBRARY zookeeper_mt)
if(GAVEL_PEER_ZOOKEEPER AND ZOOKEEPER_INCLUDE AND ZOOKEEPER_LIBRARY)
  target_sources(gavel-bench-peers PRIVATE zookeeper.cpp)
  target_link_libraries(gavel-bench-peers PRIVATE ${ZOOKEEPER_LIBRARY})
  set_source_files_properties(zookeeper.cpp PROPERTIES COMPILE_DEFINITIONS THREADED)
endif()
