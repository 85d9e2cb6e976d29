#include "node/house/ledger/files.hpp"

#include <algorithm>
#include <utility>

#include "common/house/ledger/parties.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/person_ref.hpp"
#include "common/wire/people/notices.hpp"
#include "common/wire/visit.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::ledger {

struct DocumentFileRow {
  static constexpr std::string_view kTable = "document_files";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 3;
  std::string number = {};
  DocumentId id = 0;
  std::string sale = {};
  shop::Blob hash = {};  ///< Empty until a file is attached.
  shop::Blob token = {};
  WallTime sent = {};
  WallTime reminded = {};
  GAVEL_FIELDS(number, id, sale, hash, token, sent, reminded);
};

/// A document has at most one of each kind and one receipt, which bounds the table.
struct DocumentMailRow {
  static constexpr std::string_view kTable = "document_mail";
  static constexpr std::size_t kKeys = 2;
  static constexpr std::size_t kFixed = 2;
  std::string number = {};
  mail::Kind kind = mail::Kind::invoice;
  std::uint64_t id = 0;
  WallTime time = {};
  std::uint64_t person = 0;
  std::string account = {};
  std::string sale = {};
  GAVEL_FIELDS(number, kind, id, time, person, account, sale);
};

struct DocumentMailStateRow {
  static constexpr std::string_view kTable = "document_mail_state";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  int id = 1;
  bool automatic = true;
  std::uint64_t last_mail = 0;
  GAVEL_FIELDS(id, automatic, last_mail);
};

struct DeferredMailRow {
  static constexpr std::string_view kTable = "deferred_document_mail";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::string number = {};
  WallTime due = {};
  GAVEL_FIELDS(number, due);
};

namespace {

constexpr auto kWaitForDeskPayment = std::chrono::minutes(30);

mail::Kind mail_kind_of(const Document& document) {
  if (is_for_consignor(document.kind)) return mail::Kind::settlement;
  return document.kind == DocumentKind::invoice ? mail::Kind::invoice : mail::Kind::credit_note;
}

Bytes filing_reply(wire::MessageRef<filing::Reply> reply) { return wire::encode_as(reply); }
Bytes filing_answer(wire::MessageRef<filing::Answer> answer) { return wire::encode_as(answer); }

filing::FilingRefused no_such_document(const std::string& number) {
  return with_code("unknown_document"_code,
                   filing::FilingRefused{"there is no document \"" + number.substr(0, kMaxLabel) + '"', true});
}

}  // namespace

class DocumentFiles::State {
 public:
  State(SQLite::Database& database, shop::RowSum& sum, Lookup lookup, SaleLookup of_sale)
      : lookup_(std::move(lookup)),
        of_sale_(std::move(of_sale)),
        files_(database, sum, "CREATE INDEX IF NOT EXISTS document_files_by_hash ON document_files (hash, id)"),
        unfiled_(database, "WHERE hash = x'' AND id > ? AND (? OR sale = ?) ORDER BY id LIMIT ?"),
        with_hash_(database, "WHERE hash = ? ORDER BY id LIMIT 1"),
        with_token_(database, "SELECT count(*) FROM document_files WHERE hash = ? AND token = ?"),
        hashes_(database, "SELECT hash FROM document_files WHERE hash > x'' ORDER BY hash"),
        mail_(database, sum, "CREATE INDEX IF NOT EXISTS document_mail_by_id ON document_mail (id)"),
        oldest_mail_(database, "ORDER BY id LIMIT ?"),
        mail_state_(database, sum),
        deferred_(database, sum),
        oldest_deferred_(database, "ORDER BY due, number LIMIT ?") {}

  template <class Attach>
  Bytes attach(const Context& context, const Attach& attach, const files::Hash& lost = {}) {
    const auto before = files_.find(attach.number);
    if (!before) return filing_reply(no_such_document(attach.number));
    if (!before->hash.bytes.empty() && before->hash.bytes != lost)
      return filing_reply(filing::FileAttached{{before->hash.bytes, before->token.bytes}});
    const DocumentFile& file = attach.file;
    if (file.hash.size() != files::kHashBytes || file.token.size() != kFileTokenBytes)
      return filing_reply(with_code("upload_invalid"_code,
                                    filing::FilingRefused{"a file needs a hash of 32 bytes and a token of 16 bytes"}));
    const auto proves = [&](const files::Receipt& one) { return one.hash == file.hash && context.time <= one.expires; };
    if (std::ranges::none_of(attach.receipts, proves))
      return filing_reply(
          with_code("upload_expired"_code,
                    filing::FilingRefused{"the file's upload receipt is missing or has expired; upload it again"}));
    DocumentFileRow row = *before;
    row.hash.bytes = file.hash;
    row.token.bytes = file.token;
    files_.update(*before, row);
    return filing_reply(filing::FileAttached{file});
  }

