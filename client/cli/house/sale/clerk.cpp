// clerk: the desk of a live sale. Each key applies to the lot as the screen shows it, so the hammer is refused if a bid
// has arrived that the clerk has not seen, and so is an undo after a colleague's step.
#include <unistd.h>

#include <functional>
#include <sstream>

#include "client/cli/auction/amounts.hpp"
#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/login_watch.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/house/staff/buyers.hpp"
#include "client/remote/house/sale_board.hpp"
#include "client/screen/input.hpp"
#include "client/screen/terminal.hpp"
#include "common/bus/clock.hpp"
#include "common/house/sale/lot_number.hpp"

namespace gavel::cli {
namespace {

constexpr const char* kDeskKeys =
    "n next lot   f floor bid   t telephone\n"
    "g going      h hammer      p pass\n"
    "u undo       r resume      q quit\n"
    "type a number first: 250f bids 250,\n"
    "250a asks for 250, "
    "12An opens lot 12A,\n"
    "17h sells to paddle 17; Esc clears\n";

/// A key that arrives sooner than this after the screen changed was pressed for what the screen showed before.
constexpr Duration kReactionTime = 500ms;
/// Keys that were typed during a request of this length were meant for another moment.
constexpr Duration kSlowDeskRequest = 1s;

/// Whether the text can only be part of an amount, a paddle or a lot number.
bool is_desk_entry(std::string_view text) {
  return text.size() <= sale::kMaxLotNumber &&
         text.find_first_not_of("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ.,-_") == std::string_view::npos;
}

void add_desk_lines(screen::Frame& frame, const std::string& text) {
  std::istringstream lines(text);
  for (std::string one; std::getline(lines, one);) frame.lines.push_back(screen::line(one));
}

bool same_standing(const sale::LotView& a, const sale::LotView& b) {
  return a.number == b.number && a.price == b.price && a.bids == b.bids && a.leader == b.leader;
}

std::string describe_step(const sale::ClerkStep& step, const std::string& amount) {
  switch (step.kind) {
    case sale::StepKind::opening:
      return "opening of lot " + step.lot;
    case sale::StepKind::floor_bid:
      return "floor bid of " + amount;
    case sale::StepKind::telephone_bid:
      return "telephone bid of " + amount;
    case sale::StepKind::asking_price:
      return "asking price of " + amount;
    case sale::StepKind::going:
      return "call on lot " + step.lot;
    case sale::StepKind::knock_down:
      return "hammer at " + amount;
    case sale::StepKind::sale:
      return "sale of lot " + step.lot + " for " + amount;
    case sale::StepKind::pass:
      break;
  }
  return "pass of lot " + step.lot;
}

/// Draws the amount in digits that are five lines high. Returns an empty string if they are too wide.
std::string big_figures(const std::string& amount, std::size_t columns) {
  // Each octal digit is one line of a glyph, and each bit is one dot.
  constexpr std::array<unsigned, 11> kDots{075557, 026227, 071747, 071717, 055711, 074717,
                                           074757, 071111, 075757, 075717, 000002};
  const std::size_t stretch = std::min<std::size_t>(columns / (4 * amount.size()), 2);
  std::string lines;
  for (unsigned line = 0; line < 5 && stretch > 0; ++line) {
    for (const char figure : amount) {
      const unsigned dots = kDots.at(figure == '.' ? 10 : static_cast<std::size_t>(figure - '0')) >> (3 * (4 - line));
      for (std::size_t at = 0; at < 4 * stretch; ++at) lines += (dots & (4U >> (at / stretch))) != 0 ? "█" : " ";
    }
    lines += '\n';
  }
  return lines;
}

class ClerksDesk {
 public:
  ClerksDesk(Context& context, OpenedSale& opened)
      : context_(context), opened_(opened), board_(context.cluster(), opened.sale) {
    need(opened.sale.call(sale::Desk{}));
    need(board_.catch_up());
    if (screen::is_available() && context.output().for_people()) {
      screen_.emplace(context.output().coloured(), screen::CtrlZ::ignored);
    } else {
      keyboard_.emplace(screen::CtrlZ::ignored);
      context.output().text(kDeskKeys);
    }
  }
  ~ClerksDesk() { context_.cluster().connection().forget(sign_); }
  ClerksDesk(const ClerksDesk&) = delete;
  ClerksDesk& operator=(const ClerksDesk&) = delete;

