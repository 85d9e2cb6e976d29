// The content of messages that carry a document of the ledger.
#pragma once

#include "tools/mail/content.hpp"

namespace gavel::mail {

/// For invoices, credit notes, reminders and settlements. An error defers the message.
cli::ClusterResult<void> add_document(const Gathering& from, Content& content);

}  // namespace gavel::mail
