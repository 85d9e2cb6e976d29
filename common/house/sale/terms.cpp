#include "common/house/sale/terms.hpp"

#include <algorithm>

#include "common/base/features.hpp"
#include "common/base/plain_text.hpp"
#include "common/house/sale/legacy/released_words.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/text/house/photo_rules.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"

namespace gavel::sale {
namespace {

constexpr bool is_amount(Amount amount) { return amount >= 0 && amount <= kMaxAmount; }
constexpr bool is_span(Duration span) { return span >= Duration{} && span <= kMaxSpan; }

template <class Name>
tl::unexpected<Error> no_text(const Name& what, std::size_t most) {
  return fail("text_invalid"_code,
              worded_phrase(released::kInvalidField,
                            "{0} must be plain text of at most {1} bytes, without control characters", what, most));
}

Result<void> check_description(const LotTerms& lot, const Phrase& which) {
  if (!is_user_text(lot.title, 0, kMaxTitle)) return no_text(phrase("{0}a title", which), kMaxTitle);
  if (!is_user_text(lot.seller, 0, kMaxName)) return no_text(phrase("{0}a seller's name", which), kMaxName);
  const std::size_t longest = has(scope_level(), Feature::large_catalogues) ? kMaxDescription : kMaxShortDescription;
  if (!is_user_lines(lot.description, longest)) return no_text(phrase("{0}a description", which), longest);
  if (!is_user_text(lot.maker, 0, kMaxMaker)) return no_text(phrase("{0}a maker", which), kMaxMaker);
  if (!is_user_text(lot.category, 0, kMaxCategory)) return no_text(phrase("{0}a category", which), kMaxCategory);
  if (!is_user_lines(lot.condition, kMaxConditionReport))
    return no_text(phrase("{0}a condition report", which), kMaxConditionReport);
  if (!is_user_text(lot.marks, 0, kMaxMarks)) return no_text(phrase("{0}a mark", which), kMaxMarks);
  if (!is_plain_text(lot.picture, 0, kMaxAddress)) return no_text(phrase("{0}a picture's address", which), kMaxAddress);
  std::string files;
  for (const std::string& name : lot.picture_files.value_or(std::vector<std::string>())) files.append(name) += ';';
  if (!is_plain_text(files, 0, kMaxPictureFileBytes))
    return no_text(phrase("{0}the list of picture files", which), kMaxPictureFileBytes);
  const bool is_address =
      lot.picture.empty() || lot.picture.starts_with("https://") || lot.picture.starts_with("http://");
  if (lot.picture_hash.empty() ? !is_address : lot.picture_hash.size() != kHashBytes)
    return fail("url_invalid"_code,
                worded_phrase(released::kInvalidPicture,
                              "{0}the picture must be a file or a URL that begins with https://", which));
  if (lot.quantity == 0)
    return fail("quantity_invalid"_code,
                worded_phrase(released::kZeroQuantity, "{0}the quantity must be at least 1", which));
  if (lot.estimate_high != 0 && lot.estimate_high < lot.estimate_low)
    return fail("estimate_invalid"_code, phrase("{0}the high estimate is below the low one", which));
  return {};
}

Result<void> check_treatment_name(const std::string& name, const Phrase& which) {
  if (name.empty() || is_tax_name(name)) return {};
  return fail(
      "tax_name_invalid"_code,
      phrase("{0}invalid tax treatment: expected a name from the tax table, such as standard or margin-art", which));
}

Result<void> check_billing(const LotBilling& billing, const Phrase& which) {
  if (!are_bands(billing.premium.value_or(Bands())) || !are_bands(billing.commission.value_or(Bands())))
    return fail("rate_invalid"_code, phrase("{0}premium and commission must be 0 to 100 %, and each band must start at "
                                            "a higher price than the previous one",
                                            which));
  return check_treatment_name(billing.tax_treatment, which);
}

/// The web server puts the host into its Content-Security-Policy header, so it may have only the letters of a host.
bool is_video_address(std::string_view address) {
  constexpr std::string_view kScheme = "https://";
  constexpr std::string_view kHostLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-:";
  if (!address.starts_with(kScheme) || !is_plain_text(address, 1, kMaxAddress)) return false;
  address.remove_prefix(kScheme.size());
  const std::string_view host = address.substr(0, address.find_first_of("/?#"));
  return !host.empty() && host.find_first_not_of(kHostLetters) == std::string_view::npos &&
         address.find_first_of(" \"<>\\") == std::string_view::npos;
}

/// Whether the terms are equal, ignoring descriptive fields and those that do not affect bidders.
bool is_same_offer(const LotTerms& before, LotTerms after) {
  after.title = before.title;
  after.description = before.description;
  after.estimate_low = before.estimate_low;
  after.estimate_high = before.estimate_high;
  after.picture = before.picture;
  after.picture_hash = before.picture_hash;
  after.picture_files = before.picture_files;
  after.maker = before.maker;
  after.category = before.category;
  after.condition = before.condition;
  after.fair_value = before.fair_value;
  after.marks = before.marks;
  // These concern only the house and the consignor.
  after.billing.commission = before.billing.commission;
  after.billing.ownership = before.billing.ownership;
  return after == before;
}

}  // namespace

bool are_bands(const Bands& bands) {
  for (std::size_t i = 0; i < bands.size(); ++i)
    if (!is_amount(bands[i].from) || bands[i].rate > kWhole || (i > 0 && bands[i].from <= bands[i - 1].from))
      return false;
  return bands.size() <= kMaxRows;
}

bool is_tax_name(std::string_view name) {
  return !name.empty() && name.size() <= 32 &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-.") == std::string_view::npos;
}

Amount step_at(const Steps& steps, Amount price) {
  const auto above = std::find_if(steps.begin(), steps.end(), [price](const Row& row) {
    return broken(Mistake::step_above_row) ? row.from >= price : row.from > price;
  });
  return above == steps.begin() ? above->step : std::prev(above)->step;
}

Result<void> check_steps(const Steps& steps) {
  if (steps.empty())
    return fail("increments_invalid"_code,
                worded(released::kNoIncrements, "the increment table is empty; add at least one row"));
  if (steps.size() > kMaxRows)
    return fail("increments_invalid"_code, worded(released::kTooManyIncrements,
                                                  "the increment table is too long; use at most {0} rows", {kMaxRows}));
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const std::string row = "row " + std::to_string(i + 1) + " of the increment table: ";
    if (!is_amount(steps[i].from) || !is_amount(steps[i].step) || steps[i].step == 0)
      return fail("increments_invalid"_code,
                  worded(released::kInvalidIncrementRow,
                         "{0}the price must be 0 or more, the increment must be positive, and neither may exceed the "
                         "largest supported amount",
                         {row}));
    if (i == 0) continue;
    if (steps[i].from <= steps[i - 1].from)
      return fail("increments_invalid"_code,
                  worded(released::kPricesMustRise, "{0}the price must be higher than in the previous row", {row}));
    if (steps[i].step < steps[i - 1].step)
      return fail("increments_invalid"_code,
                  worded(released::kIncrementsMustNotFall,
                         "{0}the increment must not be smaller than in the previous row", {row}));
  }
  return {};
}