  void run() {
    while (!interrupted()) {
      if (quitting_) return;
      give_sign();
      const TimePoint began = bus::steady_now();
      if (const auto read = look(); !read) message_ = read.error().message;
      discard_keys_if_slow(began);
      if (quitting_) continue;
      screen_ ? paint() : print_news();
      note_what_is_shown();
      context_.cluster().connection().turn(sign_at_, STDIN_FILENO);
      const auto key = read_key();
      if (!key || interrupted()) continue;
      if (is_quit(*key) && refused_ && ::isatty(STDIN_FILENO) == 0)
        fail_with(Exit::rejected, "some keys were rejected; see the messages above");
      if (is_quit(*key)) return;
      if (bus::steady_now() < discard_until_)
        discard_key();
      else
        on_key(*key);
    }
    fail_with(Exit::interrupted, "");
  }

 private:
  using KeyCode = screen::Key::Code;
  /// The state of a number that stayed in the line after Enter. The clerk probably meant it as a bid.
  enum class Kept { no, untouched, edited, confirming_paddle };

  void give_sign() {
    if (bus::steady_now() < sign_at_) return;
    const Duration patience = board_.view().terms.patience;
    sign_at_ = bus::steady_now() + (patience == Duration{} ? 5s : std::clamp<Duration>(patience / 4, 50ms, 5s));
    Connection& connection = context_.cluster().connection();
    connection.forget(sign_);
    if (login_refused_) adopt_saved_login(context_.cluster());
    sign_ = connection.begin_command(opened_.sale.listed().group, wire::encode_as<sale::Command>(sale::Desk{}), 5s,
                                     [this](const client::Outcome& outcome) {
                                       const auto error = error_in(outcome);
                                       if (error || login_refused_) message_ = error ? error->message : "";
                                       login_refused_ = error && error->kind == ErrorKind::not_allowed;
                                     });
  }

  /// If the sale has changed, reloads the lot on the desk. Between two lots, it reloads the previous one.
  ClusterResult<void> look() {
    if (auto read = board_.catch_up(); !read) return read;
    const auto changes = board_.changes();
    if (seen_ == changes) return {};
    const auto view = opened_.sale.view();
    if (!view) return fail(view.error());
    if (hammer_ && hammer_->lot != view->live)
      message_ = "lot " + hammer_->lot + " is no longer on the desk; press Esc";
    opened_.view = *view;
    if (!view->live.empty()) number_ = view->live;
    if (const auto read = look_at_steps(); !read) return read;
    if (!number_.empty()) {
      const auto found = opened_.sale.call(sale::AskCatalogue{number_, true});
      if (!found) return fail(found.error());
      lot_ = found->lots.at(0);
      if (desk_ && desk_->lot && desk_->lot->number == number_) lot_->view = *desk_->lot;
    }
    if (const auto before = std::exchange(step_at_refusal_, std::nullopt); before && *before != step().id)
      message_ += step().id.empty() ? "; there is nothing to undo now" : "; the latest step is the " + step_in_words();
    seen_ = changes;
    return {};
  }

  ClusterResult<void> look_at_steps() {
    if (!desk_) {
      const auto level = context_.cluster().level();
      if (!level) return fail(level.error());
      if (!has(*level, Feature::named_steps)) return {};
    }
    const auto desk = opened_.sale.call(sale::AskDesk{});
    if (!desk) return fail(desk.error());
    desk_ = *desk;
    return {};
  }

