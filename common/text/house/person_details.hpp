// The fields of a person's details, and the rules for their values. Nodes and clients apply the same rules.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/phrase.hpp"
#include "common/wire/people/messages.hpp"

namespace gavel::people {

struct DetailField {
  std::string_view key;   ///< In JSON, forms and spreadsheets.
  std::size_t max_bytes;  ///< The limit of its value.
  std::string& (*in)(Details& details);
  bool multiline = false;

  const std::string& of(const Details& details) const { return in(const_cast<Details&>(details)); }
};

// NOLINTNEXTLINE(bugprone-macro-parentheses): the argument is the name of a member.
#define GAVEL_DETAIL(member) [](Details& details) -> std::string& { return details.member; }
inline constexpr std::array kDetailFields{DetailField{"name", 200, GAVEL_DETAIL(name)},
                                          DetailField{"company", 200, GAVEL_DETAIL(company)},
                                          DetailField{"email", 254, GAVEL_DETAIL(email)},
                                          DetailField{"phone", 64, GAVEL_DETAIL(phone)},
                                          DetailField{"billing_street", 400, GAVEL_DETAIL(billing.street), true},
                                          DetailField{"billing_postcode", 20, GAVEL_DETAIL(billing.postcode)},
                                          DetailField{"billing_city", 120, GAVEL_DETAIL(billing.city)},
                                          DetailField{"billing_region", 120, GAVEL_DETAIL(billing.region)},
                                          DetailField{"billing_country", 2, GAVEL_DETAIL(billing.country)},
                                          DetailField{"delivery_street", 400, GAVEL_DETAIL(delivery.street), true},
                                          DetailField{"delivery_postcode", 20, GAVEL_DETAIL(delivery.postcode)},
                                          DetailField{"delivery_city", 120, GAVEL_DETAIL(delivery.city)},
                                          DetailField{"delivery_region", 120, GAVEL_DETAIL(delivery.region)},
                                          DetailField{"delivery_country", 2, GAVEL_DETAIL(delivery.country)},
                                          DetailField{"vat_number", 32, GAVEL_DETAIL(vat_number)},
                                          DetailField{"tax_exemption", 200, GAVEL_DETAIL(tax_exemption)},
                                          DetailField{"language", 35, GAVEL_DETAIL(language)}};
#undef GAVEL_DETAIL

inline constexpr std::size_t kMaxReference = 64;
inline constexpr std::size_t kMaxNotes = 4'000;

/// One mailbox, without a display name, comments or quoting, so that it is safe in an SMTP command and in a header.
bool is_email(std::string_view text);
/// The form in which addresses are compared: ASCII letters in lower case.
std::string email_key(std::string_view email);
/// A two-letter code of ISO 3166-1 in upper case, or XK for Kosovo.
bool is_country(std::string_view code);

struct InvalidField {
  std::string_view key;
  Phrase why;  ///< It does not repeat the value.

  Refused refusal() const { return {Refusal::bad_field, why.text(), std::string(key)}; }
};
/// Each returns the first field that is invalid.
std::optional<InvalidField> find_invalid_field(const Details& details);
std::optional<InvalidField> find_invalid_field(const StaffNotes& staff);
/// The same as a reply.
std::optional<Refused> check(const Details& details);
std::optional<Refused> check(const StaffNotes& staff);

/// The result of a merge. The duplicate fills the empty fields, and its notes are appended. An address is taken as a
/// whole. A verified e-mail address replaces one that is not verified.
Person merged_person(Person into, const Person& duplicate);

}  // namespace gavel::people
