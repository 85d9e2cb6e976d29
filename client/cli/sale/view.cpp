// view: the lots of a sale on a whole screen, kept up to date.
#include <array>
#include <set>

#include "client/cli/sale/command.hpp"
#include "client/cli/sale/keyboard.hpp"
#include "client/cli/sale/lots.hpp"
#include "client/cli/sale/rows.hpp"
#include "client/remote/sale_board.hpp"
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
      if (paddle_ != 0 && lot.view.leader == paddle_) own_.insert(lot.terms.number);
    };
    need(board_.catch_up());
    read_own();
  }

  void print_once() {
    if (context_.output().for_people()) return context_.output().text(joined(table(listed(), 0, SIZE_MAX), "\n"));
    Section section;
    for (const auto& lot : board_.lots())
      section.rows.push_back(lot_row(opened_.id(), lot, board_.now()).text("standing", standing_at(lot.view)).row);
    context_.output().list(section);
  }

  void run() {
    constexpr Duration kFrame = 100ms;
    Keyboard keyboard;
    Repainter screen;
    std::string shown;
    for (TimePoint paint_at = kLongAgo; !interrupted();) {
      if (bus::steady_now() >= paint_at) {
        paint_at = bus::steady_now() + kFrame;
        if (std::string now = picture(); now != shown) screen.show(shown = std::move(now));
      }
      const std::string key = keyboard.next(context_.cluster().connection(), paint_at);
      if (key == "q") return;
      on_key(key);
      if (!context_.cluster().connection().client().welcomed()) continue;
      if (const auto read = board_.catch_up(); !read) news_ = read.error().message;
      if (bus::steady_now() >= read_own_at_) read_own();
    }
    fail_with(Exit::interrupted, "");
  }

 private:
  using Lots = std::vector<const sale::LotEntry*>;

  /// Bids that were made elsewhere and did not lead show in nothing that is pushed.
  void read_own() {
    const auto mine = opened_.sale.mine(bidder_);
    read_own_at_ = bus::steady_now() + 3s;
    is_silent_ = !mine && mine.error().kind == ErrorKind::unavailable;
    if (!mine) return;
    paddle_ = mine->paddle;
    for (const auto& lot : mine->lots) own_.insert(lot.view.number);
  }

  std::string standing_at(const sale::LotView& lot) const {
    if (!own_.contains(lot.number) || lot.state == sale::State::withdrawn) return {};
    if (lot.offered_to == paddle_) return "offered";
    if (has_ended(lot.state)) return lot.state == sale::State::sold && lot.leader == paddle_ ? "won" : "lost";
    return lot.bids == 0 ? "waits" : lot.leader == paddle_ ? "leads" : "outbid";
  }

  static std::ptrdiff_t page() {
    const auto rows = static_cast<std::ptrdiff_t>(terminal_extent().rows);
    return std::max<std::ptrdiff_t>((rows == 0 ? 24 : rows) - 5, 1);
  }

  void on_key(const std::string& key) {
    if (key == "j" || key == "\x1b[B" || key == "\x1bOB") ++first_;
    if (key == "k" || key == "\x1b[A" || key == "\x1bOA") --first_;
    if (key == " " || key == "\x1b[6~") first_ += page();
    if (key == "b" || key == "\x1b[5~") first_ -= page();
    if (key == "g" || key == "\x1b[H") first_ = 0;
    if (key == "G" || key == "\x1b[F") first_ = sale::kMaxLots;
    if (key == "m") only_own_ = !only_own_;
    if (key == "o") only_open_ = !only_open_;
  }

  Lots listed() const {
    Lots lots;
    for (const auto& lot : board_.lots())
      if ((!only_own_ || own_.contains(lot.terms.number)) && (!only_open_ || !has_ended(lot.view.state)))
        lots.push_back(&lot);
    return lots;
  }

  /// The title takes what room is left; on a narrow screen it goes, and the number of bids with it.
  std::vector<std::string> table(const Lots& lots, std::size_t first, std::size_t most) const {
    constexpr std::size_t kLeastTitle = 8;
    constexpr std::size_t kMostTitle = 60;
    using Cells = std::array<std::string, 6>;
    std::vector<Cells> rows{{"LOT", "TITLE", std::string(opened_.currency().code()) + " ", "BIDS", "TIME", "YOU"}};
    for (std::size_t i = first; i < lots.size() && i - first < most; ++i) {
      const sale::LotView lot = view_at(*lots[i], board_.now());
      const bool is_sealed = lots[i]->terms.kind >= sale::Kind::sealed && !has_ended(lot.state);
      rows.push_back({lot.number, harmless(lots[i]->terms.title),
                      format_amount(lot.price) + (lot.reserve == sale::Reserve::not_met ? "*" : " "),
                      is_sealed ? "sealed" : std::to_string(lot.bids), time_left(lot, board_.now()), standing_at(lot)});
    }
    std::array<std::size_t, 6> width{0, 0, 0, 0, 6, 6};
    for (const Cells& one : rows)
      for (std::size_t i = 0; i < one.size(); ++i) width[i] = std::max(width[i], one[i].size());
    const std::size_t fixed = width[0] + width[2] + width[3] + width[4] + width[5] + 9;
    const bool wide = terminal_extent().columns >= fixed + kLeastTitle;
    if (wide) width[1] = std::min({width[1], terminal_extent().columns - fixed, kMostTitle});
    std::vector<std::string> lines;
    const bool coloured = context_.output().coloured();
    for (const Cells& one : rows) {
      const auto right = [&](std::size_t i) { return std::string(width[i] - one[i].size() + 1, ' ') + one[i]; };
      const std::string line = fitted(one[0], width[0]) +
                               (wide ? "  " + fitted(one[1], width[1]) + right(2) + right(3) + "  " : right(2) + " ") +
                               fitted(one[4], width[4] + 1) + one[5];
      lines.push_back(painted(line,
                              lines.empty()                               ? Ink::faint
                              : one[5] == "leads" || one[5] == "won"      ? Ink::good
                              : one[5] == "outbid" || one[5] == "offered" ? Ink::warning
                                                                          : Ink::plain,
                              coloured));
    }
    return lines;
  }

  std::string picture() {
    const Lots lots = listed();
    const auto count = std::ssize(lots);
    first_ = std::max<std::ptrdiff_t>(0, std::min(first_, count - page()));
    const Connection& connection = context_.cluster().connection();
    const char* state = is_silent_ || !connection.client().welcomed() || !connection.outage().empty()
                            ? "NOT CONNECTED  "
                        : board_.view().paused != WallTime{} ? "PAUSED  "
                                                             : "";
    const std::string head =
        state + harmless(board_.view().terms.title) + (paddle_ == 0 ? "" : ", paddle " + std::to_string(paddle_)) +
        "  " + std::to_string(std::min(first_ + 1, count)) + "-" + std::to_string(std::min(first_ + page(), count)) +
        " of " + std::to_string(count) + (only_own_ ? " mine" : "") + (only_open_ ? " open" : "");
    const auto line = [&](const std::string& text, Ink ink) {
      return painted(fitted(text, terminal_extent().columns - 1), ink, context_.output().coloured()) + "\n";
    };
    return line(head, Ink::strong) +
           joined(table(lots, static_cast<std::size_t>(first_), static_cast<std::size_t>(page())), "\n") + "\n" +
           line(news_, Ink::plain) +
           line("q quit  m mine  o open  arrows, space: scroll  * reserve not met", Ink::faint);
  }

  Context& context_;
  OpenedSale& opened_;
  SaleBoard board_;
  std::string bidder_;
  sale::Paddle paddle_ = 0;
  std::set<std::string> own_;
  TimePoint read_own_at_;
  bool is_silent_ = false;
  std::string news_;
  std::ptrdiff_t first_ = 0;
  bool only_own_ = false;
  bool only_open_ = false;
};

void view_sale(Context& context, const TypedWords& typed) {
  const bool stays = has_full_screen() && context.output().for_people();
  if (stays) context.settings.stays = true;
  auto opened = open_sale(context, typed["SALE"]);
  SaleScreen screen(context, opened);
  stays ? screen.run() : screen.print_once();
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
  SaleCommand(under.top, context, view_sale, "view", "Show a sale full-screen, with live prices and your standing",
              "sale view winter\nsale view winter | cat     print it once")
      .of_sale();
  SaleCommand(under.lot, context, list_lots, "list", "List the lots of a sale", "lot list winter").of_sale();
  SaleCommand(under.lot, context, list_public_bids, "history", "List the public bids on a lot",
              "lot history winter/12A")
      .of_lot()
      .or_of_file();
}

}  // namespace gavel::cli
