#include "node/shop/ratings.hpp"

namespace gavel::shop {

Ratings::Ratings(SQLite::Database& database, RowSum& sum)
    : bought_(database, sum,
              "CREATE INDEX IF NOT EXISTS bought_items_uncounted ON bought_items (buyer, item) "
              "WHERE thumb > 0 AND counted = 0;"),
      ratings_(database, sum),
      uncounted_(database, "WHERE thumb > 0 AND counted = 0 ORDER BY buyer, item LIMIT ?") {}

void Ratings::bought(const Purchase& purchase) {
  for (const auto& line : purchase.lines)
    if (line.item != 0) bought_.insert_if_new({purchase.buyer, line.item, line.seller, Thumb::none, false});
}

Objection Ratings::give(const std::string& buyer, std::uint64_t item, bool up) {
  const auto before = bought_.find(buyer, item);
  if (!before)
    return Reason{Refusal::not_bought, "you did not buy item " + std::to_string(item) + ": feedback is for buyers"};
  if (before->thumb != Thumb::none && !broken(Mistake::rates_twice))
    return Reason{Refusal::given_already, "you gave feedback for item " + std::to_string(item) + " already"};
  BoughtRow now = *before;
  now.thumb = up ? Thumb::up : Thumb::down;
  bought_.update(*before, now);

  const auto rating = ratings_.find(before->seller);
  RatingRow changed = rating.value_or(RatingRow{before->seller, 0, 0});
  ++(up ? changed.thumbs_up : changed.thumbs_down);
  if (rating)
    ratings_.update(*rating, changed);
  else
    ratings_.insert(changed);
  return {};
}

bool Ratings::counted(const std::string& buyer, std::uint64_t item) {
  const auto before = bought_.find(buyer, item);
  if (!before || before->thumb == Thumb::none || before->counted) return false;
  BoughtRow now = *before;
  now.counted = true;
  bought_.update(*before, now);
  return true;
}

customers::Rating Ratings::of(const std::string& seller) const {
  const auto row = ratings_.find(seller);
  if (!row) return {seller, 0, 0};
  return {seller, row->thumbs_up, row->thumbs_down};
}

std::vector<customers::Feedback> Ratings::uncounted(std::size_t limit) const {
  std::vector<customers::Feedback> feedback;
  uncounted_.each(
      [&feedback](const BoughtRow& row) {
        feedback.push_back({row.buyer, row.item, row.thumb == Thumb::up});
      },
      limit);
  return feedback;
}

}  // namespace gavel::shop
