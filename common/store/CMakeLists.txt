find_package(Threads REQUIRED)

add_library(gavel_store STATIC
  archives.cpp
  committed.cpp
  direct_writer.cpp
  durable_store.cpp
  file.cpp
  frame_builder.cpp
  identity.cpp
  image.cpp
  index.cpp
  mark.cpp
  memory_store.cpp
  node_id.cpp
  record.cpp
  recovery.cpp
  segment.cpp
  stopped_node.cpp
  storage.cpp
)
target_link_libraries(gavel_store PUBLIC gavel_base Threads::Threads PRIVATE uring)
add_library(gavel::store ALIAS gavel_store)
gavel_unity(gavel_store)
set_source_files_properties(identity.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # it has a name that file.cpp has

if(GAVEL_BENCH)
  add_executable(gavel-sync-bench bench/sync_bench.cpp)
  target_link_libraries(gavel-sync-bench PRIVATE gavel_store rocksdb sqlite3)
endif()
