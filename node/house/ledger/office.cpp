#include "node/house/ledger/office.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "common/base/ascii.hpp"
#include "common/base/check.hpp"
#include "common/base/digest.hpp"
#include "common/base/plain_text.hpp"
#include "common/house/ledger/account_numbers.hpp"
#include "common/house/ledger/checks.hpp"
#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/fixed_terms.hpp"
#include "common/house/ledger/pickup.hpp"
#include "common/house/ledger/sellerless_lots.hpp"
#include "common/house/ledger/standing_lines.hpp"
#include "common/house/ledger/standing_terms.hpp"
#include "common/house/sale/charges.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/house/sale/terms.hpp"
#include "node/house/ledger/buyer_account.hpp"
#include "node/house/ledger/holds.hpp"
#include "node/house/ledger/recipients.hpp"
#include "node/services/edit_conflict.hpp"

namespace gavel::ledger {

/// One encoded record of any kind.
struct OfficeRow {
  static constexpr std::string_view kTable = "office_entries";
  static constexpr std::size_t kKeys = 3;
  static constexpr std::size_t kFixed = 3;
  /// "settings", "tax table", "extra", "last extra", "pledge", "agreement", "standing" or "delivery".
  std::string kind = {};
  std::string sale = {};
  std::string name = {};  ///< Unique among the rows of that kind and sale.
  shop::Blob record = {};
  GAVEL_FIELDS(kind, sale, name, record);
};

/// Every write passes put() or remove(), which keep the sales' indexes current.
class Office::Tables {
 public:
  Tables(SQLite::Database& database, shop::RowSum& sum, SaleIndexes& indexes)
      : indexes_(indexes),
        rows_(database, sum),
        page(database, "WHERE kind = ? AND sale = ? ORDER BY length(name), name LIMIT ? OFFSET ?"),
        pledges(database, "WHERE kind = 'pledge' ORDER BY sale, name"),
        of_lot(database, "WHERE kind = 'delivery' AND sale = ?1 AND name >= ?2 AND name < ?2 || '!'"),
        tax_table(database,
                  "WHERE kind = 'tax table' AND CAST(name AS INTEGER) >= ? ORDER BY length(name), name LIMIT 1"),
        size(database, "SELECT count(*) FROM office_entries WHERE kind = ? AND sale = ?") {}

  template <class Record>
  static Record decoded(const OfficeRow& row) {
    auto record = wire::decode<Record>(row.record.bytes);
    GAVEL_CHECK(record.has_value(), "a row contains the record that was stored in it");
    return *std::move(record);
  }
  template <class Record>
  std::optional<Record> find(const std::string& kind, const std::string& sale, const std::string& name) const {
    const auto row = rows_.find(kind, sale, name);
    return row ? std::optional(decoded<Record>(*row)) : std::nullopt;
  }
  /// A negative limit means all.
  template <class Record>
  std::vector<Record> all(const std::string& kind, const std::string& sale, std::int64_t limit = -1,
                          std::int64_t from = 0) const {
    std::vector<Record> records;
    page.each([&records](const OfficeRow& row) { records.push_back(decoded<Record>(row)); }, kind, sale, limit, from);
    return records;
  }
  void put(const OfficeRow& row) {
    const auto before = rows_.find(row.kind, row.sale, row.name);
    before ? rows_.update(*before, row) : rows_.insert(row);
    update_indexes(row, before ? &*before : nullptr, &row);
  }
  bool remove(const std::string& kind, const std::string& sale, const std::string& name) {
    const auto row = rows_.find(kind, sale, name);
    if (!row) return false;
    rows_.remove(*row);
    update_indexes(*row, &*row, nullptr);
    return true;
  }
  std::uint64_t sum_of_hashes() const { return rows_.count(); }
  std::uint64_t count(const std::string& kind, const std::string& sale) const {
    return size.value_or(std::uint64_t{0}, kind, sale);
  }

 private:
  /// `before` is null for a new row, and `after` for a removed one.
  void update_indexes(const OfficeRow& row, const OfficeRow* before, const OfficeRow* after) {
    if (row.kind == "pledge" && before != nullptr) indexes_.pledgers().reset();
    if (row.kind == "last extra" || row.kind == "pledge" || row.kind == "delivery") return;  // No index reads these.
    if (row.sale.empty()) {
      const auto tax_in = [](const OfficeRow* one) { return (one ? decoded<Settings>(*one) : Settings()).tax; };
      indexes_.on_terms_changed();
      if (row.kind == "settings" && row.name.empty() && tax_in(before) != tax_in(after)) indexes_.discard_all();
    } else if (row.kind != "extra" || (before != nullptr && after != nullptr)) {
      indexes_.discard(row.sale);
    } else if (const auto index = indexes_.find(row.sale)) {
      const auto extra = decoded<Extra>(row);
      after != nullptr ? index->add(extra) : index->remove_extra(extra.id);
    }
  }

