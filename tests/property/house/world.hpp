// What the actions and the rules share: the cluster, the facts and the story.
#pragma once

#include <algorithm>
#include <deque>
#include <iterator>
#include <string>
#include <vector>

#include "tests/property/house/client.hpp"
#include "tests/property/house/facts.hpp"
#include "tests/property/house/run.hpp"

namespace gavel::house {

struct Sale {
  Group& group;
  SaleFacts facts = {};
  /// Staff use a typed name for one human in a sale, and remember it after a restore. The keys are in lower case.
  std::map<std::string, Human*> typed_names = {};
  Bytes backup = {};
  SaleFacts backed_up = {};
  int restored_in_round = 0;       ///< 0 if it was never restored.
  bool lacks_corrections = false;  ///< Its backup may be older than a corrected seller or an unlinked account.
  std::set<ledger::DocumentId> reissued = {};  ///< Staff asked for today's terms on these documents.

  const std::string& id() const { return group.name; }
  const sale::SaleBook& book() const { return group.book(); }
  bool is_archived() const { return book().record().archived != WallTime{}; }
};

/// A lot as its sale shows it. It is valid until the next change of leader or restore.
struct ListedLot {
  Sale* in = nullptr;
  const sale::Lot* lot = nullptr;
  Object* object = nullptr;

  const std::string& number() const { return lot->terms().number; }
  bool is(sale::State state) const { return lot->state() == state; }
  std::string text() const { return object->title + " (" + in->id() + '/' + number() + ')'; }
};

struct Violation : std::runtime_error {
  Violation(Rule which, const std::string& text) : std::runtime_error(text), rule(which) {}
  Rule rule;
};

/// Ends an action that has nothing to act on.
struct NoCandidate : std::exception {};

struct DoubtFacts {
  Random random;  ///< Chooses the answers. It is separate, so that doubts do not change a seed's actions.
  // An action sets these for its next command.
  std::set<std::string> foreseen = {};
  bool backs_down = false;
  bool records_debit = false;     ///< The bank has already moved this money, so the model foresees no doubt.
  std::set<Bytes> accepted = {};  ///< The commands as staff first sent them.
  std::map<std::string, std::string> latest_answers = {};  ///< By code.
};

struct World : Facts {
  explicit World(const Options& chosen);

  Options options;
  Random random;
  Cluster cluster;
  Client client{cluster};
  std::deque<Sale> sales;
  DoubtFacts doubts{Random(~options.seed)};
  Report report;
  int round = 1;  ///< All jobs finish between two rounds.
  int serial = 0;

  void narrate(const std::string& text) { report.story += text + '\n'; }
  /// Adds a request to the story, and returns whether it succeeded.
  bool did(const std::string& text, const Response& response);
  void saw(const std::string& effect, bool happened) { report.successes[effect] += happened ? 1 : 0; }
  /// Ends the run, unless it ignores this rule.
  void violated(Rule rule, const std::string& text) const;
  void come_to_rest();
  std::int64_t today() const { return cluster.time().micros / 86'400'000'000; }
  void bank_moves(Amount amount, const std::string& text) { bank.push_back({today(), amount, text}); }

  template <class Range, class Fits>
  auto& pick(Range& range, const Fits& fits) {
    std::vector<decltype(&*std::begin(range))> fitting;
    for (auto& one : range)
      if (fits(one)) fitting.push_back(&one);
    if (fitting.empty()) throw NoCandidate();
    return *fitting[random.next() % fitting.size()];
  }
  template <class Range>
  auto& pick(Range& range) {
    return pick(range, [](const auto& /*one*/) { return true; });
  }
  Sale& pick_sale();
  /// Picks from the sales that are not archived.
  ListedLot pick_lot(const std::function<bool(const ListedLot&)>& fits);
  /// Accounts and typed names come from the same few names, so namesakes are common.
  std::string pick_name();
  /// An account, a record, or a new typed name.
  Identity& pick_party(Sale& in);
  Login log_in(const Human& human);

  void join(Identity& one, Identity& into) const;
  Sale& sale_named(const std::string& id) { return *std::ranges::find(sales, id, &Sale::id); }
  std::vector<ListedLot> lots();
  std::vector<products::ShopItem> shop_items();
};

inline std::string euros(Amount cents) { return format(Money{cents, {}}); }
inline shop::Caller shop_admin() { return {"admin", {Bytes(products::kAdminSession)}}; }

}  // namespace gavel::house