  Bytes send(const Context& context, const filing::SendDocuments& send) {
    if (send.numbers.size() > filing::kMaxNumbers)
      return filing_reply(
          with_code("batch_too_large"_code, filing::FilingRefused{"one request can send at most 500 documents"}));
    for (const std::string& number : send.numbers)
      if (!files_.find(number)) return filing_reply(no_such_document(number));
    filing::DocumentsSent sent;
    for (const std::string& number : send.numbers) {
      const auto statement = lookup_(number);
      const auto row = files_.find(number);
      if (!statement || !row) continue;
      const Document& document = statement->document;
      const WallTime last = send.reminders ? row->reminded : row->sent;
      const bool is_recent = last != WallTime() && context.time - last < send.unless_within;
      const bool is_owed = document.kind == DocumentKind::invoice && balance_of(*statement) > 0;
      if (is_recent || (send.reminders && !is_owed)) {
        sent.skipped.push_back(number);
        continue;
      }
      queue(context, *row, document, send.reminders ? mail::Kind::reminder : mail_kind_of(document));
      (document.party.email.empty() ? sent.without_address : sent.queued).push_back(number);
    }
    return filing_reply(sent);
  }

  Bytes send_receipt(const Context& context, const std::string& number) {
    const auto statement = lookup_(number);
    if (!statement) return filing_reply(no_such_document(number));
    const Document& invoice = statement->document;
    const auto is_received = [&context](const Payment& one) {
      return one.state == PaymentState::made && one.amount > 0 && !one.is_write_off() &&
             !(one.is_rebooking() && has(context.level, Feature::fixed_terms));
    };
    if (invoice.kind != DocumentKind::invoice || std::ranges::none_of(statement->payments, is_received))
      return filing_reply(filing::DocumentsSent{.skipped = {invoice.number}});
    add_mail(context, std::string(mail::kReceiptFor) + invoice.number, invoice, mail::Kind::invoice);
    filing::DocumentsSent sent;
    (invoice.party.email.empty() ? sent.without_address : sent.queued).push_back(invoice.number);
    return filing_reply(sent);
  }

  void set_automatic(bool on) {
    DocumentMailStateRow state = mail_state();
    state.automatic = on;
    store(state);
  }

  void forget_mail(std::uint64_t through) {
    for (const DocumentMailRow& row : oldest_mail_.all(mail::kMaxBatch))
      if (row.id <= through) mail_.remove(row);
  }

  void on_issued(const Context& context, const Document& document, bool is_migrated) {
    const DocumentFileRow row{document.number, document.id, document.sale};
    files_.insert(row);
    if (!is_migrated && !document.party.email.empty() && mail_state().automatic)
      queue(context, row, document, mail_kind_of(document));
  }

  void defer_mail(const Context& context, const std::string& number) {
    const auto queued = mail_.find(number, mail::Kind::invoice);
    if (!queued) return;
    mail_.remove(*queued);
    deferred_.insert({number, context.time + kWaitForDeskPayment});
  }

  void on_payment(const Context& context, const std::string& number) {
    const auto invoice = deferred_.find(number) ? lookup_(number) : std::nullopt;
    if (invoice && balance_of(*invoice) <= 0) add_mail(context, number, invoice->document, mail::Kind::invoice);
  }

  void on_card_payment(const Context& context, const std::string& number) {
    if (mail_state().automatic && has(context.level, Feature::card_receipts)) send_receipt(context, number);
  }

  std::optional<WallTime> next_deferred_mail() const {
    const auto row = oldest_deferred_.first(1);
    return row ? std::optional(row->due) : std::nullopt;
  }

  void send_deferred_mail(const Context& context) {
    for (const DeferredMailRow& row : oldest_deferred_.all(mail::kMaxBatch))
      if (row.due <= context.time)
        add_mail(context, row.number, lookup_(row.number).value().document, mail::Kind::invoice);
  }