Result<void> check_terms(const Terms& terms) {
  if (!is_user_text(terms.title, 0, kMaxTitle)) return no_text("a title", kMaxTitle);
  if (!is_plain_text(terms.zone, 0, kMaxName)) return no_text("a zone's name", kMaxName);
  if (!is_user_lines(terms.conditions, kMaxConditions))
    return no_text(worded(released::kConditions, "the conditions of sale"), kMaxConditions);
  if (!is_user_lines(terms.letterhead, kMaxLetterhead)) return no_text("a letterhead", kMaxLetterhead);
  if (!are_bands(terms.premium) || !are_bands(terms.commission) || !TaxRate::is_valid(terms.tax, terms.tax_tenths))
    return fail("rate_invalid"_code,
                worded(released::kInvalidRates,
                       "premium, commission and tax rates must be 0 to 100 %, and each band must start at a higher "
                       "price than the previous one"));
  if (!is_amount(terms.limit.minor))
    return fail("bidding_limit_invalid"_code,
                worded(released::kInvalidDefaultLimit, "the bidding limit must be between 0 (no limit) and {0}",
                       {format({kMaxAmount, terms.limit.currency})}));
  if (!is_span(terms.window) || !is_span(terms.cap) || !is_span(terms.patience))
    return fail(
        "duration_invalid"_code,
        worded(released::kInvalidSpan,
               "the soft close, its cap and the clerk's timeout (patience) must each be between 0 and one year"));
  if (terms.factor > kMaxFactor)
    return fail("factor_invalid"_code,
                worded(released::kInvalidFactor, "the confirmation factor must be at most {0}", {kMaxFactor}));
  if (terms.secret.size() != kHashBytes)
    return fail("sale_secret_invalid"_code,
                worded(released::kInvalidSaleSecret, "the sale's secret must be 32 random bytes"));
  if (terms.sale.size() > kMaxTitle || terms.endorsement.size() > 2 * kHashBytes)
    return fail("sale_id_invalid"_code, "the id or the endorsement of the sale is too long");
  if (auto sound = check_treatment_name(terms.tax_treatment, {}); !sound) return sound;
  return check_steps(terms.steps);
}

