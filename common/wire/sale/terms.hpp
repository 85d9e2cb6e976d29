// The terms of a sale and of its lots. All amounts are in minor units of the sale's currency, from 0 to kMaxAmount. An
// optional amount is 0 if it is not set. Validate terms from outside before using them (common/house/sale/terms.hpp).
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/features.hpp"
#include "common/base/money.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/money_field.hpp"
#include "common/wire/services/auction.hpp"

namespace gavel::sale {

using auction::kMaxName;
/// Minor units.
using Amount = std::int64_t;

inline constexpr Amount kMaxAmount = 100'000'000'000'000;
inline constexpr std::size_t kMaxLots = 5'000;
static_assert(16 * (kMaxLots + 1) * static_cast<std::uint64_t>(kMaxAmount) < std::uint64_t{1} << 63U,
              "all lots of a sale add up, with premium, tax and what was paid");
inline constexpr std::size_t kMaxRows = 64;
inline constexpr std::size_t kMaxTitle = 256;
inline constexpr std::size_t kMaxDescription = 32'000;
/// The limit before Feature::large_catalogues.
inline constexpr std::size_t kMaxShortDescription = 8'000;
/// Limits of a lot's maker, category, condition report and marks, in bytes.
inline constexpr std::size_t kMaxMaker = 256;
inline constexpr std::size_t kMaxCategory = 256;
inline constexpr std::size_t kMaxConditionReport = 8'000;
inline constexpr std::size_t kMaxMarks = 32;
/// The limit of LotTerms::picture_files, with one more byte for each name.
inline constexpr std::size_t kMaxPictureFileBytes = 16'000;
inline constexpr std::size_t kMaxConditions = 32'000;
inline constexpr std::size_t kMaxLetterhead = 1'000;
inline constexpr std::size_t kMaxAddress = 1'000;
/// Limits of one stored picture and of all pictures of a sale, in bytes.
inline constexpr std::size_t kMaxPicture = std::size_t{2} << 20U;
inline constexpr std::size_t kMaxPictures = std::size_t{64} << 20U;
/// The most photographs of all lots of a sale together.
inline constexpr std::size_t kMaxSalePhotos = 50'000;
inline constexpr std::size_t kMaxSaleDescription = 2'000;
/// Keys and a sale's secret have this size too.
inline constexpr std::size_t kHashBytes = 32;
inline constexpr std::uint32_t kMaxFactor = 1'000;
/// The upper limit of every duration in the terms.
inline constexpr Duration kMaxSpan = std::chrono::hours(24 * 366);

enum class Kind : std::uint8_t { english = 0, dutch = 1, sealed = 2, vickrey = 3 };
constexpr bool is_known(Kind kind) { return kind <= Kind::vickrey; }
inline constexpr std::array<std::string_view, 4> kKindNames{"english", "dutch", "sealed", "vickrey"};
constexpr std::string_view words_for(Kind kind) { return kKindNames[static_cast<std::size_t>(kind)]; }

/// What a buyer pays tax on: the premium, or the hammer price too.
enum class Taxed : std::uint8_t { premium = 0, both = 1 };
constexpr bool is_known(Taxed taxed) { return taxed <= Taxed::both; }
constexpr std::string_view words_for(Taxed taxed) { return taxed == Taxed::both ? "both" : "premium"; }

/// Thousandths of a percent.
using Rate = std::uint32_t;
inline constexpr Rate kWhole = 100'000;

/// A tax rate with four decimals. A record stores it in two fields: a Rate, and the fourth decimal in tenths of a
/// Rate's unit. So 8.1875 % is stored as 8187 and 5.
struct TaxRate {
  static constexpr std::uint32_t kScale = 10 * kWhole;
  std::uint32_t millionths = 0;

