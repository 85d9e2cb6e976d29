// Read-only commands: sale notices, and show, result, history and watch for a sale or a lot.
#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/lots.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/house/site/site_commands.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/house/sale_board.hpp"
#include "common/house/sale/charges.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {
namespace {

void add_notes(const std::vector<sale::Note>& notes, Row& all, std::string& text) {
  all["notes"] = Row::array();
  for (const auto& note : notes) {
    all["notes"].push_back(SaleRow().time("time", note.time).text("what", note.what).text("reason", note.reason).row);
    text += "\n" + moment(note.time) + "  " + describe_note(note);
  }
}

void show_whole_sale(Context& context, OpenedSale& opened, WallTime now, bool draft) {
  Section lots = sale_section("catalogue", "lot title state price bids leader reserve ends");
  for (const auto& lot : need(opened.sale.lots())) lots.rows.push_back(lot_row(opened.id(), lot, now).row);
  Row all = sale_row(opened.view, draft).row;
  std::string text = as_lines(
      all,
      "title state starts zone lots open sold hammer bidders steps soft_close cap limit premium tax commission "
      "disclosure signer summary video cover");
  all["restores"] = restore_rows(opened.view);
  add_notes(opened.view.notes, all, text);
  for (const auto& restore : opened.view.restores)
    text += "\n" + moment(restore.time) + "  restored from a backup or recovered: later invoices may have a new series";
  if (context.output().for_people()) {
    context.output().list(lots);
    return context.output().text((lots.rows.empty() ? "" : "\n") + text);
  }
  all["catalogue"] = std::move(lots.rows);
  context.output().record(all, {});
}

Telling describe_notice(const std::string& id, const sale::Notice& notice, sale::Paddle paddle,
                        const std::string& bidder) {
  const std::string price = format(notice.price);
  const std::string end = notice.end == WallTime{} ? "the auctioneer closes it" : moment(notice.end);
  const std::array<std::string, 8> by_occasion{"is now at " + price,
                                               "was sold to you for " + price,
                                               "is open until " + end,
                                               "was withdrawn, and its bids are void",
                                               "is offered to you for " + price + " until " + end,
                                               "has you as its high bidder again, at " + price,
                                               "is no longer sold to you, after a correction by the auction house",
                                               "is open again until " + end};
  const std::string text = harmless(std::string(words_for(notice.occasion)) + ": " + id + "/" + notice.lot + " (" +
                                    notice.title + ") " + by_occasion.at(static_cast<std::size_t>(notice.occasion)));
  return {SaleRow(notice.price.currency)
              .text("event", "notice")
              .count("number", notice.number)
              .text("notice", words_for(notice.occasion))
              .time("time", notice.time)
              .text("sale", id)
              .text("lot", notice.lot)
              .text("title", notice.title)
              .text("bidder", bidder)
              .number("paddle", paddle)
              .money("price", notice.price.minor)
              .time("ends", notice.end)
              .text("text", text)
              .row,
          text};
}

std::vector<Telling> describe_notices(const std::string& id, const sale::Notices& page,
                                      const std::function<std::string(sale::Paddle)>& name_of) {
  std::vector<Telling> all;
  if (page.missed > 0)
    all.push_back({SaleRow().text("event", "missed").text("sale", id).count("notices", page.missed).row,
                   id + ": skipped " + plural(page.missed, "older notice") + " that the sale no longer stores"});
  for (const auto& notice : page.notices)
    for (const sale::Paddle paddle : notice.to) all.push_back(describe_notice(id, notice, paddle, name_of(paddle)));
  return all;
}

[[noreturn]] void follow_notices(Context& context, SaleNotices& notices,
                                 const std::function<void(const std::string&, const sale::Notices&)>& tell) {
  for (; !interrupted(); context.cluster().connection().turn(kNever))
    for (const auto& page : notices.take()) tell(page.sale, need(page.notices));
  fail_with(Exit::interrupted, "");
}

void list_notices(Context& context, const TypedWords& typed) {
  sale::Notices read;
  read.upto = typed.number("--after", INT64_MAX);
  if (typed.has("--follow")) context.settings.stays = true;
  auto opened = open_sale(context, typed["SALE"]);
  std::vector<sale::BidderEntry> bidders;
  const auto name_of = [&](sale::Paddle paddle) {
    if (paddle <= bidders.size() && bidders[paddle - 1].name.empty()) bidders.clear();  // It was unused until now.
    if (paddle > bidders.size()) need(opened.sale.more_bidders(bidders));
    return bidders.at(paddle - 1).name;
  };
  const auto tell = [&](const std::string& id, const sale::Notices& page) {
    for (const auto& [one, sentence] : describe_notices(id, page, name_of))
      context.output().line(one, one.contains("bidder")
                                     ? cell(one["number"]) + " to " + cell(one["bidder"]) + ", " + sentence
                                     : sentence);
  };
  do {
    read = need(opened.sale.call(sale::AskNotices{{}, read.upto}));
    tell(opened.id(), read);
  } while (read.more);
  if (!typed.has("--follow")) return;
  SaleNotices notices(context.cluster(), {}, opened.id(), read.upto);
  follow_notices(context, notices, tell);
}

}  // namespace

