// Finds contact details, VAT numbers and IBANs in a column that has no field.
#pragma once

#include "client/house/office/import/columns.hpp"

namespace gavel::office {

/// `kind` is kEmails, kPhones or kAddresses. The column must have values.
bool looks_like_contacts(const ImportColumn& column, ValueKinds kind);
bool looks_like_vat_numbers(const ImportColumn& column, const ColumnPlan& plan);
bool looks_like_ibans(const ImportColumn& column);

}  // namespace gavel::office
