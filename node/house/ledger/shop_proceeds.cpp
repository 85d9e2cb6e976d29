#include "node/house/ledger/shop_proceeds.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/fixed_terms.hpp"
#include "common/house/ledger/journal.hpp"
#include "common/house/ledger/lines.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/shop_documents.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/house/sale/parties.hpp"
#include "common/wire/family.hpp"
#include "node/house/ledger/disputes.hpp"
#include "node/house/ledger/recipients.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {
namespace {

using consigned::ProceedsState;

/// Bounds a page, and the work of one command.
constexpr std::size_t kProceedsAtOnce = 500;
constexpr std::size_t kShopOwnersAtOnce = 50;

bool is_owed_to_seller(const LotResult& lot) {
  return lot.billing.ownership == Ownership::consigned && !lot.consignor.account.empty() &&
         !sale::broken(sale::Mistake::shop_keeps_proceeds);
}

}  // namespace

ProceedsBook::ProceedsBook(SQLite::Database& database, shop::RowSum& sum, Store& store, const MoveTable& moves,
                           std::function<void(Books&)> complete)
    : store_(store),
      moves_(moves),
      complete_(std::move(complete)),
      rows_(database, sum,
            "CREATE INDEX IF NOT EXISTS proceeds_by_invoice ON shop_proceeds (invoice, line);"
            "CREATE INDEX IF NOT EXISTS proceeds_by_move ON shop_proceeds (move);"
            "CREATE INDEX IF NOT EXISTS proceeds_by_state ON shop_proceeds (state, settlement);"
            "CREATE INDEX IF NOT EXISTS unreported_proceeds ON shop_proceeds (id) WHERE unreported = 1"),
      page_(database, "WHERE id > ? ORDER BY id LIMIT ?"),
      unsettled_(database, "WHERE state IN (0, 1) AND settlement = 0 AND id > ? ORDER BY id LIMIT ?"),
      settling_(database, "WHERE state = 1 AND settlement = 0 ORDER BY id LIMIT ?"),
      unreported_(database, "WHERE unreported = 1 ORDER BY id LIMIT 1"),
      of_line_(database, "WHERE invoice = ? AND line = ?"),
      of_move_(database, "WHERE move = ? ORDER BY id"),
      of_settlement_(database, "WHERE state = 2 AND settlement = ? ORDER BY id"),
      settlements_(database, "WHERE sale = '' AND number GLOB '*-S[0-9]*' ORDER BY id"),
      last_id_(database, "SELECT max(id) FROM shop_proceeds") {}

// Owners.

/// Staff can correct a lot or agree on a commission after the lot has moved. Its invoice fixes its tax.
void ProceedsBook::follow_sale(handover::Consignment& goods, bool is_invoiced, SaleBooks& cache) const {
  const std::string id = goods.terms.sale;
  const auto [entry, is_new] = cache.try_emplace(id);
  Books& books = entry->second.books;
  if (is_new && store_.results().sale(id)) {
    complete_(books = store_.books_of(id, handover::kHandoverLevel).value());
    entry->second.roster = store_.results().roster_of(id);
  }
  handover::Consignment latest = moves_.corrected(goods);
  // A sale that was archived before the upgrade never handed its lot over.
  if (const auto result = std::ranges::find(books.results, goods.lot.lot, &LotResult::lot);
      goods.move.empty() && result != books.results.end())
    latest = {books.terms, *result};
  if (is_invoiced) {
    goods.lot.consignor = latest.lot.consignor;
    goods.lot.billing = latest.lot.billing;
    goods.terms.commission = latest.terms.commission;
  } else {
    goods = std::move(latest);
  }
  Party& owner = goods.lot.consignor;
  if (const SaleParty* seller = entry->second.roster.seller(owner.account); seller && sale::has_had(*seller, owner.key))
    owner.key = seller->key;
  owner.key = store_.parties().resolve(owner.key.is_set() ? owner.key : sale::typed_seller(owner.account));
  if (!is_invoiced || goods.lot.billing.commission) return;
  // If both records of a merged consignor had an agreement, each lot keeps the one that was made for it.
  for (const Agreement& one : books.agreements)
    if (one.paddle == 0 && is_same_consignor(one.party, owner) &&
        (!goods.lot.billing.commission || have_same_name(one.party, owner)))
      goods.lot.billing.commission = one.commission;
}

handover::Consignment ProceedsBook::goods_of(const shop::Line& line, const consigned::GoodsOwner& owner) const {
  handover::Consignment goods = owner.consignment.value_or(handover::Consignment{});
  if (owner.consignment) {
    SaleBooks cache;
    follow_sale(goods, false, cache);
  } else {
    // The seller of a single auction may be a typed name.
    goods.lot.consignor = {.account = line.seller,
                           .key = line.item == 0 ? sale::typed_seller(line.seller) : PartyKey::of_account(line.seller)};
  }
  if (goods.lot.consignor.account.empty() || sale::broken(sale::Mistake::shop_keeps_proceeds))
    goods.lot.billing.ownership = Ownership::own;
  goods.lot.buyer = {};
  return goods;
}

