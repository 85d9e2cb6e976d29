#include "tools/bench/site/closing_rush.hpp"

#include <algorithm>
#include <fstream>
#include <future>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "client/remote/house/remote_sale.hpp"
#include "common/base/random.hpp"
#include "common/bus/clock.hpp"
#include "tools/bench/site/page_feed.hpp"

namespace gavel::bench {
namespace {

constexpr std::size_t kViewersOfLot = 4;
constexpr std::size_t kCatalogueShare = 5;  ///< Every fifth visitor is on the catalogue.
constexpr std::size_t kAccountShare = 10;   ///< Every tenth bidder is on the account page.
// These are as in client/web/pages and client/js.
constexpr std::size_t kCardsOnPhone = 20;
constexpr std::size_t kLotsClosingFirst = 8;
constexpr Duration kStandingInterval = 30s;
constexpr Duration kHistoryInterval = 400ms;
constexpr Duration kLoginInterval = 100s;
constexpr Duration kFirstRetryPause = 50ms;
constexpr Duration kRetryPatience = 15s;

class ClosingRush {
 public:
  ClosingRush(BidderSite& site, std::size_t viewers)
      : site_(site),
        pages_(site.bidders()),
        lots_(site.bidders() / kViewersOfLot),
        sale_(site.open_sale(lots_.size())),
        api_("/api/sales/" + sale_.id),
        clients_(site.port(), 2 * site.bidders() + viewers) {
    // Version 1.1.0 refuses this request, and its page reads the whole list.
    clients_.send(0, http_request(api_ + "/mine?lots=1", site_.headers_of(0)),
                  [this](const HttpResponse& response) { reads_one_lot_ = response.status == 200; });
    const auto place = nlohmann::json::parse(site_.get(api_)).at("place").get<std::string>();
    for (std::size_t visitor = 0; visitor < pages_.size() + viewers; ++visitor) {
      arrive(visitor, place);
      clients_.drain(64);
    }
    clients_.drain();
    clients_.run_until([this] { return std::ranges::all_of(feeds_, &PageFeed::is_ready); });
  }

  RushFigures run(std::int64_t rate, Duration length) {
    const std::int64_t bids = std::max<std::int64_t>(1, length * rate / 1s);
    const SiteUsage before = site_.usage();
    const TimePoint begun = bus::steady_now();
    const std::size_t first_viewer = 2 * pages_.size();
    const std::size_t connections = pages_.size() + feeds_.size();
    const std::uint64_t earlier_bidder_bytes = bytes_received(0, first_viewer);
    const std::uint64_t earlier_viewer_bytes = bytes_received(first_viewer, connections);
    figures_.requests = 0;
    for (std::int64_t turn = 0; turn < bids; ++turn) {
      const TimePoint due = begun + length * turn / bids;
      clients_.at(due, [this, due] { bid(due); });
    }
    const auto poll = [&](Duration interval, const std::function<void(std::size_t)>& read) {
      for (std::size_t bidder = 0; bidder < pages_.size(); ++bidder)
        for (Duration after = random_.between(Duration{}, interval); after < length; after += interval)
          clients_.at(begun + after, [read, bidder] { read(bidder); });
    };
    poll(kLoginInterval, [this](std::size_t bidder) { get(bidder, "/api/account"); });
    poll(kStandingInterval, [this](std::size_t bidder) { read_standings(bidder); });
    run_to(begun + length / 2);
    // Finding the leader takes a few requests, which must not hold up the bidders.
    auto leader = std::async(std::launch::async, [this] { return site_.leader_of(sale_); });
    clients_.run_until([&] { return leader.wait_for(0s) == std::future_status::ready; });
    site_.kill_node(leader.get());
    run_to(begun + length);
    figures_.used = site_.usage() - before;
    figures_.bidder_bytes = bytes_received(0, first_viewer) - earlier_bidder_bytes;
    figures_.viewer_bytes = bytes_received(first_viewer, connections) - earlier_viewer_bytes;
    clients_.run_until([&] { return std::cmp_equal(figures_.bids.count(), bids); });
    const TimePoint prices_limit = bus::steady_now() + kRetryPatience;
    clients_.run_until([&] { return figures_.missed_prices == 0 || bus::steady_now() > prices_limit; });
    for (const TimePoint limit = bus::steady_now() + 1min;
         figures_.first_mails.count() < figures_.outbid && bus::steady_now() < limit;) {
      run_to(bus::steady_now() + 1s);
      read_mail();
    }
    check_recorded_bids();
    return figures_;
  }

