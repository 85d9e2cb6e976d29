// sale add, set, list, start, archive.
#include "client/cli/sale/command.hpp"
#include "client/cli/sale/rows.hpp"
#include "client/print/zones.hpp"
#include "client/sheet/lot_fields.hpp"
#include "client/sheet/text_file.hpp"
#include "common/sale/terms.hpp"

namespace gavel::cli {
namespace {

constexpr const char* kUsualSteps = "1 20:2 50:5 100:10 200:20 500:50 1000:100 2000:200 5000:500 10000:1000 50000:5000";

std::string text_in_file(const TypedWords& typed, const char* option) {
  const Bytes bytes = typed_right(option, sheet::read_file(typed[option], std::size_t{1} << 20U));
  return sheet::tidied(typed_right(option, sheet::decode_text(bytes)).utf8, '\n');
}

sale::Terms with_typed_terms(sale::Terms terms, const TypedWords& typed) {
  const Currency currency = terms.limit.currency;
  if (typed.has("--steps")) terms.steps = typed_right("--steps", sheet::parse_steps(typed["--steps"], currency));
  if (typed.has("--premium"))
    terms.premium = typed_right("--premium", sheet::parse_bands(typed["--premium"], currency));
  if (typed.has("--commission"))
    terms.commission = typed_right("--commission", sheet::parse_bands(typed["--commission"], currency));
  if (typed.has("--tax")) terms.tax = typed_right("--tax", sheet::parse_rate(typed["--tax"]));
  if (typed.has("--limit")) terms.limit.minor = typed.amount("--limit", currency);
  if (typed.has("--soft-close")) terms.window = typed.duration("--soft-close");
  if (typed.has("--cap")) terms.cap = typed.duration("--cap");
  if (typed.has("--patience")) terms.patience = typed.duration("--patience");
  if (typed.has("--factor")) terms.factor = static_cast<std::uint32_t>(typed.number("--factor", sale::kMaxFactor));
  if (typed.has("--conditions")) terms.conditions = text_in_file(typed, "--conditions");
  if (typed.has("--letterhead")) terms.letterhead = text_in_file(typed, "--letterhead");
  if (typed.has("--zone")) typed_right("--zone", check_zone(terms.zone = typed["--zone"]));
  terms.secret.resize(sale::kHashBytes);  // which is not for a client to say
  typed_right({}, sale::check_terms(terms));
  return terms;
}

void takes_terms(SaleCommand& command) {
  command
      .takes("--steps TABLE",
             "The increment table: \"5 100:10\" is by 5, from 100 on by 10 (default: 5 to 10 %, 5,000 at most)")
      .takes("--soft-close TIME", "A bid so close to a lot's end moves it to that much later (default: none)")
      .takes("--cap TIME", "By how much all bids together move an end at most (default: none)")
      .takes("--limit AMOUNT", "Of a bidder without one of their own, over all lots (default: none)")
      .takes("--factor N", "A bid of more than so many times what is enough is asked about (default: 10)")
      .takes("--premium BANDS", "Percent that buyers pay: \"25 100000:20\" is 25, of what is above 100,000 20")
      .takes("--commission BANDS", "Percent that sellers pay, written the same way")
      .takes("--tax PERCENT", "On premium and commission, and on the hammer price where a lot says so")
      .takes("--conditions FILE", "Text that bidders accept when they register")
      .takes("--letterhead FILE", "Text that stands above invoices and settlements")
      .takes("--zone NAME", "In which its times are meant (default: that of gavel house)")
      .takes("--patience TIME", "A live lot pauses when its clerk is gone for so long (default: 30s)");
}

void add_sale(Context& context, const TypedWords& typed) {
  sale::Terms terms;
  terms.sale = typed["SALE"];
  terms.title = typed["TITLE"];
  if (typed.has("--currency")) terms.limit.currency = typed_right("--currency", Currency::parse(typed["--currency"]));
  terms.steps = sheet::parse_steps(kUsualSteps, terms.limit.currency).value();
  terms.factor = 10;
  terms.patience = 30s;
  terms = with_typed_terms(terms, typed);
  if (terms.zone.empty()) terms.zone = need(context.cluster().house_rules()).zone;
  auto calls = need(SaleCalls::add(context.cluster(), terms));
  Row all = sale_row(need(calls.view())).row;
  all["served_by"] = need(context.cluster().names()).of(calls.listed().members);
  context.output().record(all, "sale " + terms.sale + " is added, on " + cell(all["served_by"]) +
                                   "\nits lots come with: gavel sale import " + terms.sale + " FILE");
}

void set_sale(Context& context, const TypedWords& typed) {
  const auto changes = [](const auto& word) {
    return !word.second.empty() && word.first != "SALE" && word.first != "--reason";
  };
  if (std::ranges::none_of(typed.words, changes))
    fail_with(Exit::usage, "say what is to change; see gavel sale set --help");
  auto opened = open_sale(context, typed["SALE"]);
  if (typed.has("--title")) opened.view.terms.title = typed["--title"];
  need(opened.calls.tell(
      sale::SetTerms{with_typed_terms(opened.view.terms, typed), opened.view.revision, typed["--reason"]}));
  const Row all = sale_row(need(opened.calls.view())).row;
  context.output().record(
      all, as_lines(all, "title zone steps soft_close cap limit factor patience premium commission tax"));
}

void list_sales(Context& context, const TypedWords& typed) {
  Section section = sale_section("sales", "sale title state lots open sold hammer starts", "there is no sale yet");
  const auto all = need(context.cluster().sales());
  {
    ProgressLine progress("asking the sales");
    for (const auto& listed : all) {
      if (listed.archived) {
        if (typed.has("--all")) section.rows.push_back(SaleRow().text("sale", listed.id).text("state", "archived").row);
        continue;
      }
      const auto view = SaleCalls(context.cluster(), listed).view();
      const bool silent = !view && view.error().kind == ErrorKind::unavailable;
      section.rows.push_back(silent ? SaleRow().text("sale", listed.id).text("state", "no answer").row
                                    : sale_row(need(view)).row);
      progress.show(section.rows.size(), all.size());
    }
  }
  if (!all.empty()) section.if_empty = "all sales are archived; --all lists them";
  context.output().list(section);
}

void start_sale(Context& context, const TypedWords& typed) {
  const bool live = typed.has("--live");
  if (int{live} + int{typed.has("--for")} + int{typed.has("--until")} != 1)
    fail_with(Exit::usage, "say how its lots end, by one of --for, --until and --live");
  if (live && typed.has("--every"))
    fail_with(Exit::usage, "--every goes with --for or --until: a clerk sells at their own pace");
  sale::Schedule schedule{{}, {}, typed.duration("--every"), typed.duration("--for")};
  if (typed.has("--for") && schedule.length == Duration{})
    fail_with(Exit::usage, "--for: a time above 0 is needed, like 2h");
  auto opened = open_sale(context, typed["SALE"]);
  const std::string zone = zone_of(context, opened);
  if (typed.has("--at")) schedule.start = typed_right("--at", parse_time(typed["--at"], zone));
  if (typed.has("--until")) schedule.end = typed_right("--until", parse_time(typed["--until"], zone));
  need(opened.calls.tell(schedule));
  const WallTime start = need(opened.calls.view()).start;
  const auto lots = opened.view.lots.at(static_cast<std::size_t>(sale::State::planned));
  if (live)
    for (const auto& lot : need(opened.calls.lots()))
      if (lot.view.state == sale::State::planned && lot.terms.kind != sale::Kind::english)
        std::cerr << "gavel: lot " << lot.terms.number << " is " << words_for(lot.terms.kind)
                  << ", and no clerk sells it: it waits for a later sale start --for\n";
  const WallTime first = typed.has("--for") ? start + schedule.length : schedule.end;
  const WallTime last = first + schedule.every * (std::max(lots, 1U) - 1);
  std::string text = opened.id() + " starts at " + moment(start) + " with " + plural(lots, "lot");
  text += live            ? "\nsell them with: gavel clerk " + opened.id()
          : first == last ? "\nthey end at " + moment(first)
                          : "\nthe first ends at " + moment(first) + ", the last at " + moment(last);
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
  auto done = opened.calls.tell(sale::Archive{typed.has("--unsettled")});
  if (!done && (done.error().message.ends_with("settled") || done.error().message.ends_with("billed")))
    done.error().message += "; --unsettled archives it all the same";
  need(done);
  context.output().record(
      SaleRow().text("sale", opened.id()).text("state", "archived").row,
      opened.id() + " is archived; when its nodes let go of it, each keeps archive/" + opened.id() + ".gavel");
}

}  // namespace

void add_sale_setup(const SaleGroups& under, Context& context) {
  takes_terms(SaleCommand(under.sale, context, add_sale, "add", "For the house: add a sale",
                          "sale add winter \"Winter sale\" --soft-close 2m --premium \"25 100000:20\" --tax 19")
                  .of_sale()
                  .needs("TITLE", "What people call it")
                  .takes("--currency CODE", "Of all its amounts (default: EUR)"));
  takes_terms(SaleCommand(under.sale, context, set_sale, "set", "For the house: change a sale's terms",
                          "sale set winter --limit 5000\nsale set winter --tax 7 --reason \"the rate for art\"")
                  .of_sale()
                  .takes("--title TEXT", "What people call it")
                  .takes("--reason TEXT", "Needed once it has bids; everybody sees it"));
  SaleCommand(under.sale, context, list_sales, "list", "All sales, and how far each is", "sale list")
      .flag("--all", "Also those that are archived");
  SaleCommand(under.sale, context, start_sale, "start",
              "For the house: say when the lots that are planned open and end",
              "sale start winter --for 2h\nsale start winter --at \"2027-06-20 18:00\" --for 3d --every 1m\nsale start "
              "winter --live")
      .of_sale()
      .takes("--at TIME", "When they open, in the sale's zone (default: now)")
      .takes("--for TIME", "The first one ends so long after that")
      .takes("--until TIME", "Or at this time")
      .takes("--every TIME", "Each ends so long after the one before (default: together)")
      .flag("--live", "A clerk sells them, one after the other");
  SaleCommand(under.sale, context, archive_sale, "archive", "For the house: close a sale's books for good",
              "sale archive winter")
      .of_sale()
      .flag("--unsettled", "Even if not all is billed and paid");
}

}  // namespace gavel::cli