void ProceedsBook::add(const shop::Purchase& purchase, const Document& invoice, std::uint32_t line,
                       handover::Consignment goods) {
  const Line& billed = invoice.lines.at(line);
  goods.terms.currency = invoice.currency;
  goods.terms.zone = invoice.zone;
  goods.lot.title = billed.description;
  goods.lot.quantity = billed.quantity;
  goods.lot.ended = purchase.made;
  const consigned::ShopProceeds sold{last_id_.value_or(std::uint64_t{0}) + 1,
                                     purchase.number,
                                     purchase.lines.at(line).item,
                                     invoice.number,
                                     std::move(goods),
                                     billed.treatment};
  rows_.insert({sold.id,
                invoice.id,
                line,
                sold.goods.move,
                {wire::encode(sold)},
                billed.amount,
                billed.ownership == Ownership::consigned ? ProceedsState::due : ProceedsState::own});
}

void ProceedsBook::on_corrected(const Context& context, const std::string& move) {
  for (const Row& row : of_move_.all(move))
    if (row.state == ProceedsState::due || row.state == ProceedsState::own) reopen(context, row);
}

/// Makes the proceeds due, unless the goods are now known to be the house's.
void ProceedsBook::reopen(const Context& context, const Row& row) {
  const handover::Consignment goods = moves_.corrected(decoded<consigned::ShopProceeds>(row.record).goods);
  set_state(row.id, is_owed_to_seller(goods.lot) ? ProceedsState::due : ProceedsState::own);
  rebook_own_lots(context, row.invoice);
}

/// An invoice never changes. If it has booked the house's own lots as consigned, two offsets that add up to zero move
/// their price to the shop's income. Each names its account.
void ProceedsBook::rebook_own_lots(const Context& context, DocumentId id) {
  const Statement invoice = store_.documents().statement(store_.documents().row(id).value());
  Amount due = 0;
  for (std::uint32_t line = 0; line < invoice.document.lines.size(); ++line)
    if (const auto row = of_line_.first(id, line);
        row && row->state == ProceedsState::own && invoice.document.lines[line].ownership == Ownership::consigned)
      due += row->amount;
  for (const Payment& earlier : invoice.payments)
    if (classify(earlier).counterpart == words_for(Account::unsettled)) due -= earlier.amount;
  if (due == 0) return;
  for (const Account account : {Account::unsettled, Account::shop})
    store_.documents().put(Payment{.document = id,
                                   .time = context.time,
                                   .amount = account == Account::unsettled ? due : -due,
                                   .method = Method::offset,
                                   .reference = std::string(words_for(account))});
}

/// Whether the buyer's bank has taken the payment back, or may do so.
bool ProceedsBook::is_contested(const std::string& invoice) const {
  return balance_of(store_.find(invoice).value()) > 0 || store_.cards().is_disputed(invoice);
}

consigned::ShopProceeds ProceedsBook::current(const Row& row, SaleBooks& cache) const {
  auto sold = decoded<consigned::ShopProceeds>(row.record);
  follow_sale(sold.goods, true, cache);
  Party& owner = sold.goods.lot.consignor;
  owner.person = owner.key.person;
  owner.key = key_in_shop(owner.key, sold.goods.terms.sale);
  sold.goods.lot.hammer = row.amount;
  sold.state = row.state == ProceedsState::due && is_contested(sold.invoice) ? ProceedsState::on_hold : row.state;
  sold.settlement = store_.documents().row(row.settlement).value_or(DocumentRow{}).number;
  return sold;
}

// Settlements.

std::vector<Statement> ProceedsBook::corrected_settlements(Level level) const {
  std::vector<Statement> corrected;
  if (!has(level, Feature::fixed_terms)) return corrected;
  for (const DocumentRow& row : settlements_.all())
    if (row.credited != 0) corrected.push_back(store_.documents().statement(row));
  return corrected;
}

Result<LineTerms> ProceedsBook::apply_standing_terms(consigned::ShopProceeds& sold, const SaleBooks& cache,
                                                     const std::vector<Statement>& corrected) {
  LotResult& lot = sold.goods.lot;
  StandingLine earlier;
  for (const Statement& one : corrected)
    for (const Line& line : one.document.lines)
      if (line.extra == sold.id && line.kind == LineKind::lot && is_same_consignor(one.document.party, lot.consignor))
        earlier = {&one, &line};
  const Books& books = cache.at(sold.goods.terms.sale).books;
  auto terms =
      commission_terms(lot, agreed_commission(books.standing, lot.consignor), sold.goods.terms.commission, earlier);
  if (terms && !lot.billing.commission) lot.billing.commission = terms->standing;
  return terms;
}

