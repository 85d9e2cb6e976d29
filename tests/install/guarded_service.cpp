// A server that checks its clients' tokens, and whose state machine can throw, for guarded_test.py.
#include <cstdlib>
#include <stdexcept>

#include "common/server/server.hpp"

namespace {

using namespace gavel;

class Echo final : public order::StateMachine {
 public:
  std::uint16_t kind() const override { return 1004; }
  Bytes apply(const order::CommandContext& /*context*/, BytesView command, Events& /*events*/) override {
    if (command == "throw") throw std::runtime_error("a bug in apply");
    return Bytes(command);
  }
  Bytes query(BytesView /*question*/) const override { return {}; }
  Rope snapshot() const override { return {}; }
  Result<void> restore(BytesView /*snapshot*/) override { return {}; }
  Digest digest() const override { return {}; }
};

void configure(group::Settings& settings) {
  if (const char* policy = std::getenv("GAVEL_TEST_POLICY")) settings.order = wire::policy_named(policy).value();
  settings.clients->authorize = [](const group::ClientCall& call) -> Result<void> {
    if (call.account != "ann" || call.token != "secret-of-ann") return fail("the token is not valid");
    return {};
  };
}

}  // namespace

int main(int argc, char** argv) {
  return server::main(argc, argv,
                      {.name = "guarded", .machine = [] { return std::make_unique<Echo>(); }, .configure = configure});
}
