#include "common/house/sale/receipt.hpp"

#include <sodium.h>

#include <array>
#include <utility>

#include "common/house/sale/proof.hpp"

namespace gavel::sale {
namespace {

const unsigned char* octets(BytesView bytes) { return reinterpret_cast<const unsigned char*>(bytes.data()); }

struct SigningPair {
  explicit SigningPair(BytesView secret) {
    crypto_sign_seed_keypair(open.data(), hidden.data(), octets(hash_of("receipts", secret)));
  }
  std::array<unsigned char, crypto_sign_PUBLICKEYBYTES> open{};
  std::array<unsigned char, crypto_sign_SECRETKEYBYTES> hidden{};
};

Bytes signed_words(Receipt receipt) {
  receipt.signature.clear();
  return wire::encode_any(Answer{std::move(receipt)});
}

}  // namespace

Bytes signer_for(BytesView secret) {
  const SigningPair pair(secret);
  return {pair.open.begin(), pair.open.end()};
}

Bytes endorsed_words(std::string_view sale, BytesView signer) { return "gavel sale " + Bytes(signer) + Bytes(sale); }

Receipt signed_with(BytesView secret, Receipt receipt) {
  const Bytes words = signed_words(receipt);
  std::array<unsigned char, crypto_sign_BYTES> signature{};
  crypto_sign_detached(signature.data(), nullptr, octets(words), words.size(), SigningPair(secret).hidden.data());
  receipt.signature.assign(signature.begin(), signature.end());
  return receipt;
}

bool is_signed(const Receipt& receipt) {
  const Bytes words = signed_words(receipt);
  return receipt.signer.size() == crypto_sign_PUBLICKEYBYTES && receipt.signature.size() == crypto_sign_BYTES &&
         crypto_sign_verify_detached(octets(receipt.signature), octets(words), words.size(), octets(receipt.signer)) ==
             0;
}

}  // namespace gavel::sale
