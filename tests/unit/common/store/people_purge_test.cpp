// The log store's purge, which erases the records of deleted people.
#include <algorithm>
#include <catch2/catch.hpp>

#include "common/store/durable_store.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::store {
namespace {

constexpr GroupId kErased{5};
constexpr GroupId kOther{6};

void write_synced(DurableStore& store, const Operation& operation) {
  REQUIRE(store.write({&operation, 1}));
  REQUIRE(store.sync());
}

bool has_secret(const std::string& directory) {
  return std::ranges::any_of(read_files(directory),
                             [](const auto& file) { return file.second.find("a secret") != Bytes::npos; });
}

TEST_CASE("a purge leaves no dead record in any segment, and a crash at any step of it loses no live one") {
  const bool busy = GENERATE(false, true);
  const Directory scratch;
  const std::string log = scratch.path() + "/log";
  Faults no_faults;  // With it, the store does its background work in the calling thread.
  const DurableOptions options{.segment_bytes = 8 * kBlock, .log_bytes = 32 * kBlock, .faults = &no_faults};
  DurableStore store(log, options);
  REQUIRE(store.recover());
  std::uint64_t live = 0;
  const auto append_live = [&] {
    write_synced(store, {Operation::Kind::append, kOther, Slot{++live}, true, share("live")});
  };
  for (std::uint64_t slot = 1; slot <= 60; ++slot) {
    write_synced(store, {Operation::Kind::append, kErased, Slot{slot}, true, share("a secret")});
    if (slot % 10 == 0) write_synced(store, {Operation::Kind::snapshot, kErased, Slot{slot}, true, share("state")});
    if (slot % 7 == 0) append_live();
  }
  REQUIRE(has_secret(log));

  write_synced(store, {Operation::Kind::purge, {}, {}, false, {}});
  for (int step = 0; step < 100 && store.has_upkeep(); ++step) {
    if (busy)
      append_live();
    else
      REQUIRE(store.idle());
    write_files(scratch.path() + "/crashed", read_files(log));
    const auto image = DurableStore(scratch.path() + "/crashed", options).recover();
    REQUIRE(image);
    REQUIRE(image->at(kOther).records.size() == live);
    REQUIRE(*image->at(kErased).snapshot.joined() == "state");
  }
  CHECK_FALSE(store.has_upkeep());
  CHECK_FALSE(has_secret(log));
}

}  // namespace
}  // namespace gavel::store