Result<Terms> read_terms(BytesView encoded, Level level) {
  auto terms = wire::decode_at<Terms>(encoded, level);
  if (!terms) return terms;
  if (auto sound = check_terms(*terms); !sound) return fail(sound.error());
  return terms;
}

Result<void> check_lot(const LotTerms& lot, const Terms& sale) {
  if (!is_lot_number(lot.number))
    return fail(
        "lot_number_invalid"_code,
        worded_phrase(released::kInvalidLotNumber,
                      "invalid lot number; use 1 to {0} letters and digits with single '.', '-' or '_' between them, "
                      "such as 12A or 7.1",
                      kMaxLotNumber));
  const Phrase which = phrase("lot {0}: ", lot.number);
  if (auto sound = check_description(lot, which); !sound) return sound;
  if (auto sound = check_billing(lot.billing, which); !sound) return sound;
  if (lot.start_price.currency != sale.limit.currency)
    return fail("wrong_currency"_code, phrase("{0}the sale is in {1}, not in {2}", which, sale.limit.currency.code(),
                                              lot.start_price.currency.code()));
  const Amount start = lot.start_price.minor;
  for (const Amount amount :
       {start, lot.reserve, lot.buy_now, lot.floor, lot.fall, lot.estimate_low, lot.estimate_high, lot.fair_value})
    if (!is_amount(amount))
      return fail("amount_invalid"_code, worded_phrase(released::kInvalidAmount, "{0}amounts must be between 0 and {1}",
                                                       which, format({kMaxAmount, sale.limit.currency})));
  if (lot.kind != Kind::english && (lot.buy_now != 0 || !lot.steps.empty()))
    return fail(
        "wrong_lot_kind"_code,
        worded_phrase(
            released::kEnglishOnly,
            "{0}only an English auction can have bid increments or a buy-now price; remove them or change the kind",
            which));
  if (lot.kind != Kind::english && lot.is_live())
    return fail("wrong_lot_kind"_code, phrase("{0}only an English auction can be sold live; change its kind", which));
  if (lot.buy_now != 0 && lot.buy_now < std::max({start, lot.reserve, Amount{1}}))
    return fail("buy_now_too_low"_code,
                worded_phrase(released::kBuyNowTooLow,
                              "{0}the buy-now price must be at least the start price and the reserve", which));
  if (lot.kind == Kind::dutch) {
    if (lot.reserve != 0)
      return fail(
          "wrong_lot_kind"_code,
          worded_phrase(released::kDutchReserve, "{0}a Dutch lot cannot have a reserve; set a 'floor' instead", which));
    if (lot.floor > start || lot.fall < 1 || lot.every <= Duration{} || !is_span(lot.every))
      return fail(
          "dutch_terms_invalid"_code,
          phrase("{0}a Dutch lot needs 'fall' (by how much), 'every' (how often), and a 'floor' below its start price",
                 which));
  } else if (lot.floor != 0 || lot.fall != 0 || lot.every != Duration{}) {
    return fail("wrong_lot_kind"_code,
                worded_phrase(released::kDutchOnly,
                              "{0}only a Dutch lot can have 'floor', 'fall' or 'every'; remove them or change the kind",
                              which));
  }
  return lot.steps.empty() ? Result<void>() : check_steps(lot.steps);
}