  SaleIndexes& indexes_;
  shop::Table<OfficeRow> rows_;  ///< It creates the table, so it must precede the queries.

 public:
  shop::Selection<OfficeRow> page;
  shop::Selection<OfficeRow> pledges;
  shop::Selection<OfficeRow> of_lot;     ///< The name of a returned lot's record continues with a space.
  shop::Selection<OfficeRow> tax_table;  ///< A replaced table is named after the last revision that had it.
  shop::Statement size;
};

namespace {

/// The last ID of a sale's extra lines. IDs are never reused, because issued documents refer to them.
struct LastExtra {
  std::uint64_t id = 0;
  GAVEL_FIELDS(id);
};

OfficeRefused refusal(const Error& error) {
  return {error.message, error.code == ErrorCode::not_found, error.refusal.name};
}

Result<void> check_sale(const std::string& sale) {
  return is_plain_text(sale, 1, sale::kMaxName) ? Result<void>() : fail("sale_id_invalid"_code, "invalid sale ID");
}

/// Only issued documents keep a person's details.
Party without_details(const Party& party) {
  return {.person = party.person, .account = party.account, .key = party.key};
}

bool have_one_party(Agreement one, Agreement other, const sale::Roster& roster, const ResolveKey& resolve) {
  if ((one.paddle == 0) != (other.paddle == 0)) return false;
  if (one.paddle == other.paddle && !one.party.account.empty() && one.party.account == other.party.account) return true;
  identify(one.party, one.paddle, roster, resolve);
  identify(other.party, other.paddle, roster, resolve);
  if (one.party.key == PartyKey::of_name({}) || other.party.key == PartyKey::of_name({}))
    return one.paddle == other.paddle;
  return one.paddle == 0 ? is_same_consignor(one.party, other.party) : is_same_buyer(one.party, other.party);
}

Paddle current_paddle(Agreement agreement, const sale::Roster& roster, const ResolveKey& resolve) {
  identify(agreement.party, agreement.paddle, roster, resolve);
  return agreement.paddle;
}

/// A restore can lose the paddle or the seller of an extra line. Its name alone does not say who that was, so the line
/// waits until the sale has the party again.
void postpone_orphaned_extras(Books& books, const sale::Roster& roster, const ResolveKey& resolve) {
  std::set<std::uint64_t> issued;
  for (const Statement& one : books.statements)
    for (const Line& line : one.document.lines) issued.insert(line.extra);
  std::erase_if(books.extras, [&](Extra extra) {
    if (extra.party.person != 0 || (extra.paddle == 0 && extra.party.key.is_set()) || issued.contains(extra.id))
      return false;
    return extra.paddle == 0 ? roster.seller(extra.party.account) == nullptr
                             : !identify(extra.party, extra.paddle, roster, resolve);
  });
}

StandingTermsList standing_terms_of_consignors(const Office& office, const std::vector<LotResult>& lots) {
  std::set<std::uint64_t> people;
  for (const LotResult& lot : lots)
    if (lot.consignor.key.person != 0) people.insert(lot.consignor.key.person);
  StandingTermsList list;
  for (const std::uint64_t person : people)
    for (StandingTerms& terms : office.standing_terms(person).terms) list.terms.push_back(std::move(terms));
  return list;
}

/// Whether the tax tables give every buyer's line a price. Billing a paddle that cannot exist prices all lines, but
/// drafts nothing.
bool has_prices(const Books& books) { return invoices_due(books, sale::kMaxPaddle + 1, {}).has_value(); }

std::string name_of(const Agreement& agreement) {
  if (agreement.paddle != 0) return "paddle " + std::to_string(agreement.paddle);
  return "consignor " + lower_case(agreement.party.account);
}

std::string name_with_holder(const Agreement& agreement) {
  return name_of(agreement) + " " + std::to_string(agreement.party.person) + " " + agreement.party.account;
}

}  // namespace

Office::Office(SQLite::Database& database, shop::RowSum& sum, Store& store)
    : tables_(std::make_unique<Tables>(database, sum, store.indexes())), store_(store) {
  store_.read_entries_with([this](const std::string& sale) {
    return SaleIndex::Entries{tables_->all<Extra>("extra", sale), tables_->all<Agreement>("agreement", sale)};
  });
}

Office::~Office() = default;

Bytes Office::apply(const Context& context, BytesView command) {
  const auto decoded = wire::decode_any<OfficeCommand>(command, context.level);
  if (!decoded) return wire::encode_any(OfficeReply(with_code("malformed"_code, refusal(decoded.error()))));
  return wire::encode_any(std::visit([&](const auto& one) { return on(context, one); }, *decoded));
}

Bytes Office::query(BytesView question) const {
  const auto decoded = wire::decode_any<OfficeQuestion>(question);
  if (!decoded) return wire::encode_any(OfficeAnswer(with_code("malformed"_code, refusal(decoded.error()))));
  return wire::encode_any(std::visit([this](const auto& one) { return on(one); }, *decoded));
}

Settings Office::settings() const { return tables_->find<Settings>("settings", "", "").value_or(Settings()); }

std::vector<Extra> Office::extras(const std::string& sale) const { return tables_->all<Extra>("extra", sale); }

void Office::complete(Books& books) const {
  books.settings = settings();
  books.extras = extras(books.terms.sale);
  books.agreements = tables_->all<Agreement>("agreement", books.terms.sale);
  const sale::Roster roster = store_.results().roster_of(books.terms.sale);
  add_keys_and_tax_tables(books, roster.all(), roster);
  add_standing_terms(books, standing_terms());
}

Books Office::books_of(const SaleIndex& index, const SalePart& part, Level level) const {
  SaleIndex::Records records = index.records_of(part);
  Books books{.settings = settings(),
              .terms = index.terms(),
              .results = std::move(records.results),
              .extras = std::move(records.extras),
              .agreements = std::move(records.agreements),
              .statements = store_.statements_of(index, part),
              .level = level};
  add_keys_and_tax_tables(books, index.holders_of(part), index.roster());
  if (part.side == SaleSide::buyers) return books;
  const bool has_all_lots = part.is_whole || !index.is_divided();
  add_standing_terms(books, has_all_lots ? standing_terms() : standing_terms_of_consignors(*this, books.results));
  return books;
}

SalePart Office::unpriced_buyers(SaleIndex& index, Level level) const {
  SalePart& unpriced = index.unpriced(level);
  if (index.is_divided() && !unpriced.empty() && has_prices(books_of(index, unpriced, level))) unpriced = {};
  return unpriced;
}

void Office::add_keys_and_tax_tables(Books& books, const std::vector<SaleParty>& holders,
                                     const sale::Roster& roster) const {
  const ResolveKey resolve = resolver_for(store_, books, roster);
  if (has(books.level, Feature::party_ids) &&
      !store_.results().sale(books.terms.sale).value_or(SaleState()).epoch.empty())
    postpone_orphaned_extras(books, roster, resolve);
  identify(books, holders, roster, resolve);
  for (const std::uint32_t revision : earlier_tax_revisions(books)) books.tax_tables[revision] = tax_table_at(revision);
}

TaxTable Office::tax_table_at(std::uint32_t revision) const {
  const auto row = tables_->tax_table.first(std::int64_t{revision});
  return row ? Tables::decoded<TaxTable>(*row) : settings().tax;
}

void Office::rebook_lots(const Context& context, const std::string& sale) {
  if (!has(context.level, Feature::fixed_terms)) return;
  if (!store_.results().sale(sale)) return;
  const auto index = store_.index_of(sale);
  SalePart& unbooked = index->unbooked();
  if (unbooked.empty()) return;
  const Books books{.results = index->records_of(unbooked).results,
                    .statements = store_.statements_of(*index, unbooked)};
  const std::vector<Payment> rows = rebookings_due(books, context.time);
  for (const Payment& row : rows) store_.documents().put(row);
  if (rows.empty()) unbooked = {};
}

void Office::mark_returned(const std::string& sale, const std::string& lot) {
  auto delivery = tables_->find<Delivery>("delivery", sale, lot);
  if (!delivery) return;
  tables_->remove("delivery", sale, lot);
  // No lot can have this number, so no client mistakes the record for a later handover.
  delivery->lot += " (returned)";
  tables_->put({"delivery", sale, lot + " " + std::to_string(delivery->time.micros), {wire::encode(*delivery)}});
}

std::string Office::first_obligation(const CheckUnpaid& check) const {
  for (const OfficeRow& row : tables_->pledges.all()) {
    const auto pledge = Tables::decoded<Extra>(row);
    const PartyKey guest = store_.parties().resolve(pledge.party.key);
    const bool is_theirs =
        std::ranges::count(check.people, guest.person != 0 ? guest.person : pledge.party.person) > 0 ||
        (!check.account.empty() && guest == PartyKey::of_account(check.account));
    if (!is_theirs || store_.results().sale(row.sale).value_or(SaleState()).closed) continue;
    const std::vector<Statement> statements = store_.documents().of_sale(row.sale);
    if (std::ranges::none_of(standing_lines(statements, DocumentKind::invoice),
                             [&pledge](const auto& billed) { return billed.second.line->extra == pledge.id; }))
      return "the invoice for a pledge in sale " + row.sale;
  }
  return {};
}

std::vector<Delivery> Office::deliveries(const std::string& sale, const std::vector<Statement>& statements) const {
  std::map<std::pair<std::size_t, std::string>, Delivery> by_name;
  const auto keep = [&by_name](const OfficeRow& row) {
    by_name[{row.name.size(), row.name}] = Tables::decoded<Delivery>(row);
  };
  for (const Statement& one : statements)
    for (const Line& line : one.document.lines)
      if (one.document.kind == DocumentKind::invoice && line.kind == LineKind::lot)
        tables_->of_lot.each(keep, sale, line.lot);
  std::vector<Delivery> found;
  found.reserve(by_name.size());
  for (auto& [name, delivery] : by_name) found.push_back(std::move(delivery));
  return found;
}

bool Office::remove_extra(const std::string& sale, std::uint64_t id) {
  tables_->remove("pledge", sale, std::to_string(id));
  return tables_->remove("extra", sale, std::to_string(id));
}

std::uint64_t Office::count() const { return tables_->sum_of_hashes(); }

OfficeReply Office::on(const Context& context, const PutSettings& put) {
  if (auto valid = check_settings(put.settings); !valid) return refusal(valid.error());
  if (put.settings.revision != settings().revision)
    return with_code("edit_conflict"_code,
                     OfficeRefused{"another user changed the ledger's settings at the same time; try again"});
  if (const Settings old = settings(); has(context.level, Feature::fixed_terms) && old.tax != put.settings.tax)
    tables_->put({"tax table", "", std::to_string(old.revision), {wire::encode(old.tax)}});
  Settings next = put.settings;
  ++next.revision;
  tables_->put({"settings", "", "", {wire::encode(next)}});
  return OfficeDone{};
}

OfficeReply Office::on(const Context& /*context*/, const AddExtra& add) {
  Extra extra = add.extra;
  for (const auto& valid : {check_sale(extra.sale), check_extra(extra, settings().tax)})
    if (!valid) return refusal(valid.error());
  if (extra.party.person == 0 && extra.party.account.empty())
    return with_code(
        "party_required"_code,
        OfficeRefused{"an extra line needs its party: set party.account to the name of the buyer or consignor"});
  const std::uint64_t last = tables_->find<LastExtra>("last extra", extra.sale, "").value_or(LastExtra()).id;
  if (last >= kMaxExtras && tables_->count("extra", extra.sale) >= kMaxExtras)
    return with_code("too_many_extras"_code,
                     OfficeRefused{"the sale has reached its limit of " + std::to_string(kMaxExtras) + " extra lines"});
  if (const auto sure = store_.check_doubts(); !sure) return refusal(sure.error());
  extra.party = without_details(extra.party);
  extra.id = last + 1;
  tables_->put({"last extra", extra.sale, "", {wire::encode(LastExtra{extra.id})}});
  tables_->put({"extra", extra.sale, std::to_string(extra.id), {wire::encode(extra)}});
  return OfficeDone{.extra = extra.id};
}

OfficeReply Office::on(const Context& /*context*/, const RemoveExtra& remove) {
  if (const auto extra = tables_->find<Extra>("extra", remove.sale, std::to_string(remove.id));
      extra && remove.by_clerk && !may_cashier_remove(store_, *extra))
    return with_code(
        "admin_required"_code,
        OfficeRefused{"a cashier can only remove a donation or shipping that is not invoiced. Ask an admin"});
  if (remove_extra(remove.sale, remove.id)) return OfficeDone{};
  return with_code("unknown_line"_code, OfficeRefused{"the sale has no extra line " + std::to_string(remove.id), true});
}

OfficeReply Office::on(const Context& context, const AddPledge& add) {
  if (add.paddle == 0) return with_code("paddle_required"_code, OfficeRefused{"a pledge needs the guest's paddle"});
  auto& known = store_.indexes().pledgers();
  const auto key_of = [this](const Party& party) { return wire::encode(store_.parties().resolve(party.key)); };
  const auto remember = [&](const Extra& pledge) {
    known->paddles.emplace(pledge.paddle, pledge.party.account);
    if (pledge.party.key.is_set()) known->keys.insert(key_of(pledge.party));
  };
  if (!known || known->sale != add.sale || known->amount != add.amount || !store_.indexes().is_enabled()) {
    known = SaleIndexes::Pledgers{.sale = add.sale, .amount = add.amount};
    for (const Extra& earlier : tables_->all<Extra>("pledge", add.sale))
      if (earlier.amount == add.amount) remember(earlier);
  }
  if (known->paddles.contains({add.paddle, add.party.account}) || known->keys.contains(key_of(add.party)))
    return OfficeDone{};
  Extra extra{0, add.sale, add.paddle, without_details(add.party), LineKind::donation, {}, add.amount};
  OfficeReply reply = on(context, AddExtra{extra});
  if (const auto* done = std::get_if<OfficeDone>(&reply)) {
    extra.id = done->extra;
    tables_->put({"pledge", add.sale, std::to_string(extra.id), {wire::encode(extra)}});
    if (known) remember(extra);
  }
  return reply;
}

OfficeReply Office::on(const Context& context, const RemovePledge& remove) {
  const auto pledge = tables_->find<Extra>("pledge", remove.sale, std::to_string(remove.id));
  if (!pledge)
    return with_code("unknown_line"_code, OfficeRefused{"the sale has no pledge " + std::to_string(remove.id), true});
  if (!may_cashier_remove(store_, *pledge))
    return with_code(
        "admin_required"_code,
        OfficeRefused{
            has(context.level, Feature::gala_corrections)
                ? "this pledge is invoiced, or was before. An admin can cancel it"
                : "this pledge is invoiced. An admin can remove it from the sale's charges, and then bill again"});
  return on(context, RemoveExtra{remove.sale, remove.id});
}

OfficeReply Office::on(const Context& context, const CancelPledge& cancel) {
  if (!is_plain_text(cancel.reason, 1, kMaxLabel))
    return with_code("reason_required"_code,
                     OfficeRefused{"cancelling a pledge needs a reason in plain text of at most " +
                                   std::to_string(kMaxLabel) + " bytes"});
  const std::string id = std::to_string(cancel.id);
  const auto extra = tables_->find<Extra>("extra", cancel.sale, id);
  const Books books = store_.books_of(cancel.sale, context.level).value_or(Books());
  const StandingLines standing = standing_lines(books.statements, DocumentKind::invoice);
  // A donation that staff have removed from the sale's charges stays on its invoice until the next billing.
  const auto billed = standing.find({LineKind::donation, "", cancel.id});
  if (billed == standing.end() && (!extra || extra->kind != LineKind::donation || extra->paddle == 0))
    return with_code("unknown_line"_code,
                     OfficeRefused{"the sale has no pledge " + id + ". Check whether it is already cancelled", true});
  OfficeDone done;
  if (billed != standing.end()) {
    const auto& [invoice, line] = billed->second;
    const auto issued = store_.issue(context, cancelling(books, *invoice, {line}, cancel.reason, context.time));
    if (!issued) return refusal(issued.error());
    done.document = issued->number;
  }
  remove_extra(cancel.sale, cancel.id);
  // Money that waited for the pledge's next invoice is free now too.
  store_.offset(context, cancel.sale);
  return done;
}

OfficeAnswer Office::on(const AskPledges& ask) const {
  const sale::Roster roster = store_.results().roster_of(ask.sale);
  const ResolveKey resolve = store_.parties().resolver();
  Pledges page;
  for (Extra& extra : tables_->all<Extra>("pledge", ask.sale, kEntriesPerPage, ask.from)) {
    identify(extra.party, extra.paddle, roster, resolve);
    page.pledges.push_back({extra.id, extra.paddle, extra.amount});
  }
  if (page.pledges.size() == kEntriesPerPage) page.next = ask.from + kEntriesPerPage;
  return page;
}

OfficeReply Office::on(const Context& context, const PutAgreement& put) {
  if (!put.seen.empty() && put.seen != terms_version(put.agreement.sale))
    return with_code("edit_conflict"_code, OfficeRefused{kEditConflict});
  Agreement agreement = put.agreement;
  for (const auto& valid : {check_sale(agreement.sale), check_agreement(agreement, settings().tax)})
    if (!valid) return refusal(valid.error());
  agreement.party = without_details(agreement.party);
  std::string name = name_of(agreement);
  bool existed = false;
  if (has(context.level, Feature::party_ids)) {
    // The party may have had another name or paddle, and the paddle another holder.
    if (agreement.paddle != 0) name = name_with_holder(agreement);
    const sale::Roster roster = store_.results().roster_of(agreement.sale);
    const ResolveKey resolve = store_.parties().resolver();
    for (const OfficeRow& row :
         tables_->page.all(std::string("agreement"), agreement.sale, std::int64_t{-1}, std::int64_t{0})) {
      auto earlier = Tables::decoded<Agreement>(row);
      if (row.name != name && !have_one_party(earlier, agreement, roster, resolve)) continue;
      // After a merge, the status that was agreed for the person's other paddle must not lapse.
      if (!agreement.tax_status.empty() && !has(context.level, Feature::customer_balances) &&
          current_paddle(earlier, roster, resolve) != current_paddle(agreement, roster, resolve)) {
        earlier.tax_status = agreement.tax_status;
        tables_->put({row.kind, row.sale, row.name, {wire::encode(earlier)}});
        continue;
      }
      tables_->remove(row.kind, row.sale, row.name);
      existed = true;
    }
  } else {
    existed = tables_->remove("agreement", agreement.sale, name);
  }
  if (agreement.tax_status.empty() && !agreement.commission) return OfficeDone{};
  if (!existed && tables_->count("agreement", agreement.sale) >= kMaxAgreements)
    return with_code("too_many_agreements"_code, OfficeRefused{"the sale has reached its limit of " +
                                                               std::to_string(kMaxAgreements) + " agreements"});
  tables_->put({"agreement", agreement.sale, name, {wire::encode(agreement)}});
  if (has(context.level, Feature::customer_balances))
    for (const Agreement& copy : agreements_for_other_paddles(store_, agreement))
      tables_->put({"agreement", copy.sale, name_with_holder(copy), {wire::encode(copy)}});
  return OfficeDone{};
}

OfficeReply Office::on(const Context& context, const CorrectDocument& correct) {
  const auto original = store_.find(correct.document);
  if (!original)
    return with_code("unknown_document"_code, OfficeRefused{"there is no document with this number", true});
  const std::string& sale = original->document.sale;
  if (sale.empty())
    return with_code(
        "correction_not_supported"_code,
        OfficeRefused{"a shop invoice is credited when its purchase is refunded. Use gavel ledger card refund"});
  const auto books = store_.books_of(sale, context.level);
  if (!books)
    return with_code("results_pending"_code,
                     OfficeRefused{"the ledger does not have this sale's results yet; try again"});
  if (const auto state = store_.results().sale(sale); state && state->closed && correct.amount == 0)
    return with_code(
        "sale_archived"_code,
        OfficeRefused{
            "cannot cancel lines of an archived sale, because it cannot issue them again. To reduce an invoice, use "
            "--amount"});
  auto correction =
      correction_of(*books, original->document.id, {correct.lots, correct.amount, correct.reason}, context.time);
  if (!correction) return refusal(correction.error());
  if (const auto sure = store_.check_doubts(); !sure) return refusal(sure.error());
  const auto issued = store_.issue(context, *std::move(correction));
  if (!issued) return refusal(issued.error());
  store_.offset(context, sale);
  rebook_lots(context, sale);
  return OfficeDone{.document = issued->number};
}

OfficeReply Office::on(const Context& context, const MarkLots& mark) {
  Books books;
  if (store_.results().sale(mark.sale)) {
    const auto index = store_.index_of(mark.sale);
    SalePart part = unpriced_buyers(*index, context.level).add_paddle(mark.paddle);
    for (const std::string& lot : mark.lots) part.add_lot(lot);
    books = books_of(*index, part, context.level);
  }
  std::vector<PickupRow> rows =
      pickup_list(books.statements, deliveries(mark.sale, books.statements), {}, context.level);
  // Any of a person's paddles selects all their lots, but a handover is recorded under the paddle of its invoice.
  for (PickupRow& row : rows) {
    row.delivery.paddle = row.paddle;
    if (share_invoices(books, mark.paddle, row.paddle)) row.paddle = mark.paddle;
  }
  const auto selected = lots_to_mark(rows, mark.lots, mark.paddle, mark.state, mark.allow_unpaid);
  if (!selected) return refusal(selected.error());
  if (auto valid = check_delivery({.lot = selected->front().lot, .note = mark.note}); !valid)
    return refusal(valid.error());
  for (const PickupRow& row : *selected)
    if (mark.state != Handover::waiting && !mark.allow_unpaid && !row.is_paid)
      return with_code(
          "not_paid"_code,
          OfficeRefused{"lot " + row.lot + " is on invoice " + row.invoice +
                        ", which was written off and not paid. Cancel its sale, or release it with --unpaid"});
  if (has(context.level, Feature::ledger_corrections) && mark.state != Handover::waiting && !mark.force) {
    if (auto why = hold_on_lots(books, store_, *selected); !why.empty())
      return with_code("lot_held"_code, OfficeRefused{std::move(why)});
  }
  std::vector<Delivery> before;
  for (const PickupRow& row : *selected)
    before.push_back(tables_->find<Delivery>("delivery", mark.sale, row.lot).value_or(Delivery{.lot = row.lot}));
  if (const auto sure = store_.check_doubts(before); !sure) return refusal(sure.error());
  OfficeDone done;
  for (const PickupRow& row : *selected) {
    // An earlier buyer's handover stays on record.
    if (mark.state != Handover::waiting && has(context.level, Feature::doubts)) mark_returned(mark.sale, row.lot);
    if (mark.state == Handover::waiting)
      tables_->remove("delivery", mark.sale, row.lot);
    else
      tables_->put({"delivery",
                    mark.sale,
                    row.lot,
                    {wire::encode(Delivery{row.lot, row.delivery.paddle, mark.state, context.time, mark.note})}});
    done.lots.push_back(row.lot);
  }
  return done;
}

OfficeReply Office::on(const Context& context, const SetAccountNumbers& set) {
  auto numbers =
      with_account_numbers(std::get<AccountNumbers>(on(AskAccountNumbers{})).numbers, set.numbers, context.level);
  if (!numbers) return refusal(numbers.error());
  tables_->put({"settings", "", "account numbers", {wire::encode(AccountNumbers{*std::move(numbers)})}});
  return OfficeDone{};
}

OfficeReply Office::on(const Context& /*context*/, const SetDefaultTerms& set) {
  if (!set.seen.empty() && set.seen != terms_version({}))
    return with_code("edit_conflict"_code, OfficeRefused{kEditConflict});
  DefaultTerms stored{set.terms};
  if (auto& terms = stored.terms) {
    terms->sale = terms->title = "default";
    terms->endorsement.clear();
    terms->secret.assign(sale::kHashBytes, '\0');
    if (auto valid = sale::check_terms(*terms); !valid) return refusal(valid.error());
    terms->secret.clear();
  }
  tables_->put({"settings", "", "default terms", {wire::encode(stored)}});
  return OfficeDone{};
}

OfficeAnswer Office::on(const AskDefaultTerms& /*ask*/) const {
  return tables_->find<DefaultTerms>("settings", "", "default terms").value_or(DefaultTerms());
}

OfficeReply Office::on(const Context& /*context*/, const SetStandingTerms& set) {
  StandingTerms terms = set.terms;
  if (terms.person == 0)
    return with_code("party_required"_code, OfficeRefused{"standing terms need the ID of a person"});
  if (terms.commission && (!sale::are_bands(*terms.commission) || terms.commission->size() > kMaxStandingBands))
    return with_code("rate_invalid"_code,
                     OfficeRefused{"invalid commission: expected at most " + std::to_string(kMaxStandingBands) +
                                   " rising bands from 0, each of at most 100 %"});
  if (terms.commission && !is_plain_text(terms.currency, terms.commission->size() > 1 ? 3 : 0, 3))
    return with_code("rate_invalid"_code,
                     OfficeRefused{"invalid commission: give the currency of its bands, such as EUR"});
  const ResolveKey resolve = store_.parties().resolver();
  terms.person = resolve(PartyKey::of_person(terms.person)).person;
  if (!set.seen.empty() && (set.seen != terms_version({}) || terms.person != set.terms.person))
    return with_code("edit_conflict"_code, OfficeRefused{kEditConflict});
  if (const auto stored = standing_terms(terms.person).terms; !terms.vat && !stored.empty())
    terms.vat = stored.front().vat;
  if (terms.vat == ConsignorVat::by_vat_id) terms.vat.reset();
  if (!terms.commission) terms.currency.clear();
  for (const std::uint64_t id : store_.parties().ids_of(terms.person))
    tables_->remove("standing", "", std::to_string(id));
  if (!terms.commission && !terms.vat) return OfficeDone{};
  if (tables_->count("standing", "") >= kMaxStandingTerms)
    return with_code("too_many_agreements"_code,
                     OfficeRefused{"at most " + std::to_string(kMaxStandingTerms) +
                                   " consignors can have standing terms. Remove some first"});
  tables_->put({"standing", "", std::to_string(terms.person), {wire::encode(terms)}});
  return OfficeDone{};
}

OfficeAnswer Office::on(const AskStandingTerms& ask) const { return standing_terms(ask.person); }

StandingTermsList Office::standing_terms(std::uint64_t only) const {
  const ResolveKey resolve = store_.parties().resolver();
  std::map<std::uint64_t, StandingTerms> by_person;
  std::vector<StandingTerms> stored;
  if (only == 0)
    stored = tables_->all<StandingTerms>("standing", "");
  else
    for (const std::uint64_t id : store_.parties().ids_of(only))
      if (auto terms = tables_->find<StandingTerms>("standing", "", std::to_string(id)))
        stored.push_back(*std::move(terms));
  for (StandingTerms& terms : stored) {
    const std::uint64_t person = resolve(PartyKey::of_person(terms.person)).person;
    // After a merge, the remaining record's own terms take precedence over those of its duplicates.
    const bool is_own = terms.person == person;
    StandingTerms& merged = by_person[person];
    merged.person = person;
    if (terms.vat && (is_own || !merged.vat)) merged.vat = terms.vat;
    if (terms.commission && (is_own || !merged.commission)) {
      merged.commission = std::move(terms.commission);
      merged.currency = std::move(terms.currency);
    }
  }
  StandingTermsList list;
  for (auto& [person, terms] : by_person) list.terms.push_back(std::move(terms));
  return list;
}

std::string Office::terms_version(const std::string& sale) const {
  if (sale.empty()) {
    const Bytes terms = wire::encode_any(on(AskDefaultTerms{})) + wire::encode_any(on(AskStandingTerms{}));
    return std::to_string(digest_of(terms).value);
  }
  Digest digest = digest_of(sale);
  for (const Agreement& agreement : tables_->all<Agreement>("agreement", sale))
    digest = digest_of(digest, wire::encode(agreement));
  return std::to_string(digest.value);
}

OfficeReply Office::on(const Context& context, const SetClosingDate& set) {
  if (const auto done = store_.closing().set(set, context.time); !done) return refusal(done.error());
  return OfficeDone{};
}

OfficeAnswer Office::on(const AskClosingDate& /*ask*/) const { return ClosingDate{store_.closing().period()}; }

OfficeAnswer Office::on(const AskTermsVersion& ask) const { return TermsVersion{terms_version(ask.sale)}; }

OfficeAnswer Office::on(const AskAccountNumbers& /*ask*/) const {
  return tables_->find<AccountNumbers>("settings", "", "account numbers").value_or(AccountNumbers());
}

OfficeAnswer Office::on(const AskBuyerAccount& ask) const {
  auto books = store_.books_of(ask.sale, kLevel);
  if (!books)
    return with_code("results_pending"_code,
                     OfficeRefused{"the ledger does not have this sale's results yet; try again"});
  complete(*books);
  auto account = buyer_account(store_, *std::move(books), tables_->all<Delivery>("delivery", ask.sale), ask);
  if (!account) return refusal(account.error());
  return *std::move(account);
}

OfficeAnswer Office::on(const AskSettings& /*ask*/) const { return SettingsNow{settings()}; }

OfficeAnswer Office::on(const AskHouseLanguage& /*ask*/) const {
  return HouseLanguage{settings().issuer.party.language};
}

OfficeAnswer Office::on(const AskTaxTable& ask) const {
  return TaxTableNow{ask.revision ? tax_table_at(*ask.revision) : settings().tax};
}

OfficeAnswer Office::on(const AskSaleEntries& ask) const {
  if (!ask.lots.empty()) {
    const std::set<std::string, sale::LotNumberLess> lots(ask.lots.begin(), ask.lots.end());
    SaleEntries found{.deliveries = tables_->all<Delivery>("delivery", ask.sale)};
    std::erase_if(found.deliveries, [&lots](const Delivery& one) { return !lots.contains(one.lot); });
    return found;
  }
  SaleEntries page{tables_->all<Extra>("extra", ask.sale, kEntriesPerPage, ask.from),
                   tables_->all<Agreement>("agreement", ask.sale, kEntriesPerPage, ask.from),
                   tables_->all<Delivery>("delivery", ask.sale, kEntriesPerPage, ask.from)};
  if (std::max({page.extras.size(), page.agreements.size(), page.deliveries.size()}) == kEntriesPerPage)
    page.next = ask.from + kEntriesPerPage;
  return page;
}

}  // namespace gavel::ledger
