#include "node/accounts/security_notices.hpp"

#include <string>

#include "common/wire/family.hpp"
#include "common/wire/people/mail.hpp"
#include "common/wire/shop/customers.hpp"
#include "node/outbox/sequence.hpp"

namespace gavel::shop {
namespace {

class SecurityNoticeJobs final : public outbox::Sequence {
 public:
  SecurityNoticeJobs() : Sequence({500ms}) {}

 private:
  void begin(const outbox::View& view) override {
    const wire::Decoded<customers::Answer> answer(
        view.query(ServiceKind::customers, wire::encode_as<customers::Question>(customers::AskSecurityNotices{})));
    const auto* due = answer.get_if<customers::SecurityNotices>();
    if (due == nullptr || due->notices.empty()) return;
    mail::QueueMail queue;
    for (const customers::SecurityNotice& one : due->notices) {
      const std::string name(words_for(one.notice));
      queue.requests.push_back({.key = name + " " + std::to_string(one.time.micros),
                                .kind = mail::Kind::verify,
                                .person = one.person,
                                .document = name});
    }
    send(ServiceKind::people, wire::encode_as<mail::Command>(queue),
         [this, queued = customers::SecurityNoticesQueued{due->notices}](const outbox::View& now, BytesView bytes) {
           const wire::Decoded<mail::Reply> reply(bytes);
           const auto* done = reply.get_if<mail::MailDone>();
           if (done == nullptr || done->verdict != mail::Verdict::ok) return pause(now);
           send(ServiceKind::customers, wire::encode_as<customers::Command>(queued),
                [](const outbox::View& /*view*/, BytesView /*reply*/) {});
         });
  }
};

}  // namespace

DueNotices::DueNotices(SQLite::Database& database, RowSum& sum)
    : rows_(database, sum), oldest_(database, "ORDER BY time, person, notice LIMIT ?") {}

void DueNotices::add(const customers::SecurityNotice& notice) {
  const Row row{notice.person, notice.notice, notice.time};
  if (const auto before = rows_.find(row.person, row.notice))
    rows_.update(*before, row);
  else
    rows_.insert(row);
}

customers::SecurityNotices DueNotices::oldest() const {
  customers::SecurityNotices due;
  for (const Row& row : oldest_.all(mail::kMaxBatch)) due.notices.push_back({row.person, row.notice, row.time});
  return due;
}

bool DueNotices::finish(const customers::SecurityNoticesQueued& queued) {
  bool changed = false;
  for (const customers::SecurityNotice& notice : queued.notices) {
    const auto row = rows_.find(notice.person, notice.notice);
    if (!row || row->time != notice.time) continue;
    rows_.remove(*row);
    changed = true;
  }
  return changed;
}

outbox::Sources account_job_sources() {
  outbox::Sources sources;
  sources.push_back(std::make_unique<SecurityNoticeJobs>());
  return sources;
}

}  // namespace gavel::shop
