// A join code is a cluster key that is short enough to type, such as 7KQ0-M9XD-4TB1-HE1B.
//
// It has 16 digits of Crockford's base 32: 14 random ones (70 bits), and two that make the whole number leave the
// remainder 1 when divided by 1021. That detects every wrong digit, and every swap of two digits. The key's secret is
// the BLAKE2b hash of the code in its printed form.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.hpp"
#include "common/keys/key.hpp"

namespace gavel::keys {

class JoinCode {
 public:
  static JoinCode generate();
  /// Ignores case, spaces and dashes, and reads O as 0, and I and L as 1. An error never repeats the text.
  static Result<JoinCode> parse(std::string_view typed);

  /// The printed form: four groups of four digits.
  const std::string& text() const { return text_; }
  Key cluster_key() const;

 private:
  explicit JoinCode(std::string_view digits);

  std::string text_;
};

}  // namespace gavel::keys
