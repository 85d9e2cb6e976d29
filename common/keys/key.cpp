#include "common/keys/key.hpp"

#include <sodium.h>

#include <utility>

#include "common/base/check.hpp"
#include "common/keys/owner.hpp"

namespace gavel::keys {
namespace {

static_assert(kKeyBytes == crypto_scalarmult_SCALARBYTES && kKeyBytes == crypto_scalarmult_BYTES);
static_assert(kKeyBytes == crypto_kdf_KEYBYTES && kKeyBytes == crypto_sign_SEEDBYTES);
static_assert(kKeyBytes == crypto_sign_PUBLICKEYBYTES && kSignatureBytes == crypto_sign_BYTES);

/// The number of ports for each key.
constexpr std::uint32_t kPorts = 3;
constexpr std::size_t kFingerprintBytes = 10;

/// The subkey IDs for key derivation. Changing one would invalidate existing keys.
enum class Part : std::uint64_t { nodes = 1, beacons = 2, operators = 3, payments = 4, web = 5, clients = 6 };

const unsigned char* raw(BytesView bytes) { return reinterpret_cast<const unsigned char*>(bytes.data()); }
unsigned char* raw(Bytes& bytes) { return reinterpret_cast<unsigned char*>(bytes.data()); }

Bytes drawn_from(const Bytes& secret, Part part) {
  GAVEL_CHECK(secret.size() == kKeyBytes, "a secret has kKeyBytes");
  Bytes out(kKeyBytes, '\0');
  crypto_kdf_derive_from_key(raw(out), out.size(), static_cast<std::uint64_t>(part), "gavelkey", raw(secret));
  return out;
}

struct Signer {
  Bytes open = Bytes(crypto_sign_PUBLICKEYBYTES, '\0');
  Bytes secret = Bytes(crypto_sign_SECRETKEYBYTES, '\0');
};

std::uint16_t ports_beyond(const OpenKey& key) { return static_cast<std::uint16_t>(key.door * kPorts); }

Signer signer_of(const Key& house) {
  Signer signer;
  crypto_sign_seed_keypair(raw(signer.open), raw(signer.secret), raw(drawn_from(house.secret, Part::beacons)));
  return signer;
}

}  // namespace

bus::KeyPair own_pair(Bytes secret) {
  GAVEL_CHECK(secret.size() == kKeyBytes, "a secret has kKeyBytes");
  Bytes open(kKeyBytes, '\0');
  GAVEL_CHECK(sodium_init() >= 0, "libsodium can be used");
  crypto_scalarmult_base(raw(open), raw(secret));
  return {std::move(open), std::move(secret)};
}

Key key_from(Bytes secret, std::uint32_t door) {
  GAVEL_CHECK(sodium_init() >= 0, "libsodium can be used");
  Key key{Holder::nodes, {}, std::move(secret)};
  key.open = {own_pair(drawn_from(key.secret, Part::nodes)).open, signer_of(key).open, door};
  return key;
}

Key share_of(const Key& house, Holder holder) {
  GAVEL_CHECK(house.holder == Holder::nodes, "only the house's key has others in it");
  switch (holder) {
    case Holder::nodes:
      return house;
    case Holder::operators:
      return {holder, house.open, drawn_from(house.secret, Part::operators), house.has_join_code};
    case Holder::payments:
      return {holder, house.open, drawn_from(house.secret, Part::payments), house.has_join_code};
    case Holder::web:
      return {holder, house.open, drawn_from(house.secret, Part::web), house.has_join_code};
    case Holder::clients:
      return {holder, house.open, drawn_from(house.secret, Part::clients), house.has_join_code};
    case Holder::everybody:
      break;
  }
  return {Holder::everybody, house.open, {}, house.has_join_code};
}

std::string fingerprint(const OpenKey& key) {
  static constexpr char kDigits[] = "0123456789abcdef";
  Bytes hash(crypto_generichash_BYTES_MIN, '\0');
  const Bytes all = key.nodes + key.beacons;
  crypto_generichash(raw(hash), hash.size(), raw(all), all.size(), nullptr, 0);
  std::string out;
  for (std::size_t i = 0; i < kFingerprintBytes; ++i) {
    if (i > 0 && i % 2 == 0) out += '-';
    const auto byte = static_cast<unsigned char>(hash[i]);
    out += kDigits[byte >> 4U];
    out += kDigits[byte & 0xFU];
  }
  return out;
}

std::string short_name(const std::string& fingerprint) { return "…" + fingerprint.substr(fingerprint.rfind('-') + 1); }

bus::Lock lock_of(const Key& house) {
  return {.nodes = own_pair(drawn_from(house.secret, Part::nodes)),
          .door = ports_beyond(house.open),
          .listeners = {own_pair(drawn_from(house.secret, Part::operators)).open},
          .clients = {own_pair(drawn_from(house.secret, Part::clients)).open},
          .owner_of = owner_of};
}

bus::Pass pass_of(const Key& key, const bus::KeyPair& own) {
  bus::Pass pass{own, key.open.nodes, ports_beyond(key.open)};
  if (key.holder == Holder::nodes) return pass_of(share_of(key, Holder::operators));
  if (key.holder != Holder::everybody) pass.own = own_pair(key.secret);
  return pass;
}

bus::Pass pass_to_payments(const Key& house) {
  return {own_pair(drawn_from(house.secret, Part::nodes)), own_pair(share_of(house, Holder::payments).secret).open, 0};
}

bus::Lock lock_of_payments(const Key& payments) { return {own_pair(payments.secret), 0, {payments.open.nodes}}; }

Bytes sign(const Key& house, BytesView message) {
  Bytes signature(kSignatureBytes, '\0');
  crypto_sign_detached(raw(signature), nullptr, raw(message), message.size(), raw(signer_of(house).secret));
  return signature;
}

bool is_signed_by(const OpenKey& key, BytesView message, BytesView signature) {
  return key.beacons.size() == crypto_sign_PUBLICKEYBYTES && signature.size() == kSignatureBytes &&
         crypto_sign_verify_detached(raw(signature), raw(message), message.size(), raw(key.beacons)) == 0;
}

}  // namespace gavel::keys
