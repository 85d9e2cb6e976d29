// A full-text index of the lots of all sales, in SQLite. It contains only the fields of FoundLot and the public texts
// of each lot, and can always be built again from the cluster.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "client/web/api/shape.hpp"
#include "common/wire/sale/messages.hpp"

namespace SQLite {
class Database;
}

namespace gavel::web {

struct FoundLot {
  std::string sale = {};
  std::string sale_title = {};
  std::string lot = {};
  std::string title = {};
  std::string maker = {};
  sale::State state = sale::State::planned;
  Money price = {};
  std::uint64_t bids = 0;
  std::int64_t estimate_low = 0;
  std::int64_t estimate_high = 0;
  WallTime date = {};
  std::string thumbnail = {};
  GAVEL_FIELDS(sale, sale_title, lot, title, maker, state, price, bids, estimate_low, estimate_high, date, thumbnail);
  static constexpr FieldNote kNotes[]{
      {"price", "The hammer price, current bid or starting bid. 0 for an unsold lot, and while a Dutch price falls"},
      {"date", "When the sale closed, or else the lot's closing time, or else the sale's start. 0 if none is set"},
      {"thumbnail", "A path below the site's address, an https URL, or empty"}};
};

struct LotQuery {
  enum class Status : std::uint8_t { all, available, sold, unsold };
  /// The orders by price list only sold lots.
  enum class Order : std::uint8_t { newest, oldest, highest, lowest };

  std::string text = {};
  Status status = Status::all;
  Order order = Order::newest;
  std::optional<std::int64_t> after = {};  ///< The previous page's `next`.
  std::size_t limit = 50;
};

struct LotMatches {
  std::vector<FoundLot> lots = {};
  std::size_t count = 0;  ///< Of this page and the later ones, up to LotIndex::kMostCounted.
  std::optional<std::int64_t> next = {};
};

/// A sale as the public sees it.
struct SaleToIndex {
  std::string version = {};  ///< Returned by LotIndex::versions().
  WallTime added = {};
  sale::SaleView view = {};
  std::vector<sale::LotEntry> lots = {};
  bool keeps_texts = false;  ///< The lots lack their descriptions, because the texts have not changed.
};

/// Any thread may call any function. A function that finds the index corrupt empties it and returns an error.
class LotIndex {
 public:
  static constexpr std::size_t kMostCounted = 1'000;

  /// Uses a temporary file if `directory` is empty, not writable, or in use by another server.
  explicit LotIndex(const std::string& directory);
  ~LotIndex();

  /// The indexed sales, by ID.
  Result<std::map<std::string, std::string>> versions();
  /// Adds or replaces a sale, and writes only the lots that have changed.
  Result<void> put(const SaleToIndex& sale);
  Result<void> remove(const std::string& sale);
  /// Finds the lots that contain every word, or its singular or plural.
  Result<LotMatches> find(const LotQuery& query);

 private:
  Result<void> with_database(const std::function<void(SQLite::Database&)>& work);
  void open();
  void discard(const std::string& reason);

  std::mutex mutex_;
  std::string path_;  ///< Empty for a temporary file.
  std::unique_ptr<SQLite::Database> database_;
};

}  // namespace gavel::web
