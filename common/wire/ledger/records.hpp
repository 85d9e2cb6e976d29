// The plain records of the ledger: parties, tax tables, documents and payments. Amounts are minor units of the
// document's currency. common/house/ledger computes with these records, and node/house/ledger stores them.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/party.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::ledger {

using sale::Amount;
using sale::Bands;
using sale::LotBilling;
using sale::Ownership;
using sale::Paddle;
using sale::PaymentState;
using sale::Rate;
using sale::ResaleRight;
using sale::TaxRate;

/// The ledger numbers its rows from 1. An ID of 0 means none, or a record that is not stored yet.
using DocumentId = std::uint64_t;

/// Limits in bytes.
inline constexpr std::size_t kMaxLabel = 256;
inline constexpr std::size_t kMaxText = 1'000;
/// The most lines of one document. Further lines start another document.
inline constexpr std::size_t kMaxLines = 1'000;
inline constexpr std::size_t kMaxPayments = 64;
inline constexpr std::size_t kMaxTreatments = 100;
inline constexpr std::size_t kMaxTaxRules = 200;

// Parties.

/// The auction house, a buyer or a consignor, as a document names it.
struct Party {
  std::uint64_t person = 0;  ///< The ID in the people group, or 0.
  std::string account = {};  ///< The bidder's or seller's name in the sale, or the shop customer's account.
  std::string name = {};     ///< The real name. If it is empty, documents print `account`.
  std::string company = {};
  std::string address = {};  ///< Several lines, including the country.
  std::string delivery_address = {};
  std::string email = {};
  std::string phone = {};
  std::string vat_id = {};
  std::string tax_exemption = {};  ///< The number of an exemption certificate.
  std::string language = {};       ///< Such as "de". Empty: the issuer's language.
  /// Who this is now, after merges and links. The ledger sets it when it reads. It is no part of a stored document.
  PartyKey key = {};
  GAVEL_FIELDS(person, account, name, company, address, delivery_address, email, phone, vat_id, tax_exemption, language,
               key);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::party_ids) ? 12 : 11; }
  bool operator==(const Party&) const = default;
};

/// What the auction house prints about itself on every document.
struct Issuer {
  Party party = {};
  std::string bank = {};      ///< How to pay by bank transfer, in several lines.
  std::string note = {};      ///< Printed on invoices, such as the terms of collection.
  std::string footer = {};    ///< Such as the managing director and the commercial register.
  std::string tax_name = {};  ///< Such as "VAT" or "Sales tax". Empty: the usual word in the document's language.
  bool letter_paper = false;  ///< US Letter instead of A4.
  bool charity = false;       ///< Invoices state the amount above fair market value.
  std::uint32_t due_days = 14;
  GAVEL_FIELDS(party, bank, note, footer, tax_name, letter_paper, charity, due_days);
  bool operator==(const Issuer&) const = default;
};

// Tax.

struct Translation {
  std::string language = {};
  std::string text = {};
  GAVEL_FIELDS(language, text);
  bool operator==(const Translation&) const = default;
};

/// One way to tax a line. Each line keeps a copy, so a later change to the table does not affect it.
struct Treatment {
  std::string name = {};  ///< Such as "margin-art". Empty for the single rate in a sale's terms.
  Rate hammer_rate = 0;   ///< Also the rate of a shop item.
  Rate premium_rate = 0;  ///< Also the rate of an extra line.
  /// A document must not show this tax. It prints each amount with its tax included.
  bool included = false;
  bool gross_premium = false;  ///< The premium that the sale quotes already contains the tax.
  Rate commission_rate = 0;    ///< The tax on the consignor's commission.
  Rate payout_rate = 0;        ///< The tax on the hammer price that is paid to a consignor who charges VAT.
  std::string wording = {};    ///< The notice that the law requires, such as "Margin scheme - Works of art".
  std::vector<Translation> translations =
      {};  ///< Of the wording. A line's copy has the right wording and none of these.
  /// The fourth decimals of the four rates.
  std::uint8_t hammer_tenths = 0;
  std::uint8_t premium_tenths = 0;
  std::uint8_t commission_tenths = 0;
  std::uint8_t payout_tenths = 0;
  TaxRate hammer_tax() const { return TaxRate::of(hammer_rate, hammer_tenths); }
  TaxRate premium_tax() const { return TaxRate::of(premium_rate, premium_tenths); }
  TaxRate commission_tax() const { return TaxRate::of(commission_rate, commission_tenths); }
  TaxRate payout_tax() const { return TaxRate::of(payout_rate, payout_tenths); }
  /// Sets the rates of a line's `amount` and `premium`.
  void set_line_rates(TaxRate on_amount, TaxRate on_premium) {
    hammer_rate = on_amount.rate();
    hammer_tenths = on_amount.tenths();
    premium_rate = on_premium.rate();
    premium_tenths = on_premium.tenths();
  }
  GAVEL_FIELDS(name, hammer_rate, premium_rate, included, gross_premium, commission_rate, payout_rate, wording,
               translations, hammer_tenths, premium_tenths, commission_tenths, payout_tenths);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::ledger_corrections) ? 13 : 9; }
  bool operator==(const Treatment&) const = default;
};

