#include "tools/sniffer/capture/live.hpp"

#include <algorithm>
#include <format>
#include <iostream>
#include <variant>

#include "client/print/advice.hpp"
#include "client/print/failure.hpp"
#include "client/print/output.hpp"
#include "client/remote/node_addresses.hpp"
#include "client/remote/pass.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/endpoint.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/tap_messages.hpp"
#include "tools/sniffer/capture/header.hpp"

namespace gavel::sniffer {
namespace {

constexpr std::size_t kMostOthers = 8;
constexpr std::size_t kMostUnknown = 4096;
constexpr Duration kProbeEvery = 500ms;
constexpr Duration kAskAgainAfter = 200ms;
constexpr Duration kBehindAfter = 150ms;
/// A turn that reads fewer messages has emptied the queues.
constexpr int kFullTurn = 1000;

/// Where the nodes at all addresses of "host:port" publish. Empty if the name does not resolve.
std::set<std::string> pub_endpoints_of(const std::string& node) {
  std::set<std::string> published;
  for (const bus::Address& address : cli::addresses_of_node(node).value_or(std::vector<bus::Address>())) {
    const auto endpoints = bus::endpoints_at(address);
    if (!endpoints) cli::fail_with(cli::Exit::usage, "--node " + node + ": " + endpoints.error().message);
    published.insert(endpoints->pub);
  }
  return published;
}

bus::SubscriberOptions listening(const cli::Settings& settings, int queue) {
  bus::SubscriberOptions options;
  options.queue = queue;
  options.pass = cli::pass_for(settings);
  return options;
}

}  // namespace

Live::Live(const cli::Settings& settings, int queue) : settings_(settings), subscriber_(listening(settings, queue)) {
  // A saved address may now belong to another cluster. The directory's client checks the ID, and then lists the nodes.
  if (!settings.chosen_id) {
    cli::need(cli::NodeAddresses::resolve(settings));  // Reports a wrong --node.
    for (const std::string& node : settings.nodes) given_.merge(pub_endpoints_of(node));
  }
  if (beacon_.problem().empty()) {
    subscriber_.watch_fd(beacon_.fd());
  } else if (settings.nodes.empty()) {
    cli::fail_with(cli::Exit::no_quorum,
                   "cannot listen for beacons: " + beacon_.problem() + "; specify a node with --node HOST:PORT");
  } else {
    std::cerr << "gavel-sniff: cannot listen for beacons: " << beacon_.problem() << '\n';
  }
  // Everything first, so that nothing is missed that the node says between the two. A node copies its unicast traffic
  // only for those who ask for exactly this topic.
  subscriber_.subscribe("");
  subscriber_.subscribe(wire::kExtendedTapTopic);
  subscriber_.subscribe(wire::kTapTopic);
  for (const std::string& endpoint : given_) static_cast<void>(subscriber_.connect(endpoint));
  directory_ = std::make_unique<Directory>(settings);
  subscriber_.watch_fd(directory_->fd());
  names_.learn_sniffer(directory_->client());
}

Live::~Live() = default;

std::set<std::string> Live::endpoints() const {
  std::set<std::string> all = places_.all();
  all.insert(given_.begin(), given_.end());
  return all;
}

void Live::turn(TimePoint until, const std::function<void(const Capture&)>& take) {
  take_ = &take;
  probe();
  subscriber_.poll(std::min(until, std::max(probe_at_, bus::steady_now())), *this);
  if (std::exchange(read_in_turn_, 0) < kFullTurn) backlog_since_.reset();
  take_ = nullptr;
}

/// Nodes answer a probe at once; without one, their next beacon may be half a second away.
void Live::probe() {
  if (!beacon_.problem().empty() || found_) {
    probe_at_ = kNever;
    return;
  }
  if (bus::steady_now() < probe_at_) return;
  probe_at_ = bus::steady_now() + kProbeEvery;
  const wire::Envelope self{settings_.cluster, {}, Uid{directory_->client().value}, {}};
  beacon_.probe(wire::seal(self, wire::Probe{}));
}

void Live::hand_over(const Capture& capture) {
  if (told_.version() != names_.version()) {
    (*take_)({capture.at, Channel::names, {}, names_.encode_news(told_)});
    if (auto voters = names_.encode_voters_news(told_); !voters.empty())
      (*take_)({capture.at, Channel::names, Bytes(kVotersTopic), std::move(voters)});
    told_ = names_;
  }
  (*take_)(capture);
}

void Live::look_at(BytesView frame) {
  const auto header = peek(frame);
  if (!header) return;
  if (header->cluster != settings_.cluster) {
    if (others_.size() < kMostOthers) others_.insert(cli::harmless(std::string(header->cluster)));
    return;
  }
  if (header->kind == wire::Probe::kKind) return;  // a client's
  if (header->kind == wire::TappedMembers::kKind) learn_members(frame);
  found_ = true;
  const bool known_group =
      !header->group || header->group == kDirectoryGroup || names_.groups().contains(header->group);
  if (!known_group) ask_about(header->group.value);
  if (!names_.nodes().contains(header->from)) ask_about(header->from.value);
}

/// The members of a library's group can disagree for a while. The leader's list then counts.
void Live::learn_members(BytesView frame) {
  const auto opened = wire::open(frame, settings_.cluster);
  const auto message = opened ? opened->body<wire::TapMessage>() : fail(opened.error().message);
  const auto* list = message ? std::get_if<wire::TappedMembers>(&*message) : nullptr;
  if (list == nullptr) return;
  for (const auto& [uid, name] : list->members)
    if (list->leads || !names_.nodes().contains(uid)) names_.learn_node(uid, name);
  names_.learn_group(list->group, settings_.cluster);
  if (!list->group || !(list->leads || names_.voters(list->group).empty())) return;
  names_.learn_voters(list->group, list->voters);
  std::set<Uid> all(list->voters.begin(), list->voters.end());
  for (const auto& [uid, name] : list->members)
    if (uid) all.insert(uid);
  names_.learn_voters(kWholeCluster, {all.begin(), all.end()});
}

/// There may be no name to be had: once in a while is enough.
void Live::ask_about(std::uint64_t unknown) {
  const TimePoint now = bus::steady_now();
  if (asked_.size() >= kMostUnknown) asked_.clear();
  const auto [at, first] = asked_.try_emplace(unknown, now);
  if (!first && now - at->second < kAskAgainAfter) return;
  at->second = now;
  directory_->ask_soon();
}

void Live::on_published(BytesView topic, BytesView payload) {
  // ZeroMQ reconnects by itself, even if a node of another cluster has taken over the address.
  if (settings_.chosen_id)
    if (const auto header = peek(payload); header && !places_.knows(header->from)) return;
  look_at(payload);
  const WallTime now = bus::wall_now();
  ++read_in_turn_;
  if (!backlog_since_) backlog_since_ = now;
  if (now - *backlog_since_ > kBehindAfter) {
    backlog_since_ = now;
    hand_over({now, Channel::names, Bytes(kBehindTopic), {}});
  }
  hand_over({now, Channel::published, Bytes(topic), Bytes(payload)});
}

void Live::on_fd(int fd) {
  if (fd == beacon_.fd())
    beacon_.receive([this](BytesView datagram, const std::string& from) { on_datagram(datagram, from); });
  if (fd == directory_->fd())
    if (const auto news = directory_->take()) on_news(*news);
}

void Live::on_datagram(BytesView datagram, const std::string& from) {
  const auto header = peek(datagram);
  // Everybody on this port hears everybody, itself included.
  if (header && header->from.value == directory_->client().value) return;
  const auto report_neighbour = [&] {
    hand_over({bus::wall_now(), Channel::names, Bytes(kNeighbourTopic),
               std::format("'{}' at {}", header->cluster, from.substr(0, from.find(':')))});
  };
  if (header && header->kind == wire::Beacon::kKind && header->cluster != settings_.cluster) report_neighbour();
  if (const auto opened = wire::open(datagram, settings_.cluster))
    if (const auto said = opened->body<wire::Discovery>())
      if (const auto* beacon = std::get_if<wire::Beacon>(&*said)) {
        // Two teams that keep the default name differ only in their cluster IDs.
        const ClusterId theirs = wire::introduction_in(*beacon).cluster;
        if (header && cluster_ && theirs && theirs != cluster_) return report_neighbour();
        follow(places_.claimed(beacon->uid, beacon->pub));
        if (places_.knows(beacon->uid) && !named_.contains(beacon->uid)) names_.learn_node(beacon->uid, beacon->name);
      }
  look_at(datagram);
  hand_over({bus::wall_now(), Channel::datagram, {}, Bytes(datagram)});
}

void Live::on_news(const DirectoryNews& news) {
  if (news.cluster) cluster_ = news.cluster;
  for (const auto& node : news.nodes) {
    follow(places_.named(node.uid, node.endpoints.pub));
    if (!places_.knows(node.uid)) continue;
    names_.learn_node(node.uid, node.name);
    named_.insert(node.uid);
  }
  for (const auto& [group, name] : news.groups) names_.learn_group(group, name);
  for (const auto& [group, voters] : news.voters) names_.learn_voters(group, voters);
}

void Live::follow(const Places::Change& change) {
  // Malformed: whoever said that is not to be heard.
  if (!change.connect.empty() && !subscriber_.connect(change.connect)) places_.forget(change.connect);
  for (const std::string& endpoint : change.disconnect)
    if (!given_.contains(endpoint)) subscriber_.disconnect(endpoint);
}

}  // namespace gavel::sniffer