  /// Its ID is empty if there is nothing to undo, and below Feature::named_steps.
  sale::ClerkStep step() const { return desk_ ? desk_->step.value_or(sale::ClerkStep{}) : sale::ClerkStep{}; }
  std::string step_in_words() const { return describe_step(step(), opened_.money(step().amount)); }
  std::optional<std::uint64_t> leading() const { return desk_ ? std::optional(desk_->leading) : std::nullopt; }

  /// Starts the reaction time for each change on the screen, unless the clerk's last key caused that very change.
  void note_what_is_shown() {
    if (::isatty(STDIN_FILENO) == 0) return;  // a script does not read the screen
    const TimePoint seen_at = bus::steady_now() + kReactionTime;
    const bool is_new_step = std::exchange(displayed_step_, step().id) != step().id;
    if (const auto foresees = std::exchange(foresees_step_, nullptr); desk_ && (foresees || is_new_step))
      step_seen_at_ = foresees && foresees(step()) ? kLongAgo : seen_at;
    if (!lot_) return;
    const sale::LotView& lot = lot_->view;
    // Two bids without a paddle look the same if they have the same amount.
    if (std::exchange(displayed_leading_, leading()) != leading() && lot.leader == 0 && same_standing(lot, displayed_))
      standing_seen_at_ = seen_at;
    if (!same_standing(lot, displayed_) && !(own_bid_ && same_standing(lot, *own_bid_))) standing_seen_at_ = seen_at;
    if (lot.number != displayed_.number || (lot.enough != displayed_.enough && lot.enough != own_ask_))
      asking_seen_at_ = seen_at;
    displayed_ = lot;
  }

  static void require_seen(TimePoint seen_at) {
    if (bus::steady_now() < seen_at)
      fail_with(Exit::rejected, "the price has just changed, so nothing was recorded; check it and press again");
  }

  // ---- keys

  std::optional<screen::Key> read_key() { return screen_ ? screen_->read_key({}) : keyboard_->read_key({}); }

  /// Inside a number, q is a slip: it is next to 1 and 2.
  bool is_quit(const screen::Key& key) const {
    return key.code == KeyCode::quit || (key.is('q') && (entry_.empty() || ::isatty(STDIN_FILENO) == 0));
  }

  /// A lot stays knocked down after a wrong paddle has been refused.
  bool awaits_paddle() const { return hammer_ || (lot_ && lot_->view.calls == sale::kKnockedDown); }

  /// Enter must not clear the line, because f would then bid the asking price.
  void explain_enter() {
    if (entry_.empty()) {
      hint_ = awaits_paddle() ? "type the buyer's paddle first, then Enter"
                              : "Enter is needed only after a paddle; the other keys act immediately";
      return;
    }
    kept_ = Kept::untouched;
    doubted_.reset();
    message_ = opened_.view.live.empty()
                   ? "no lot is open; press n to open lot " + entry_.text() + ", or Esc to clear"
                   : "not recorded: press f or t to bid " + entry_.text() + ", h if it is a paddle, or Esc to clear";
  }

  /// Returns true if the key needs no further handling.
  bool on_key_after_enter(const screen::Key& key) {
    if (key.code == KeyCode::resize || key.is(' ')) return true;
    const bool confirming = kept_ == Kept::confirming_paddle;
    const bool hammers = key.is('h') || (key.code == KeyCode::enter && (confirming || awaits_paddle()));
    if (hammers && !opened_.view.live.empty()) {
      kept_ = Kept::confirming_paddle;
      message_ = "is " + entry_.text() + " the buyer's paddle? press y to sell, n to go back, or Esc to clear";
      return true;
    }
    if (confirming && (key.is('y') || key.is('n'))) {
      key.is('y') ? run_command('h') : explain_enter();
      return true;
    }
    const bool types = key.code == KeyCode::text || key.code == KeyCode::paste;
    const bool edits = screen::Input().edit(key) || key.code == KeyCode::tab || key.may_be_alt;
    if (!edits) return false;
    if (types && kept_ != Kept::edited && !key.text.empty() && is_desk_entry(key.text)) entry_.clear();
    kept_ = entry_.empty() ? Kept::no : Kept::edited;
    message_.clear();
    return false;
  }

