// Two releases of the example service, for versions_test.py. With OLD_RELEASE in the environment, it is the example.
#include <cstdlib>

#include "common/examples/bucket_store.hpp"
#include "common/server/server.hpp"

namespace {

using namespace gavel;

/// Version 2 writes a '+' after each value, says so in its reply, and starts its snapshots with a header.
class SecondRelease final : public order::StateMachine {
 public:
  std::uint16_t kind() const override { return store_.kind(); }
  order::ServiceVersions service_versions() const override { return {.oldest = 1, .newest = 2}; }
  void on_service_version(order::ServiceVersion version) override { header_ = version >= 2 ? "format 2\n" : ""; }

  Bytes apply(const order::CommandContext& context, BytesView command, Events& events) override {
    if (context.version < 2) return store_.apply(context, command, events);
    return store_.apply(context, Bytes(command) + '+', events) + " +";
  }
  Bytes query(BytesView key) const override { return store_.query(key); }

  Rope snapshot() const override {
    Rope rope(header_);
    rope.append(store_.snapshot());
    return rope;
  }
  Result<void> restore(BytesView snapshot) override {
    if (!snapshot.starts_with(header_)) return fail("the snapshot lacks its header");
    return store_.restore(snapshot.substr(header_.size()));
  }
  Digest digest() const override { return {store_.digest().value + header_.size()}; }

 private:
  example::BucketStore store_;
  Bytes header_;
};

std::unique_ptr<order::StateMachine> make_machine() {
  if (std::getenv("OLD_RELEASE") != nullptr) return std::make_unique<example::BucketStore>();
  return std::make_unique<SecondRelease>();
}

}  // namespace

int main(int argc, char** argv) { return server::main(argc, argv, {.name = "service", .machine = make_machine}); }