 private:
  using FileTime = std::filesystem::file_time_type;

  struct Page {
    std::size_t lot = 0;
    std::size_t bids = 0;
    bool is_bidding = false;
    std::string session;
    std::set<std::size_t> own_lots;
    std::optional<FileTime> first_outbid;
  };
  struct Contest {
    std::set<std::size_t> viewers;  ///< The visitors on the lot's page.
    std::set<std::size_t> cards;    ///< The visitors whose catalogue shows the lot.
    std::optional<std::size_t> last_sender;
    std::size_t leader = 0;
    std::int64_t price = 0;
    std::size_t bids = 0;
  };

  void run_to(TimePoint end) {
    clients_.run_until([end] { return bus::steady_now() >= end; }, end - bus::steady_now() + 1min);
  }

  std::uint64_t bytes_received(std::size_t first_connection, std::size_t end) const {
    std::uint64_t bytes = 0;
    for (std::size_t connection = first_connection; connection < end; ++connection)
      bytes += clients_.bytes_received(connection);
    return bytes;
  }

  bool is_bidder(std::size_t visitor) const { return visitor < pages_.size(); }
  /// The visitors of the other pages start at different lots in each round, so that every lot's page has viewers.
  std::size_t rank_of(std::size_t visitor) const { return visitor % lots_.size() + visitor / lots_.size(); }
  bool uses_catalogue(std::size_t visitor) const { return rank_of(visitor) % kCatalogueShare == 0; }
  bool uses_account(std::size_t visitor) const { return is_bidder(visitor) && rank_of(visitor) % kAccountShare == 1; }

  /// Viewers have no login, and share the addresses of a second range for benchmarks.
  std::string headers_of(std::size_t visitor) const {
    if (is_bidder(visitor)) return site_.headers_of(visitor);
    return "X-Forwarded-For: 198.19.0." + std::to_string(visitor % 256) + "\r\n";
  }

  void arrive(std::size_t visitor, const std::string& place) {
    const std::size_t lot = visitor % lots_.size();
    feeds_.emplace_back(clients_, pages_.size() + visitor);
    clients_.watch(pages_.size() + visitor, api_ + "?feed=selective&from=" + (uses_account(visitor) ? "now" : place),
                   headers_of(visitor), [this, visitor](const HttpResponse& update) {
                     if (update.status != HttpsClients::kUpgraded) require_success(update);
                     feeds_[visitor].on_message(update.body);
                   });
    if (is_bidder(visitor)) {
      pages_[visitor].lot = lot;
      get(visitor, api_ + "/mine");
    }
    show_usual_page(visitor, lot);
  }

  std::string lot_path(std::size_t lot) const { return api_ + "/lots/" + std::to_string(lot + 1); }

  static bool is_too_low(const HttpResponse& response) {
    return response.status == 409 && response.body.find(R"("too_low")") != std::string_view::npos;
  }

  /// Retries temporary failures, as the page's client does.
  void call(std::size_t bidder, const std::string& request, const HttpsClients::Done& done,
            TimePoint give_up = bus::steady_now() + kRetryPatience, Duration pause = kFirstRetryPause) {
    ++figures_.requests;
    clients_.send(bidder, request, [=, this](const HttpResponse& response) {
      if (response.status == 200 || is_too_low(response)) return done(response);
      if (figures_.first_refusal.empty())
        figures_.first_refusal = std::to_string(response.status) + " " + std::string(response.body);
      const bool is_limited = response.status == 429 || response.body.find(R"("busy")") != std::string_view::npos;
      if (is_limited) ++figures_.limited;
      if (bus::steady_now() > give_up || !(is_limited || response.status == 0 || response.status >= 503)) {
        ++figures_.failed;
        return done(response);
      }
      ++figures_.retried;
      clients_.at(bus::steady_now() + pause,
                  [=, this] { call(bidder, request, done, give_up, std::min<Duration>(2 * pause, 1s)); });
    });
  }

  /// Viewers make requests only with an older version, and borrow the bidders' connections for them.
  void get(std::size_t visitor, const std::string& path) {
    call(visitor % pages_.size(), http_request(path, headers_of(visitor) + "Accept-Encoding: gzip\r\n"),
         [](const HttpResponse& /*response*/) {});
  }