  void on_key(const screen::Key& key) {
    hint_.clear();
    if (entry_.empty()) kept_ = Kept::no;
    if (kept_ != Kept::no && on_key_after_enter(key)) return;
    const bool at_terminal = ::isatty(STDIN_FILENO) != 0;
    if (entry_.empty() || !at_terminal) entry_lot_ = opened_.view.live;
    if (at_terminal && !entry_.empty() && (key.may_be_alt || key.code == KeyCode::tab)) return entry_.mark_slip();
    if (key.code == KeyCode::enter && awaits_paddle() && !entry_.empty()) return run_command('h');
    if (key.code == KeyCode::enter && at_terminal) return explain_enter();
    if (key.code == KeyCode::escape) return run_command('\x1b');
    if (key.code == KeyCode::tab) return run_command('\t');
    if (key.code == KeyCode::paste && !is_desk_entry(key.text)) {
      message_ = "ignored the pasted text: you can paste only an amount, a paddle or a lot number. Press Esc";
      entry_.mark_slip();  // On an empty line, the next f would bid the asking price.
      return;
    }
    if (key.code == KeyCode::text && !is_desk_entry(key.text)) {
      const char letter = key.text.front();
      if (letter == ' ') return;
      // A slip stays in the number and makes it invalid. Otherwise "1w2h" would sell to paddle 2, and "25p" would pass.
      const std::string_view after_number = awaits_paddle() ? "nftahu" : "nftah";
      const std::string_view without_number = doubted_ ? "nftaghpury" : "nftaghpur";
      const std::string_view commands = entry_.empty() ? without_number : after_number;
      const bool is_slip = at_terminal && commands.find(letter) == std::string_view::npos;
      if (key.after_escape) return;  // Alt with a letter is not a command.
      if (is_slip && entry_.empty()) message_ = "unknown key; press Esc, then use n, f, t, a, g, h, p, u, r or q";
      if (is_slip) doubted_.reset();
      // Between two lots, what follows a number is part of it: 12a.
      const bool is_suffix = opened_.view.live.empty() && !entry_.empty() && letter >= 'a' && letter < 'n';
      if (!is_suffix && !is_slip) return run_command(letter);
    }
    entry_.edit(key, sale::kMaxLotNumber);
  }

  /// Reads the keys one by one, because flushing the terminal could cut pasted text in two. Piped input is kept.
  void discard_keys_if_slow(TimePoint began) {
    if (bus::steady_now() - began <= kSlowDeskRequest || ::isatty(STDIN_FILENO) == 0) return;
    for (auto key = read_key(); key; key = read_key()) {
      quitting_ = is_quit(*key);
      if (quitting_) return;
      if (key->code != KeyCode::resize) discard_key();
    }
  }

  /// Discarding continues until the clerk pauses. Otherwise the end of "1250f" could bid 250, or the asking price.
  void discard_key() {
    discard_until_ = bus::steady_now() + kReactionTime;
    if (kept_ != Kept::no && !entry_.empty()) message_.clear();
    entry_.clear();
    if (message_.empty()) message_ = "the cluster was slow, so the keys that you typed meanwhile were ignored";
  }

  void run_command(char key) {
    message_.clear();
    seen_ = 0;
    const TimePoint pressed = bus::steady_now();
    try {
      act(key, entry_.take());
    } catch (const Failure& failure) {
      message_ = failure.message;
      refused_ = true;
      step_at_refusal_ = step().id;
    }
    discard_keys_if_slow(pressed);
  }