/// A buyer with this tax status gets `treatment` instead of the lot's own. The first rule that matches applies.
struct TaxRule {
  std::string buyer = {};  ///< A tax status, such as "export".
  std::string lot = {};    ///< The lot's treatment. Empty: any.
  std::string treatment = {};
  GAVEL_FIELDS(buyer, lot, treatment);
  bool operator==(const TaxRule&) const = default;
};

/// The artist's resale right. Hammer prices below the threshold owe nothing.
struct RoyaltyScale {
  Currency currency = {};
  Bands bands = {};
  Amount threshold = 0;
  Amount cap = 0;  ///< 0: none.
  GAVEL_FIELDS(currency, bands, threshold, cap);
  bool operator==(const RoyaltyScale&) const = default;
};

struct TaxTable {
  std::string title = {};
  bool example = false;  ///< A starting table that the house has not confirmed yet.
  std::vector<Treatment> treatments = {};
  std::vector<TaxRule> rules = {};
  std::string services = {};  ///< The default treatment of shipping, fees and discounts. Empty: the sale's tax rate.
  std::string shop = {};      ///< The treatment of shop items, whose prices contain the tax. Empty: no tax.
  RoyaltyScale royalty = {};
  GAVEL_FIELDS(title, example, treatments, rules, services, shop, royalty);
  bool operator==(const TaxTable&) const = default;
};

struct Settings {
  Issuer issuer = {};
  TaxTable tax = {};
  std::uint32_t revision = 0;  ///< Counts the changes, so that one edit cannot overwrite another.
  GAVEL_FIELDS(issuer, tax, revision);
  bool operator==(const Settings&) const = default;
};

// What documents are computed from.

/// What the ledger needs of a sale's terms.
struct SaleTerms {
  std::string sale = {};
  std::string title = {};
  Currency currency = {};
  std::string zone = {};
  std::string letterhead = {};
  Bands premium = {};
  Bands commission = {};
  Rate tax = 0;
  std::string tax_treatment = {};  ///< For lots without their own. Empty: `tax` and LotResult::taxed apply.
  std::uint8_t tax_tenths = 0;     ///< The fourth decimal of `tax`.
  TaxRate tax_rate() const { return TaxRate::of(tax, tax_tenths); }
  GAVEL_FIELDS(sale, title, currency, zone, letterhead, premium, commission, tax, tax_treatment, tax_tenths);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::ledger_corrections) ? 10 : 9; }
  bool operator==(const SaleTerms&) const = default;
};

/// The current result of one lot. The sale sets `person` and `account` of both parties, and the ledger fills in their
/// details before it issues a document.
struct LotResult {
  std::string lot = {};
  std::string title = {};
  std::uint32_t quantity = 1;
  sale::State state = sale::State::planned;
  WallTime ended = {};
  Amount hammer = 0;
  Paddle paddle = 0;
  Party buyer = {};
  Party consignor = {};
  sale::Taxed taxed = sale::Taxed::premium;
  Amount fair_value = 0;
  LotBilling billing = {};
  GAVEL_FIELDS(lot, title, quantity, state, ended, hammer, paddle, buyer, consignor, taxed, fair_value, billing);
  bool operator==(const LotResult&) const = default;
};

