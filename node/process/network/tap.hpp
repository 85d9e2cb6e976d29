// The node's tap lane (wire/tap_messages.hpp): copies of its unicast traffic, for sniffers. While nobody subscribes to
// it every call here is one comparison. What a sniffer does not read in time the PUB drops for it alone; it can count
// what it missed, since each copy tells how many frames this node has published.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>

#include "common/bus/bus.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/tap_messages.hpp"

namespace gavel::node {

class Tap {
 public:
  /// Returns the public label of the client with that routing ID, or an empty text.
  using LabelOf = std::function<std::string_view(BytesView routing_id)>;

  /// `self`: of every copy; its group is none. `bus` outlives this.
  Tap(wire::Envelope self, bus::Bus& bus, LabelOf label_of)
      : self_(std::move(self)), bus_(bus), label_of_(std::move(label_of)) {}

  bool wanted() const { return wanted_; }
  /// Somebody subscribed to this prefix, or nobody does any more.
  void on_subscribed(TimePoint now, BytesView prefix, bool wanted);

  /// To a node; uid 0: to an address.
  void sent(Uid to, BytesView frame) {
    if (wanted_) copy(to, frame);
  }
  void from_client(BytesView routing_id, BytesView frame) {
    if (wanted_) copy_client(routing_id, frame, true);
  }
  void to_client(BytesView routing_id, BytesView frame) {
    if (wanted_) copy_client(routing_id, frame, false);
  }

  TimePoint next_deadline() const { return mark_at_; }
  void tick(TimePoint now);

 private:
  /// Clients that are told by name; more are told without.
  static constexpr std::size_t kMostClients = 16384;
  /// The bus reports only the first of several sniffers, so the others depend on repetition.
  static constexpr Duration kRepeatLabelsAfter = 1s;

  void copy(Uid to, BytesView frame);
  void copy_client(BytesView routing_id, BytesView frame, bool incoming);
  void announce_label(BytesView routing_id, ClientId client);
  template <class Message>
  void publish(Message message, BytesView topic = wire::kTapTopic);
  /// Remembers what is wrong with a call, and adds that to the copy of its refusal.
  void explain(BytesView routing_id, const wire::Call& call, wire::TappedClient& tapped);
  void explain(BytesView routing_id, const wire::Answer& answer, wire::TappedClient& tapped);
  /// One for each call or answer that gathered in the frame.
  template <class Message>
  void publish_identities(BytesView routing_id, const Message& message, const wire::TappedClient& frame);

  const wire::Envelope self_;
  bus::Bus& bus_;
  const LabelOf label_of_;
  bool wanted_ = false;
  bool wants_labels_ = false;
  std::set<ClientId> labelled_;
  TimePoint repeat_labels_at_ = kLongAgo;
  TimePoint mark_at_ = kNever;
  std::map<Bytes, ClientId, std::less<>> clients_;  ///< by routing id, as far as they were heard since the tap is open
  struct PendingCall {
    std::uint64_t kind;
    GroupId group;
    std::string mistake;  ///< Empty if the call is well-formed.
  };
  std::map<std::pair<ClientId, std::uint64_t>, PendingCall> pending_calls_;  ///< By client and call ID.
};

}  // namespace gavel::node
