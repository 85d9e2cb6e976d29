// The ledger's record of each document's file, and its queue of documents to send.
#include <SQLiteCpp/SQLiteCpp.h>

#include <catch2/catch.hpp>
#include <map>
#include <variant>

#include "common/wire/family.hpp"
#include "node/house/ledger/files.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::ledger {
namespace {

using Numbers = std::vector<std::string>;

struct Filing {
  SQLite::Database database{":memory:", SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE};
  shop::RowSum sum{database};
  std::map<std::string, Statement> statements;
  DocumentFiles files{database, sum,
                      [this](const std::string& number) {
                        return statements.contains(number) ? std::optional(statements.at(number)) : std::nullopt;
                      },
                      [this](const std::string& sale) {
                        std::vector<Statement> of_sale;
                        for (const auto& [number, statement] : statements)
                          if (statement.document.sale == sale) of_sale.push_back(statement);
                        return of_sale;
                      }};
  Context context{{}, WallTime{1'800'000'000'000'000}, {}, {}};

  ~Filing() {
    sum.store();
    CHECK(sum.stored() == files.count());
  }

  void issue(const std::string& number, const std::string& email = "", bool is_migrated = false) {
    const Document document{.id = statements.size() + 1,
                            .number = number,
                            .sale = number.substr(0, 1),
                            .party = {.person = 7, .email = email},
                            .lines = {{.amount = 100}}};
    statements[number] = {document};
    files.on_issued(context, document, is_migrated);
  }
  template <class Wanted>
  Wanted tell(wire::MessageRef<filing::Command> command) {
    return std::get<Wanted>(*wire::Decoded<filing::Reply>(files.apply(context, wire::encode_as(command))));
  }
  template <class Wanted>
  Wanted ask(wire::MessageRef<filing::Question> question) const {
    return std::get<Wanted>(*wire::Decoded<filing::Answer>(files.query(wire::encode_as(question))));
  }
  filing::AttachFile attachment(const std::string& number, char letter) const {
    const files::Hash hash(files::kHashBytes, letter);
    return {number, {hash, Bytes(kFileTokenBytes, letter)}, {{hash, context.time, {}}}};
  }
  filing::UnqueuedMail unqueued() const { return ask<filing::UnqueuedMail>(filing::AskUnqueuedMail{}); }
};

TEST_CASE_METHOD(Filing, "a document keeps the first file that is attached to it") {
  issue("a-1");
  const DocumentFile first = attachment("a-1", 'x').file;
  CHECK(tell<filing::FileAttached>(attachment("a-1", 'x')).file == first);
  CHECK(tell<filing::FileAttached>(attachment("a-1", 'y')).file == first);
  std::vector<files::Hash> used;
  files.for_each_file([&](const files::Hash& hash) { used.push_back(hash); });
  CHECK(used == std::vector{first.hash});
}

TEST_CASE_METHOD(Filing, "a lost file is replaced only once") {
  issue("a-1");
  context.level = kLevel;
  const files::Hash lost = tell<filing::FileAttached>(attachment("a-1", 'x')).file.hash;
  for (const char letter : {'y', 'z'}) {
    const auto next = attachment("a-1", letter);
    CHECK(tell<filing::FileAttached>(filing::ReplaceLostFile{"a-1", next.file, next.receipts, lost}).file ==
          attachment("a-1", 'y').file);
  }
  CHECK(files.user_of_file(lost).empty());
}

TEST_CASE_METHOD(Filing, "a file needs a document and a current receipt for its own hash") {
  issue("a-1");
  CHECK(tell<filing::FilingRefused>(attachment("a-2", 'x')).not_found);
  filing::AttachFile attach = attachment("a-1", 'x');
  SECTION("another file's receipt") { attach.receipts = attachment("a-1", 'y').receipts; }
  SECTION("an expired receipt") { context.time = context.time + 1s; }
  SECTION("no token") { attach.file.token.clear(); }
  CHECK_FALSE(tell<filing::FilingRefused>(attach).not_found);
  CHECK_FALSE(files.file_of("a-1"));
}

TEST_CASE_METHOD(Filing, "a document's file is shown for its own token only, even to staff") {
  for (const char* number : {"a-1", "a-2", "a-3"}) issue(number);
  const DocumentFile own = tell<filing::FileAttached>(attachment("a-1", 'x')).file;
  const DocumentFile other = tell<filing::FileAttached>(attachment("a-2", 'y')).file;
  CHECK(files.shows_file(own.token, own.hash, false));
  for (const Bytes& key : {other.token, Bytes(), Bytes("a-1")}) CHECK_FALSE(files.shows_file(key, own.hash, true));
  CHECK_FALSE(files.shows_file({}, {}, true));
}

TEST_CASE_METHOD(Filing, "the documents without a file are listed in pages, for one sale or for all") {
  for (std::size_t i = 0; i <= filing::kMaxNumbers; ++i) issue("a-" + std::to_string(i));
  issue("b-1");
  issue("b-2");
  tell<filing::FileAttached>(attachment("b-1", 'x'));
  CHECK(ask<filing::Unfiled>(filing::AskUnfiled{"b"}).numbers == Numbers{"b-2"});
  const auto last = ask<filing::Unfiled>(filing::AskUnfiled{{}, ask<filing::Unfiled>(filing::AskUnfiled{}).next});
  CHECK(last.numbers == Numbers{"a-500", "b-2"});
  CHECK(last.next == 0);
}

TEST_CASE_METHOD(Filing, "only a new document with an e-mail address is sent automatically, until that is turned off") {
  issue("a-1", "ann@example.org");
  issue("a-2");
  issue("a-3", "ann@example.org", true);
  tell<filing::DocumentsSent>(filing::SetAutomaticMail{false});
  issue("a-4", "ann@example.org");
  REQUIRE(unqueued().requests.size() == 1);
  CHECK(unqueued().requests[0].document == "a-1");
}

TEST_CASE_METHOD(Filing, "a message keeps its key until the mail queue has it, and a repeated report loses no other") {
  issue("a-1", "ann@example.org");
  const filing::UnqueuedMail first = unqueued();
  issue("a-2", "bob@example.org");
  CHECK(unqueued().requests.at(0).key == first.requests.at(0).key);
  tell<filing::DocumentsSent>(filing::DocumentMailQueued{first.through});
  tell<filing::DocumentsSent>(filing::SendDocuments{{"a-1"}});
  tell<filing::DocumentsSent>(filing::DocumentMailQueued{first.through});
  REQUIRE(unqueued().requests.size() == 2);
  CHECK(unqueued().requests[1].key != first.requests[0].key);
}

TEST_CASE_METHOD(Filing, "a reminder is skipped for a paid invoice, and for one that has had a reminder recently") {
  for (const char* number : {"a-1", "a-2"}) issue(number, "ann@example.org");
  statements["a-2"].payments = {{.amount = 100}};
  const auto remind = [this] { return tell<filing::DocumentsSent>(filing::SendDocuments{{"a-1", "a-2"}, true, 10s}); };
  CHECK(remind().queued == Numbers{"a-1"});
  CHECK(remind().skipped == Numbers{"a-1", "a-2"});
  context.time = context.time + 10s;
  CHECK(remind().queued == Numbers{"a-1"});
}

TEST_CASE_METHOD(Filing, "a receipt needs a payment, and is queued once in addition to its invoice") {
  context.level = kLevel;
  issue("a-1", "ann@example.org");
  const auto send = [this] { return tell<filing::DocumentsSent>(filing::SendReceipt{"a-1"}); };
  statements["a-1"].payments = {{.amount = 100, .state = PaymentState::declined}};
  CHECK(send().skipped == Numbers{"a-1"});
  statements["a-1"].payments.push_back({.amount = 40});
  for (int attempt = 0; attempt < 2; ++attempt) CHECK(send().queued == Numbers{"a-1"});
  REQUIRE(unqueued().requests.size() == 2);
  CHECK(unqueued().requests[1].document == "receipt for a-1");
  CHECK(tell<filing::FilingRefused>(filing::SendReceipt{"a-9"}).not_found);
  context.level = filing::SendReceipt::kSince - 1;
  CHECK_FALSE(tell<filing::FilingRefused>(filing::SendReceipt{"a-1"}).not_found);
}

TEST_CASE_METHOD(Filing, "a document without an e-mail address never counts as sent recently") {
  issue("a-1");
  for (int attempt = 0; attempt < 2; ++attempt)
    CHECK(tell<filing::DocumentsSent>(filing::SendDocuments{{"a-1"}, false, 10s}).without_address == Numbers{"a-1"});
  CHECK(unqueued().requests.size() == 1);
}

}  // namespace
}  // namespace gavel::ledger