enum class LineKind : std::uint8_t {
  lot = 0,
  shipping = 1,
  fee = 2,
  discount = 3,
  donation = 4,
  royalty = 5,    ///< The artist's resale right.
  goods = 6,      ///< An item from the shop.
  allowance = 7,  ///< An amount that a credit note takes off its invoice without cancelling a line.
  unsold = 8      ///< A lot that a settlement lists without an amount.
};
constexpr bool is_known(LineKind kind) { return kind <= LineKind::unsold; }
inline constexpr std::array<std::string_view, 9> kLineKindNames{
    "lot", "shipping", "fee", "discount", "donation", "royalty", "goods", "allowance", "unsold"};
constexpr std::string_view words_for(LineKind kind) { return kLineKindNames[static_cast<std::size_t>(kind)]; }

/// A line that staff add to the next invoice of a buyer, or to the next settlement of a consignor.
struct Extra {
  std::uint64_t id = 0;
  std::string sale = {};
  Paddle paddle = 0;  ///< The buyer. 0: `party` is a consignor.
  Party party = {};
  LineKind kind = LineKind::fee;  ///< From `shipping` to `royalty`.
  std::string description = {};
  Amount amount = 0;           ///< Positive and before tax. The party pays it, or receives it if it is a discount.
  std::string treatment = {};  ///< Empty: TaxTable::services, or no tax for a donation or a royalty.
  GAVEL_FIELDS(id, sale, paddle, party, kind, description, amount, treatment);
  bool operator==(const Extra&) const = default;
};

/// What the house has agreed with one buyer or consignor for one sale.
struct Agreement {
  std::string sale = {};
  Paddle paddle = 0;  ///< The buyer. 0: `party` is a consignor.
  Party party = {};
  std::string tax_status = {};           ///< A buyer's, such as "export".
  std::optional<Bands> commission = {};  ///< A consignor's, for lots without their own.
  GAVEL_FIELDS(sale, paddle, party, tax_status, commission);
  bool operator==(const Agreement&) const = default;
};

// Documents.

/// The terms that a line was priced with, and that its corrections keep.
struct LineTerms {
  std::uint32_t tax_revision = 0;        ///< The Settings::revision of its tax table. 0: the oldest known table.
  std::optional<Bands> commission = {};  ///< Set exactly for the sold lots of a settlement.
  std::optional<Bands> standing = {};    ///< The consignor's standing commission, even if another one applied.
  /// Whether the consignor's standing terms added tax to the hammer price. Absent if the VAT ID decided that.
  std::optional<bool> vat = {};
  GAVEL_FIELDS(tax_revision, commission, standing, vat);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::stored_tax_facts) ? 4 : 3; }
  bool operator==(const LineTerms&) const = default;
};

/// On an invoice, positive amounts are what the buyer owes. On a settlement, they are what the consignor receives, so
/// the commission and fees are negative. A correction repeats the lines that it cancels with the opposite signs.
struct Line {
  LineKind kind = LineKind::lot;
  std::string lot = {};
  std::string description = {};
  std::uint32_t quantity = 1;
  Amount amount = 0;   ///< The hammer price, or the amount of another kind of line, before tax.
  Amount premium = 0;  ///< The buyer's premium, or the consignor's commission, before tax.
  Amount amount_tax = 0;
  Amount premium_tax = 0;
  Treatment treatment = {};  ///< `hammer_rate` applies to `amount` and `premium_rate` to `premium`, in settlements too.
  Amount fair_value = 0;
  Ownership ownership = Ownership::consigned;
  std::uint64_t extra = 0;  ///< The Extra that it comes from, or 0.
  /// Absent on documents from before feature level 5.
  std::optional<LineTerms> terms = {};
  Amount tax() const { return amount_tax + premium_tax; }
  Amount total() const { return amount + premium + tax(); }
  GAVEL_FIELDS(kind, lot, description, quantity, amount, premium, amount_tax, premium_tax, treatment, fair_value,
               ownership, extra, terms);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::fixed_terms) ? 13 : 12; }
  bool operator==(const Line&) const = default;
};

enum class DocumentKind : std::uint8_t { invoice = 0, credit_note = 1, settlement = 2, settlement_correction = 3 };
constexpr bool is_known(DocumentKind kind) { return kind <= DocumentKind::settlement_correction; }
constexpr std::string_view words_for(DocumentKind kind) {
  constexpr std::array<std::string_view, 4> kWords{"invoice", "credit note", "settlement", "settlement correction"};
  return kWords[static_cast<std::size_t>(kind)];
}
constexpr bool is_for_consignor(DocumentKind kind) { return kind >= DocumentKind::settlement; }

