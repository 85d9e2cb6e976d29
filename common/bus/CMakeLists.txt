find_package(Threads REQUIRED)
add_library(gavel_bus STATIC
  beacon.cpp
  bound_sockets.cpp
  bus.cpp
  client_pool.cpp
  client_socket.cpp
  clock.cpp
  clock_status.cpp
  endpoint.cpp
  gatekeeper.cpp
  gateway_link.cpp
  interfaces.cpp
  keepalive.cpp
  link_watch.cpp
  listener.cpp
  listener_memory.cpp
  memory_guard.cpp
  peers.cpp
  poll_set.cpp
  processors.cpp
  resolver.cpp
  server_socket.cpp
  socket.cpp
  standard_streams.cpp
  subscriber.cpp
)
add_library(gavel::bus ALIAS gavel_bus)
target_link_libraries(gavel_bus PUBLIC gavel_base PRIVATE zmq Threads::Threads)
gavel_unity(gavel_bus)
set_target_properties(gavel_bus PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
# They have names that others have too.
set_source_files_properties(beacon.cpp listener.cpp listener_memory.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
if(GAVEL_PROGRAMS)
  add_library(gavel_own_pid OBJECT own_pid.cpp)
  add_subdirectory(bench)
endif()
