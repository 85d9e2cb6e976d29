// sale view, which shows a sale's lots full-screen with live updates, and the commands that list lots and bids.
#include <unistd.h>

#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/login_watch.hpp"
#include "client/cli/house/sale/lot_table.hpp"
#include "client/cli/house/sale/lots.hpp"
#include "client/cli/house/sale/own_lots.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/remote/house/sale_board.hpp"
#include "client/screen/terminal.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

class SaleScreen {
 public:
  SaleScreen(Context& context, OpenedSale& opened)
      : context_(context), opened_(opened), board_(context.cluster(), opened.sale), bidder_(own_bidder(context)) {
    board_.on_sale = [this](const sale::Note& note) { news_ = describe_note(note); };
    board_.on_lot = [this](const sale::LotEntry& lot, const std::optional<sale::Note>& note) {
      if (note) news_ = "lot " + lot.terms.number + " " + describe_note(*note);
      own_.observe(lot.view);
    };
    need(board_.catch_up());
    read_own();
  }

  void print_once() {
    if (context_.output().for_people()) {
      std::vector<std::string> lines;
      for (const auto& [text, ink] : table(listed(), 0, {terminal_extent().columns, SIZE_MAX}))
        lines.push_back(painted(text, ink, context_.output().coloured()));
      return context_.output().text(joined(lines, "\n"));
    }
    Section section;
    for (const auto& lot : board_.lots())
      section.rows.push_back(lot_row(opened_.id(), lot, board_.now()).text("standing", own_.standing(lot.view)).row);
    context_.output().list(section);
  }

  void run() {
    constexpr Duration kFrame = 100ms;
    screen::Terminal terminal(context_.output().coloured(), screen::CtrlZ::ignored);
    Connection& connection = context_.cluster().connection();
    LoginWatch login(context_.cluster());
    for (TimePoint paint_at = kLongAgo; !interrupted();) {
      if (bus::steady_now() >= paint_at) {
        paint_at = bus::steady_now() + kFrame;
        size_ = terminal.size();
        terminal.draw(picture(login.problem()));
      }
      connection.turn(paint_at, STDIN_FILENO);
      const auto key = terminal.read_key({});
      if (interrupted()) break;
      if (key && (key->is('q') || key->code == KeyCode::quit)) return;
      if (key) on_key(*key);
      if (!connection.client().welcomed()) continue;
      // A visitor only watches here, and needs no advice about logging in.
      if (!context_.settings.account.empty()) static_cast<void>(login.catch_up());
      if (const auto read = board_.catch_up(); !read) news_ = read.error().message;
      if (bus::steady_now() >= read_own_at_) read_own();
    }
    fail_with(Exit::interrupted, "");
  }

 private:
  using Lots = std::vector<const sale::LotEntry*>;
  using KeyCode = screen::Key::Code;

  /// Polls, because no event identifies this user's bids from another client if they were outbid immediately.
  void read_own() {
    const auto mine = own_.read(context_.cluster(), opened_.sale, bidder_);
    read_own_at_ = bus::steady_now() + 3s;
    is_silent_ = !mine && mine.error().kind == ErrorKind::unavailable;
  }

  std::ptrdiff_t page() const { return std::max<std::ptrdiff_t>(static_cast<std::ptrdiff_t>(size_.rows) - 5, 1); }

  void on_key(const screen::Key& key) {
    if (key.is('j') || key.code == KeyCode::down) ++first_;
    if (key.is('k') || key.code == KeyCode::up) --first_;
    if (key.is(' ') || key.code == KeyCode::page_down) first_ += page();
    if (key.is('b') || key.code == KeyCode::page_up) first_ -= page();
    if (key.is('g') || key.code == KeyCode::home) first_ = 0;
    if (key.is('G') || key.code == KeyCode::end) first_ = std::ssize(board_.lots());
    if (key.is('m')) only_own_ = !only_own_;
    if (key.is('o')) only_open_ = !only_open_;
  }