  template <class Ask>
  Bytes unfiled(const Ask& ask) const {
    const std::string sale = ask.sale.value_or("");
    filing::Unfiled page;
    for (DocumentFileRow& row : unfiled_.all(ask.after, !ask.sale.has_value(), sale, filing::kMaxNumbers)) {
      page.numbers.push_back(std::move(row.number));
      if (page.numbers.size() == filing::kMaxNumbers) page.next = row.id;
    }
    return filing_answer(page);
  }

  Bytes find(const filing::AskDocumentAsOperator& ask) const {
    auto statement = lookup_(ask.number);
    if (!statement) return filing_answer(no_such_document(ask.number));
    const Document& document = statement->document;
    auto file = file_of(document.number);
    std::vector<Statement> corrections;
    if (ask.with_corrections && !document.sale.empty())
      for (Statement& one : of_sale_(document.sale))
        if (one.document.corrects == document.id) corrections.push_back(std::move(one));
    return filing_answer(filing::FoundDocument{*std::move(statement), std::move(file), std::move(corrections)});
  }

  std::optional<DocumentFile> file_of(const std::string& number) const {
    const auto row = files_.find(number);
    if (!row || row->hash.bytes.empty()) return {};
    return DocumentFile{row->hash.bytes, row->token.bytes};
  }

  bool has_token(const Bytes& token, const files::Hash& hash) const {
    return token.size() == kFileTokenBytes && with_token_.value_or(0, shop::Blob{hash}, shop::Blob{token}) > 0;
  }

  std::string user_of_file(const files::Hash& hash) const {
    const auto row = with_hash_.first(shop::Blob{hash});
    return row ? "document " + row->number : "";
  }

  void for_each_file(const files::HashVisitor& visit) const {
    hashes_.each([&visit](const SQLite::Statement& row) {
      files::Hash hash;
      shop::read(row.getColumn(0), hash);
      visit(hash);
    });
  }

  Bytes unqueued_mail() const {
    filing::UnqueuedMail batch;
    for (const DocumentMailRow& row : oldest_mail_.all(mail::kMaxBatch)) {
      // The time keeps the keys unique after a restore of the ledger has reset the IDs.
      batch.requests.push_back({.key = "document/" + std::to_string(row.time.micros) + '/' + std::to_string(row.id),
                                .kind = row.kind,
                                .person = row.person,
                                .account = row.account,
                                .sale = row.sale,
                                .document = row.number,
                                .time = row.time});
      batch.through = row.id;
    }
    return filing_answer(batch);
  }

  std::uint64_t count() const { return files_.count() + mail_.count() + mail_state_.count() + deferred_.count(); }

 private:
  DocumentMailStateRow mail_state() const { return mail_state_.find(1).value_or(DocumentMailStateRow()); }

  void store(const DocumentMailStateRow& state) {
    if (const auto before = mail_state_.find(1)) mail_state_.remove(*before);
    mail_state_.insert(state);
  }

  void queue(const Context& context, const DocumentFileRow& before, const Document& document, mail::Kind kind) {
    // Without an address the message may not go out, so it must not keep a later one from being sent.
    if (!document.party.email.empty()) {
      DocumentFileRow row = before;
      (kind == mail::Kind::reminder ? row.reminded : row.sent) = context.time;
      files_.update(before, row);
    }
    add_mail(context, document.number, document, kind);
  }

  void add_mail(const Context& context, const std::string& name, const Document& document, mail::Kind kind) {
    const auto deferred = deferred_.find(name);
    if (deferred) deferred_.remove(*deferred);
    // A restore holds only the mail that was requested before it, so a deferred message keeps its time.
    const WallTime requested =
        deferred && deferred->due <= context.time ? deferred->due + -kWaitForDeskPayment : context.time;
    if (mail_.find(name, kind)) return;
    DocumentMailStateRow state = mail_state();
    Party recipient = document.party;
    if (has(context.level, Feature::party_ids)) recipient.key = recipient_of(document);
    const people::PersonRef to = person_ref(recipient);
    mail_.insert({name, kind, ++state.last_mail, requested, to.id, to.name, document.sale});
    store(state);
  }

