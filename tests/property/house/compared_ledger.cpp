#include "tests/property/house/compared_ledger.hpp"

#include <sqlite3.h>

#include <stdexcept>
#include <string>

#include "common/wire/family.hpp"

namespace gavel::house {
namespace {

void require_equal_ledgers(bool are_equal, const std::string& what, BytesView request) {
  if (are_equal) return;
  throw std::runtime_error("the indexed ledger and the whole one have different " + what + " for a request of kind " +
                           std::to_string(wire::claimed_kind(request).value_or(0)));
}

int count_returned_row(unsigned /*event*/, void* count, void* /*statement*/, void* /*unused*/) {
  ++*static_cast<std::uint64_t*>(count);
  return 0;
}

}  // namespace

ComparedLedger::ComparedLedger(bool compares) : indexed_(std::make_unique<ledger::LedgerService>(indexed_database_)) {
  sqlite3_trace_v2(indexed_database_.getHandle(), SQLITE_TRACE_ROW, count_returned_row, &rows_read_);
  if (!compares) return;
  whole_ = std::make_unique<ledger::LedgerService>(whole_database_);
  whole_->store().indexes().disable();
}

Bytes ComparedLedger::apply(const Context& context, BytesView command) {
  Events unused;
  Bytes reply = indexed_->apply(context, command, unused);
  if (!whole_) return reply;
  require_equal_ledgers(reply == whole_->apply(context, command, unused), "replies", command);
  require_equal_ledgers(indexed_->digest() == whole_->digest(), "rows", command);
  return reply;
}

Bytes ComparedLedger::query(BytesView question) const {
  Bytes answer = indexed_->query(question);
  require_equal_ledgers(!whole_ || answer == whole_->query(question), "responses", question);
  return answer;
}

Bytes ComparedLedger::overdue(WallTime now) const {
  const auto deadline = indexed_->next_deadline();
  return deadline && *deadline <= now ? indexed_->deadline_command() : Bytes();
}

bool ComparedLedger::reload() {
  indexed_ = std::make_unique<ledger::LedgerService>(indexed_database_);
  return indexed_->count_digest() == digest();
}

}  // namespace gavel::house