  void act(char key, const std::string& entry) {
    own_bid_.reset();
    own_ask_ = 0;
    const auto hammer = std::exchange(hammer_, std::nullopt);
    const auto doubted = std::exchange(doubted_, std::nullopt);
    if (key == '\x1b' || (key == 'n' && doubted)) return;
    if (key == 'n') return take_step(sale::StepKind::opening, sale::Desk{sale::Call::next, entry});
    if (key == 'u') return undo();
    if (key == 'y' && doubted) return enter_bid(*doubted);
    if (key == 'r' && opened_.view.paused != WallTime{}) return resume({}, opened_.view.paused);
    if (std::string_view("ftaghpr").find(key) == std::string_view::npos)
      fail_with(Exit::usage, "unknown key; use n, f, t, a, g, h, p, u, r or q");
    if (!lot_ || opened_.view.live.empty()) fail_with(Exit::rejected, "no lot is open; press n to open the next one");
    const sale::LotView& lot = lot_->view;
    if (entry_lot_ != opened_.view.live)
      fail_with(Exit::rejected, "lot " + lot.number + " opened while you typed, so nothing was recorded");
    if (key == 'r' && lot.state != sale::State::paused) fail_with(Exit::rejected, "the lot is not paused");
    if (key == 'r') return awaits_paddle() ? undo() : resume(lot.number, desk_ ? desk_->paused : WallTime{});
    if (key == 'g' || key == 'p' || (key == 'h' && !hammer)) require_seen(standing_seen_at_);
    if ((key == 'f' || key == 't' || key == 'a') && entry.empty()) require_seen(asking_seen_at_);
    const auto as_seen = [&](sale::Call call) {
      return sale::Desk{
          .call = call, .lot = lot.number, .amount = lot.price.minor, .bids = lot.bids, .leading = leading()};
    };
    if (key == 'g') {
      sale::Desk going = as_seen(sale::Call::going);
      if (has(need(context_.cluster().level()), Feature::seen_results)) going.calls = lot.calls;
      return take_step(sale::StepKind::going, going);
    }
    if (key == 'p') return take_step(sale::StepKind::pass, as_seen(sale::Call::pass));
    if (key == 'h') return strike(hammer.value_or(as_seen(sale::Call::hammer)), entry);
    const Money amount =
        entry.empty() ? Money{lot.enough, opened_.currency()} : read_amount(entry, {}, opened_.currency());
    if (key == 'a') {
      take_step(sale::StepKind::asking_price, sale::Desk{sale::Call::ask, lot.number, amount.minor});
      own_ask_ = amount.minor;
      return;
    }
    enter_bid({lot.number, {}, amount, false, false, key == 't' ? sale::Via::telephone : sale::Via::floor});
  }

  void call(RequestFor<sale::Done> command) {
    if (const auto lot = need(opened_.sale.call(command)).lot) number_ = lot->number;
  }

  void resume(const std::string& lot, WallTime paused) {
    sale::Intervene request{lot, sale::Action::resume, {}, "resumed by the clerk"};
    if (has(need(context_.cluster().level()), Feature::seen_results)) request.paused = paused;
    call(request);
  }

  void take_step(sale::StepKind kind, RequestFor<sale::Done> command) {
    call(command);
    foresees_step_ = [kind, lot = number_](const sale::ClerkStep& next) {
      return next.kind == kind && next.lot == lot;
    };
  }

  void undo() {
    const sale::ClerkStep shown = step();
    if (desk_ && shown.id.empty()) fail_with(Exit::rejected, "there is nothing to undo");
    if (bus::steady_now() < step_seen_at_)
      fail_with(Exit::rejected, "nothing was undone, because the latest step has just changed to the " +
                                    step_in_words() + "; check it and press again");
    call(sale::Desk{.call = sale::Call::undo, .lot = {}, .step = shown.id});
    // The step before it has not been on the screen, so a second press must not reverse it too.
    foresees_step_ = [](const sale::ClerkStep& /*next*/) { return false; };
  }

