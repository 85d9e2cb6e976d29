#include "client/web/http/address_range.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <optional>

#include "common/base/numbers.hpp"
#include "common/bus/endpoint.hpp"

namespace gavel::web {
namespace {

constexpr unsigned kAddressBits = 128;
constexpr unsigned kIpv4Bits = 32;

std::string host_without_port(const std::string& address) {
  const auto parsed = bus::parse_address(address);
  return parsed ? parsed->host : address;
}

std::optional<std::array<unsigned char, 16>> as_ipv6(const std::string& host) {
  std::array<unsigned char, 16> bits{};
  const std::string text = bus::is_ipv6(host) ? host : "::ffff:" + host;
  if (inet_pton(AF_INET6, text.c_str(), bits.data()) != 1) return {};
  return bits;
}

}  // namespace

Result<AddressRange> AddressRange::parse(const std::string& text) {
  const std::size_t slash = std::min(text.find('/'), text.size());
  const std::string host = host_without_port(text.substr(0, slash));
  const auto bits = as_ipv6(host);
  if (!bits)
    return fail("invalid address '" + text + "': expected an IP address or a range, such as 10.0.0.1 or 10.0.0.0/8");
  const unsigned longest = bus::is_ipv6(host) ? kAddressBits : kIpv4Bits;
  const auto length = slash < text.size() ? number_in<unsigned>(text.substr(slash + 1)) : longest;
  if (!length || *length > longest)
    return fail("invalid range '" + text + "': expected a prefix length from 0 to " + std::to_string(longest) +
                " after the slash");
  AddressRange range;
  range.bits_ = *bits;
  range.length_ = *length + kAddressBits - longest;
  return range;
}

bool AddressRange::contains(const std::string& address) const {
  const auto bits = as_ipv6(host_without_port(address));
  if (!bits) return false;
  for (unsigned bit = 0; bit < length_; bit += 8) {
    const unsigned ignored = 8 - std::min(8U, length_ - bit);
    if ((*bits)[bit / 8] >> ignored != bits_[bit / 8] >> ignored) return false;
  }
  return true;
}

}  // namespace gavel::web