Result<void> check_presentation(const Presentation& presentation) {
  if (!is_user_lines(presentation.description, kMaxSaleDescription))
    return no_text("a sale's description", kMaxSaleDescription);
  if (!is_user_lines(presentation.viewing, kMaxSaleDescription))
    return no_text("a sale's viewing times", kMaxSaleDescription);
  if (!is_user_lines(presentation.collection, kMaxSaleDescription))
    return no_text("a sale's collection details", kMaxSaleDescription);
  const std::string& video = presentation.video;
  if (!video.empty() && !is_video_address(video))
    return fail("url_invalid"_code,
                "invalid video address: expected a URL that begins with https://, without spaces, of at most " +
                    std::to_string(kMaxAddress) + " bytes");
  return presentation.cover ? check_photo(*presentation.cover) : Result<void>();
}

Result<void> check_imported(const LotTerms& before, State state, bool has_bids, const LotTerms& after) {
  if (has_bids && !is_same_offer(before, after))
    return fail(
        "lot_has_bids"_code,
        worded_phrase(released::kImportOverBids,
                      "lot {0} has bids, so an import can change only descriptive fields such as its title, estimates "
                      "and picture; correct the lot to change its terms",
                      before.number));
  return check_correction(before, state, has_bids, after);
}

Result<void> check_correction(const LotTerms& before, State state, bool has_bids, const LotTerms& after) {
  if (state != State::planned && after.kind != before.kind)
    return fail("lot_already_opened"_code,
                worded_phrase(released::kKindFixed,
                              "cannot change the kind of lot {0}: it has already opened; withdraw it and add a new lot",
                              before.number));
  LotTerms retaxed = before;
  retaxed.taxed = after.taxed;
  retaxed.seller = after.seller;
  retaxed.billing = after.billing;
  if ((state == State::sold || state == State::passed) && has_bids && !is_same_offer(retaxed, after))
    return fail(
        "lot_ended"_code,
        worded_phrase(released::kEndedLotFixed,
                      "lot {0} has ended, so you can change only its descriptive fields, its seller and its tax",
                      before.number));
  if (!has_bids) return {};
  const Phrase which = phrase("lot {0} has bids: ", before.number);
  if (after.kind != before.kind || after.start_price != before.start_price || after.steps != before.steps ||
      after.floor != before.floor || after.fall != before.fall || after.every != before.every)
    return fail(
        "lot_has_bids"_code,
        worded_phrase(
            released::kPricesFixed,
            "{0}you cannot change its kind, start price, currency or bid increments; withdraw it and add a new lot",
            which));
  if (after.quantity != before.quantity)
    return fail("lot_has_bids"_code,
                worded_phrase(released::kQuantityFixed,
                              "{0}you cannot change its quantity; withdraw it and add a new lot", which));
  if (after.reserve > before.reserve)
    return fail("lot_has_bids"_code,
                worded_phrase(released::kReserveOnlyFalls, "{0}you can lower its reserve, but not raise it", which));
  if (after.buy_now != 0 && (before.buy_now == 0 || after.buy_now < before.buy_now))
    return fail("lot_has_bids"_code,
                worded_phrase(released::kBuyNowOnlyRises,
                              "{0}you can raise or remove its buy-now price, but not add or lower one", which));
  return {};
}

}  // namespace gavel::sale