  Lookup lookup_;
  SaleLookup of_sale_;
  shop::Table<DocumentFileRow> files_;
  shop::Selection<DocumentFileRow> unfiled_;
  shop::Selection<DocumentFileRow> with_hash_;
  shop::Statement with_token_;
  shop::Statement hashes_;
  shop::Table<DocumentMailRow> mail_;
  shop::Selection<DocumentMailRow> oldest_mail_;
  shop::Table<DocumentMailStateRow> mail_state_;
  shop::Table<DeferredMailRow> deferred_;
  shop::Selection<DeferredMailRow> oldest_deferred_;
};

DocumentFiles::DocumentFiles(SQLite::Database& database, shop::RowSum& sum, Lookup lookup, SaleLookup of_sale)
    : state_(std::make_unique<State>(database, sum, std::move(lookup), std::move(of_sale))) {}
DocumentFiles::~DocumentFiles() = default;

Bytes DocumentFiles::apply(const Context& context, BytesView command) {
  const wire::Decoded<filing::Command> decoded(command, context.level);
  if (!decoded)
    return filing_reply(
        with_code("malformed"_code, filing::FilingRefused{"malformed command: " + decoded.error().message}));
  const auto done = [] { return filing_reply(filing::DocumentsSent{}); };
  return wire::visit<Bytes>(
      *decoded,
      [&](const wire::OneOf<filing::AttachFile, filing::AttachFileAsOperator> auto& attach) {
        return state_->attach(context, attach);
      },
      [&](const filing::ReplaceLostFile& again) { return state_->attach(context, again, again.lost); },
      [&](const filing::SendDocuments& send) { return state_->send(context, send); },
      [&](const filing::SendReceipt& send) { return state_->send_receipt(context, send.number); },
      [&](const filing::SetAutomaticMail& set) {
        state_->set_automatic(set.on);
        return done();
      },
      [&](const filing::DocumentMailQueued& queued) {
        state_->forget_mail(queued.through);
        return done();
      },
      // PaymentLinks::apply has handled these.
      [&](const wire::OneOf<filing::AddPaymentLink, filing::PayByLink, filing::ExpirePaymentLinks> auto&) {
        return done();
      });
}

Bytes DocumentFiles::query(BytesView question) const {
  const wire::Decoded<filing::Question> decoded(question);
  const auto malformed = [](const std::string& why) {
    return filing_answer(with_code("malformed"_code, filing::FilingRefused{"malformed query: " + why}));
  };
  if (!decoded) return malformed(decoded.error().message);
  return wire::visit<Bytes>(
      *decoded,
      [&](const wire::OneOf<filing::AskUnfiled, filing::AskUnfiledAsOperator> auto& ask) {
        return state_->unfiled(ask);
      },
      [&](const filing::AskDocumentAsOperator& ask) { return state_->find(ask); },
      [&](const filing::AskUnqueuedMail&) { return state_->unqueued_mail(); },
      [&](const filing::AskLinkedInvoice&) { return malformed("only the payment links answer it"); });
}

void DocumentFiles::on_issued(const Context& context, const Document& document, bool is_migrated) {
  state_->on_issued(context, document, is_migrated);
}

void DocumentFiles::defer_mail(const Context& context, const std::string& number) {
  state_->defer_mail(context, number);
}
void DocumentFiles::on_payment(const Context& context, const std::string& number) {
  state_->on_payment(context, number);
}
void DocumentFiles::on_card_payment(const Context& context, const std::string& number) {
  state_->on_card_payment(context, number);
}
std::optional<WallTime> DocumentFiles::next_deferred_mail() const { return state_->next_deferred_mail(); }
void DocumentFiles::send_deferred_mail(const Context& context) { state_->send_deferred_mail(context); }

std::optional<DocumentFile> DocumentFiles::file_of(const std::string& number) const { return state_->file_of(number); }

bool DocumentFiles::shows_file(const std::string& key, const files::Hash& hash, bool /*staff*/) const {
  return state_->has_token(key, hash);
}

std::string DocumentFiles::user_of_file(const files::Hash& hash) const { return state_->user_of_file(hash); }
void DocumentFiles::for_each_file(const files::HashVisitor& visit) const { state_->for_each_file(visit); }
std::uint64_t DocumentFiles::count() const { return state_->count(); }

}  // namespace gavel::ledger