void show_of_sale(Context& context, const std::string& typed, bool ended, const std::string& file) {
  const LotAddress address(typed);
  auto opened = open_sale(context, address.sale, file);
  const WallTime now =
      file.empty() && opened.view.paused == WallTime{} ? need(context.cluster().now()) : opened.view.paused;
  if (address.lot.empty())
    return show_whole_sale(context, opened, now, file.empty() && !draft_sales(context, opened.id()).empty());
  const auto story = need(opened.sale.call(sale::AskStory{address.lot}));
  const auto& terms = story.lot.terms;
  std::string text = describe_lot(opened.id(), view_at(story.lot, now));
  if (ended && !has_ended(story.lot.view.state)) fail_with(Exit::not_found, "no result yet for " + text);
  Row all =
      lot_row(opened.id(), story.lot, now).fields(terms, office::kShown).text("picture", first_picture(story.lot)).row;
  all["photos"] = photo_rows(story.lot.photos);
  if (!ended) {
    if (opened.view.paused != WallTime{}) text += "; the sale is paused";
    constexpr const char* kOrder =
        "title marks maker category kind quantity estimate_low estimate_high fair_value buy_now steps floor fall every "
        "tax_on";
    text += "\n" + as_lines(all, office::field_keys(office::kShown, kOrder) + " bids enough reserve starts ends");
    if (file.empty() && need(context.cluster().house_rules_near()).accounts_required &&
        !context.settings.account.empty() && need(own_names(context.cluster())).may_name_sellers) {
      const auto whole = need(opened.sale.call(sale::AskCatalogue{address.lot, true})).lots.at(0).terms;
      all.update(
          SaleRow(opened.currency()).money_if_any("reserve_price", whole.reserve).text("seller", whole.seller).row);
      if (const auto lines = as_lines(all, "reserve_price seller"); !lines.empty()) text += "\n" + lines;
    }
    if (!story.lot.photos.empty()) text += "\n" + fitted("photographs", 15) + std::to_string(story.lot.photos.size());
    if (!terms.description.empty()) text += "\n\n" + terms.description + "\n";
    for (const office::LotField& field : office::lot_fields())
      if (field.type == office::FieldType::paragraphs && !field.label.empty() && !(terms.*field.member.text).empty())
        text.append("\n").append(field.label).append(": ").append(terms.*field.member.text).append("\n");
    add_notes(story.notes, all, text);
  }
  context.output().record(all, text);
}

Section history_of_lot(Context& context, const std::string& typed, const std::string& file) {
  const LotAddress address = lot_named(typed);
  auto opened = open_sale(context, address.sale, file);
  Section section =
      sale_section("bids", "ordinal time paddle amount maximum via voided", "the lot has no public bids yet");
  const auto bids = need(opened.sale.bids(address.lot, false));
  if (bids.at_prices) section.columns.push_back(sale_section("", "outbid").columns.front());
  if (bids.at_prices && !bids.bids.empty() && context.output().for_people())
    std::cerr << "gavel: each amount is the lot's price after that bid. Maximum bids are private\n";
  for (const auto& one : bids.bids) section.rows.push_back(bid_row(one, bids, opened.currency()).row);
  return section;
}

