#include "common/wire/codec.hpp"
#include "common/wire/key_messages.hpp"
#include "common/wire/node_condition.hpp"

namespace gavel::wire {
namespace {

/// As many of its fields as are there; what follows them is passed over.
template <class Said>
Said said_in(const Beacon& beacon) {
  Said said;
  const auto document = Document::parse(beacon.authenticator);
  if (!document) return said;
  const auto root = document->root();
  const std::size_t elements = root.elements().value_or(0);
  Fault fault;
  std::size_t index = 0;
  const bool all = said.visit_fields(
      [&](auto&... field) { return ((index == elements || get(root[index++], field, fault)) && ...); });
  return all ? said : Said{};
}

}  // namespace

Bytes encode_introduction(const Introduction& introduction) { return encode(introduction); }
Bytes encode_introduction(const SignedIntroduction& introduction) { return encode(introduction); }
Bytes encode_introduction(const NodeCondition& introduction) { return encode(introduction); }

Introduction introduction_in(const Beacon& beacon) { return said_in<Introduction>(beacon); }
SignedIntroduction signed_introduction_in(const Beacon& beacon) { return said_in<SignedIntroduction>(beacon); }
NodeCondition condition_in(const Beacon& beacon) { return said_in<NodeCondition>(beacon); }

}  // namespace gavel::wire