  void read_standing(std::size_t bidder, std::size_t lot) {
    get(bidder, api_ + "/mine" + (reads_one_lot_ ? "?lots=" + std::to_string(lot + 1) : ""));
  }

  void read_standings(std::size_t bidder) {
    if (!uses_account(bidder)) return get(bidder, api_ + "/mine");
    get(bidder, "/api/account/bids?archived=exclude&limit=5&from=0&q=");
    get(bidder, "/api/account/watchlist");
  }

  /// Before version 1.4.0, the feed is not selective. A page then reads a lot's history when it opens the lot and after
  /// each bid on it, at most once in kHistoryInterval.
  void read_history(std::size_t visitor, std::size_t lot) {
    if (feeds_[visitor].is_selective()) return;
    const TimePoint now = bus::steady_now();
    TimePoint& due = history_at_.try_emplace(visitor, now - kHistoryInterval).first->second;
    if (due > now) return;
    due = std::max(now, due + kHistoryInterval);
    clients_.at(due, [this, visitor, lot] {
      get(visitor, lot_path(lot) + "/history?limit=6&bids=" + std::to_string(lots_[lot].bids));
    });
  }

  std::set<std::size_t> own_lots(std::size_t visitor) const {
    return is_bidder(visitor) ? pages_[visitor].own_lots : std::set<std::size_t>();
  }

  void show_usual_page(std::size_t visitor, std::size_t lot) {
    if (uses_catalogue(visitor)) return show_catalogue(visitor, PageFeed::kNoLot);
    if (!uses_account(visitor)) return show_lot(visitor, lot);
    read_standings(visitor);
    feeds_[visitor].follow(own_lots(visitor), PageFeed::kNoLot);
  }

  void show_lot(std::size_t visitor, std::size_t lot) {
    lots_[lot].viewers.insert(visitor);
    feeds_[visitor].follow(own_lots(visitor), lot);
    if (is_bidder(visitor)) get(visitor, lot_path(lot));
    if (lots_[lot].bids != 0) read_history(visitor, lot);
  }

  /// `open` is the lot whose bid form covers the list.
  void show_catalogue(std::size_t visitor, std::size_t open) {
    std::set<std::size_t> followed = own_lots(visitor);
    for (std::size_t lot = 0; lot < std::min(kLotsClosingFirst, lots_.size()); ++lot) followed.insert(lot);
    for (std::size_t card = 0; card < kCardsOnPhone; ++card) {
      const std::size_t lot = (visitor + card) % lots_.size();
      followed.insert(lot);
      lots_[lot].cards.insert(visitor);
    }
    feeds_[visitor].follow(followed, open);
  }

  /// All amounts rise, so a price identifies a bid.
  void time_price(std::size_t visitor, std::size_t lot, std::int64_t amount, TimePoint due, bool is_open) {
    ++figures_.missed_prices;
    feeds_[visitor].await_price(lot, amount, [=, this] {
      const Duration took = bus::steady_now() - due;
      --figures_.missed_prices;
      figures_.prices.record(took);
      if (is_open) figures_.open_prices.record(took);
      if (lots_[lot].viewers.contains(visitor)) read_history(visitor, lot);
    });
  }

  void bid(TimePoint due) {
    const std::size_t first = random_.next() % pages_.size();
    for (std::size_t tried = 0; tried < pages_.size(); ++tried) {
      const std::size_t bidder = (first + tried) % pages_.size();
      Page& page = pages_[bidder];
      if (page.is_bidding || page.bids == lots_.size()) continue;
      page.is_bidding = true;
      if (!page.session.empty()) return send_bid(bidder, due);
      return call(bidder, http_request(api_ + "/sessions", site_.headers_of(bidder), "{}"),
                  [=, this](const HttpResponse& response) {
                    require_success(response);
                    pages_[bidder].session = nlohmann::json::parse(response.body).at("session").get<std::string>();
                    send_bid(bidder, due);
                  });
    }
    clients_.at(bus::steady_now() + 10ms, [this, due] { bid(due); });
  }

