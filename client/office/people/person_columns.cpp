#include "client/office/people/person_columns.hpp"

#include <unicode/locid.h>
#include <unicode/unistr.h>

#include <array>
#include <map>

#include "common/unicode/unicode.hpp"

namespace gavel::office {
namespace {

constexpr LotField person_column(std::string_view key, std::string_view names) { return {.key = key, .names = names}; }

/// The headers are written as sheet::bare_word() returns them. Each key is recognized too.
constexpr std::array kPersonColumns{
    person_column("name",
                  "fullname biddername buyername consignorname sellername customername clientname contactname contact "
                  "bidder buyer consignor seller vendor vendorname donor donorname guest guestname bieter einlieferer"),
    person_column("first_name", "first givenname forename firstnames vorname"),
    person_column("last_name", "last surname familyname nachname familienname"),
    person_column("company", "companyname business businessname organization organisation firm firma unternehmen"),
    person_column("email", "emailaddress mail email1 primaryemail emailadresse"),
    person_column("phone",
                  "phonenumber phoneno telephone tel mobile mobilephone cell cellphone phone1 primaryphone telefon "
                  "telefonnummer handy mobil"),
    person_column("billing_street",
                  "street street1 address address1 addressline1 streetaddress billingaddress billingaddress1 strasse "
                  "straße anschrift adresse"),
    person_column("billing_street_2", "street2 address2 addressline2 billingaddress2 adresszusatz"),
    person_column("billing_postcode", "postcode postalcode zip zipcode zippostalcode billingzip plz postleitzahl"),
    person_column("billing_city", "city town towncity ort stadt wohnort"),
    person_column("billing_region", "region state province county stateprovince billingstate bundesland"),
    person_column("billing_country", "country countrycode land"),
    person_column("delivery_street",
                  "deliveryaddress deliveryaddress1 shippingaddress shippingaddress1 shippingstreet lieferadresse"),
    person_column("delivery_street_2", "deliveryaddress2 shippingaddress2 shippingstreet2"),
    person_column("delivery_postcode", "deliveryzip shippingpostcode shippingzip shippingpostalcode lieferplz"),
    person_column("delivery_city", "deliverytown shippingcity lieferort"),
    person_column("delivery_region", "deliverystate shippingregion shippingstate"),
    person_column("delivery_country", "shippingcountry lieferland"),
    person_column("vat_number", "vat vatno vatid vatregno ustid ustidnr umsatzsteuerid"),
    person_column("tax_exemption", "taxexempt taxexemptid resale resalenumber resalecertificate steuerbefreiung"),
    person_column("language", "lang locale sprache"),
    person_column("reference",
                  "ref id customerno customernumber customerid clientno clientnumber clientid consignorno "
                  "consignornumber consignorid consignorcode sellerno sellerid sellercode vendorno vendorcode "
                  "kundennummer kundennr einlieferernummer einlieferernr"),
    person_column("notes", "note comment comments remarks notiz notizen bemerkung bemerkungen"),
    person_column("paddle",
                  "paddleno paddlenumber bidderno biddernumber bidcard bidcardno bidnumber bieternummer bieternr")};

ColumnName recognize_person_column(const std::string& header) {
  std::string spelled = header;
  replace_all(spelled, "#", " no");
  const std::string word = bare_word(spelled);
  for (const LotField& field : kPersonColumns)
    if (!word.empty() && (word == bare_word(std::string(field.key)) || is_among(word, field.names)))
      return {&field, Match::name};
  return {};
}

using Codes = std::map<std::string, std::string>;

void add_name(Codes& codes, const icu::UnicodeString& name, const char* code) {
  std::string text;
  codes.emplace(unicode::folded(name.toUTF8String(text)), code);
}

const Codes& country_codes() {
  static const Codes kCodes = [] {
    Codes codes{{"uk", "GB"},       {"great britain", "GB"}, {"england", "GB"},
                {"scotland", "GB"}, {"wales", "GB"},         {"northern ireland", "GB"},
                {"u.s.", "US"},     {"u.s.a.", "US"},        {"united states of america", "US"}};
    for (const char* const* code = icu::Locale::getISOCountries(); *code != nullptr; ++code) {
      const icu::Locale country("", *code);
      icu::UnicodeString name;
      for (const char* spelling : {*code, country.getISO3Country()}) add_name(codes, spelling, *code);
      for (const char* language : {"en", "de", "fr"}) add_name(codes, country.getDisplayCountry(language, name), *code);
    }
    return codes;
  }();
  return kCodes;
}

const Codes& language_codes() {
  static const Codes kCodes = [] {
    Codes codes;
    for (const char* const* code = icu::Locale::getISOLanguages(); *code != nullptr; ++code) {
      if (std::string_view(*code).size() != 2) continue;
      icu::UnicodeString name;
      add_name(codes, *code, *code);
      for (const char* language : {"en", "de", *code})
        add_name(codes, icu::Locale(*code).getDisplayLanguage(language, name), *code);
    }
    return codes;
  }();
  return kCodes;
}

}  // namespace

const Vocabulary& person_vocabulary() {
  static const Vocabulary kVocabulary{kPersonColumns, recognize_person_column, "name"};
  return kVocabulary;
}

std::string normalized_detail(std::string_view key, const std::string& text) {
  if (text.empty() || (key != "language" && !key.ends_with("_country"))) return text;
  const Codes& codes = key == "language" ? language_codes() : country_codes();
  const auto found = codes.find(unicode::folded(text));
  if (found != codes.end()) return found->second;
  std::string tag = text;
  if (key == "language") replace_all(tag, "_", "-");
  return tag;
}

}  // namespace gavel::office
