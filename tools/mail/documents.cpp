#include "tools/mail/documents.hpp"

namespace gavel::mail {

cli::ClusterResult<void> add_document(const Gathering& from, Content& content) {
  content.values.fields["document"] = from.job.document;
  if (!from.recipient.account.empty()) content.values.fields["documents_url"] = from.site + "/account#invoices";
  return {};
}

}  // namespace gavel::mail
