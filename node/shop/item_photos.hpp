// The photographs of shop items. They have a table of their own, so that the rows of items stay as they are below
// level 3.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>

#include "common/wire/shop/products.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::shop {

struct ItemPhotosRow {
  static constexpr std::string_view kTable = "item_photos";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t item = 0;
  Blob gallery = {};  ///< An encoded products::ItemGallery.
  GAVEL_FIELDS(item, gallery);
};

class ItemGalleries {
 public:
  ItemGalleries(SQLite::Database& database, RowSum& sum) : rows_(database, sum), all_(database, "ORDER BY item") {}

  Photos of(std::uint64_t item) const {
    const auto row = rows_.find(item);
    return row ? photos_in(*row) : Photos();
  }
  void set(std::uint64_t item, const Photos& photos) {
    items_by_file_.clear();
    if (const auto before = rows_.find(item)) rows_.remove(*before);
    if (!photos.empty()) rows_.insert({item, {wire::encode(products::ItemGallery{item, photos})}});
  }
  template <class Visit>
  void each_photo(const Visit& visit) const {
    all_.each([&visit](const ItemPhotosRow& row) {
      for (const Photo& photo : photos_in(row)) visit(photo);
    });
  }
  /// The first item that shows the file, or 0.
  std::uint64_t item_with(const files::Hash& hash) const {
    if (items_by_file_.empty())
      all_.each([this](const ItemPhotosRow& row) {
        for (const Photo& photo : photos_in(row))
          photo.for_each_file([&](const files::Hash& file) { items_by_file_.emplace(file, row.item); });
      });
    const auto found = items_by_file_.find(hash);
    return found == items_by_file_.end() ? 0 : found->second;
  }

  std::uint64_t count() const { return rows_.count(); }

 private:
  /// Throws for a corrupt row, so that the replica stops serving as it does after any other error of the database.
  static Photos photos_in(const ItemPhotosRow& row) {
    auto gallery = wire::decode<products::ItemGallery>(row.gallery.bytes);
    if (!gallery) throw SQLite::Exception("the table item_photos has a corrupt row");
    return std::move(gallery->photos);
  }

  Table<ItemPhotosRow> rows_;
  Selection<ItemPhotosRow> all_;
  mutable std::map<files::Hash, std::uint64_t> items_by_file_;  ///< Saves a scan for each lost file.
};

}  // namespace gavel::shop
