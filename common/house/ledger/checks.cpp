#include "common/house/ledger/checks.hpp"

#include <algorithm>
#include <initializer_list>
#include <set>

#include "common/base/plain_text.hpp"
#include "common/house/ledger/lines.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/house/sale/terms.hpp"

namespace gavel::ledger {
namespace {

constexpr std::size_t kMaxTranslations = 32;
constexpr std::uint32_t kMaxDueDays = 366;
/// The settings travel in one command.
constexpr std::size_t kMaxTableBytes = 32'000;

struct Field {
  const char* name;
  const std::string& text;
  bool has_lines = false;
};

Result<void> check_texts(std::initializer_list<Field> fields) {
  for (const auto& [name, text, has_lines] : fields)
    if (has_lines ? !is_plain_lines(text, kMaxText) : !is_plain_text(text, 0, kMaxLabel))
      return fail("text_invalid"_code, std::string("the ") + name + " must be plain text of at most " +
                                           std::to_string(has_lines ? kMaxText : kMaxLabel) + " bytes" +
                                           (has_lines ? "" : " on one line"));
  return {};
}

Result<void> check_name(const std::string& name) {
  if (sale::is_tax_name(name)) return {};
  return fail("tax_name_invalid"_code,
              "the name of a tax treatment or a tax status must be 1 to 32 lower-case letters, digits, '-' or '.'");
}

/// An empty name refers to nothing.
Result<void> check_reference(const TaxTable& table, const std::string& name) {
  if (name.empty() || find_treatment(table, name) != nullptr) return {};
  if (auto valid = check_name(name); !valid) return valid;
  return fail("unknown_tax_treatment"_code,
              "the tax table has no treatment '" + name + "'. List the treatments with gavel ledger tax show");
}

Result<void> check_treatment(const Treatment& one) {
  if (auto valid = check_name(one.name); !valid) return valid;
  if (!TaxRate::is_valid(one.hammer_rate, one.hammer_tenths) ||
      !TaxRate::is_valid(one.premium_rate, one.premium_tenths) ||
      !TaxRate::is_valid(one.commission_rate, one.commission_tenths) ||
      !TaxRate::is_valid(one.payout_rate, one.payout_tenths))
    return fail("rate_invalid"_code, "treatment " + one.name + ": rates must be 0 to 100 %");
  if (one.translations.size() > kMaxTranslations)
    return fail("tax_table_too_large"_code,
                "treatment " + one.name + ": use at most " + std::to_string(kMaxTranslations) + " translations");
  for (const auto& [language, text] : one.translations)
    if (auto valid = check_texts({{"language", language}, {"wording", text}}); !valid) return valid;
  return check_texts({{"wording", one.wording}});
}

Result<void> check_table(const TaxTable& table) {
  if (table.treatments.size() > kMaxTreatments || table.rules.size() > kMaxTaxRules ||
      wire::encode(table).size() > kMaxTableBytes)
    return fail("tax_table_too_large"_code,
                "the tax table is too large; use at most " + std::to_string(kMaxTreatments) + " treatments, " +
                    std::to_string(kMaxTaxRules) + " rules and " + std::to_string(kMaxTableBytes) + " bytes");
  std::set<std::string> names;
  for (const Treatment& one : table.treatments) {
    if (auto valid = check_treatment(one); !valid) return valid;
    if (!names.insert(one.name).second)
      return fail("tax_treatment_repeated"_code, "the tax table has two treatments named '" + one.name + "'");
  }
  for (const TaxRule& rule : table.rules)
    for (const auto& valid : {check_name(rule.buyer), check_name(rule.treatment), check_reference(table, rule.lot),
                              check_reference(table, rule.treatment)})
      if (!valid) return valid;
  for (const auto& valid : {check_reference(table, table.services), check_reference(table, table.shop)})
    if (!valid) return valid;
  const RoyaltyScale& scale = table.royalty;
  if (!sale::are_bands(scale.bands) || std::min(scale.threshold, scale.cap) < 0)
    return fail("rate_invalid"_code,
                "the royalty's rates must be 0 to 100 %, and each band must start above the previous one");
  return check_texts({{"title", table.title}});
}

Result<void> check_recipient(Paddle paddle, const Party& party) {
  if (paddle == 0 && party.person == 0 && party.account.empty())
    return fail("party_required"_code, "specify a paddle or a consignor");
  return check_party(party);
}

}  // namespace

Result<void> check_party(const Party& party) {
  return check_texts({{"account", party.account},
                      {"name", party.name},
                      {"company", party.company},
                      {"address", party.address, true},
                      {"delivery address", party.delivery_address, true},
                      {"e-mail address", party.email},
                      {"phone number", party.phone},
                      {"VAT ID", party.vat_id},
                      {"tax exemption", party.tax_exemption},
                      {"language", party.language}});
}

Result<void> check_settings(const Settings& settings) {
  const Issuer& issuer = settings.issuer;
  if (issuer.due_days > kMaxDueDays)
    return fail("duration_invalid"_code, "invoices must be due within " + std::to_string(kMaxDueDays) + " days");
  for (const auto& valid : {check_party(issuer.party), check_texts({{"bank details", issuer.bank, true},
                                                                    {"note", issuer.note, true},
                                                                    {"footer", issuer.footer, true},
                                                                    {"name of the tax", issuer.tax_name}})})
    if (!valid) return valid;
  return check_table(settings.tax);
}

Result<void> check_extra(const Extra& extra, const TaxTable& table) {
  // Thousands of extra lines must add up without overflow, on top of the lots.
  constexpr Amount kMaxExtra = sale::kMaxAmount / 100;
  if (extra.kind < LineKind::shipping || extra.kind > LineKind::royalty)
    return fail("extra_kind_invalid"_code,
                "an extra line must be shipping, a fee, a discount, a donation or a royalty");
  if (extra.amount <= 0 || extra.amount > kMaxExtra)
    return fail("amount_invalid"_code, "the amount of an extra line is 0 or too large");
  for (const auto& valid :
       {check_recipient(extra.paddle, extra.party), check_texts({{"description", extra.description}})})
    if (!valid) return valid;
  return check_reference(table, extra.treatment);
}

Result<void> check_agreement(const Agreement& agreement, const TaxTable& table) {
  if (agreement.commission && !sale::are_bands(*agreement.commission))
    return fail("rate_invalid"_code,
                "the commission must be 0 to 100 %, and each band must start at a higher price than the previous one");
  const std::string& status = agreement.tax_status;
  if (!status.empty() && status != kDomestic && std::ranges::count(table.rules, status, &TaxRule::buyer) == 0) {
    if (auto valid = check_name(status); !valid) return valid;
    return fail("tax_rule_missing"_code, "the tax table has no rule for buyers with the status '" + status +
                                             "'. List the rules with gavel ledger tax show");
  }
  return check_recipient(agreement.paddle, agreement.party);
}

Result<void> check_delivery(const Delivery& delivery) {
  if (!sale::is_lot_number(delivery.lot)) return fail("lot_number_invalid"_code, "invalid lot number");
  return check_texts({{"note", delivery.note}});
}

}  // namespace gavel::ledger
