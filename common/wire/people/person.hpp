// A person: a bidder or a consignor, with or without an account. Other groups store only the person's ID.
#pragma once

#include <charconv>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/time.hpp"
#include "common/wire/fields.hpp"

namespace gavel::people {

/// IDs start at 1 and are never reused. 0 means no person.
using PersonId = std::uint64_t;

inline constexpr std::string_view kPersonPrefix = "person:";

/// The name that stands for a person where a sale expects the name of a bidder or a seller, such as "person:17".
inline std::string name_for(PersonId id) { return std::string(kPersonPrefix) + std::to_string(id); }

/// The inverse of name_for. Returns 0 for any other name.
inline PersonId id_in(std::string_view name) {
  if (!name.starts_with(kPersonPrefix)) return 0;
  name.remove_prefix(kPersonPrefix.size());
  PersonId id = 0;
  const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), id);
  return error == std::errc() && end == name.data() + name.size() && !name.starts_with('0') ? id : 0;
}

struct Address {
  std::string street = {};  ///< May have several lines.
  std::string postcode = {};
  std::string city = {};
  std::string region = {};   ///< The state, province or county.
  std::string country = {};  ///< An ISO 3166-1 code, such as "DE".
  GAVEL_FIELDS(street, postcode, city, region, country);
  bool operator==(const Address&) const = default;

  /// Some countries have no postcodes.
  bool is_complete() const { return !street.empty() && !city.empty() && !country.empty(); }
};

/// What only staff and the person may see. Every field may be empty.
struct Details {
  std::string name = {};
  std::string company = {};
  std::string email = {};
  std::string phone = {};
  Address billing = {};
  Address delivery = {};  ///< If it is empty, goods go to the billing address.
  std::string vat_number = {};
  std::string tax_exemption = {};  ///< The reason or the certificate's number. Only staff can set it.
  std::string language = {};       ///< A language tag, such as "de" or "en-GB".
  GAVEL_FIELDS(name, company, email, phone, billing, delivery, vat_number, tax_exemption, language);
  bool operator==(const Details&) const = default;
};
inline std::string shown(const Details& /*details*/) { return "(private)"; }

/// What staff record about a person. It is part of the person's data download.
struct StaffNotes {
  std::string reference = {};  ///< The auction house's own customer number. Imports match by it.
  std::string notes = {};
  GAVEL_FIELDS(reference, notes);
  bool operator==(const StaffNotes&) const = default;
};
inline std::string shown(const StaffNotes& /*notes*/) { return "(private)"; }

enum class State : std::uint8_t {
  active = 0,
  deleting = 1,  ///< Deletion was requested, and waits for open bids and unpaid invoices.
  deleted = 2    ///< Only the ID is left.
};
constexpr bool is_known(State state) { return state <= State::deleted; }
constexpr std::string_view words_for(State state) {
  return state == State::active ? "active" : state == State::deleting ? "deleting" : "deleted";
}

struct Person {
  PersonId id = 0;
  std::string account = {};  ///< Empty if the person has no login.
  Details details = {};
  StaffNotes staff = {};
  bool email_verified = false;
  bool approved = false;
  State state = State::active;
  WallTime created = {};
  std::uint64_t revision = 0;             ///< Rises with every change.
  std::vector<PersonId> merged_ids = {};  ///< The IDs of duplicates that were merged into this person.
  std::string waits_for = {};             ///< Why the deletion has not happened yet.
  GAVEL_FIELDS(id, account, details, staff, email_verified, approved, state, created, revision, merged_ids, waits_for);
  bool operator==(const Person&) const = default;
};

/// Identifies a person by ID or, if `id` is 0, by `name`: an account's name, or a name such as "person:17".
struct PersonRef {
  PersonId id = 0;
  std::string name = {};
  GAVEL_FIELDS(id, name);
  bool operator==(const PersonRef&) const = default;
};

}  // namespace gavel::people
