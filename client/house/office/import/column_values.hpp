// Recognizes what a column contains from its values, whatever its header claims.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/house/sheet/table.hpp"

namespace gavel::office {

/// A set of the kinds below. A value can be of several: "6175550109" is a number and may be a phone number.
using ValueKinds = unsigned;
inline constexpr ValueKinds kNumbers = 1U << 0U;
inline constexpr ValueKinds kAmounts = 1U << 1U;  ///< With a currency.
inline constexpr ValueKinds kPercentages = 1U << 2U;
inline constexpr ValueKinds kDates = 1U << 3U;
inline constexpr ValueKinds kAnswers = 1U << 4U;  ///< "Yes", "TRUE", "enabled"
inline constexpr ValueKinds kEmails = 1U << 5U;
inline constexpr ValueKinds kPhones = 1U << 6U;
inline constexpr ValueKinds kAddresses = 1U << 7U;
inline constexpr ValueKinds kUrls = 1U << 8U;
inline constexpr ValueKinds kCodes = 1U << 9U;         ///< "C-17"
inline constexpr ValueKinds kDatabaseIds = 1U << 10U;  ///< "9004411", or a UUID
inline constexpr ValueKinds kWords = 1U << 11U;        ///< Text without digits that is nothing else.

ValueKinds kinds_of(const sheet::Cell& cell);
/// Names one of the kinds, such as "phone numbers".
Phrase name_of_kinds(ValueKinds kinds);

/// The first values of a column, without those that mean "none".
class ColumnValues {
 public:
  void add(const sheet::Cell& cell);
  bool is_complete() const { return kinds_.size() >= kSampleSize; }
  /// Whether at least this percentage of the values is of one of the kinds. False if there are no values.
  bool are(ValueKinds kinds, std::size_t percent = 80) const;
  bool empty() const { return kinds_.empty(); }
  /// The kinds of the first value that is of one of these.
  ValueKinds first_among(ValueKinds kinds) const;

 private:
  static constexpr std::size_t kSampleSize = 500;
  std::vector<ValueKinds> kinds_;
};

/// Reads "1.200,50 €" or the start of "800-1200" well enough to compare sizes. It is never used as an amount.
std::optional<double> rough_number(const sheet::Cell& cell);

}  // namespace gavel::office
