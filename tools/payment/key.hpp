// Loads the payment service's key.
#pragma once

#include <string>

#include "common/keys/key_file.hpp"
#include "common/keys/key_text.hpp"

namespace gavel::payment {

/// Fails if the file contains another kind of key.
inline Result<keys::Key> payment_key(const std::string& path) {
  auto file = keys::read_key(path);
  if (!file) return fail("--key " + file.error().message);
  if (file->key.holder != keys::Holder::payments)
    return fail("--key " + path + " is " + keys::what_is(file->key.holder) +
                ", not a payment key. Create one with: gavel cluster keygen --from house.key --payment FILE");
  return std::move(file->key);
}

}  // namespace gavel::payment
