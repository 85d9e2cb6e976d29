#include "client/remote/card_calls.hpp"

#include <iostream>
#include <utility>

#include "client/print/times.hpp"
#include "common/wire/ledger/messages.hpp"

namespace gavel::cli {
namespace {

template <class Wanted, class Answer>
ClusterResult<Wanted> expect_from_cards(const client::Outcome& outcome, ErrorKind if_refused) {
  const wire::Decoded<Answer> answer(outcome.body);
  const auto* refused = error_in(outcome) ? nullptr : answer.template get_if<cards::CardRefused>();
  if (refused) return fail(if_refused, harmless(refused->message));
  return expect<Wanted, Answer>(outcome, {});
}

}  // namespace

ClusterResult<cards::CardPayments> CardCalls::ask(const Bytes& question) {
  const auto open = cluster_.standing(std::string(ledger::kGroupName));
  if (!open) return fail(open.error());
  if (!*open) return cards::CardPayments{};
  return expect_from_cards<cards::CardPayments, cards::Answer>(cluster_.connection().query((*open)->group, question),
                                                               ErrorKind::not_found);
}

ClusterResult<cards::CardNow> CardCalls::tell(const Bytes& command) {
  const auto open = cluster_.standing(std::string(ledger::kGroupName));
  if (!open) return fail(open.error());
  if (!*open) return fail(ErrorKind::not_found, "there are no card payments yet");
  return expect_from_cards<cards::CardNow, cards::Reply>(cluster_.connection().command((*open)->group, command),
                                                         ErrorKind::rejected);
}

ClusterResult<std::vector<cards::CardPayment>> CardCalls::payments(cards::AskCardPayments filter) {
  std::vector<cards::CardPayment> all;
  for (;;) {
    auto page = ask(wire::encode_as<cards::Question>(filter));
    if (!page) return fail(page.error());
    for (auto& payment : page->payments) all.push_back(std::move(payment));
    const std::optional<std::uint64_t> next = page->next;
    if (!next) return all;
    filter.after = *next;
  }
}

ClusterResult<cards::CardNow> CardCalls::refund(const cards::RefundCard& refund) {
  return tell(wire::encode_as<cards::Command>(refund));
}

ClusterResult<cards::CardNow> CardCalls::assign(const cards::AssignCardPayment& assignment) {
  if (!has(cluster_.connection().client().level(), Feature::card_safeguards))
    return fail(ErrorKind::rejected, "assigning a card payment requires feature level 4. Upgrade every node first");
  return tell(wire::encode_as<cards::Command>(assignment));
}

ClusterResult<cards::CardNow> CardCalls::clear_flag(const cards::ClearCardFlag& clear) {
  return tell(wire::encode_as<cards::Command>(clear));
}

std::optional<cards::CardPayment> CardCalls::checkout_of(const std::string& invoice) {
  // The second query serves staff who pay for a buyer, and clusters that require no accounts.
  for (const Bytes& question : {wire::encode_as<cards::Question>(cards::AskMyCheckouts{}),
                                wire::encode_as<cards::Question>(cards::AskCardPayments{invoice})}) {
    for (auto& payment : ask(question).value_or(cards::CardPayments{}).payments) {
      if (payment.document != invoice || !cards::is_under_way(payment.state)) continue;
      return payment.url.empty() ? std::nullopt : std::optional(std::move(payment));
    }
  }
  return {};
}

void show_checkout(const std::string& url, Money amount, WallTime expires) {
  std::cerr << "gavel: to pay " + format(amount) + ", open this address before " + moment(expires) + ":\n  " +
                   harmless(url) + "\ngavel: waiting for the payment. If you press Ctrl-C, the checkout stays open\n";
}

}  // namespace gavel::cli
