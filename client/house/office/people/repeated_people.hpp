// Finds the rows of one file that are the same person, such as a buyer with one row for each lot.
#pragma once

#include <map>

#include "client/house/office/people/person_row.hpp"

namespace gavel::office {

struct RepeatedPeople {
  std::map<std::size_t, std::size_t> first_lines = {};  ///< For each line that repeats a person.
  std::map<std::size_t, PersonRow> joined = {};  ///< The details from all of a person's rows, by their first line.
};

/// Two rows are one person if they have the same name and the same contact, number or paddle, and if no number or
/// e-mail address tells them apart. A name alone is not enough.
RepeatedPeople find_repeated_people(const ColumnPlan& plan);

}  // namespace gavel::office