  void send_bid(std::size_t bidder, TimePoint due) {
    Page& page = pages_[bidder];
    const std::size_t lot = page.lot;
    const std::int64_t amount = ++amount_;
    for (const std::size_t viewer : lots_[lot].viewers)
      if (viewer != bidder) time_price(viewer, lot, amount, due, true);
    for (const std::size_t viewer : lots_[lot].cards)
      if (viewer != bidder) time_price(viewer, lot, amount, due, false);
    feeds_[bidder].await_price(lot, amount, [this, bidder, lot] { read_history(bidder, lot); });
    if (const auto loser = std::exchange(lots_[lot].last_sender, bidder))
      feeds_[*loser].await_price(lot, amount, [this, who = *loser, lot] { read_standing(who, lot); });
    const std::string name = "Gavel-Request: " + page.session + "/" + std::to_string(++page.bids) + "\r\n";
    call(bidder, http_request(lot_path(lot) + "/bids", site_.headers_of(bidder) + name, bid_json(amount)),
         [=, this](const HttpResponse& response) {
           const Duration took = bus::steady_now() - due;
           figures_.bids.record(took);
           if (response.status == 200) on_accepted(bidder, lots_[lot], amount, FileTime::clock::now() - took);
           if (is_too_low(response)) ++figures_.too_low;
           read_standing(bidder, lot);
           // A bidder who regained a lead would be owed no mail, which could hide a late one.
           pages_[bidder].lot = (lot + 1) % lots_.size();
           pages_[bidder].own_lots.insert(lot);
           lots_[lot].viewers.erase(bidder);
           show_usual_page(bidder, pages_[bidder].lot);
           pages_[bidder].is_bidding = false;
         });
    // A real bidder opens the lot seconds earlier, so the bid must not wait behind these requests.
    if (uses_catalogue(bidder)) show_catalogue(bidder, lot);
    if (uses_account(bidder)) show_lot(bidder, lot);
  }

  /// The responses for one lot may arrive in any order.
  void on_accepted(std::size_t bidder, Contest& lot, std::int64_t amount, FileTime due) {
    ++figures_.accepted;
    const std::size_t loser = amount > lot.price ? std::exchange(lot.leader, bidder) : bidder;
    lot.price = std::max(lot.price, amount);
    if (lot.bids++ == 0 || pages_[loser].first_outbid) return;
    pages_[loser].first_outbid = due;
    ++figures_.outbid;
  }

  /// A message arrived when its file was written. Its address is the bidder's number.
  void read_mail() {
    for (const auto& entry : std::filesystem::directory_iterator(site_.mail_folder())) {
      if (!entry.path().native().ends_with(".outbid.eml") || !read_files_.insert(entry.path()).second) continue;
      std::ifstream file(entry.path());
      std::string line;
      while (std::getline(file, line) && line.find("@example.org>") == std::string::npos) continue;
      FileTime& first =
          first_mail_.try_emplace(std::stoul(line.substr(line.find('<') + 1)), FileTime::max()).first->second;
      first = std::min(first, entry.last_write_time());
    }
    figures_.first_mails = {};
    for (const auto& [bidder, written] : first_mail_)
      if (const auto outbid = pages_.at(bidder).first_outbid)
        figures_.first_mails.record(std::chrono::duration_cast<Duration>(written - *outbid));
  }

  void check_recorded_bids() {
    std::uint64_t recorded = 0;
    for (const sale::LotEntry& lot : cli::need(cli::RemoteSale(site_.cluster(), sale_).lots()))
      recorded += lot.view.bids;
    if (recorded < figures_.accepted || recorded > figures_.bids.count() - figures_.too_low)
      cli::fail_with(cli::Exit::internal, "the sale has " + std::to_string(recorded) + " bids, but " +
                                              std::to_string(figures_.accepted) + " were acknowledged");
  }

  BidderSite& site_;
  std::vector<Page> pages_;
  std::vector<Contest> lots_;
  directory::Sale sale_;
  std::string api_;
  HttpsClients clients_;        ///< Each bidder's connection, and then each visitor's WebSocket.
  std::deque<PageFeed> feeds_;  ///< The bidders come first, and then the viewers.
  std::map<std::size_t, TimePoint> history_at_;
  Random random_{1};
  bool reads_one_lot_ = false;
  std::int64_t amount_ = 1'000;
  std::set<std::filesystem::path> read_files_;
  std::map<std::size_t, FileTime> first_mail_;
  RushFigures figures_;
};

}  // namespace

bool has_enough_bidders(std::size_t bidders, std::int64_t rate, Duration length) {
  return std::cmp_less_equal(length * rate / 1s, bidders * (bidders / kViewersOfLot));
}

RushFigures measure_closing_rush(BidderSite& site, std::size_t viewers, std::int64_t rate, Duration length) {
  return ClosingRush(site, viewers).run(rate, length);
}

}  // namespace gavel::bench
