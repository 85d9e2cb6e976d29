// The link in an invoice's e-mail pays that invoice once, for the amount that the payer saw, until it expires.
#include "common/house/sale/proof.hpp"
#include "common/text/house/link_keys.hpp"
#include "common/wire/ledger/files.hpp"
#include "node/access/house/ledger_rules.hpp"
#include "tests/unit/node/ledger/ledger_driver.hpp"

namespace gavel::sale {
namespace {

struct LinkedRoom : BilledRoom {
  LinkedRoom() {
    sell("1", "ann");
    done(IssueInvoices{});
    add_link("secret", 1);
    due = linked("secret").value().balance.minor;
  }

  void add_link(const std::string& token, std::uint64_t job) {
    to_ledger(wire::encode_as<filing::Command>(filing::AddPaymentLink{"winter-0001", job, hash_of(token)}));
  }
  std::optional<filing::LinkedInvoice> linked(const std::string& token) const {
    Bytes question = wire::encode_as<filing::Question>(filing::AskLinkedInvoice{token});
    access::hash_link_secrets(question);
    const wire::Decoded<filing::Answer> response(ask_ledger(question));
    const auto* invoice = response.get_if<filing::LinkedInvoice>();
    return invoice != nullptr ? std::optional(*invoice) : std::nullopt;
  }
  /// Returns the code of the refusal, or nothing.
  std::string pay_by_link(const std::string& token, Amount amount) {
    Bytes logged = wire::encode_as<filing::Command>(filing::PayByLink{token, amount});
    access::hash_link_secrets(logged);
    CHECK(logged.find(token) == Bytes::npos);
    const wire::Decoded<filing::Reply> reply(to_ledger(logged));
    const auto* refused = reply.get_if<filing::FilingRefused>();
    return refused != nullptr ? refused->code : "";
  }
  void end_attempt(cards::CardState state) { end_card_payment(statements().at(0).payments.back().reference, state); }

  Amount due = 0;
};

}  // namespace

TEST_CASE_METHOD(LinkedRoom, "a payment link charges the balance once, and works again after a declined card") {
  CHECK(pay_by_link(hash_of("secret"), due) == "link_invalid");
  CHECK(pay_by_link("secret", due - 1) == "balance_changed");
  for (int clicks = 0; clicks < 2; ++clicks) CHECK(pay_by_link("secret", due).empty());
  REQUIRE(statements().at(0).payments.size() == 1);
  end_attempt(cards::CardState::declined);
  CHECK(linked("secret").value().failed);
  CHECK(pay_by_link("secret", due).empty());
  end_attempt(cards::CardState::paid);
  CHECK(linked("secret").value().balance.minor == 0);
  CHECK(pay_by_link("secret", due) == "balance_changed");
  CHECK(pay_by_link("secret", 0) == "nothing_due");
}

TEST_CASE_METHOD(LinkedRoom, "a payment link does not pay for a bid that was voided") {
  done(VoidBid{"1", 1, "a mistake"});
  run_jobs();
  CHECK(pay_by_link("secret", due) == "invoice_outdated");
  done(IssueInvoices{});
  CHECK(linked("secret").value().cancelled);
}

TEST_CASE_METHOD(LinkedRoom, "a payment link outlives the retries of a reminder, and then expires") {
  const WallTime expiry = now + filing::kPaymentLinkLifetime;
  for (int attempt = 0; attempt < 10; ++attempt) {
    now = now + std::chrono::minutes(1);
    add_link(std::to_string(attempt), 2);
  }
  CHECK((linked("secret") && !linked("0")));
  CHECK(ledger.value().next_deadline() == expiry);
  now = expiry;
  CHECK(pay_by_link("secret", due) == "link_invalid");
  to_ledger(ledger.value().deadline_command());
  CHECK((!linked("secret") && linked("9")));
  CHECK(ledger.value().digest() == ledger.value().count_digest());
}

}  // namespace gavel::sale
