// Finds e-mail addresses, phone numbers and postal addresses in a column that has no field.
#pragma once

#include "client/office/import/columns.hpp"

namespace gavel::office {

/// `kind` is kEmails, kPhones or kAddresses. The column must have values.
bool looks_like_contacts(const ImportColumn& column, ValueKinds kind);

}  // namespace gavel::office
