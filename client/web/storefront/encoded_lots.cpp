#include "client/web/storefront/encoded_lots.hpp"

#include "common/wire/cursor.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::web {
namespace {

// A released field never changes its position.
constexpr std::size_t kLotsInMine = 3;
constexpr std::size_t kLotsInLots = 1;
constexpr std::size_t kPhotosInEntry = 3;

/// Reads the values of a response in order. After an unexpected value, it reads nothing more.
class ResponseWalk {
 public:
  explicit ResponseWalk(BytesView bytes) : bytes_(bytes), cursor_(bytes, wire::kAtRest) {}

  bool ok() const { return ok_; }

  /// Returns the length of the array.
  std::size_t enter() {
    std::size_t count = 0;
    ok_ = ok_ && cursor_.array(count);
    return count;
  }

  /// Enters the list in a field of the message, and returns its length.
  std::size_t enter_list(std::uint64_t kind, std::size_t field) {
    std::uint64_t found = 0;
    ok_ = enter() >= 2 && cursor_.number(found) && found == kind && enter() > field;
    take(field);
    return enter();
  }

  /// Returns the encoding of the next `count` values.
  BytesView take(std::size_t count = 1) {
    const std::size_t before = cursor_.left();
    for (; ok_ && count > 0; --count) ok_ = cursor_.skip();
    return bytes_.substr(bytes_.size() - before, before - cursor_.left());
  }

 private:
  BytesView bytes_;
  wire::Cursor cursor_;
  bool ok_ = true;
};

}  // namespace

std::vector<EncodedLotEntry> encoded_lot_entries(BytesView response) {
  ResponseWalk walk(response);
  std::vector<EncodedLotEntry> entries(walk.enter_list(sale::Lots::kKind, kLotsInLots));
  for (EncodedLotEntry& entry : entries) {
    const std::size_t fields = walk.enter();
    if (fields < kPhotosInEntry) return {};
    entry.terms = walk.take();
    walk.take(kPhotosInEntry - 1);
    if (fields > kPhotosInEntry) {
      if (const std::size_t photos = walk.enter(); photos > 0) {
        entry.photo = walk.take();
        walk.take(photos - 1);
      }
      walk.take(fields - kPhotosInEntry - 1);
    }
    wire::Cursor terms(entry.terms);
    if (std::size_t count = 0; !walk.ok() || !terms.array(count) || !terms.bin(entry.number)) return {};
  }
  return entries;
}

std::vector<BytesView> encoded_own_lots(BytesView response) {
  ResponseWalk walk(response);
  std::vector<BytesView> lots(walk.enter_list(sale::Mine::kKind, kLotsInMine));
  for (BytesView& lot : lots) lot = walk.take();
  if (!walk.ok()) lots.clear();
  return lots;
}

}  // namespace gavel::web
