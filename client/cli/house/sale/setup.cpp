// sale add, set, delete, publish, list, start, archive.
#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/export.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/house/site/photo_import.hpp"
#include "client/cli/house/site/site_commands.hpp"
#include "client/house/office/new_sale.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/house/staff/archiving.hpp"
#include "client/house/staff/drafts.hpp"
#include "client/house/staff/lot_moves.hpp"
#include "client/house/staff/new_sale.hpp"
#include "client/print/zones.hpp"
#include "client/remote/house/archive_cards.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "client/remote/placement.hpp"
#include "common/bus/clock.hpp"
#include "common/house/ledger/lines.hpp"
#include "common/house/sale/terms.hpp"
#include "common/requests/directory.hpp"
#include "common/requests/ledger.hpp"

namespace gavel::cli {
namespace {

/// Uploads the cover. Returns nothing if no option changes how the sale looks.
std::optional<sale::SetPresentation> typed_presentation(Context& context, const TypedWords& typed) {
  if (!typed.has("--summary") && !typed.has("--video") && !typed.has("--cover") && !typed.has("--viewing") &&
      !typed.has("--collection"))
    return std::nullopt;
  const auto text = [&typed](const char* option) -> std::optional<std::string> {
    if (!typed.has(option)) return std::nullopt;
    return typed[option] == "none" ? "" : sheet::tidied(typed[option], ' ');
  };
  sale::SetPresentation set{text("--summary"), text("--video"), {}, typed["--cover"] == "none"};
  set.viewing = text("--viewing");
  set.collection = text("--collection");
  typed_right({}, sale::check_presentation({set.description.value_or(""),
                                            set.video.value_or(""),
                                            {},
                                            set.viewing.value_or(""),
                                            set.collection.value_or("")}));
  if (typed.has("--cover") && !set.remove_cover) set.cover = upload_photo(context, typed["--cover"], set.receipts);
  return set;
}

sale::Terms with_typed_terms(sale::Terms terms, const TypedWords& typed) {
  const Currency currency = terms.limit.currency;
  if (typed.has("--steps")) terms.steps = typed_right("--steps", office::parse_steps(typed["--steps"], currency));
  if (typed.has("--premium"))
    terms.premium = typed_right("--premium", office::parse_bands(typed["--premium"], currency));
  if (typed.has("--commission"))
    terms.commission = typed_right("--commission", office::parse_bands(typed["--commission"], currency));
  if (typed.has("--tax")) {
    const sale::TaxRate rate = typed_right("--tax", office::parse_tax_rate(typed["--tax"]));
    terms.tax = rate.rate();
    terms.tax_tenths = rate.tenths();
  }
  if (typed.has("--tax-treatment"))
    terms.tax_treatment = typed["--tax-treatment"] == "none" ? "" : typed["--tax-treatment"];
  if (typed.has("--limit")) terms.limit.minor = typed.amount("--limit", currency);
  if (typed.has("--soft-close")) terms.window = typed.duration("--soft-close");
  if (typed.has("--cap")) terms.cap = typed.duration("--cap");
  if (typed.has("--patience")) terms.patience = typed.duration("--patience");
  if (typed.has("--factor")) terms.factor = static_cast<std::uint32_t>(typed.number("--factor", sale::kMaxFactor));
  if (typed.has("--conditions")) terms.conditions = text_in_file(typed, "--conditions");
  if (typed.has("--letterhead")) terms.letterhead = text_in_file(typed, "--letterhead");
  if (typed.has("--disclosure")) terms.full_disclosure = typed["--disclosure"] == "full";
  if (typed.has("--zone")) typed_right("--zone", check_zone(terms.zone = typed["--zone"]));
  terms.secret.resize(sale::kHashBytes);  // which is not for a client to say
  typed_right({}, sale::check_terms(terms));
  return terms;
}

void takes_bidding_terms(SaleCommand& command) {
  command
      .takes("--steps TABLE",
             "Bid increments: \"5 100:10\" means 5 below a price of 100, and 10 from 100 (default: 5 to 10 % of the "
             "price, at "
             "most 5,000)")
      .takes("--soft-close TIME", "Keep a lot open for at least this long after each bid (default: none)")
      .takes("--cap TIME", "Limit how far the soft close can extend a lot (default: no limit)")
      .takes("--limit AMOUNT",
             "Limit each bidder's total over all lots, unless the bidder has an individual limit (default: none)")
      .takes("--factor N", "Require confirmation for bids above N times the minimum bid (default: 10)")
      .takes("--premium BANDS", "Buyer's premium in percent: \"25 100000:20\" is 25, and 20 on the part above 100,000")
      .takes("--commission BANDS", "Seller's commission in percent, written like --premium")
      .takes("--tax PERCENT", "Tax on premium and commission, and on the hammer price of lots with --tax-on both")
      .takes("--tax-treatment NAME",
             "Tax lots by this row of gavel ledger tax show instead of --tax, unless a lot names its own")
      .takes("--conditions FILE", "Conditions of sale, which bidders accept when they register")
      .takes("--letterhead FILE", "Text at the top of invoices and settlements. Issued invoices keep theirs")
      .takes("--zone NAME", "Time zone, such as Europe/Berlin (default: the zone in gavel cluster settings)")
      .takes("--patience TIME", "Pause a live lot when the clerk has been disconnected for this long (default: 30s)")
      .takes("--disclosure MODE",
             "With full, anyone can read a lot's bids and reserve once it has ended, as public tenders require "
             "(default: private)")
      .one_of({"private", "full"});
}

void takes_terms(SaleCommand& command) {
  takes_bidding_terms(command);
  command.takes("--viewing TEXT", "State when and where the lots can be seen")
      .takes("--collection TEXT", "State how buyers collect their lots or have them shipped")
      .takes("--summary TEXT", "Describe the sale in a sentence or two, for the home page")
      .takes("--cover FILE", "Show this picture for the sale on the home page")
      .takes("--video URL", "Show this video stream on the sale's pages. The URL must begin with https://")
      .takes("--replicas N", "Number of replicas of this sale (default: as in gavel cluster settings)")
      .one_of({"3", "5", "7", "default"});
}

std::uint32_t typed_replicas(const TypedWords& typed) {
  return typed.has("--replicas") ? typed_right("--replicas", parse_replicas(typed["--replicas"])) : 0;
}

/// Changes only the metadata group, so the sale's terms and their revision stay as they are.
void set_sale_replicas(Context& context, const TypedWords& typed) {
  const std::string& id = typed["SALE"];
  const std::uint32_t replicas = typed_replicas(typed);
  need(set_replicas(context.cluster(), id, replicas));
  const Row served_by = need(context.cluster().names()).of(need(context.cluster().sales(id)).at(0).members);
  context.output().record({{"sale", id}, {"replicas", replicas == 0 ? Row() : Row(replicas)}, {"served_by", served_by}},
                          "assigned the replicas of " + id + " to " + cell(served_by) +
                              "\nfollow the change with: gavel cluster members " + id);
}

/// The house's default terms with the typed options.
sale::Terms typed_new_terms(Context& context, const TypedWords& typed, const std::string& id,
                            const std::string& title) {
  std::optional<Currency> currency;
  if (typed.has("--currency")) currency = typed_right("--currency", Currency::parse(typed["--currency"]));
  const auto complete = [&](sale::Terms terms, const TypedWords& words) {
    terms.sale = id;
    terms.title = title;
    return with_typed_terms(std::move(terms), words);
  };
  // Invalid options are reported before the cluster is contacted. A file may be a pipe, so it is read only once.
  const sale::Terms checked = complete(office::usual_terms(currency.value_or(Currency())), typed);
  sale::Terms terms = need(staff::default_terms(context.cluster(), currency));
  TypedWords rest = typed;
  if (!std::exchange(rest.words["--conditions"], {}).empty()) terms.conditions = checked.conditions;
  if (!std::exchange(rest.words["--letterhead"], {}).empty()) terms.letterhead = checked.letterhead;
  return complete(std::move(terms), rest);
}

void show_or_set_defaults(Context& context, const TypedWords& typed) {
  const auto is_change = [](const auto& word) { return !word.second.empty() && word.first != "--reset"; };
  const bool changes = std::ranges::any_of(typed.words, is_change);
  if (changes && typed.has("--reset"))
    fail_with(Exit::usage, "--reset removes all defaults, so omit the other options");
  if (typed.has("--reset")) need(context.cluster().call(ledger::SetDefaultTerms{}));
  // The command sends all terms, so it must not replace what another user changes after they are read.
  const std::string seen = changes ? need(context.cluster().call(ledger::AskTermsVersion{})).version : "";
  sale::SaleView view;
  view.lots.resize(static_cast<std::size_t>(sale::State::withdrawn) + 1);
  view.terms = typed_new_terms(context, typed, "default", "default");
  if (changes) need(context.cluster().call(ledger::SetDefaultTerms{view.terms, seen}));
  const Row all =
      sale_row(view).text("currency", view.terms.limit.currency.code()).text("letterhead", view.terms.letterhead).row;
  Row row;
  std::string keys;
  for (const char* key : {"currency", "zone", "steps", "soft_close", "cap", "limit", "factor", "patience", "premium",
                          "commission", "tax", "tax_treatment", "disclosure", "conditions", "letterhead"}) {
    row[key] = all.value(key, Row());
    keys.append(keys.empty() ? "" : " ").append(key);
  }
  context.output().record(row, as_lines(row, keys));
}

void add_sale(Context& context, const TypedWords& typed) {
  const auto presentation = typed_presentation(context, typed);
  const sale::Terms terms = typed_new_terms(context, typed, typed["SALE"], typed["TITLE"]);
  const bool draft = typed.has("--draft");
  auto remote = need(staff::add_sale(context.cluster(), terms, draft, typed_replicas(typed)));
  if (presentation) need(remote.call(*presentation));
  Row all = sale_row(need(remote.view()), draft).row;
  all["served_by"] = need(context.cluster().names()).of(remote.listed().members);
  if (const std::size_t placed = remote.listed().members.size(); placed < typed_replicas(typed))
    std::cerr << "gavel: the sale has only " << placed << " of its " << typed_replicas(typed)
              << " replicas, because the cluster has too few suitable nodes. It gets the others when you add nodes\n";
  context.output().record(all,
                          "added sale " + terms.sale + ", with replicas on " + cell(all["served_by"]) +
                              "\nnext, import its lots: gavel sale import " + terms.sale + " FILE" +
                              (draft ? "\nonly admins see it until you run: gavel sale publish " + terms.sale : ""));
}

void set_sale(Context& context, const TypedWords& typed) {
  const auto changes = [](const auto& word) {
    return !word.second.empty() && word.first != "SALE" && word.first != "--reason" && word.first != "--replicas";
  };
  if (std::ranges::none_of(typed.words, changes) && typed.has("--replicas")) return set_sale_replicas(context, typed);
  if (std::ranges::none_of(typed.words, changes))
    fail_with(Exit::usage, "nothing to change. Pass at least one option; see gavel sale set --help");
  auto opened = open_sale(context, typed["SALE"]);
  if (typed.has("--currency")) {
    const Currency currency = typed_right("--currency", Currency::parse(typed["--currency"]));
    need(staff::set_draft_currency(context.cluster(), opened.sale, currency));
    opened.view = need(opened.sale.view());
  }
  if (typed.has("--title")) opened.view.terms.title = typed["--title"];
  const sale::Terms terms = with_typed_terms(opened.view.terms, typed);
  const auto presentation = typed_presentation(context, typed);
  need(opened.sale.call(
      sale::SetTerms{terms, opened.view.revision, typed["--reason"], false, opened.view.terms.tax_tenths != 0}));
  if (presentation) need(opened.sale.call(*presentation));
  if (typed.has("--replicas")) need(set_replicas(context.cluster(), opened.id(), typed_replicas(typed)));
  const Row all = sale_row(need(opened.sale.view()), !draft_sales(context, opened.id()).empty()).row;
  context.output().record(all, as_lines(all,
                                        "title zone steps soft_close cap limit factor patience premium commission tax "
                                        "tax_treatment disclosure summary viewing collection video cover"));
}

void delete_draft_sale(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  need(staff::delete_draft(context.cluster(), opened.sale, opened.view.edition));
  context.output().record(SaleRow().text("sale", opened.id()).row, "deleted the draft " + opened.id());
}

void publish_sale(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  const auto [changed, deleted] = need(staff::publish_without_moved_lots(context.cluster(), opened.sale));
  const std::string note =
      deleted == 0 ? "" : ". Lots that had moved to another sale and were deleted here: " + std::to_string(deleted);
  context.output().record(
      sale_row(opened.sale.view().value_or(opened.view)).row,
      changed ? "published sale " + opened.id() + note : "sale " + opened.id() + " is already published");
}

Row archived_sale_row(const std::string& id, const ArchiveCards& cards) {
  const auto found = cards.find(id);
  if (found == cards.end()) return SaleRow().text("sale", id).text("state", "archived").row;
  const directory::ArchiveCard& card = found->second;
  return SaleRow(card.hammer.currency)
      .text("sale", id)
      .text("title", card.title)
      .text("state", "archived")
      .time("starts", card.start)
      .count("lots", card.lots)
      .count("open", 0)
      .count("sold", card.sold)
      .money("hammer", card.hammer.minor)
      .row;
}

void list_sales(Context& context, const TypedWords& typed) {
  Section section = sale_section("sales", "sale title state lots open sold hammer starts", "there are no sales yet");
  const auto all = need(context.cluster().sales());
  const auto drafts = draft_sales(context);
  const auto cards = typed.has("--all") ? need(archive_cards(context.cluster())) : ArchiveCards();
  {
    ProgressLine progress("reading the sales");
    for (const auto& listed : all) {
      if (listed.archived) {
        if (typed.has("--all")) section.rows.push_back(archived_sale_row(listed.id, cards));
        continue;
      }
      const auto view = RemoteSale(context.cluster(), listed).view();
      const bool silent = !view && view.error().kind == ErrorKind::unavailable;
      section.rows.push_back(silent ? SaleRow().text("sale", listed.id).text("state", "no answer").row
                                    : sale_row(need(view), std::ranges::count(drafts, listed.id) > 0).row);
      progress.show(section.rows.size(), all.size());
    }
  }
  if (!all.empty()) section.if_empty = "all sales are archived. List them with --all";
  context.output().list(section);
}

/// Otherwise staff would find a misspelled treatment only when they bill, and bidders would see no total.
void warn_about_tax(Context& context, OpenedSale& opened) {
  std::optional<ledger::TaxTable> table;
  for (const sale::LotEntry& lot : opened.sale.lots().value_or(std::vector<sale::LotEntry>())) {
    if (!ledger::needs_tax_table(lot.terms, opened.view.terms)) continue;
    if (!table) {
      auto read = context.cluster().call(ledger::AskTaxTable{}).map([](auto reply) { return std::move(reply.table); });
      if (!read) return;
      table = std::move(*read);
    }
    if (const auto line = ledger::quote_for(0, lot.terms, opened.view.terms, *table); !line) {
      std::cerr << "gavel: the sale has started, but cannot be billed yet: " << harmless(line.error().message) << '\n';
      return;
    }
  }
}

/// Returns the sale, and the times that were typed in its zone.
std::pair<OpenedSale, sale::Schedule> typed_schedule(Context& context, const TypedWords& typed) {
  const bool live = typed.has("--live");
  if (int{live} + int{typed.has("--duration")} + int{typed.has("--until")} != 1)
    fail_with(Exit::usage, "specify how the lots end, with exactly one of --duration, --until and --live");
  if (live && typed.has("--every"))
    fail_with(Exit::usage, "--every requires --duration or --until. In a live sale, the clerk sets the pace");
  sale::Schedule schedule{{}, {}, typed.duration("--every"), typed.duration("--duration")};
  if (typed.has("--duration") && schedule.length == Duration{})
    fail_with(Exit::usage, "--duration must be greater than 0, such as 2h");
  auto opened = open_sale(context, typed["SALE"]);
  const std::string zone = zone_of(context, opened);
  if (typed.has("--at")) schedule.start = typed_right("--at", parse_time(typed["--at"], zone));
  if (typed.has("--until")) schedule.end = typed_right("--until", parse_time(typed["--until"], zone));
  return {std::move(opened), schedule};
}

void send_new_schedule(Context& context, OpenedSale& opened, const sale::Schedule& times, const std::string& reason) {
  need(opened.sale.call(sale::Reschedule{times.start, times.end, times.every, times.length, reason}));
  const sale::SaleView view = need(opened.sale.view());
  const bool live = times.end == WallTime{} && times.length == Duration{};
  context.output().record(
      SaleRow()
          .text("sale", opened.id())
          .count("lots", view.lots.at(0) + view.lots.at(1) + view.lots.at(2))
          .flag("live", live)
          .time("starts", view.start)
          .time("first_end", view.first_end)
          .time("last_end", view.last_end)
          .row,
      "rescheduled " + opened.id() +
          (live ? ": it starts at " + moment(view.start)
                : ": the first lot ends at " + moment(view.first_end) + ", the last at " + moment(view.last_end)));
}

void reschedule_sale(Context& context, const TypedWords& typed) {
  auto [opened, schedule] = typed_schedule(context, typed);
  if (!typed.has("--at") && opened.view.start > bus::now().wall) schedule.start = opened.view.start;
  send_new_schedule(context, opened, schedule, typed["--reason"]);
}

void start_sale(Context& context, const TypedWords& typed) {
  const bool live = typed.has("--live");
  auto [opened, schedule] = typed_schedule(context, typed);
  auto scheduled = opened.sale.call(schedule);
  if (!scheduled && scheduled.error().code == "no_lots_left" && opened.view.start != WallTime{}) {
    if (!draft_sales(context, opened.id()).empty()) return send_new_schedule(context, opened, schedule, {});
    scheduled.error().message += ". To change its times, run gavel sale reschedule";
  }
  need(scheduled);
  if (!draft_sales(context, opened.id()).empty())
    std::cerr << "gavel: the sale is a draft, so bidders cannot see it. Run: gavel sale publish " << opened.id()
              << '\n';
  warn_about_tax(context, opened);
  const WallTime start = need(opened.sale.view()).start;
  const auto lots = opened.view.lots.at(static_cast<std::size_t>(sale::State::planned));
  if (live)
    for (const auto& lot : need(opened.sale.lots()))
      if (lot.view.state == sale::State::planned && lot.terms.kind != sale::Kind::english)
        std::cerr << "gavel: lot " << lot.terms.number << " is " << words_for(lot.terms.kind)
                  << ", so a clerk cannot sell it. Open it later with gavel sale start --duration\n";
  const WallTime first = typed.has("--duration") ? start + schedule.length : schedule.end;
  const auto for_clerk =
      static_cast<std::uint32_t>(std::ranges::count_if(need(opened.sale.lots()), [](const sale::LotEntry& lot) {
        return lot.terms.is_live() && lot.view.state == sale::State::planned;
      }));
  const WallTime last = first + schedule.every * (std::max(lots, for_clerk + 1) - for_clerk - 1);
  std::string text = opened.id() + " starts at " + moment(start) + " with " + plural(lots, "lot");
  text += live            ? "\nsell them with: gavel sale clerk " + opened.id()
          : first == last ? "\nthey end at " + moment(first)
                          : "\nthe first ends at " + moment(first) + ", the last at " + moment(last);
  if (!live && for_clerk > 0) text += ", except for " + plural(for_clerk, "live lot");
  context.output().record(SaleRow()
                              .text("sale", opened.id())
                              .count("lots", lots)
                              .flag("live", live)
                              .time("starts", start)
                              .time("first_end", first)
                              .time("last_end", last)
                              .row,
                          text);
}

void archive_sale(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  store_issued_files(context, opened.id());  // The archive names the files that exist now.
  auto done = staff::archive_sale(context.cluster(), opened.sale, typed.has("--unsettled"));
  if (!done && done.error().code == "sale_archived"_code)
    done.error().message = "sale " + opened.id() + " is already archived";
  const auto unended = std::span(opened.view.lots).first(static_cast<std::size_t>(sale::State::sold));
  if (!done && done.error().kind == ErrorKind::rejected && !typed.has("--unsettled") &&
      opened.view.archived == WallTime{} && std::ranges::all_of(unended, [](auto lots) { return lots == 0; }))
    done.error().message += ". To archive a sale that is not fully billed and paid, add --unsettled";
  if (const std::string warning = need(done).message; !warning.empty())
    std::cerr << "gavel: warning: " << harmless(warning) << '\n';
  context.output().record(SaleRow().text("sale", opened.id()).text("state", "archived").row,
                          opened.id() + " is archived, and is now read-only");
}

}  // namespace

void add_sale_setup(const SaleGroups& under, Context& context) {
  takes_terms(SaleCommand(under.sale, context, add_sale, "add", "Create a sale (admin)",
                          "sale add winter \"Winter sale\" --soft-close 2m --premium \"25 100000:20\" --tax 19")
                  .of_sale()
                  .needs("TITLE", "The title that bidders see")
                  .flag("--draft", "Show the sale only to admins until you run gavel sale publish")
                  .takes("--currency CODE", "ISO 4217 currency of all amounts (default: that of gavel sale defaults)"));
  takes_terms(SaleCommand(under.sale, context, set_sale, "set", "Change a sale's terms (admin)",
                          "sale set winter --limit 5000\nsale set winter --tax 7 --reason \"the rate for art\"")
                  .of_sale()
                  .takes("--title TEXT", "The title that bidders see")
                  .takes("--currency CODE", "Change a draft's currency. Amounts keep their figures")
                  .takes("--reason TEXT", "Public reason for the change, required once the sale has bids"));
  SaleCommand(under.sale, context, delete_draft_sale, "delete", "Delete a draft sale and its lots (admin)",
              "sale delete winter")
      .of_sale();
  SaleCommand(under.sale, context, publish_sale, "publish", "Make a draft sale public, permanently (admin)",
              "sale publish winter")
      .of_sale();
  SaleCommand(under.sale, context, list_sales, "list", "List all sales and their status", "sale list")
      .flag("--all", "Include archived sales");
  SaleCommand(under.sale, context, start_sale, "start", "Open the planned lots, now or at a set time (admin)",
              "sale start winter --duration 2h\nsale start winter --at \"2027-06-20 18:00\" --duration 3d --every "
              "1m\nsale start "
              "winter --live")
      .of_sale()
      .takes("--at TIME", "When the lots open, in the sale's time zone (default: now)")
      .takes("--duration TIME", "End the first lot this long after it opens")
      .takes("--until TIME", "End the first lot at this time")
      .takes("--every TIME", "End each lot this long after the previous one (default: all end together)")
      .flag("--live", "Let a clerk sell the lots one at a time");
  SaleCommand(under.sale, context, reschedule_sale, "reschedule", "Change the times of a sale (admin)",
              "sale reschedule winter --duration 8d\nsale reschedule winter --until \"2027-06-27 18:00\" --reason "
              "\"Storm warning\"")
      .of_sale()
      .takes("--at TIME", "Open the lots at this time, in the sale's time zone (default: as planned, or now)")
      .takes("--duration TIME", "End the first lot this long after that time")
      .takes("--until TIME", "End the first lot at this time. Once the sale has bids, lots can only end later")
      .takes("--every TIME", "End each lot this long after the previous one (default: all end together)")
      .flag("--live", "Let a clerk sell the lots one at a time")
      .takes("--reason TEXT", "Give a public reason. It is required once the sale has bids");
  SaleCommand defaults(under.sale, context, show_or_set_defaults, "defaults",
                       "Show or set the terms that a new sale starts with (admin)",
                       "sale defaults\nsale defaults --premium 25 --commission 15 --tax 19");
  defaults.takes("--currency CODE", "Use this currency, such as USD")
      .flag("--reset", "Return to the built-in defaults");
  takes_bidding_terms(defaults);
  SaleCommand(under.sale, context, archive_sale, "archive", "Close a sale's books and make it read-only (admin)",
              "sale archive winter")
      .of_sale()
      .flag("--unsettled", "Archive it even if lots are unbilled, invoices unpaid or consignors unsettled");
}

}  // namespace gavel::cli
