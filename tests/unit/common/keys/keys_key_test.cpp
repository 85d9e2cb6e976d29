#include <sys/stat.h>

#include <catch2/catch.hpp>
#include <fstream>
#include <sstream>

#include "common/keys/key_file.hpp"
#include "common/keys/key_text.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::keys {

using Catch::Matchers::Contains;

namespace {

Key some_key(char seed = 's') { return key_from(Bytes(kKeyBytes, seed)); }

std::string trouble_with(const std::string& text) {
  const auto key = parse_key(text);
  return key ? "" : key.error().message;
}

std::string replaced(std::string text, const std::string& what, const std::string& by) {
  const auto at = text.find(what);
  REQUIRE(at != std::string::npos);
  return text.replace(at, what.size(), by);
}

}  // namespace

TEST_CASE("all keys of a house come of one secret, and no two are alike") {
  const Key house = some_key();
  CHECK(some_key().open == house.open);
  CHECK_FALSE(some_key('t').open == house.open);
  const auto lock = lock_of(house);
  const auto operators = pass_of(share_of(house, Holder::operators));
  CHECK(lock.nodes.open == house.open.nodes);
  CHECK(operators.there == house.open.nodes);
  CHECK(lock.listeners == std::vector<Bytes>{operators.own.open});
  CHECK(operators.own.open != lock.nodes.open);
  const Key payments = share_of(house, Holder::payments);
  CHECK(pass_to_payments(house).there == lock_of_payments(payments).nodes.open);
  CHECK(lock_of_payments(payments).listeners == std::vector<Bytes>{pass_to_payments(house).own.open});
}

TEST_CASE("the numbers by which keys come of the secret stay, or a house would lock itself out with its next release") {
  const Key house = some_key();
  CHECK(fingerprint(house.open) == "693a-3c4a-4ec9-1266-0cef");
  CHECK(fingerprint({lock_of(house).listeners.front(), pass_to_payments(house).there}) == "db4c-2c3f-a5a2-3ff5-4012");
}

TEST_CASE("what a key signed is verified by its open part, and by no other") {
  const Key house = some_key();
  const Bytes signature = sign(house, "a beacon");
  CHECK(is_signed_by(house.open, "a beacon", signature));
  CHECK_FALSE(is_signed_by(house.open, "another", signature));
  CHECK_FALSE(is_signed_by(some_key('t').open, "a beacon", signature));
  CHECK_FALSE(is_signed_by(house.open, "a beacon", signature.substr(1)));
  CHECK_FALSE(is_signed_by({}, "a beacon", signature));
}

TEST_CASE("a key's text reads as the same key, also after a mail program had it") {
  for (const Holder holder :
       {Holder::nodes, Holder::operators, Holder::payments, Holder::web, Holder::clients, Holder::everybody}) {
    const Key key = share_of(some_key(), holder);
    std::string text = text_of(key);
    for (const bool mangled : {false, true}) {
      if (mangled) {
        std::string other = "\xef\xbb\xbf\r\n";
        std::istringstream lines(text);
        for (std::string line; std::getline(lines, line);) other += "  " + line + " \r\n\r\n";
        text = other;
      }
      const auto read = parse_key(text);
      REQUIRE(read);
      CHECK(read->holder == key.holder);
      CHECK(read->open == key.open);
      CHECK(read->secret == key.secret);
    }
  }
}

TEST_CASE("no part of the house's secret stands in what others get") {
  const Key house = some_key();
  CHECK_THAT(text_of(house), Contains("7373737373"));
  for (const Holder holder : {Holder::operators, Holder::payments, Holder::web, Holder::clients, Holder::everybody})
    CHECK_THAT(text_of(share_of(house, holder)), !Contains("7373737373"));
  CHECK_THAT(text_of(share_of(house, Holder::everybody)), !Contains("secret"));
}

TEST_CASE("a key that is cut off, changed, of a later version or none at all is named as that") {
  const std::string text = text_of(some_key());
  for (std::size_t length = text.find('\n') + 1; length + 1 < text.size(); ++length)
    CHECK_THAT(trouble_with(text.substr(0, length)), Contains("incomplete"));
  CHECK_THAT(trouble_with(replaced(text, "7373", "7374")), Contains("lost or changed"));
  CHECK_THAT(trouble_with(replaced(text, "door 1", "door 9")), Contains("lost or changed"));
  CHECK_THAT(trouble_with(replaced(text, "house key 1", "house key 2")), Contains("does not support"));
  CHECK_THAT(trouble_with("-----BEGIN OPENSSH PRIVATE KEY-----\n"), Contains("not a Gavel key file"));
  CHECK_THAT(trouble_with(" \n"), Contains("empty"));
}

TEST_CASE("a key's file is its owner's alone, and is never overwritten") {
  const store::Directory directory;
  const std::string path = directory.file("house.key");
  const Key house = some_key();
  REQUIRE(write_key(path, house));
  struct stat about {};
  REQUIRE(::stat(path.c_str(), &about) == 0);
  CHECK((about.st_mode & 0777U) == 0600);
  auto read = read_key(path);
  REQUIRE(read);
  CHECK(read->key.secret == house.secret);
  CHECK_FALSE(read->others_can_read);
  REQUIRE(::chmod(path.c_str(), 0644) == 0);
  CHECK(read_key(path)->others_can_read);
  const auto again = write_key(path, some_key('t'));
  REQUIRE_FALSE(again);
  CHECK_THAT(again.error().message, Contains("never overwritten"));
  CHECK(read_key(path)->key.secret == house.secret);
  const auto missing = read_key(directory.file("none.key"));
  REQUIRE_FALSE(missing);
  CHECK_THAT(missing.error().message, Contains("none.key cannot be read: No such file"));
  CHECK_FALSE(read_key(directory.path()));
}

TEST_CASE("an oversized key file is reported as too large, unless it begins with a whole key") {
  const store::Directory directory;
  const std::string path = directory.file("large.key");
  const std::string key = text_of(some_key());
  const std::string comment = std::string(100'000, '#') + "\n";
  const auto second_line = key.find('\n') + 1;
  for (const auto& text : {std::string(100'000, 'x'), comment + key, std::string(key).insert(second_line, comment)}) {
    std::ofstream(path) << text;
    const auto read = read_key(path);
    REQUIRE_FALSE(read);
    CHECK_THAT(read.error().message, Contains("large.key is too large for a key file (over 64 KiB)"));
  }
  std::ofstream(path) << key << comment;
  CHECK(read_key(path));
}

}  // namespace gavel::keys