  static constexpr TaxRate of(Rate thousandths, std::uint8_t digit = 0) { return {thousandths * 10 + digit}; }
  static constexpr bool is_valid(Rate thousandths, std::uint8_t digit) {
    return thousandths < kWhole ? digit < 10 : thousandths == kWhole && digit == 0;
  }
  constexpr Rate rate() const { return millionths / 10; }
  constexpr std::uint8_t tenths() const { return static_cast<std::uint8_t>(millionths % 10); }
  auto operator<=>(const TaxRate&) const = default;
};

/// The rate applies to the part of the hammer price between `from` and the start of the next band.
struct Band {
  Amount from = 0;
  Rate rate = 0;
  GAVEL_FIELDS(from, rate);
  bool operator==(const Band&) const = default;
};
using Bands = std::vector<Band>;

/// `step` is the bid increment for prices between `from` and the start of the next row.
struct Row {
  Amount from = 0;
  Amount step = 0;
  GAVEL_FIELDS(from, step);
  bool operator==(const Row&) const = default;
};
using Steps = std::vector<Row>;

struct Terms {
  std::string sale;
  std::string title;
  /// The default bidding limit, or 0 for none. Its currency is the currency of the whole sale.
  Money limit;
  /// The default bid increments. A lot can override them.
  Steps steps;
  /// Soft close: a bid within this time of a lot's closing extends the lot. 0 turns it off.
  Duration window{};
  /// The most that soft close can extend a lot in total. 0 means no limit.
  Duration cap{};
  /// A bid above this multiple of the minimum bid requires confirmation (Bid::meant). 0 turns the check off.
  std::uint32_t factor = 0;
  /// A live lot pauses if the clerk sends nothing for this long. With 0, it never does.
  Duration patience{};
  Bands premium;     ///< Paid by buyers.
  Bands commission;  ///< Paid by sellers.
  Rate tax = 0;
  /// The sale's time zone, such as "Europe/Berlin". If it is empty, the zone of the house rules applies.
  std::string zone;
  /// What bidders accept when they register.
  std::string conditions;
  /// Printed at the top of invoices and settlements.
  std::string letterhead;
  /// The keys for proofs and receipts are derived from this. The gateway generates it when the sale is created, and no
  /// client receives it.
  Bytes secret;
  /// The cluster key's signature of the public key for receipts. Empty if the cluster had no key.
  Bytes endorsement;
  /// Once a lot has ended, anyone may read its bids, its reserve and its proof. Public tenders require this.
  bool full_disclosure = false;
  /// The row of the ledger's tax table for lots that name none. Empty: `tax` and LotTerms::taxed apply.
  std::string tax_treatment = {};
  std::uint8_t tax_tenths = 0;  ///< The fourth decimal of `tax`.
  TaxRate tax_rate() const { return TaxRate::of(tax, tax_tenths); }
  GAVEL_FIELDS(sale, title, limit, steps, window, cap, factor, patience, premium, commission, tax, zone, conditions,
               letterhead, secret, endorsement, full_disclosure, tax_treatment, tax_tenths);
  static constexpr std::size_t fields_at(Level level) {
    return has(level, Feature::ledger_corrections) ? 19 : level < 3 ? 16 : 18;
  }
  bool operator==(const Terms&) const = default;
};

/// Who receives the hammer price. The house keeps it for its own and for donated lots.
enum class Ownership : std::uint8_t { consigned = 0, own = 1, donated = 2 };
constexpr bool is_known(Ownership ownership) { return ownership <= Ownership::donated; }
inline constexpr std::array<std::string_view, 3> kOwnershipNames{"consigned", "own", "donated"};
constexpr std::string_view words_for(Ownership one) { return kOwnershipNames[static_cast<std::size_t>(one)]; }

/// Who pays the artist's resale royalty.
enum class ResaleRight : std::uint8_t { none = 0, buyer = 1, seller = 2 };
constexpr bool is_known(ResaleRight right) { return right <= ResaleRight::seller; }
inline constexpr std::array<std::string_view, 3> kResaleRightNames{"none", "buyer", "seller"};
constexpr std::string_view words_for(ResaleRight right) { return kResaleRightNames[static_cast<std::size_t>(right)]; }

/// How a lot is billed and settled, where it differs from its sale. Only staff see the commission and the ownership.
struct LotBilling {
  std::optional<Bands> premium = {};
  std::optional<Bands> commission = {};
  std::string tax_treatment = {};  ///< A row of the ledger's tax table.
  Ownership ownership = Ownership::consigned;
  ResaleRight resale_right = ResaleRight::none;
  GAVEL_FIELDS(premium, commission, tax_treatment, ownership, resale_right);
  bool operator==(const LotBilling&) const = default;
};

struct LotTerms {
  std::string number;
  std::string title;
  std::string seller;
  Kind kind = Kind::english;
  Money start_price;
  /// The amount is private. Bidders see only whether it is met.
  Amount reserve = 0;
  /// English: the first bid that reaches it ends the lot at this price.
  Amount buy_now = 0;
  /// English: the bid increments. If empty, those of the sale apply.
  Steps steps;
  /// Dutch: the price falls by `fall` each `every`, and stops at the floor.
  Amount floor = 0;
  Amount fall = 0;
  Duration every{};
  Taxed taxed = Taxed::premium;
  /// The number of items that are sold together. All amounts are for the whole lot.
  std::uint32_t quantity = 1;
  std::string description;
  Amount estimate_low = 0;
  Amount estimate_high = 0;
  /// A URL, or the name of the file that the sale stores under `picture_hash`.
  std::string picture;
  Bytes picture_hash;
  std::string maker = {};
  std::string category = {};
  std::string condition = {};  ///< The condition report.
  Amount fair_value = 0;       ///< The fair market value, which charities state on receipts.
  std::string marks = {};      ///< Symbols that the catalogue prints beside the number, such as "*".
  LotBilling billing = {};
  /// A clerk sells the lot, even if the sale's other lots are timed. A sale stores true or nothing. In a command,
  /// nothing keeps the stored value, so that an older client's edit does not clear it.
  std::optional<bool> live = {};
  /// The files that the lot's row names in a spreadsheet, so that a later upload finds the lot. Only staff see them.
  /// As with `live`, a command without this field keeps the stored value. Changing it is no correction of the lot.
  std::optional<std::vector<std::string>> picture_files = {};
  bool is_live() const { return live.value_or(false); }
  GAVEL_FIELDS(number, title, seller, kind, start_price, reserve, buy_now, steps, floor, fall, every, taxed, quantity,
               description, estimate_low, estimate_high, picture, picture_hash, maker, category, condition, fair_value,
               marks, billing, live, picture_files);
  static constexpr std::size_t fields_at(Level level) {
    if (has(level, Feature::kept_pictures)) return 26;
    return level < 3 ? 18 : has(level, Feature::charity_sales) ? 25 : 24;
  }
  bool operator==(const LotTerms&) const = default;
};

}  // namespace gavel::sale
