// A range of IPv4 or IPv6 addresses in CIDR notation.
#pragma once

#include <array>
#include <string>

#include "common/base/result.hpp"

namespace gavel::web {

class AddressRange {
 public:
  /// Reads "10.0.0.0/8", "fd00::/8" or a single address.
  static Result<AddressRange> parse(const std::string& text);
  /// The address may have a port. An IPv4 address and its IPv6 mapping are the same address.
  bool contains(const std::string& address) const;

 private:
  std::array<unsigned char, 16> bits_{};
  unsigned length_ = 0;
};

}  // namespace gavel::web