/// An issued document never changes.
struct Document {
  DocumentId id = 0;
  std::string number = {};     ///< As printed, such as "winter-0007".
  std::uint32_t position = 0;  ///< Among the invoices and credit notes of its sale: sale::Invoice::number.
  DocumentKind kind = DocumentKind::invoice;
  DocumentId corrects = 0;  ///< The invoice or settlement that it corrects.
  std::string corrects_number = {};
  std::string reason = {};  ///< Why it corrects that document.
  std::string sale = {};    ///< Empty for the shop.
  std::string sale_title = {};
  std::string letterhead = {};  ///< The sale's. Printed if the issuer has no name.
  std::string zone = {};
  Currency currency = {};
  WallTime issued = {};
  WallTime supplied = {};
  WallTime due = {};  ///< 0: none.
  Issuer issuer = {};
  Party party = {};  ///< The buyer or the consignor.
  Paddle paddle = 0;
  std::vector<Line> lines = {};
  std::vector<std::string> waiting = {};  ///< The numbers of the sold lots that a settlement leaves for a later one.
  GAVEL_FIELDS(id, number, position, kind, corrects, corrects_number, reason, sale, sale_title, letterhead, zone,
               currency, issued, supplied, due, issuer, party, paddle, lines, waiting);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::waiting_lots) ? 20 : 19; }
  bool operator==(const Document&) const = default;
};

// Payments.

/// The first four have the numbers of sale::Method. `service` is a payment through gavel-payment. `offset` moves an
/// excess to another document of the same kind and party. `netting` pays an invoice out of a settlement.
enum class Method : std::uint8_t { bank = 0, cash = 1, service = 2, offset = 3, terminal = 4, cheque = 5, netting = 6 };
constexpr bool is_known(Method method) { return method <= Method::netting; }
inline constexpr std::array<std::string_view, 7> kMethodNames{"bank",     "cash",   "service", "offset",
                                                              "terminal", "cheque", "netting"};
constexpr std::string_view words_for(Method method) { return kMethodNames[static_cast<std::size_t>(method)]; }

/// A write-off is an offset with this reference and no counterpart, so that clients of level 3 can read its document.
inline constexpr std::string_view kWriteOff = "write-off";

/// A buyer's payment of an invoice, or a payout of a settlement. Only the state `made` counts toward the balance.
struct Payment {
  std::uint64_t id = 0;
  DocumentId document = 0;
  WallTime time = {};
  Amount amount = 0;  ///< Negative: a refund to the buyer, or money that the consignor returned.
  Method method = Method::bank;
  PaymentState state = PaymentState::made;
  std::string reference = {};  ///< The bank's reference, or the key at the payment service.
  std::string reason = {};     ///< Why the payment service declined it, or why it was written off.
  bool is_write_off() const { return method == Method::offset && reference == kWriteOff; }
  /// Offsets that add up to zero on one invoice, and move hammer prices between the journal's accounts that they name.
  bool is_rebooking() const {
    return method == Method::offset && (reference == "unsettled lots" || reference == "own lots" ||
                                        reference == "donated lots" || reference == "shop");
  }
  GAVEL_FIELDS(id, document, time, amount, method, state, reference, reason);
  bool operator==(const Payment&) const = default;
};

/// A document with what has happened to it since it was issued.
struct Statement {
  Document document = {};
  Amount credited = 0;  ///< By how much its corrections have reduced its total.
  std::vector<Payment> payments = {};
  GAVEL_FIELDS(document, credited, payments);
  bool operator==(const Statement&) const = default;
};

enum class Handover : std::uint8_t { waiting = 0, collected = 1, shipped = 2 };
constexpr bool is_known(Handover handover) { return handover <= Handover::shipped; }
constexpr std::string_view words_for(Handover handover) {
  constexpr std::array<std::string_view, 3> kWords{"waiting", "collected", "shipped"};
  return kWords[static_cast<std::size_t>(handover)];
}

/// Whether a sold lot has left the house.
struct Delivery {
  std::string lot = {};
  Paddle paddle = 0;  ///< The buyer who received it.
  Handover state = Handover::waiting;
  WallTime time = {};
  std::string note = {};  ///< Who collected it, or a tracking number.
  GAVEL_FIELDS(lot, paddle, state, time, note);
  bool operator==(const Delivery&) const = default;
};

}  // namespace gavel::ledger