  void strike(sale::Desk hammer, const std::string& paddle) {
    if (paddle.empty() && lot_->view.leader == 0 && lot_->view.bids > 0 &&
        lot_->view.reserve != sale::Reserve::not_met) {
      take_step(sale::StepKind::knock_down, sale::KnockDown{hammer.lot, hammer.amount, hammer.bids, hammer.leading});
      buyers_ = staff::list_buyers(context_.cluster(), opened_.sale).value_or({});
      hammer_ = hammer;
      message_ = "which paddle? type its number, then Enter; u resumes the bidding";
      return;
    }
    hammer.paddle = static_cast<sale::Paddle>(TypedWords{{{"paddle", paddle}}}.number("paddle"));
    take_step(sale::StepKind::sale, hammer);
  }

  void enter_bid(sale::Bid bid) {
    const auto reply = need(opened_.sale.call(bid));
    const auto kind = bid.via == sale::Via::floor ? sale::StepKind::floor_bid : sale::StepKind::telephone_bid;
    if (is_recorded(reply.verdict))
      foresees_step_ = [kind, amount = bid.amount.minor](const sale::ClerkStep& next) {
        return next.kind == kind && next.amount == amount;
      };
    if (reply.verdict == sale::Verdict::accepted) {
      if (reply.lot && reply.lot->price == bid.amount) own_bid_ = reply.lot;
      return;
    }
    message_ = format(bid.amount) + ": " + std::string(words_for(reply.verdict)) +
               (reply.message.empty() ? "" : "; " + reply.message);
    if (reply.verdict != sale::Verdict::far_above) return;
    message_ += "; press y to confirm " + format(bid.amount) + " on lot " + bid.lot;
    bid.meant = true;
    doubted_ = bid;
  }

  // ---- display

  std::string standing() const {
    if (!lot_) return "no lot is open";
    return describe_lot(opened_.id(), lot_->view) +
           (lot_->view.state == sale::State::open ? "; asking " + opened_.money(lot_->view.enough) : "");
  }

  std::string typed_buyer() const {
    if (!awaits_paddle() || entry_.empty()) return {};
    for (const staff::Buyer& buyer : buyers_)
      if (std::to_string(buyer.entry.paddle) == entry_.text()) return "  " + buyer.name();
    return {};
  }

  void print_news() {
    if (!message_.empty()) std::cerr << "gavel: " << harmless(std::exchange(message_, {})) << '\n';
    if (!hint_.empty()) std::cerr << "gavel: " << std::exchange(hint_, {}) << '\n';
    if (lot_ && standing() != shown_)
      context_.output().line(lot_row(opened_.id(), lot_->view, lot_->terms.title).row, shown_ = standing());
  }

  void paint() {
    // A short screen omits the list of keys first, and then the large digits.
    const screen::Size extent = screen_->size();
    screen::Frame frame;
    const auto line = [&frame](const std::string& text, Ink ink = Ink::plain) {
      frame.lines.push_back(screen::line(text, ink));
    };
    const auto count = [&](sale::State state) {
      return std::to_string(opened_.view.lots.at(static_cast<std::size_t>(state)));
    };
    line(opened_.view.terms.title + ": " + count(sale::State::sold) + " sold for " +
             opened_.money(opened_.view.hammer) + ", " + count(sale::State::planned) + " remaining",
         Ink::faint);
    if (lot_) {
      const auto& [terms, view, has_bids, photos] = *lot_;
      const bool is_round = view.price.minor % view.price.currency.scale() == 0;
      line("Lot " + terms.number + "  " + terms.title, Ink::strong);
      line(terms.reserve == 0 ? "no reserve" : "reserve " + opened_.money(terms.reserve), Ink::faint);
      if (extent.rows > 15)
        add_desk_lines(frame, "\n" +
                                  big_figures(is_round ? std::to_string(view.price.minor / view.price.currency.scale())
                                                       : format_amount(view.price),
                                              extent.columns) +
                                  "\n");
      const std::string said = describe_lot(opened_.id(), view);
      line(said.substr(said.find(' ') + (said.find(": open, ") == std::string::npos ? 1 : 7)),
           view.state == sale::State::sold ? Ink::good
           : view.calls > 0                ? Ink::warning
                                           : Ink::strong);
      line(view.state == sale::State::open ? "asking " + opened_.money(view.enough) : "", Ink::strong);
    } else {
      line(standing());
    }
    const auto next = std::ranges::find_if(board_.lots(), [](const auto& lot) {
      return lot.view.state == sale::State::planned && lot.view.end == WallTime{} &&
             lot.terms.kind == sale::Kind::english;
    });
    line(next == board_.lots().end() ? "" : "next: " + next->terms.number + "  " + next->terms.title, Ink::faint);
    const std::string& outage = context_.cluster().connection().outage();
    const std::string notice = !outage.empty() ? "NOT CONNECTED: " + outage : message_.empty() ? hint_ : message_;
    if (opened_.view.paused != WallTime{}) line("the sale is paused", Ink::bad);
    for (const std::string& part : screen::wrap(notice, extent.columns)) line(part, Ink::bad);
    while (!frame.lines.empty() && frame.lines.size() >= extent.rows) frame.lines.erase(frame.lines.begin());
    entry_.draw(frame, "> ", extent.columns);
    frame.lines.back().add(typed_buyer());
    if (frame.lines.size() < extent.rows) line(step().id.empty() ? "" : "u undoes the " + step_in_words(), Ink::faint);
    if (extent.rows > 22) add_desk_lines(frame, kDeskKeys);
    screen_->draw(frame);
  }

