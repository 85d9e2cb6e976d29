// A person's record as JSON, for listings and for the person's data download.
#pragma once

#include <string>

#include "client/print/output.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::office {

/// Flat, with the keys of people::kDetailFields. An empty field is null.
cli::Row person_json(const people::Person& person);

/// The name, or else the company, the account or "person 17".
std::string display_name(const people::Person& person);

}  // namespace gavel::office
