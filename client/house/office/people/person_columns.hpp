// The columns of a spreadsheet of people, and the values that people write into them.
#pragma once

#include <string>

#include "client/house/office/import/columns.hpp"

namespace gavel::office {

const Vocabulary& person_vocabulary();

bool is_mailchimp_export(const ColumnPlan& plan);

/// Begins the reference that a donor ID becomes, so that it never equals a customer number.
inline constexpr const char* kDonorPrefix = "Donor ";

/// Whether the references come from a column such as "Donor ID", without the user's choice. A couple can share such an
/// ID, so it is weaker evidence than a customer number.
bool has_donor_ids(const ColumnPlan& plan);

/// Turns the name of a country or a language into its code, such as "Germany" into "DE". Other text is returned as it
/// is, so that people::check reports it. A VAT number or a tax exemption such as "no" becomes empty.
std::string normalized_detail(std::string_view key, const std::string& text);

}  // namespace gavel::office