  Context& context_;
  OpenedSale& opened_;
  SaleBoard board_;
  std::optional<screen::Terminal> screen_;
  std::optional<screen::Keyboard> keyboard_;  ///< Only without a screen.
  std::uint64_t seen_ = 0;                    ///< The board's change count at the last reload.
  std::string number_;
  std::optional<sale::LotEntry> lot_;
  std::optional<sale::DeskView> desk_;  ///< Absent below Feature::named_steps.
  sale::LotView displayed_;
  std::optional<std::uint64_t> displayed_leading_;
  std::string displayed_step_;
  /// Whether a step is the one that the clerk's last key should lead to. Such a step needs no reading time.
  std::function<bool(const sale::ClerkStep&)> foresees_step_;
  std::optional<std::string> step_at_refusal_;  ///< The next reload reports if the step has changed since.
  TimePoint step_seen_at_ = kLongAgo;
  std::optional<sale::LotView> own_bid_;  ///< The lot after the clerk's last key, if that key entered a bid.
  sale::Amount own_ask_ = 0;              ///< The asking price, if the clerk's last key set it.
  TimePoint standing_seen_at_ = kLongAgo;
  TimePoint asking_seen_at_ = kLongAgo;
  screen::Input entry_;
  Kept kept_ = Kept::no;
  std::string entry_lot_;             ///< The lot that was open when the clerk began to type.
  std::optional<sale::Desk> hammer_;  ///< Sent once the clerk has typed the buyer's paddle.
  std::optional<sale::Bid> doubted_;  ///< An unusually high bid that the clerk must confirm.
  std::vector<staff::Buyer> buyers_;
  std::string message_;
  std::string hint_;  ///< Shown until the next key, unless there is a warning.
  TimePoint discard_until_ = kLongAgo;
  bool quitting_ = false;
  bool refused_ = false;
  bool login_refused_ = false;
  std::string shown_;
  TimePoint sign_at_ = kLongAgo;
  client::CallId sign_;
};

void run_desk(Context& context, const TypedWords& typed) {
  expect_unexpanded_amounts();
  context.settings.stays = true;
  auto opened = open_sale(context, typed["SALE"]);
  ClerksDesk(context, opened).run();
}

}  // namespace

void add_sale_clerk(const SaleGroups& under, Context& context) {
  SaleCommand(under.sale, context, run_desk, "clerk", "Run a live sale from the desk (clerk or admin)",
              "sale clerk winter")
      .of_sale();
}

}  // namespace gavel::cli
