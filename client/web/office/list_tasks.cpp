// Pages and searches a sale's bidders and the card payments, together with the people behind them.
#include <algorithm>

#include "client/house/office/people/person_json.hpp"
#include "client/house/office/people/person_search.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/remote/pages.hpp"
#include "client/web/office/tasks.hpp"
#include "common/requests/ledger.hpp"
#include "common/requests/sale.hpp"

namespace gavel::web {
namespace {

/// A search returns what it has found after reading this many of the cluster's pages, so that it frees its worker.
constexpr int kMaxPagesInSearch = 20;
constexpr std::size_t kBiddersInPage = 100;

std::optional<people::Person> if_on_record(people::Person person) {
  if (person.id == 0 || person.state == people::State::deleted) return {};
  return person;
}

struct ListSearch {
  std::string q = {};
  std::uint32_t after = 0;
  GAVEL_FIELDS(q, after);
  static constexpr FieldNote kNotes[]{{"after", "The field next of the previous page"}};
};
constexpr FieldNote kNextOfListSearch{"next", "0 on the last page; an earlier page can be empty"};

struct FoundBidder {
  sale::BidderEntry bidder = {};
  std::optional<people::Person> person = {};
  GAVEL_FIELDS(bidder, person);
};
struct FoundBidders {
  std::vector<FoundBidder> bidders = {};
  std::uint32_t registered = 0;
  sale::Paddle next = 0;
  GAVEL_FIELDS(bidders, registered, next);
  static constexpr FieldNote kNotes[]{{"registered", "The number of all bidders in the sale"}, kNextOfListSearch};
};

std::string searched_text(const FoundBidder& one) {
  const auto& person = one.person;
  return std::to_string(one.bidder.paddle) + ' ' +
         (person ? person->account + ' ' + person->details.name + ' ' + person->details.company + ' ' +
                       person->details.email
                 : one.bidder.name);
}

FoundBidders search_bidders(TaskCall& call, const ListSearch& search) {
  cli::RemoteSale sale = call.open_sale();
  FoundBidders found{.next = std::min(search.after, UINT32_MAX - 1)};
  for (int pages = 0; pages < kMaxPagesInSearch; ++pages) {
    sale::Bidders page = must(sale.call(sale::AskBidders{found.next + 1}));
    found.registered = static_cast<std::uint32_t>(page.total);
    found.next = page.bidders.size() < sale::kMaxPage ? 0 : page.bidders.back().paddle;
    std::erase_if(page.bidders, [](const sale::BidderEntry& unused) { return unused.name.empty(); });
    std::vector<people::PersonRef> refs(page.bidders.size());
    std::ranges::transform(page.bidders, refs.begin(), office::holder_of_paddle);
    std::vector<people::Person> holders = must(cli::find_people(call.cluster, refs));
    for (std::size_t i = 0; i < holders.size(); ++i) {
      FoundBidder one{std::move(page.bidders[i]), if_on_record(std::move(holders[i]))};
      if (!office::contains_words(searched_text(one), search.q)) continue;
      if (found.bidders.size() == kBiddersInPage) {
        found.next = found.bidders.back().bidder.paddle;
        return found;
      }
      found.bidders.push_back(std::move(one));
    }
    if (found.next == 0) break;
  }
  return found;
}

struct FoundCardPayment {
  cards::CardPayment payment = {};
  std::string name = {};
  GAVEL_FIELDS(payment, name);
  static constexpr FieldNote kNotes[]{{"name", "The payer's name, or else the account"}};
};
struct FoundCardPayments {
  std::vector<FoundCardPayment> payments = {};
  std::uint32_t next = 0;
  GAVEL_FIELDS(payments, next);
  static constexpr FieldNote kNotes[]{kNextOfListSearch};
};

std::vector<cards::CardPayment> flagged_cards_newest_first(cli::Cluster& cluster) {
  auto all = must(cli::read_pages(cluster, cards::AskCardPayments{.flagged = true}, &cards::AskCardPayments::after,
                                  &cards::CardPayments::payments));
  std::ranges::reverse(all);
  return all;
}

FoundCardPayments search_card_payments(TaskCall& call, const ListSearch& search) {
  FoundCardPayments found{.next = search.after};
  const auto add_matches = [&](std::vector<cards::CardPayment> payments) {
    std::vector<people::PersonRef> refs;
    refs.reserve(payments.size());
    for (const cards::CardPayment& one : payments) refs.push_back({.name = one.payer});
    std::vector<people::Person> payers = must(cli::find_people(call.cluster, refs));
    for (std::size_t i = 0; i < payers.size(); ++i) {
      cards::CardPayment& one = payments[i];
      const auto person = if_on_record(std::move(payers[i]));
      std::string name = person ? office::display_name(*person) : one.payer;
      if (office::contains_words(one.document + ' ' + name + ' ' + one.payer + ' ' + one.key, search.q))
        found.payments.push_back({std::move(one), std::move(name)});
    }
  };
  if (search.after == 0) add_matches(flagged_cards_newest_first(call.cluster));
  for (int pages = 0; pages < kMaxPagesInSearch; ++pages) {
    cards::CardPayments page = must(call.cluster.call(cards::AskLatestCardPayments{found.next}));
    std::erase_if(page.payments, [](const cards::CardPayment& one) { return one.flag != cards::Flag::none; });
    add_matches(std::move(page.payments));
    found.next = static_cast<std::uint32_t>(page.next.value_or(0));
    if (found.next == 0 || found.payments.size() >= cards::kPage) break;
  }
  return found;
}

}  // namespace

void add_list_tasks(Routes& routes) {
  routes.push_back(
      task<search_bidders>("GET", "/api/sales/{sale}/bidders/search", Access::clerk,
                           "List a page of the bidders whose paddle, name or e-mail address has every word of `q`"));
  routes.push_back(
      task<search_card_payments>("GET", "/api/ledger/cards/search", Access::admin,
                                 "List a page of the card payments whose invoice, payer or key has every word of `q`"));
}

}  // namespace gavel::web
