#include "tools/sniffer/capture/directory.hpp"

#include <sys/eventfd.h>
#include <unistd.h>

#include "client/print/advice.hpp"
#include "common/base/check.hpp"
#include "tools/sniffer/message/names.hpp"

namespace gavel::sniffer {
namespace {

constexpr auto kAskEvery = std::chrono::seconds(1);
/// However often something unknown turns up.
constexpr auto kAskAtMostEvery = std::chrono::milliseconds(50);
/// In turns; in between groups are asked for only when an unknown group was seen.
constexpr unsigned kGroupsEvery = 10;
/// The program waits for a call that is under way when it ends.
constexpr Duration kCallTimeout = 1s;

cli::Settings for_asking(cli::Settings settings) {
  settings.as = "gavel-sniff";
  settings.timeout = kCallTimeout;
  settings.stays = false;
  return settings;
}

}  // namespace

Directory::Directory(cli::Settings settings)
    : cluster_(cli::need(cli::Cluster::at(for_asking(std::move(settings))))),
      client_(cluster_.connection().id()),
      fd_(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {
  GAVEL_CHECK(fd_ >= 0, "an event descriptor can be had");
  thread_ = std::thread([this] { run(); });
}

Directory::~Directory() {
  {
    const std::lock_guard lock(mutex_);
    ending_ = true;
  }
  changed_.notify_one();
  thread_.join();
  ::close(fd_);
}

std::optional<DirectoryNews> Directory::take() {
  std::uint64_t count = 0;
  if (::read(fd_, &count, sizeof count) < 0) return std::nullopt;  // nothing new
  const std::lock_guard lock(mutex_);
  return std::exchange(news_, std::nullopt);
}

void Directory::ask_soon() {
  {
    const std::lock_guard lock(mutex_);
    if (asked_) return;
    asked_ = true;
  }
  changed_.notify_one();
}

void Directory::run() {
  bool ask_again = false;
  for (unsigned turn = 0;; ++turn) {
    bool asked = false;
    {
      std::unique_lock lock(mutex_);
      // The first time not at once: nodes are to know who sniffs before it asks, so that they say whose questions these
      // are.
      if (turn > 0) changed_.wait_for(lock, kAskAtMostEvery, [this] { return ending_; });
      changed_.wait_for(lock, turn > 0 ? kAskEvery - kAskAtMostEvery : kAskAtMostEvery,
                        [this] { return ending_ || asked_; });
      if (ending_) return;
      asked = std::exchange(asked_, false);
    }
    try {
      auto news = ask(std::exchange(ask_again, false) || asked || turn % kGroupsEvery == 0);
      const std::lock_guard lock(mutex_);
      if (news_) {  // the last news were not looked at yet
        news.groups.merge(news_->groups);
        news.voters.merge(news_->voters);
      }
      news_ = std::move(news);
    } catch (const cli::Failure& failure) {
      if (failure.code == cli::Exit::interrupted) return;
      ask_again = true;
      continue;  // nobody answers now; somebody may in a second
    } catch (const std::exception&) {
      continue;  // an answer that this program is not up to is no answer
    }
    const std::uint64_t one = 1;
    static_cast<void>(!::write(fd_, &one, sizeof one));  // full: it is readable in any case
  }
}

DirectoryNews Directory::ask(bool groups_too) {
  DirectoryNews news;
  news.nodes = cli::need(cluster_.nodes());
  news.cluster = cluster_.connection().client().cluster_id();
  for (const auto& node : news.nodes) news.voters[kWholeCluster].push_back(node.uid);
  if (groups_too) ask_groups(news);
  return news;
}

// Who votes is told best by a log: of the groups that live on the gateway, the directory among them, whose voters serve
// the standing groups too. Of other auctions the directory knows who is to serve them.
void Directory::ask_groups(DirectoryNews& news) {
  const auto outcome = cluster_.connection().status();
  const auto report = wire::decode<wire::StatusReport>(outcome.body);
  if (outcome.kind == client::OutcomeKind::ok && report)
    for (const auto& group : report->groups)
      if (!group.config.voters.empty()) news.voters[group.group] = group.config.voters;
  for (const auto& [group, auction] : cli::need(cluster_.auctions_near())) {
    news.groups[group] = auction.id;
    news.voters.try_emplace(group, auction.members);
  }
  for (const auto& sale : cli::need(cluster_.sales_near())) {
    news.groups[sale.group] = sale.id;
    news.voters.try_emplace(sale.group, sale.members);
  }
  const auto serving = news.voters.find(kDirectoryGroup);
  for (const auto& open : cli::need(cluster_.standing_near())) {
    news.groups[open.group] = open.name;
    if (serving != news.voters.end()) news.voters.try_emplace(open.group, serving->second);
  }
}

}  // namespace gavel::sniffer
