// A replicated key-value store with keys, network clients, metrics and the operator's commands. See README.md.
#include "bucket_store.hpp"
#include "common/server/server.hpp"

int main(int argc, char** argv) {
  return gavel::server::main(
      argc, argv,
      {.name = "service", .machine = [] { return std::make_unique<example::BucketStore>(); }, .query_prefix = "get "});
}
