#include "node/process/network/proofs.hpp"

#include <algorithm>
#include <utility>

#include "common/base/time.hpp"
#include "common/keys/key_text.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/key_messages.hpp"

namespace gavel::node {
namespace {

/// Overwrites the signatures with zeros, which restores the bytes that were signed.
Bytes unsigned_form(Bytes datagram, const std::vector<wire::Proof>& proofs) {
  for (const auto& proof : proofs) {
    const auto at = proof.signature.size() == keys::kSignatureBytes ? datagram.rfind(proof.signature) : Bytes::npos;
    if (at != Bytes::npos) std::fill_n(datagram.begin() + static_cast<std::ptrdiff_t>(at), keys::kSignatureBytes, '\0');
  }
  return datagram;
}

}  // namespace

Proofs::Proofs(std::vector<keys::Key> keys, bool required, std::string cluster)
    : keys_(std::move(keys)), required_(required && !keys_.empty()), cluster_(std::move(cluster)) {}

std::vector<bus::Lock> Proofs::locks() const {
  std::vector<bus::Lock> all;
  for (const auto& key : keys_) all.push_back(keys::lock_of(key));
  return all;
}

std::string Proofs::own() const {
  return keys_.empty() ? "none" : keys::short_name(keys::fingerprint(keys_.front().open));
}

Bytes Proofs::sign(Bytes datagram) const {
  if (keys_.empty()) return datagram;
  const auto opened = wire::open(datagram, cluster_);
  const auto message = opened ? opened->body<wire::Discovery>() : fail(opened.error().message);
  const auto* said = message ? std::get_if<wire::Beacon>(&*message) : nullptr;
  if (said == nullptr) return datagram;
  auto beacon = *said;
  auto introduction = wire::signed_introduction_in(beacon);
  introduction.requires_key = required_;
  for (const auto& key : keys_)
    introduction.proofs.push_back({keys::fingerprint(key.open), Bytes(keys::kSignatureBytes, '\0')});
  const auto sealed = [&] {
    beacon.authenticator = wire::encode_introduction(introduction);
    return wire::seal(opened->envelope, beacon);
  };
  const Bytes signed_form = sealed();
  for (std::size_t i = 0; i < keys_.size(); ++i) introduction.proofs[i].signature = keys::sign(keys_[i], signed_form);
  return sealed();
}

Proofs::Objection Proofs::objection(BytesView datagram) const {
  const auto opened = wire::open(datagram, cluster_);
  const auto message = opened ? opened->body<wire::Discovery>() : fail(opened.error().message);
  // The node itself rejects and counts malformed datagrams.
  if (!message || std::holds_alternative<wire::Probe>(*message)) return {};
  const auto* beacon = std::get_if<wire::Beacon>(&*message);
  if (beacon == nullptr)
    return {{}, required_ ? "ignored an unsigned discovery message, because this cluster requires a key" : ""};
  const auto introduction = wire::signed_introduction_in(*beacon);
  const Bytes signed_form = unsigned_form(Bytes(datagram), introduction.proofs);
  for (const auto& proof : introduction.proofs)
    for (const auto& key : keys_)
      if (keys::is_signed_by(key.open, signed_form, proof.signature)) return {};
  if (!required_ && !introduction.requires_key) return {};
  const std::string theirs = introduction.proofs.empty() ? "none" : keys::short_name(introduction.proofs.front().key);
  return {beacon->name,
          wrong_key(theirs, "node " + beacon->name + " at " + beacon->client.substr(beacon->client.rfind('/') + 1))};
}

Proofs::Objection Proofs::ask_seeds(std::vector<std::string> gateways) {
  if (gateways.empty() || (inquiry_.valid() && inquiry_.wait_for(0s) == std::future_status::timeout)) return {};
  keys::Inquiry said;
  try {
    if (inquiry_.valid()) said = inquiry_.get();
    inquiry_ = std::async(std::launch::async, keys::ask_for_key, cluster_, std::move(gateways));
  } catch (const std::exception&) {  // The process is out of threads or descriptors. The next call retries.
    return {};
  }
  const auto is_theirs = [&](const keys::Key& key) { return key.open == said.key->open; };
  const bool fits = said.key ? std::any_of(keys_.begin(), keys_.end(), is_theirs) : !required_;
  if (said.answered_at.empty() || fits) return {};
  const std::string node = "the node at " + said.answered_at.substr(said.answered_at.rfind('/') + 1);
  return {node, wrong_key(said.key ? keys::short_name(keys::fingerprint(said.key->open)) : "none", node)};
}

std::string Proofs::wrong_key(const std::string& theirs, const std::string& node) const {
  return "wrong cluster key (theirs " + theirs + ", ours " + own() + "): " + node +
         " and this node ignore each other; " +
         (theirs == own() ? "that node names the right key but cannot prove that it has it"
          : !keys_.empty() && keys_.front().has_join_code
              ? "all nodes of a cluster need the same join code, and this node's is in .node/join-code"
              : "start all nodes of a cluster with the same --key FILE");
}

Bytes Proofs::refusal(BytesView frame) const {
  const wire::Envelope self{cluster_, {}, {}, {kLevel}};
  const auto opened = wire::open(frame, cluster_);
  if (!opened) return wire::seal(self, wire::Refused{opened.error().message}, kFirstLevel);
  const auto& key = keys_.front();
  if (opened->kind == wire::Probe::kKind)
    return wire::seal(self, wire::KeyShown{keys::text_of(keys::share_of(key, keys::Holder::everybody))});
  return wire::seal(self,
                    wire::Refused{"this cluster requires a key, " + keys::fingerprint(key.open) +
                                  ": ask its operator for the public key file, and pass it with --key or GAVEL_KEY"},
                    kFirstLevel);
}

}  // namespace gavel::node
