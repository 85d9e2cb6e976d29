find_package(Threads REQUIRED)

gavel_library(gavel_store .)
target_link_libraries(gavel_store PUBLIC gavel_base Threads::Threads PRIVATE uring)
add_library(gavel::store ALIAS gavel_store)
set_source_files_properties(identity.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)  # it has a name that file.cpp has

if(GAVEL_BENCH)
  add_executable(gavel-sync-bench bench/sync_bench.cpp)
  target_link_libraries(gavel-sync-bench PRIVATE gavel_store rocksdb sqlite3)
endif()
