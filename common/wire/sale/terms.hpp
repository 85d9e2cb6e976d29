// What a sale and its lots are sold under. All amounts are minor units of the sale's one currency, from 0 to
// kMaxAmount; where an amount is optional, 0 stands for none. Terms that come from outside are checked before anything
// else looks at them (common/sale/terms.hpp).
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
inline constexpr std::size_t kMaxConditions = 32'000;
inline constexpr std::size_t kMaxLetterhead = 1'000;
inline constexpr std::size_t kMaxAddress = 1'000;
/// Of a picture that the sale keeps, and of all of them.
inline constexpr std::size_t kMaxPicture = std::size_t{2} << 20U;
inline constexpr std::size_t kMaxPictures = std::size_t{64} << 20U;
/// The most photographs of all lots of a sale together.
inline constexpr std::size_t kMaxSalePhotos = 50'000;
inline constexpr std::size_t kMaxSaleDescription = 2'000;
/// Of a hash, a key and a sale's secret.
inline constexpr std::size_t kHashBytes = 32;
inline constexpr std::uint32_t kMaxFactor = 1'000;
/// Longest window, cap, patience or step in time.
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

/// The rate for the part of a hammer price from `from` on, up to the next band's.
struct Band {
  Amount from = 0;
  Rate rate = 0;
  GAVEL_FIELDS(from, rate);
  bool operator==(const Band&) const = default;
};
using Bands = std::vector<Band>;

/// From this price on, up to the next row's, bids rise by `step` at least.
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
  /// Of a bidder who has none of her own; 0: none. Its currency is that of the whole sale.
  Money limit;
  /// For lots without steps of their own.
  Steps steps;
  /// A bid so close to a lot's end puts it off; 0: none does.
  Duration window{};
  /// All bids together put an end off by so much at most; 0: without a bound.
  Duration cap{};
  /// A bid of more than so many times what would be enough has to say that it is meant; 0: none has to.
  std::uint32_t factor = 0;
  /// So long after the clerk's last sign a lot that is sold by hand pauses; 0: never.
  Duration patience{};
  Bands premium;     ///< that buyers pay
  Bands commission;  ///< that sellers pay
  Rate tax = 0;
  /// In which its times are meant, "Europe/Berlin"; empty: in that of the house rules.
  std::string zone;
  /// What bidders accept when they register.
  std::string conditions;
  /// Stands above invoices and settlements.
  std::string letterhead;
  /// Drawn by the gateway through which the sale is added, and told to no client. From it come the keys of its proofs
  /// and receipts.
  Bytes secret;
  /// The house key's signature under the key of its receipts; empty: the house had no key.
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
  /// Secret: others learn whether it is met.
  Amount reserve = 0;
  /// English: the first bid that reaches it ends the lot at this price.
  Amount buy_now = 0;
  /// English: empty, those of the sale.
  Steps steps;
  /// Dutch: the price falls by `fall` each `every`, and stops at the floor.
  Amount floor = 0;
  Amount fall = 0;
  Duration every{};
  Taxed taxed = Taxed::premium;
  /// Pieces that are sold together: all amounts are for the whole lot.
  std::uint32_t quantity = 1;
  std::string description;
  Amount estimate_low = 0;
  Amount estimate_high = 0;
  /// An address, or the name of the file that the sale keeps under `picture_hash`.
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
  bool is_live() const { return live.value_or(false); }
  GAVEL_FIELDS(number, title, seller, kind, start_price, reserve, buy_now, steps, floor, fall, every, taxed, quantity,
               description, estimate_low, estimate_high, picture, picture_hash, maker, category, condition, fair_value,
               marks, billing, live);
  static constexpr std::size_t fields_at(Level level) {
    return level < 3 ? 18 : has(level, Feature::charity_sales) ? 25 : 24;
  }
  bool operator==(const LotTerms&) const = default;
};

}  // namespace gavel::sale