void ProceedsBook::set_state(std::uint64_t id, ProceedsState state, DocumentId settlement) {
  const Row before = rows_.find(id).value();
  Row now = before;
  now.state = state;
  now.settlement = settlement;
  rows_.update(before, now);
}

Reply ProceedsBook::on(const Context& context, const consigned::SettleShop& settle, const Settings& settings) {
  if (settle.proceeds.size() > kProceedsAtOnce)
    return with_code("batch_too_large"_code, Refused{"cannot settle more than " + std::to_string(kProceedsAtOnce) +
                                                     " shop sales in one request"});
  SaleBooks cache;
  std::vector<consigned::ShopProceeds> due;
  for (const std::uint64_t id : settle.proceeds)
    if (const auto row = rows_.find(id))
      if (auto sold = current(*row, cache); sold.state == ProceedsState::due) due.push_back(std::move(sold));
  const std::vector<Statement> corrected = corrected_settlements(context.level);
  for (consigned::ShopProceeds& sold : due)
    if (const auto terms = apply_standing_terms(sold, cache, corrected); !terms)
      return refusal_from<Refused>(terms.error());
  if (const auto drafts = shop_settlements(due, settings, {}, context.time, context.level); !drafts)
    return refusal_from<Refused>(drafts.error());
  for (const consigned::ShopProceeds& sold : due) set_state(sold.id, ProceedsState::settling);
  return Done{};
}

Reply ProceedsBook::on(const Context& context, const consigned::IssueShopSettlements& issue, const Settings& settings,
                       const VatChoices& vat) {
  SaleBooks cache;
  PartiesNeeded needed;
  std::vector<consigned::ShopProceeds> ready;
  const std::vector<Statement> corrected = corrected_settlements(context.level);
  std::map<std::uint64_t, LineTerms> fixed;
  for (const Row& row : settling_.all(kProceedsAtOnce)) {
    consigned::ShopProceeds sold = current(row, cache);
    Party& owner = sold.goods.lot.consignor;
    const auto terms = apply_standing_terms(sold, cache, corrected);
    if (!terms || !is_owed_to_seller(sold.goods.lot)) {
      reopen(context, row);
    } else if (const auto known = std::ranges::find(issue.parties, owner.key, &Party::key);
               known != issue.parties.end()) {
      owner = *known;
      fixed[row.id] = *terms;
      // The settlement takes the proceeds from the account that the invoice has booked them to.
      sold.goods.lot.billing.ownership = decoded<consigned::ShopProceeds>(row.record).goods.lot.billing.ownership;
      ready.push_back(std::move(sold));
      set_state(row.id, ProceedsState::due);  // It stays due if its settlement is refused.
    } else if (needed.parties.size() < kShopOwnersAtOnce &&
               std::ranges::count(needed.parties, owner.key, &Party::key) == 0) {
      needed.parties.push_back(owner);
    }
  }
  for (Document& draft :
       shop_settlements(ready, settings, vat, context.time, context.level).value_or(std::vector<Document>())) {
    for (Line& line : draft.lines)
      if (line.terms) line.terms->standing = fixed.at(line.extra).standing;
    if (const auto issued = store_.issue(context, std::move(draft)))
      for (const Line& line : issued->lines) set_state(line.extra, ProceedsState::settled, issued->id);
  }
  if (!ready.empty()) offset_settlements(context);
  if (needed.parties.empty()) return Done{};
  return needed;
}

/// Takes what a seller has received in excess off their other settlements.
void ProceedsBook::offset_settlements(const Context& context, const PaymentTimes& causes) {
  const std::vector<DocumentRow> rows = settlements_.all();
  const auto is_overpaid = [this](const DocumentRow& row) {
    return row.credited != 0 && balance_of(store_.documents().statement(row)) < 0;
  };
  if (std::ranges::none_of(rows, is_overpaid)) return;
  std::vector<Statement> statements;
  statements.reserve(rows.size());
  for (const DocumentRow& row : rows) statements.push_back(store_.documents().statement(row));
  store_.add_offsets(context, offsets_due(statements, context.time), causes);
}

// Corrections.

/// The rows are on one settlement.
Result<Document> ProceedsBook::cancel_rows(const Context& context, const std::vector<Row>& rows,
                                           const std::string& reason) {
  const Document settlement =
      store_.documents().statement(store_.documents().row(rows.front().settlement).value()).document;
  Document draft = draft_correction(settlement, reason, context.time);
  for (const Line& line : settlement.lines)
    if (std::ranges::count(rows, line.extra, &Row::id) > 0) draft.lines.push_back(negated(line));
  auto issued = store_.issue(context, std::move(draft));
  if (!issued) return issued;
  for (const Row& row : rows) reopen(context, row);
  offset_settlements(context);
  return issued;
}

