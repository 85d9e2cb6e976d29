// Stores buyers' feedback, once for each item that they bought, and the resulting seller ratings.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/wire/shop/customers.hpp"
#include "node/services/sql/table.hpp"
#include "node/shop/text.hpp"

namespace gavel::shop {

enum class Thumb : std::uint8_t { none = 0, up = 1, down = 2 };

struct BoughtRow {
  static constexpr std::string_view kTable = "bought_items";
  static constexpr std::size_t kKeys = 2;
  static constexpr std::size_t kFixed = 3;
  std::string buyer;
  std::uint64_t item = 0;
  std::string seller;
  Thumb thumb = Thumb::none;
  /// Whether the products group has counted this feedback.
  bool counted = false;
  GAVEL_FIELDS(buyer, item, seller, thumb, counted);
};
struct RatingRow {
  static constexpr std::string_view kTable = "ratings";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::string seller;
  std::uint64_t thumbs_up = 0;
  std::uint64_t thumbs_down = 0;
  GAVEL_FIELDS(seller, thumbs_up, thumbs_down);
};

class Ratings {
 public:
  Ratings(SQLite::Database& database, RowSum& sum);

  void bought(const Purchase& purchase);
  Objection give(const std::string& buyer, std::uint64_t item, bool up);
  /// Marks the feedback as counted. Returns false if nothing changed.
  bool counted(const std::string& buyer, std::uint64_t item);
  customers::Rating of(const std::string& seller) const;
  std::vector<customers::Feedback> uncounted(std::size_t limit) const;

  std::uint64_t count() const { return bought_.count() + ratings_.count(); }

 private:
  Table<BoughtRow> bought_;
  Table<RatingRow> ratings_;
  Selection<BoughtRow> uncounted_;
};

}  // namespace gavel::shop
