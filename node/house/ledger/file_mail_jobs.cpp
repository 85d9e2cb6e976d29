// The outbox job that passes the ledger's documents to the mail queue, one batch at a time.
#include <utility>

#include "common/wire/family.hpp"
#include "common/wire/people/mail.hpp"
#include "node/house/ledger/files.hpp"

namespace gavel::ledger {
namespace {

class DocumentMailJobs final : public outbox::Source {
 public:
  DocumentMailJobs() : Source({.interval = 500ms}) {}

  bool list(const outbox::View& view, outbox::Jobs& due) override {
    const wire::Decoded<filing::Answer> answer(
        view.query(ServiceKind::ledger, wire::encode_as<filing::Question>(filing::AskUnqueuedMail{})));
    auto* batch = answer.get_if<filing::UnqueuedMail>();
    if (!batch || batch->requests.empty()) return true;
    // The mail queue ignores a request whose key it knows, so batches may overlap.
    const std::string key = "document mail through " + std::to_string(batch->through);
    auto record = [key, through = batch->through](const outbox::View& /*view*/, BytesView reply, outbox::Jobs& next) {
      const wire::Decoded<mail::Reply> decoded(reply);
      const auto* done = decoded.get_if<mail::MailDone>();
      if (!done || done->verdict == mail::Verdict::full) return;
      next.push_back({key, outbox::Command{ServiceKind::ledger,
                                           wire::encode_as<filing::Command>(filing::DocumentMailQueued{through})}});
    };
    due.push_back({key, outbox::Command{ServiceKind::people,
                                        wire::encode_as<mail::Command>(mail::QueueMail{std::move(batch->requests)}),
                                        std::move(record)}});
    return true;
  }
};

}  // namespace

std::unique_ptr<outbox::Source> document_mail_jobs() { return std::make_unique<DocumentMailJobs>(); }

}  // namespace gavel::ledger
