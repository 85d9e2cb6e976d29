// The query parameters that page and search the list of sales and a bidder's list of bids.
#pragma once

#include <limits>

#include "client/web/route.hpp"

namespace gavel::web {

struct ListQuery {
  static constexpr std::size_t kUnlimited = std::numeric_limits<std::uint32_t>::max();

  std::vector<std::string> words = {};
  std::size_t from = 0;
  std::size_t limit = kUnlimited;
  bool unarchived = true;
  bool archived = false;
  bool is_given = false;  ///< The request has one of its route's parameters. Otherwise, sales are ordered by ID.

  /// Responds to the request and returns nothing if a parameter is invalid.
  static std::optional<ListQuery> of(const Call& call, bool archived_by_default);
  /// Whether each word begins a word of the text, regardless of case and accents.
  bool matches(std::string_view text) const;
};

inline constexpr std::string_view kArchivedSchema = R"({"type": "string", "enum": ["include", "exclude", "only"]})";
inline constexpr Parameter kFromParameter{"from", kIntegerSchema, "The field next of the previous page"};
inline constexpr Parameter kLimitParameter{"limit", kIntegerSchema, "The maximum number of sales (default: all)"};

}  // namespace gavel::web
