#include "node/access/house/file_seals.hpp"

#include <sodium.h>

namespace gavel::access {
namespace {

/// `purpose` keeps a permit to read from passing as a receipt.
Bytes file_seal(BytesView secret, std::string_view purpose, const files::Hash& hash, WallTime expires) {
  const auto raw = [](BytesView bytes) { return reinterpret_cast<const unsigned char*>(bytes.data()); };
  const Bytes text = std::string(purpose) + ' ' + std::to_string(expires.micros) + ' ' + hash;
  Bytes seal(crypto_verify_16_BYTES, '\0');
  crypto_generichash(reinterpret_cast<unsigned char*>(seal.data()), seal.size(), raw(text), text.size(), raw(secret),
                     secret.size());
  return seal;
}

bool is_same_seal(BytesView one, BytesView other) {
  return one.size() == other.size() && sodium_memcmp(one.data(), other.data(), one.size()) == 0;
}

}  // namespace

files::Receipt sealed_receipt(BytesView secret, const files::Hash& hash, WallTime expires) {
  return {hash, expires, file_seal(secret, "receipt", hash, expires)};
}

files::Permit sealed_permit(BytesView secret, const files::Hash& hash, WallTime expires) {
  return {hash, expires, file_seal(secret, "permit", hash, expires)};
}

bool has_valid_seal(const files::Setting& setting, const files::Receipt& receipt) {
  return setting.current &&
         is_same_seal(receipt.seal, sealed_receipt(setting.secret, receipt.hash, receipt.expires).seal);
}

bool has_valid_seal(const files::Setting& setting, const files::Permit& permit) {
  return setting.current && is_same_seal(permit.seal, sealed_permit(setting.secret, permit.hash, permit.expires).seal);
}

}  // namespace gavel::access
