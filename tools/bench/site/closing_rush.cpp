#include "tools/bench/site/closing_rush.hpp"

#include <algorithm>
#include <fstream>
#include <future>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "client/remote/remote_sale.hpp"
#include "common/base/random.hpp"
#include "common/bus/clock.hpp"
#include "tools/bench/load/visitors.hpp"

namespace gavel::bench {
namespace {

constexpr std::size_t kViewersOfLot = 4;
// These four are as in client/web/pages and client/js.
constexpr Duration kHistoryInterval = 400ms;
constexpr Duration kLoginInterval = 100s;
constexpr Duration kFirstRetryPause = 50ms;
constexpr Duration kRetryPatience = 15s;

class ClosingRush {
 public:
  explicit ClosingRush(BidderSite& site)
      : site_(site),
        pages_(site.bidders()),
        lots_(site.bidders() / kViewersOfLot),
        sale_(site.open_sale(lots_.size())),
        api_("/api/sales/" + sale_.id),
        clients_(site.port(), 2 * site.bidders()) {
    // Version 1.1.0 refuses this request, and its page reads the whole list.
    clients_.send(0, http_request(api_ + "/mine?lots=1", site_.headers_of(0)),
                  [this](const HttpResponse& response) { reads_one_lot_ = response.status == 200; });
    const auto place = nlohmann::json::parse(site_.get(api_)).at("place").get<std::string>();
    for (std::size_t bidder = 0; bidder < pages_.size(); ++bidder) {
      clients_.watch(pages_.size() + bidder, api_ + "?from=" + place, site_.headers_of(bidder),
                     [this, bidder](const HttpResponse& update) { on_update(bidder, update); });
      get(bidder, api_ + "/mine");
      show_lot(bidder, bidder % lots_.size());
      clients_.drain(64);
    }
    clients_.drain();
  }

  RushFigures run(std::int64_t rate, Duration length) {
    const std::int64_t bids = std::max<std::int64_t>(1, length * rate / 1s);
    const SiteUsage before = site_.usage();
    const TimePoint begun = bus::steady_now();
    figures_.requests = 0;
    for (std::int64_t turn = 0; turn < bids; ++turn) {
      const TimePoint due = begun + length * turn / bids;
      clients_.at(due, [this, due] { bid(due); });
    }
    for (std::size_t bidder = 0; bidder < pages_.size(); ++bidder)
      for (Duration after = random_.between(Duration{}, kLoginInterval); after < length; after += kLoginInterval)
        clients_.at(begun + after, [this, bidder] { get(bidder, "/api/account"); });
    run_to(begun + length / 2);
    // Finding the leader takes a few requests, which must not hold up the bidders.
    auto leader = std::async(std::launch::async, [this] { return site_.leader_of(sale_); });
    clients_.run_until([&] { return leader.wait_for(0s) == std::future_status::ready; });
    site_.kill_node(leader.get());
    run_to(begun + length);
    figures_.used = site_.usage() - before;
    clients_.run_until([&] { return std::cmp_equal(figures_.bids.count(), bids); });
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
    /// What the page does when its WebSocket delivers that price. All amounts rise, so a price identifies a bid.
    std::multimap<std::int64_t, std::function<void()>> reactions;
    TimePoint history_at = kLongAgo;
    std::optional<FileTime> first_outbid;
  };
  struct Contest {
    std::set<std::size_t> viewers;
    std::optional<std::size_t> last_sender;
    std::size_t leader = 0;
    std::int64_t price = 0;
    std::size_t bids = 0;
  };

  void run_to(TimePoint end) {
    clients_.run_until([end] { return bus::steady_now() >= end; }, end - bus::steady_now() + 1min);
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

  void get(std::size_t bidder, const std::string& path) {
    call(bidder, http_request(path, site_.headers_of(bidder) + "Accept-Encoding: gzip\r\n"),
         [](const HttpResponse& /*response*/) {});
  }

  void read_standing(std::size_t bidder, std::size_t lot) {
    get(bidder, api_ + "/mine" + (reads_one_lot_ ? "?lots=" + std::to_string(lot + 1) : ""));
  }

  void read_history(std::size_t bidder) {
    Page& page = pages_[bidder];
    const TimePoint now = bus::steady_now();
    if (page.history_at > now) return;
    page.history_at = std::max(now, page.history_at + kHistoryInterval);
    clients_.at(page.history_at, [this, bidder] {
      const std::size_t lot = pages_[bidder].lot;
      get(bidder, lot_path(lot) + "/history?limit=6&bids=" + std::to_string(lots_[lot].bids));
    });
  }

  void show_lot(std::size_t bidder, std::size_t lot) {
    lots_[std::exchange(pages_[bidder].lot, lot)].viewers.erase(bidder);
    lots_[lot].viewers.insert(bidder);
    get(bidder, lot_path(lot));
    if (lots_[lot].bids != 0) read_history(bidder);
  }

  void on_update(std::size_t bidder, const HttpResponse& update) {
    if (update.status != HttpsClients::kUpgraded) require_success(update);
    auto& reactions = pages_[bidder].reactions;
    if (reactions.empty()) return;
    const std::int64_t price = highest_price_in(update.body);
    while (!reactions.empty() && reactions.begin()->first <= price) reactions.extract(reactions.begin()).mapped()();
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
      pages_[viewer].reactions.emplace(amount, [this, viewer] { read_history(viewer); });
    if (const auto loser = std::exchange(lots_[lot].last_sender, bidder))
      pages_[*loser].reactions.emplace(amount, [this, who = *loser, lot] { read_standing(who, lot); });
    const std::string name = "Gavel-Request: " + page.session + "/" + std::to_string(++page.bids) + "\r\n";
    call(bidder, http_request(lot_path(lot) + "/bids", site_.headers_of(bidder) + name, bid_json(amount)),
         [=, this](const HttpResponse& response) {
           const Duration took = bus::steady_now() - due;
           figures_.bids.record(took);
           if (response.status == 200) on_accepted(bidder, lots_[lot], amount, FileTime::clock::now() - took);
           if (is_too_low(response)) ++figures_.too_low;
           read_standing(bidder, lot);
           // A bidder who regained a lead would be owed no mail, which could hide a late one.
           show_lot(bidder, (lot + 1) % lots_.size());
           pages_[bidder].is_bidding = false;
         });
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
  HttpsClients clients_;  ///< Each bidder's connection, and then each bidder's WebSocket.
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

RushFigures measure_closing_rush(BidderSite& site, std::int64_t rate, Duration length) {
  return ClosingRush(site).run(rate, length);
}

}  // namespace gavel::bench
