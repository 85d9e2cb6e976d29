#include "client/house/office/people/person_columns.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "client/house/office/import/planned_line.hpp"
#include "client/house/office/people/contact_columns.hpp"
#include "client/house/office/people/exemption_words.hpp"
#include "client/house/office/people/locale_codes.hpp"
#include "common/text/house/person_details.hpp"
#include "common/text/house/tax_ids.hpp"
#include "common/text/text.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::office {
namespace {

constexpr LotField person_column(std::string_view key, std::string_view names) { return {.key = key, .names = names}; }

/// The headers are written as sheet::bare_word() returns them. Each key is recognized too.
constexpr std::array kPersonColumns{
    person_column(
        "name",
        "fullname biddername buyername consignorname sellername customername clientname contactname contact "
        "bidder buyer consignor seller vendor vendorname donor donorname guest guestname bieter einlieferer nom naam"),
    person_column("first_name", "first givenname forename firstnames vorname fname prenom voornaam"),
    person_column("last_name", "last surname familyname nachname familienname lname achternaam"),
    person_column("company",
                  "companyname business businessname organization organisation firm firma unternehmen organizationname "
                  "organisationname organization1name"),
    person_column("email", "emailaddress mail email1 primaryemail emailadresse emails courriel"),
    person_column("phone",
                  "phonenumber phoneno telephone tel mobile mobilephone cell cellphone phone1 primaryphone telefon "
                  "telefonnummer handy mobil mobiltelefon mobilenumber mobileno telephonenumber telno contactnumber "
                  "contactno phonenumbers telefoon"),
    person_column("billing_street",
                  "street street1 address address1 addressline1 streetaddress billingaddress billingaddress1 strasse "
                  "anschrift adresse line1 streetname strassenr strassehausnummer strasseundhausnummer straat"),
    person_column(
        "billing_street_2",
        "street2 address2 addressline2 billingaddress2 adresszusatz line2 line3 street3 address3 "
        "addressline3 strasse2 strasse3 extendedaddress pobox apt aptno apartment aptsuite aptunit suite flat"),
    person_column("billing_postcode",
                  "postcode postalcode zip zipcode zippostalcode billingzip plz postleitzahl codepostal codigopostal "
                  "postnr postnummer postinumero kodpocztowy zippostcode"),
    person_column("billing_city",
                  "city town towncity ort stadt wohnort ville plaats woonplaats citytown ciudad citta cidade miasto "
                  "postort poststed"),
    person_column("billing_region",
                  "region state province county stateprovince billingstate bundesland provincecode statecode "
                  "provincestate stateregion"),
    person_column("billing_country", "country countrycode land countryregion landregion countryname pays"),
    person_column("delivery_street",
                  "deliveryaddress deliveryaddress1 shippingaddress shippingaddress1 shippingstreet lieferadresse"),
    person_column("delivery_street_2", "deliveryaddress2 shippingaddress2 shippingstreet2"),
    person_column("delivery_postcode", "deliveryzip shippingpostcode shippingzip shippingpostalcode lieferplz"),
    person_column("delivery_city", "deliverytown shippingcity lieferort"),
    person_column("delivery_region", "deliverystate shippingregion shippingstate"),
    person_column("delivery_country", "shippingcountry lieferland"),
    person_column(
        "vat_number",
        "vat vatno vatid vatregno ustid ustidnr umsatzsteuerid vatregistrationnumber vatnr vatreg vatregnumber "
        "euvatnumber ustidnummer umsatzsteueridentifikationsnummer uidnr uidnummer mwstnr ntva notva numerotva "
        "numerodetva tvaintracommunautaire ntvaintracommunautaire btwnummer btwnr btwid partitaiva piva"),
    person_column("tax_exemption",
                  "exempt exemption taxexempt taxexemptid resale resalenumber resalecertificate steuerbefreiung "
                  "resalenum resaleno taxresaleno"),
    person_column("language", "lang locale sprache"),
    person_column("reference",
                  "ref id customerno customernumber customerid clientno clientnumber clientid consignorno "
                  "consignornumber consignorid consignorcode sellerno sellerid sellercode vendorno vendorcode "
                  "kundennummer kundennr einlieferernummer einlieferernr einliefererid kdnr kdnummer kundenid custno "
                  "custid vendornumber vendorid sellernumber"),
    person_column("notes", "note comment comments remarks notiz notizen bemerkung bemerkungen"),
    person_column("paddle",
                  "paddleno paddlenumber bidderno biddernumber bidcard bidcardno bidnumber bieternummer bieternr"),
    person_column("middle_name", "middle mi middleinitial additionalname weiterevornamen tussenvoegsel"),
    person_column("name_suffix", "suffix"),
    person_column(
        "display_name",
        "customer client supplier customerfullname customerdisplayname displaynameas fileas kunde winner winnername"),
    person_column("billing_house_number",
                  "housenumber houseno streetnumber streetno buildingnumber hausnummer hausnr hnr huisnummer huisnr"),
    person_column("delivery_house_number", ""),
    person_column("billing_city_line",
                  "plzort plzundort plzstadt citystatezip citystzip citystatezipcode citystateandzip cityzip zipcity "
                  "postcodecity citypostcode townpostcode cpville"),
    person_column("delivery_city_line", ""),
    person_column("person", ""),
    person_column("bank_account", "iban ibanno ibannr ibannumber bankiban bankaccountno bankaccountnumber"),
    person_column("bank_code", "bic swift swiftcode biccode bicswift swiftbic"),
    person_column("account_holder", "accountholdername bankaccountname bankaccountholder kontoinhaber"),
    person_column("commission",
                  "commissionrate sellercommission sellerscommission vendorcommission vendorscommission "
                  "consignorcommission provision provisionssatz")};

constexpr std::string_view kRepeatablePersonFields =
    "email phone company notes tax_exemption display_name billing_street billing_street_2 billing_house_number "
    "billing_postcode billing_city billing_region billing_country "
    "delivery_street delivery_street_2 delivery_house_number delivery_postcode delivery_city delivery_region "
    "delivery_country billing_city_line delivery_city_line";

/// Exports put these words before or after the name of a field. The last list tells a person's addresses apart.
constexpr std::string_view kDeliveryQualifiers = "shipping shipto ship delivery liefer";
constexpr std::string_view kPlainQualifiers =
    "billing billto invoiceto bill invoice rechnungs default primary main customer contact client bidder buyer "
    "consignor mobile cell day daytime evening car value address";
constexpr std::string_view kAddressQualifiers =
    "home business work office company other mailing postal personal alternate alt secondary privat geschaeftlich "
    "weitere weiteres po sa address1 address2 address3 address4";

const LotField* person_field(const std::string& word) {
  for (const LotField& field : kPersonColumns)
    if (!word.empty() && (word == bare_word(std::string(field.key)) || is_among(word, field.names))) return &field;
  return nullptr;
}

bool is_address_field(const LotField& field) {
  return field.key.starts_with("billing_") || field.key.starts_with("delivery_");
}

/// Recognizes what remains of a header without its qualifiers, such as "city", "phone2" or the "3" of "Bill to 3".
const LotField* unqualified_field(std::string word, const std::string& qualifier) {
  if (word == "suburb") return person_field("city");
  if (word == "formatted") return person_field("street");
  if (is_among(qualifier, "billto shipto invoiceto") && (word.empty() || is_among(word, "1 2 3 4 5")))
    return person_field(word <= "1" ? "street" : "street2");
  if (const LotField* field = person_field(word)) {
    const bool is_own_name =
        is_among(std::string(field->key), "first_name last_name") && is_among(qualifier, kPlainQualifiers);
    return is_own_name || is_address_field(*field) || is_among(std::string(field->key), "email phone") ||
                   word == "company"
               ? field
               : nullptr;
  }
  std::erase_if(word, [](char c) { return c <= '9'; });
  const LotField* field = person_field(word);
  return field != nullptr && is_among(std::string(field->key), "email phone") ? field : nullptr;
}

/// Strips up to `depth` qualifiers from a header such as "Default Address Zip" or "E-mail 1 - Value".
ColumnName qualified_column(const std::string& word, const std::string& stripped, int depth) {
  static const auto kQualifiers = split_at(
      std::string(kDeliveryQualifiers).append(" ").append(kAddressQualifiers).append(" ").append(kPlainQualifiers),
      " ");
  if (const LotField* field = unqualified_field(word, stripped))
    return {field, is_among(word, "address formatted") ? Match::vague_words : Match::words};
  if (depth == 0) return {};
  // Leading qualifiers come first, because "Address Company" is a company and "Company Address" is an address.
  for (std::size_t i = 0; i < 2 * kQualifiers.size(); ++i) {
    const bool leads = i < kQualifiers.size();
    const std::string& qualifier = kQualifiers[i % kQualifiers.size()];
    if (leads ? !word.starts_with(qualifier) : !word.ends_with(qualifier)) continue;
    ColumnName name = qualified_column(word.substr(leads ? qualifier.size() : 0, word.size() - qualifier.size()),
                                       qualifier, depth - 1);
    if (name.field == nullptr) continue;
    const std::string_view key = name.field->key;
    if (key == "company" && !leads) continue;
    if (is_among(qualifier, kAddressQualifiers)) name.group = qualifier;
    if (!is_among(qualifier, kDeliveryQualifiers)) return name;
    // "Shipping Company" can be a carrier, and the recipient can be another person.
    if (!is_address_field(*name.field))
      return key == "phone" ? ColumnName{name.field, Match::vague_words} : ColumnName{};
    name.field = person_field("delivery" + bare_word(std::string(key.substr(key.find('_')))));
    return name;
  }
  return {};
}

ColumnName recognize_person_column(const std::string& header) {
  constexpr std::size_t kLongestPersonHeader = 100;
  if (header.size() > kLongestPersonHeader) return {};
  std::string spelled = unicode::normalized(header, unicode::Form::nfd);
  replace_all(spelled, "#", " no");
  std::string word = bare_word(spelled);
  if (const LotField* field = person_field(word))
    return {.field = field, .match = Match::name, .is_money_term = field->key == "vat_number"};
  if (is_among(word, "sortcode routingnumber routingno bsb blz bankleitzahl"))
    return {person_field("bankcode"), Match::words};
  replace_all(word, "addressaddress", "address");  // Shopify's "Default Address Address1"
  return qualified_column(word, {}, 3);
}

ValueKinds wrong_for_person_field(const ImportColumn& column) {
  const std::string key(column.field->key);
  constexpr ValueKinds kNeverDetails = kAnswers | kAmounts | kPercentages | kUrls;
  if (is_among(key, "notes person")) return 0;
  if (key == "commission") return kAnswers | kAmounts | kDates | kEmails;
  if (key.starts_with("bank_")) return kAnswers | kEmails;
  if (key == "tax_exemption") return kAmounts | kPercentages;
  if (key == "email") return kNeverDetails | kNumbers | kPhones | kAddresses | kDates;
  if (is_among(key, "reference paddle")) return kAnswers;
  if (key == "phone") return kNeverDetails | kEmails | kAddresses | (column.match < Match::name ? kWords | kDates : 0);
  if (key.ends_with("_postcode")) return kAnswers | kEmails | kAddresses | kWords;
  if (key == "vat_number") {
    const bool has_rates =
        std::ranges::all_of(column.samples, [](const std::string& text) { return text.size() <= 5; });
    return kAnswers | kPercentages | kEmails | (has_rates ? kNumbers : 0);
  }
  if (is_among(key, "middle_name name_suffix") || key.ends_with("_street_2") || key.ends_with("_house_number"))
    return kEmails;
  if (key.ends_with("_region")) return kNeverDetails | kEmails;
  const bool only_names_role =
      is_among(key, "name display_name") && bare_word(column.header).find("name") == std::string::npos;
  return kNeverDetails | kEmails | kNumbers | kPhones | kDates | (only_names_role ? kCodes : 0);
}

/// "Mailing Address" beside a plain "City" and "ZIP" is one address, because no part occurs twice.
void join_address_groups(ColumnPlan& plan) {
  for (const ImportColumn& column : plan.columns)
    for (const ImportColumn& other : plan.columns)
      if (column.field != nullptr && is_address_field(*column.field) && other.field == column.field &&
          other.group != column.group)
        return;
  for (ImportColumn& column : plan.columns) column.group.clear();
}

void question_unclear_exemptions(ColumnPlan& plan, ImportColumn& column) {
  // Gavel's own export has the key as its header.
  if (column.field != person_field("taxexemption") || column.match == Match::mapped ||
      column.header == column.field->key)
    return;
  const std::string word = first_unclear_exemption(column, plan);
  if (word.empty()) return;
  column.unmap();
  plan.ask_about(column, OpenQuestion::Kind::contradicted_column,
                 phrase("{0} has {1}, which would exempt a person from tax (if it means no, write no)", column.label(),
                        gavel::quoted(word)),
                 "tax_exemption");
}

/// Some headers mean a field only beside certain other columns, or above certain values.
void settle_by_context(const ColumnPlan& plan, ImportColumn& column) {
  if (column.match == Match::mapped) return;
  const std::string word = bare_word(column.header);
  if (word == "person" && !column.values.are(kNumbers)) column.named = column.field = nullptr;
  if (column.field != nullptr && has_word(column.header, "suburb") &&
      std::ranges::any_of(plan.columns, [&](const ImportColumn& other) {
        return &other != &column && other.field == column.field && other.group == column.group &&
               !other.samples.empty();
      }))
    column.field = person_field(column.field->key == "billing_city" ? "street2" : "deliveryaddress2");
  // Without a bank code, an account number is usually the customer's number in a bookkeeping program.
  if (column.is_open() && plan.supplies("bank_code") &&
      is_among(word, "account accountno accountnumber konto kontonr kontonummer"))
    column.field = person_field("iban");
  if (column.is_open() && word == "accountname" && (plan.supplies("bank_code") || plan.supplies("bank_account")))
    column.field = person_field("accountholder");
}

bool names_donor_ids(const ImportColumn& column) {
  return is_among(bare_word(column.header), "donorid donorno donornumber");
}

/// Uses donor IDs as customer numbers, unless two rows share one.
void settle_donor_ids(ColumnPlan& plan, ImportColumn& column) {
  if (!column.is_open() || !names_donor_ids(column) || plan.column_for("reference") != nullptr) return;
  std::set<std::string> seen;
  for (const SheetRow& row : plan.body()) {
    const std::string id = PlannedLine{.row = &row}.text(column.index);
    if (id.empty() || id == "-" || ((kDonorPrefix + id).size() <= people::kMaxReference && seen.insert(id).second))
      continue;
    plan.remarks.push_back(phrase("{0} is not used as the customer number, because line {1} {2}", column.label(),
                                  row.number,
                                  seen.contains(id) ? phrase("repeats {0}", gavel::quoted(id))
                                                    : phrase("has the long value {0}", gavel::quoted(id))));
    return;
  }
  column.field = person_field("reference");
  column.match = Match::words;
}

void refine_person_columns(ColumnPlan& plan) {
  const bool is_from_mailchimp = is_mailchimp_export(plan);
  const auto guess = [&plan](ImportColumn& column, const char* field) {
    column.field = person_field(field);
    column.match = Match::words;
    plan.remarks.push_back(phrase("{0} is read as {1}, for example {2}; if that is wrong, {3}", column.label(),
                                  Phrase::field(column.field->key), column.example(), plan.how_to_choose(column)));
  };
  for (ImportColumn& column : plan.columns) {
    const std::string word = bare_word(column.header);
    settle_by_context(plan, column);
    settle_donor_ids(plan, column);
    question_unclear_exemptions(plan, column);
    // Mailchimp estimates this from an IP address.
    if (is_from_mailchimp && column.header == "REGION" && column.match != Match::mapped) column.unmap();
    if (column.contradiction == kNumbers && is_among(word, "bidder bieter") && plan.column_for("paddle") == nullptr)
      guess(column, "paddle");
    if (column.is_open() && is_among(word, "nr no nummer") && column.index > 0 &&
        plan.columns[column.index - 1].field == person_field("street") && !column.values.are(kPhones | kDatabaseIds))
      guess(column, "housenumber");
  }
  join_address_groups(plan);
}

void question_person_column(ColumnPlan& plan, const ImportColumn& column) {
  if (column.field != nullptr) return;
  const auto ask = [&](const Phrase& contents, const char* field) {
    plan.ask_about(column, OpenQuestion::Kind::contact_column,
                   phrase("{0} is not mapped to a field but looks like {1}, for example {2}", column.label(), contents,
                          column.example()),
                   field);
  };
  if (!plan.supplies("bank_account") && looks_like_ibans(column)) ask(phrase("bank accounts"), "bank_account");
  if (looks_like_vat_numbers(column, plan)) ask(phrase("VAT numbers"), "vat_number");
  for (const auto& [kind, field] : {std::pair(kEmails, "email"), {kPhones, "phone"}, {kAddresses, "billing_street"}}) {
    if (!plan.supplies(field) && looks_like_contacts(column, kind)) ask(name_of_kinds(kind), field);
  }
}

}  // namespace

const Vocabulary& person_vocabulary() {
  static const Vocabulary kVocabulary{
      kPersonColumns,        recognize_person_column, "name",      kRepeatablePersonFields, wrong_for_person_field,
      refine_person_columns, question_person_column,  "name email"};
  return kVocabulary;
}

bool is_mailchimp_export(const ColumnPlan& plan) {
  return !plan.columns_named("MEMBER_RATING").empty() || !plan.columns_named("LEID").empty();
}

bool has_donor_ids(const ColumnPlan& plan) {
  const ImportColumn* column = plan.column_for("reference");
  return column != nullptr && column->match != Match::mapped && names_donor_ids(*column);
}

std::string normalized_detail(std::string_view key, const std::string& text) {
  if (key == "vat_number") return people::effective_vat_number(text);
  if (key == "tax_exemption") return people::effective_tax_exemption(text);
  if (text.empty() || (key != "language" && !key.ends_with("_country"))) return text;
  std::string code = key == "language" ? language_code(text) : country_code(text);
  if (code.empty()) code = text;
  if (key == "language") replace_all(code, "_", "-");
  return code;
}

}  // namespace gavel::office
