#include "tools/mail/documents.hpp"

#include <utility>

#include "common/ledger/totals.hpp"

namespace gavel::mail {

cli::ClusterResult<void> add_document(const Gathering& from, Content& content) {
  content.values.fields["document"] = from.job.document;
  if (!from.recipient.account.empty()) content.values.fields["documents_url"] = from.site + "/account#invoices";
  const auto view = from.files.find(from.job.document);
  if (!view) return cli::fail(view.error());
  const std::string name = documents::file_name_of(from.job.document);
  if (from.job.kind == Kind::reminder) {
    content.obsolete = ledger::balance_of(view->statement) <= 0;
    if (content.obsolete) return {};
    auto reminder = from.files.reminder_for(view->statement, from.job.queued);
    if (!reminder) return cli::fail(reminder.error());
    content.attachments.push_back({"reminder-" + name, *std::move(reminder)});
  }
  auto issued = from.files.pdf_of(*view);
  if (!issued) return cli::fail(issued.error());
  content.attachments.push_back({name, *std::move(issued)});
  return {};
}

}  // namespace gavel::mail
