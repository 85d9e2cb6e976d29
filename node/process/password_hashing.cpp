#include "node/process/password_hashing.hpp"

#include <sodium.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <array>
#include <charconv>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <system_error>
#include <utility>

#include "common/base/check.hpp"
#include "common/base/result.hpp"

namespace gavel::node {
namespace {

constexpr const char* kNoMemory =
    "out of memory (Argon2 needs 64 MiB); free memory on that machine or raise the node's memory limit";

/// The parts of "$argon2id$v=19$m=65536,t=2,p=1$SALT$DIGEST".
struct StoredHash {
  std::size_t kibibytes = 0;
  std::uint64_t passes = 0;
  std::array<unsigned char, crypto_pwhash_SALTBYTES> salt{};
  std::array<unsigned char, crypto_verify_32_BYTES> digest{};
};

/// Consumes the label and the number after it.
template <class Number>
bool take_number(std::string_view& text, std::string_view label, Number& number) {
  if (!text.starts_with(label)) return false;
  const auto [end, error] = std::from_chars(text.data() + label.size(), text.data() + text.size(), number);
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  return error == std::errc();
}

/// Consumes the label and exactly as much Base64 as fills `bytes`.
bool take_base64(std::string_view& text, std::string_view label, std::span<unsigned char> bytes) {
  if (!text.starts_with(label)) return false;
  text.remove_prefix(label.size());
  const auto field = text.substr(0, text.find('$'));
  text.remove_prefix(field.size());
  std::size_t length = 0;
  return sodium_base642bin(bytes.data(), bytes.size(), field.data(), field.size(), nullptr, &length, nullptr,
                           sodium_base64_VARIANT_ORIGINAL_NO_PADDING) == 0 &&
         length == bytes.size();
}

std::optional<StoredHash> parse_hash(std::string_view text) {
  StoredHash hash;
  const bool valid = take_number(text, "$argon2id$v=19$m=", hash.kibibytes) && take_number(text, ",t=", hash.passes) &&
                     take_base64(text, ",p=1$", hash.salt) && take_base64(text, "$", hash.digest) && text.empty();
  return valid ? std::optional(hash) : std::nullopt;
}

/// crypto_pwhash_str_verify() reports a failed allocation exactly like a wrong password, so this repeats its steps.
Result<bool> matches_hash(const Bytes& password, std::string_view text) {
  const auto stored = parse_hash(text);
  if (!stored)
    return fail(ErrorCode::corrupt, "the account's stored hash is corrupt; ask an admin to reset the password");
  decltype(stored->digest) digest{};
  if (crypto_pwhash(digest.data(), digest.size(), password.data(), password.size(), stored->salt.data(), stored->passes,
                    stored->kibibytes << 10U, crypto_pwhash_ALG_ARGON2ID13) != 0)
    return fail(ErrorCode::out_of_memory, kNoMemory);
  return crypto_verify_32(digest.data(), stored->digest.data()) == 0;
}

}  // namespace

host::Hashed hashed(host::HashPassword work) {
  host::Hashed out{work.id, false, {}};
  auto& password = work.password;
  if (work.compare_with && !work.compare_with->empty()) {
    const auto matched = matches_hash(password, *work.compare_with);
    out.matched = matched.value_or(false);
    if (!matched) out.failure = matched.error().message;
  } else {
    std::array<char, crypto_pwhash_STRBYTES> text{};
    if (crypto_pwhash_str(text.data(), password.data(), password.size(), crypto_pwhash_OPSLIMIT_INTERACTIVE,
                          crypto_pwhash_MEMLIMIT_INTERACTIVE) != 0)
      out.failure = kNoMemory;
    else if (!work.compare_with)
      out.hash = text.data();
  }
  sodium_memzero(password.data(), password.size());
  return out;
}

PasswordHashing::EventDescriptor::EventDescriptor() : fd(::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC)) {
  GAVEL_CHECK(fd >= 0, "the kernel gives an eventfd");
}

PasswordHashing::EventDescriptor::~EventDescriptor() { ::close(fd); }

PasswordHashing::PasswordHashing() { GAVEL_CHECK(sodium_init() >= 0, "libsodium can be used"); }

void PasswordHashing::give(host::HashPassword work) {
  const auto id = work.id;
  try {
    worker_.give(
        [this, work = std::move(work)](const std::stop_token& /*stop*/) mutable { deliver(hashed(std::move(work))); });
  } catch (const std::system_error& error) {
    deliver({id,
             false,
             {},
             "cannot start a thread (" + error.code().message() + "); raise the node's memory or task limit"});
  }
}

void PasswordHashing::deliver(host::Hashed result) {
  {
    const std::lock_guard lock(mutex_);
    done_.push_back(std::move(result));
  }
  const std::uint64_t one = 1;
  GAVEL_CHECK(::write(fd(), &one, sizeof one) == sizeof one, "an eventfd counts");
}

std::vector<host::Hashed> PasswordHashing::take() {
  std::uint64_t count = 0;
  if (::read(fd(), &count, sizeof count) < 0) return {};
  const std::lock_guard lock(mutex_);
  return std::exchange(done_, {});
}

}  // namespace gavel::node
