// Finds invoice numbers in the text of a transfer.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "client/house/office/bank/statement.hpp"

namespace gavel::bank {

/// The digits at the end of a number: 7 for "winter-0007".
std::uint64_t serial_of(std::string_view number);

class InvoiceNumbers {
 public:
  struct Found {
    std::vector<std::size_t> invoices = {};  ///< In the order of the text.
    /// Each number is complete and has one meaning. Case, spaces and punctuation do not matter.
    bool is_exact = true;
  };

  void add(const std::string& number, std::size_t invoice);
  /// A date within a year of `booked`, such as "14 MAY 27", is not taken for the number may-0027.
  Found find(std::string_view text, Day booked = 0) const;

 private:
  /// By the letters and digits before the serial, and then by the serial.
  std::map<std::string, std::multimap<std::uint64_t, std::size_t>> series_;
};

}  // namespace gavel::bank
