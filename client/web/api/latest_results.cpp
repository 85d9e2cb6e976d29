#include "client/web/api/latest_results.hpp"

#include <memory>
#include <set>

#include "client/web/api/calls.hpp"
#include "client/web/api/log_in.hpp"
#include "common/ledger/totals.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::web {
namespace {

struct ResultsWait {
  Link& link;
  Visit visit;
  GroupId ledger_group;
  Task go_on;
  std::set<std::string> documents = {};  ///< Their sales are not known yet.
  std::set<std::string> sales = {};
  bool is_payout = true;
};
using SharedResultsWait = std::shared_ptr<ResultsWait>;

/// Any refusal other than an outage continues, because the command itself then reports it.
void call_for_results(const SharedResultsWait& wait, GroupId group, wire::CallKind kind, Bytes body,
                      const Link::Done& next) {
  call_for(wait->link, {visitor_of(wait->visit->request), {0, group, kind, {}, {}, std::move(body)}},
           [wait, next](const client::Outcome& outcome) {
             const auto done = answer_in<sale::Done, sale::Reply>(outcome);
             const bool has_failed = is_outage(outcome) || (done && done->verdict == sale::Verdict::busy);
             if (!has_failed || !wait->is_payout) return next(outcome);
             wait->visit->answer(
                 refusal(503, "unavailable",
                         "cannot check for holds, because the sale or the ledger does not respond; retry in a moment"));
           });
}

void pass_next_results(const SharedResultsWait& wait) {
  if (wait->sales.empty()) return wait->go_on();
  const directory::AskSales ask{wait->sales.extract(wait->sales.begin()).value()};
  if (ask.sale.empty()) return pass_next_results(wait);
  call_for_results(wait, kDirectoryGroup, wire::CallKind::query, wire::encode_as<directory::Question>(ask),
                   [wait](const client::Outcome& outcome) {
                     const auto listed = answer_in<directory::Sales, directory::Answer>(outcome);
                     if (!listed || listed->sales.empty() || listed->sales.front().archived)
                       return pass_next_results(wait);
                     call_for_results(wait, listed->sales.front().group, wire::CallKind::command,
                                      wire::encode_as<sale::Command>(sale::PassResults{}),
                                      [wait](const client::Outcome& /*passed*/) { pass_next_results(wait); });
                   });
}

void find_next_paid_sale(const SharedResultsWait& wait) {
  if (wait->documents.empty()) return pass_next_results(wait);
  const ledger::AskDocuments ask{.number = wait->documents.extract(wait->documents.begin()).value()};
  if (ask.number.empty()) return find_next_paid_sale(wait);
  call_for_results(wait, wait->ledger_group, wire::CallKind::query, wire::encode_as<ledger::Question>(ask),
                   [wait](const client::Outcome& outcome) {
                     if (const auto found = answer_in<ledger::Documents, ledger::Answer>(outcome))
                       for (const ledger::DocumentView& one : found->documents)
                         if (is_for_consignor(one.statement.document.kind) && ledger::balance_of(one.statement) > 0)
                           wait->sales.insert(one.statement.document.sale);
                     if (outcome.kind == client::OutcomeKind::forbidden) wait->documents.clear();
                     find_next_paid_sale(wait);
                   });
}

}  // namespace

void with_latest_results(Link& link, const Visit& visit, GroupId ledger_group, BytesView command, const Task& go_on) {
  const auto wait = std::make_shared<ResultsWait>(ResultsWait{link, visit, ledger_group, go_on});
  const wire::Decoded<ledger::Command> entry(command);
  if (const auto* payment = entry.get_if<ledger::RecordPayment>();
      payment != nullptr && !payment->refund && !payment->force)
    wait->documents.insert(payment->document);
  const wire::Decoded<ledger::TransferCommand> transfer(command);
  if (const auto* offset = transfer.get_if<ledger::OffsetBalances>()) {
    wait->documents.insert(offset->document);
    for (const ledger::TransferPart& part : offset->against) wait->documents.insert(part.document);
  }
  const wire::Decoded<ledger::OfficeCommand> release(command);
  if (const auto* mark = release.get_if<ledger::MarkLots>();
      mark != nullptr && mark->state != ledger::Handover::waiting && !mark->force) {
    wait->sales.insert(mark->sale);
    wait->is_payout = false;
  }
  find_next_paid_sale(wait);
}

}  // namespace gavel::web