Result<Document> ProceedsBook::cancel(const Context& context, const Document& settlement, const std::string& reason) {
  const std::vector<Row> rows = of_settlement_.all(settlement.id);
  if (rows.empty()) return fail("already_cancelled"_code, settlement.number + " is already cancelled in full");
  return cancel_rows(context, rows, reason);
}

void ProceedsBook::on_credited(const Context& context, DocumentId invoice, std::uint32_t line, const Line& rest,
                               const std::string& reason) {
  const auto found = of_line_.first(invoice, line);
  if (!found) return;
  const bool is_unsettled = found->settlement == 0 || cancel_rows(context, {*found}, reason).has_value();
  const Row before = rows_.find(found->id).value();
  Row now = before;
  now.amount = rest.amount;
  if (rest.total() == 0) {
    if (is_unsettled) now.state = ProceedsState::refunded;
    now.unreported = !decoded<consigned::ShopProceeds>(now.record).goods.terms.sale.empty();
  }
  rows_.update(before, now);
  rebook_own_lots(context, invoice);
}

void ProceedsBook::on(const consigned::ReturnReported& reported) {
  const auto before = rows_.find(reported.proceeds);
  if (!before) return;
  Row now = *before;
  now.unreported = false;
  rows_.update(*before, now);
}

// Queries.

consigned::ProceedsPage ProceedsBook::on(const consigned::AskShopProceeds& ask) const {
  consigned::ProceedsPage page;
  SaleBooks cache;
  for (const Row& row : (ask.unsettled ? unsettled_ : page_).all(ask.after, kProceedsAtOnce))
    page.proceeds.push_back(current(row, cache));
  // An unknown rate is refused when staff settle. Until then, the list has the sale's commission.
  const std::vector<Statement> corrected = corrected_settlements(kLevel);
  for (consigned::ShopProceeds& sold : page.proceeds) std::ignore = apply_standing_terms(sold, cache, corrected);
  if (page.proceeds.size() == kProceedsAtOnce) page.next = page.proceeds.back().id;
  return page;
}

consigned::ProceedsPage ProceedsBook::on(const consigned::AskProceedsWork& ask) const {
  consigned::ProceedsPage page;
  if (const auto row = ask.returns ? unreported_.first() : settling_.first(1))
    page.proceeds.push_back(decoded<consigned::ShopProceeds>(row->record));
  return page;
}

std::string ProceedsBook::hold_on_payout(const Document& settlement, Level level) const {
  SaleBooks cache;
  for (const Row& row : of_settlement_.all(settlement.id)) {
    const LotResult lot = current(row, cache).goods.lot;
    // Staff can confirm the recipient of an archived sale's settlement, which changes its key but not its name.
    if (!is_owed_to_seller(lot) ||
        (lot.consignor.key != settlement.party.key && lot.consignor.account != settlement.party.account))
      return "cannot pay out " + settlement.number + ": the owner of lot " + lot.lot +
             " was corrected. Cancel the settlement with gavel ledger credit and settle again, or use --force";
  }
  for (const Row& row : of_settlement_.all(settlement.id)) {
    const std::string invoice = store_.documents().row(row.invoice).value().number;
    const std::vector<Statement> sold{store_.find(invoice).value()};
    const ReceivedMoney money = received_money(sold.front(), open_disputes(store_, sold, level), level);
    if (money.open > 0 || money.is_disputed)
      return "cannot pay out " + settlement.number + ": the payment of invoice " + invoice +
             " is disputed or was taken back. Wait for the outcome, credit that invoice, or use --force";
    if (money.is_bad_debt)
      return "cannot pay out " + settlement.number + ": invoice " + invoice +
             " was written off and not paid. Credit that invoice, or use --force";
  }
  return {};
}

std::vector<DocumentId> ProceedsBook::invoices_behind(DocumentId settlement) const {
  std::vector<DocumentId> invoices;
  for (const Row& row : of_settlement_.all(settlement)) invoices.push_back(row.invoice);
  return invoices;
}

std::string ProceedsBook::first_obligation(const CheckUnpaid& check) const {
  SaleBooks cache;
  for (const Row& row : unsettled_.all(0, -1)) {
    auto sold = decoded<consigned::ShopProceeds>(row.record);
    follow_sale(sold.goods, true, cache);
    const PartyKey& owner = sold.goods.lot.consignor.key;
    if (owner.kind == PartyKind::person ? std::ranges::count(check.people, owner.person) > 0
                                        : owner == PartyKey::of_account(check.account))
      return "the settlement of shop purchase " + std::to_string(sold.purchase);
  }
  return {};
}

}  // namespace gavel::ledger