void watch_sale(Context& context, const std::string& typed, bool go_on) {
  const LotAddress address(typed);
  auto opened = open_sale(context, address.sale);
  SaleBoard board(context.cluster(), opened.sale);
  const auto is_meant = [&](const sale::LotEntry& lot) {
    return address.lot.empty() || sale::compare_lot_numbers(lot.terms.number, address.lot) == 0;
  };
  std::map<std::string, WallTime> ends;
  board.on_lot = [&](const sale::LotEntry& lot, const std::optional<sale::Note>& note) {
    if (!is_meant(lot)) return;
    const bool has_new_end = std::exchange(ends[lot.terms.number], lot.view.end) != lot.view.end &&
                             lot.view.end != WallTime{} && !has_ended(lot.view.state);
    context.output().line(lot_row(opened.id(), lot, board.now())
                              .text("event", "lot")
                              .text("what", note ? note->what : "")
                              .text("reason", note ? note->reason : "")
                              .row,
                          describe_lot(opened.id(), view_at(lot, board.now())) +
                              (has_new_end ? "; ends " + moment(lot.view.end) : "") +
                              (note && !note->reason.empty() ? " (" + describe_note(*note) + ")" : ""));
  };
  board.on_sale = [&](const sale::Note& note) {
    context.output().line(SaleRow()
                              .text("event", "sale")
                              .text("sale", opened.id())
                              .text("what", note.what)
                              .text("reason", note.reason)
                              .row,
                          opened.id() + ": " + describe_note(note));
  };
  need(board.catch_up());
  if (!address.lot.empty() && !board.find(address.lot))
    fail_with(Exit::not_found, "there is no lot " + gavel::quoted(address.lot) + " in " + opened.id() +
                                   "; to list its lots, run: gavel lot list " + opened.id());
  for (const auto& lot : board.lots()) board.on_lot(lot, {});
  while (go_on && std::ranges::any_of(board.lots(),
                                      [&](const auto& lot) { return !has_ended(lot.view.state) && is_meant(lot); })) {
    if (interrupted()) fail_with(Exit::interrupted, "");
    context.cluster().connection().turn(kNever);
    if (const auto read = board.catch_up(); !read && read.error().kind != ErrorKind::unavailable)
      fail_with(read.error());
  }
}

void watch_mine(Context& context, const std::string& id) {
  if (context.follower) return context.output().text("your notices will appear here");
  context.settings.stays = true;
  need(context.cluster().nodes());
  const std::string bidder = own_bidder(context);
  SaleNotices notices(context.cluster(), bidder, id,
                      id.empty() ? SaleNotices::kFromNowOn : open_sale(context, id).view.notices);
  std::cerr << "gavel: waiting for notices to " << harmless(bidder) << ". Run gavel sale mine to see your bids\n";
  follow_notices(context, notices, [&](const std::string& in, const sale::Notices& page) {
    for (const auto& told :
         describe_notices(in, page, [&](sale::Paddle /*own*/) -> const std::string& { return bidder; }))
      context.output().line(told.row, told.sentence);
  });
}

std::vector<Telling> own_notices(Context& context) {
  Cluster& cluster = context.cluster();
  if (!cluster.connection().client().welcomed()) return {};
  if (!context.notices) {
    const auto own = own_names(cluster);
    context.notices = std::make_unique<SaleNotices>(cluster, own ? own->name : cluster.settings().account);
  }
  std::vector<Telling> all;
  for (const auto& page : context.notices->take()) {
    if (page.notices)
      for (auto& told :
           describe_notices(page.sale, *page.notices, [&](sale::Paddle /*own*/) { return context.notices->bidder(); }))
        all.push_back(std::move(told));
    else if (page.follows_others)
      all.push_back({SaleRow().text("event", "logged_out").text("sale", page.sale).row,
                     "notices of " + page.sale + " have stopped, because your login has expired. Run: login NAME"});
  }
  return all;
}

void add_sale_watching(const SaleGroups& under, Context& context) {
  SaleCommand(
      under.sale, context,
      [](Context& in, const TypedWords& typed) { show_of_sale(in, typed["SALE"], false, typed["--file"]); }, "show",
      "Show a sale's lots, terms and results", "sale show winter")
      .of_sale()
      .or_of_file();
  SaleCommand(
      under.lot, context,
      [](Context& in, const TypedWords& typed) { show_of_sale(in, typed["LOT"], false, typed["--file"]); }, "show",
      "Show a lot's description and status", "lot show winter/12A")
      .of_lot()
      .or_of_file();
  SaleCommand(under.sale, context, list_notices, "notices",
              "List the notices to all bidders, for a program that sends mail (admin)",
              "sale notices winter --after 1234 --follow -o jsonl")
      .of_sale()
      .takes("--after NUMBER", "Skip the notices up to this number")
      .flag("--follow", "Keep printing new notices");
}

}  // namespace gavel::cli