  Lots listed() const {
    Lots lots;
    for (const auto& lot : board_.lots())
      if ((!only_own_ || own_.contains(lot.terms.number)) && (!only_open_ || !has_ended(lot.view.state)))
        lots.push_back(&lot);
    return lots;
  }

  std::vector<screen::Span> table(const Lots& lots, std::size_t first, screen::Size room) const {
    std::vector<LotCells> rows;
    for (std::size_t i = first; i < lots.size() && i - first < room.rows; ++i)
      rows.push_back(lot_cells(*lots[i], board_.now(), own_));
    return lot_table(std::move(rows), std::string(opened_.currency().code()), room.columns);
  }

  screen::Frame picture(const std::string& login_problem) {
    const Lots lots = listed();
    const auto count = std::ssize(lots);
    first_ = std::max<std::ptrdiff_t>(0, std::min(first_, count - page()));
    const Connection& connection = context_.cluster().connection();
    const char* state = is_silent_ || !connection.client().welcomed() || !connection.outage().empty()
                            ? "NOT CONNECTED  "
                        : board_.view().paused != WallTime{} ? "PAUSED  "
                                                             : "";
    const std::string head = state + harmless(board_.view().terms.title) +
                             (own_.paddle() == 0 ? "" : ", paddle " + std::to_string(own_.paddle())) + "  " +
                             std::to_string(std::min(first_ + 1, count)) + "-" +
                             std::to_string(std::min(first_ + page(), count)) + " of " + std::to_string(count) +
                             (only_own_ ? " mine" : "") + (only_open_ ? " open" : "");
    screen::Frame frame{{screen::line(head, Ink::strong)}};
    for (const auto& [text, ink] :
         table(lots, static_cast<std::size_t>(first_), {size_.columns, static_cast<std::size_t>(page())}))
      frame.lines.push_back(screen::line(text, ink));
    frame.lines.push_back(screen::line(news_));
    if (!login_problem.empty()) frame.lines.push_back(screen::line(login_problem, Ink::bad));
    frame.lines.push_back(screen::line("q quit  m mine  o open  arrows, space: scroll  * reserve not met", Ink::faint));
    return frame;
  }

  Context& context_;
  OpenedSale& opened_;
  SaleBoard board_;
  std::string bidder_;
  OwnLots own_;
  screen::Size size_;
  TimePoint read_own_at_;
  bool is_silent_ = false;
  std::string news_;
  std::ptrdiff_t first_ = 0;
  bool only_own_ = false;
  bool only_open_ = false;
};

void view_sale(Context& context, const TypedWords& typed) {
  const bool stays = screen::is_available() && context.output().for_people();
  if (stays) context.settings.stays = true;
  auto opened = open_sale(context, typed["SALE"]);
  SaleScreen view(context, opened);
  stays ? view.run() : view.print_once();
}

void list_lots(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  const WallTime now = opened.view.paused == WallTime{} ? need(context.cluster().now()) : opened.view.paused;
  Section lots = sale_section("lots", "lot title state price bids leader reserve ends", "the sale has no lots yet");
  for (const auto& lot : need(opened.sale.lots())) lots.rows.push_back(lot_row(opened.id(), lot, now).row);
  context.output().list(lots);
}

void list_public_bids(Context& context, const TypedWords& typed) {
  lot_named(typed["LOT"]);
  context.output().list(history_of_lot(context, typed["LOT"], typed["--file"]));
}

}  // namespace

void add_sale_view(const SaleGroups& under, Context& context) {
  SaleCommand(under.sale, context, view_sale, "view", "Show a sale full-screen, with live prices and your standing",
              "sale view winter\nsale view winter | cat     print it once")
      .of_sale();
  SaleCommand(under.lot, context, list_lots, "list", "List the lots of a sale", "lot list winter").of_sale();
  SaleCommand(under.lot, context, list_public_bids, "history", "List the public bids on a lot",
              "lot history winter/12A")
      .of_lot()
      .or_of_file();
}

}  // namespace gavel::cli
