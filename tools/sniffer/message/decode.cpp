#include "tools/sniffer/message/decode.hpp"

#include <algorithm>
#include <array>

#include "common/wire/envelope.hpp"
#include "common/wire/passed_messages.hpp"

namespace gavel::sniffer {
namespace {

constexpr std::array<std::string_view, kLanes> kLaneNames{"batch",   "order",  "ack",    "beat",
                                                          "unicast", "client", "beacon", "tap"};

/// The topic is 8 bytes of group id and the lane's letter.
Lane lane_of_topic(BytesView topic) {
  switch (topic.empty() ? '\0' : topic.back()) {
    case 'b':
      return Lane::batch;
    case 'o':
      return Lane::order;
    case 'a':
      return Lane::ack;
    case 'h':
      return Lane::beat;
    default:
      return Lane::tap;
  }
}

template <class... T>
bool is_one_of(std::uint64_t kind, std::type_identity<std::variant<T...>> /*family*/) {
  return ((kind == T::kKind) || ...);
}

template <class... T>
void find_name(std::uint64_t kind, std::string_view& name, std::type_identity<std::variant<T...>> /*family*/) {
  static_cast<void>(((kind == T::kKind && !(name = wire::kNameOf<T>).empty()) || ...));
}

std::string_view name_of_frame(std::uint64_t kind) {
  std::string_view name;
  find_name(kind, name, std::type_identity<wire::OrderMessage>{});
  find_name(kind, name, std::type_identity<wire::Discovery>{});
  find_name(kind, name, std::type_identity<wire::Passed>{});
  find_name(kind, name, std::type_identity<wire::FromClient>{});
  find_name(kind, name, std::type_identity<wire::ToClient>{});
  find_name(kind, name, std::type_identity<wire::TapMessage>{});
  return name;
}

std::optional<Slots> following(Slot previous, std::size_t count) {
  if (count == 0) return std::nullopt;
  return Slots{previous.next(), previous + count};
}

// What stands out of a message: its term, its slots, its stream. By default, nothing.
struct Marks {
  std::optional<wire::Term> term;
  std::optional<Slots> slots;
  std::optional<wire::BatchRef> batch;
};
template <class Message>
Marks marks_of(const Message& /*message*/) {
  return {};
}
Marks marks_of(const wire::Batch& m) { return {{}, {}, m.ref}; }
Marks marks_of(const wire::Order& m) { return {m.term, following(m.previous, m.entries.size()), {}}; }
Marks marks_of(const wire::Ack& m) { return {m.term, Slots{m.durable, m.durable}, {}}; }
Marks marks_of(const wire::Beat& m) { return {m.promised, Slots{m.last, m.last}, {}}; }
Marks marks_of(const wire::Missing& m) { return {{}, {}, wire::BatchRef{m.publisher, m.incarnation, m.from}}; }
Marks marks_of(const wire::Repair& m) { return m.batches.empty() ? Marks{} : Marks{{}, {}, m.batches.front().ref}; }
Marks marks_of(const wire::ReadIndexReply& m) { return {m.promised, Slots{m.last, m.last}, {}}; }
Marks marks_of(const wire::Token& m) { return {m.term, {}, {}}; }
Marks marks_of(const wire::Rejected& m) { return {m.promised, {}, {}}; }
Marks marks_of(const wire::HandOver& m) { return {m.term, {}, {}}; }
Marks marks_of(const wire::AskVote& m) { return {m.term, {}, {}}; }
Marks marks_of(const wire::Voted& m) { return {m.term, {}, {}}; }
Marks marks_of(const wire::Fetch& m) { return {m.term, Slots{m.from, m.from}, {}}; }
Marks marks_of(const wire::Entries& m) { return {m.term, following(m.previous, m.entries.size()), {}}; }
Marks marks_of(const wire::SnapshotChunk& m) { return {m.term, Slots{m.slot, m.slot}, {}}; }
Marks marks_of(const wire::SnapshotFetch& m) { return {m.term, Slots{m.slot, m.slot}, {}}; }

void mark(Seen& seen) {
  const auto note = [&seen](const auto& message) {
    auto marks = marks_of(message);
    seen.term = marks.term;
    seen.slots = marks.slots;
    seen.batch = marks.batch;
  };
  if (const auto* order = std::get_if<wire::OrderMessage>(&seen.body)) std::visit(note, *order);
}

}  // namespace

std::string_view name_of(Lane lane) { return kLaneNames.at(static_cast<std::size_t>(lane)); }

std::optional<Lane> lane_of(std::string_view name) {
  const auto at = std::find(kLaneNames.begin(), kLaneNames.end(), name);
  if (at == kLaneNames.end()) return std::nullopt;
  return static_cast<Lane>(at - kLaneNames.begin());
}

bool is_routine_kind(std::uint64_t kind) {
  constexpr std::uint64_t kRoutine[]{wire::Beat::kKind,    wire::Beacon::kKind,   wire::Probe::kKind,
                                     wire::AskTime::kKind, wire::TellTime::kKind, wire::Ping::kKind,
                                     wire::Pong::kKind,    wire::Watch::kKind,    wire::WatchProgress::kKind};
  return std::ranges::count(kRoutine, kind) != 0;
}

bool is_routine(const Seen& seen) {
  return seen.lane == Lane::beat || seen.lane == Lane::beacon || is_routine_kind(seen.kind);
}

bool is_known_frame(std::uint64_t kind) { return !name_of_frame(kind).empty(); }

std::string type_of(std::uint64_t kind) {
  return is_known_frame(kind) ? std::string(name_of_frame(kind)) : "kind " + std::to_string(kind);
}

std::vector<wire::Request> requests_of(const wire::Batch& batch) {
  if (!batch.payload) return {};
  auto list = wire::decode<wire::RequestList>(*batch.payload);
  return list ? std::move(list->requests) : std::vector<wire::Request>{};
}

std::vector<wire::Request> requests_of(const wire::FullEntry& entry) {
  std::vector<wire::Request> all;
  for (const auto& payload : entry.payloads)
    for (auto& request : requests_of(wire::Batch{{}, payload})) all.push_back(std::move(request));
  return all;
}

bool Decoder::decode_frame(BytesView frame, Seen& seen) {
  seen.size = frame.size();
  seen.frame = Bytes(frame);
  const auto opened = wire::open(frame, cluster_);
  if (!opened) {
    if (opened.error().kind != wire::RefusalKind::malformed) return false;
    seen.type = "?";
    seen.fault = opened.error().message;
    return true;
  }
  seen.from = opened->envelope.from;
  seen.incarnation = opened->envelope.incarnation;
  seen.group = opened->envelope.group;
  seen.kind = opened->kind;
  seen.type = type_of(opened->kind);
  const auto take = [&]<class Variant>(std::type_identity<Variant> /*family*/) {
    auto body = opened->body<Variant>();
    if (body)
      seen.body.template emplace<Variant>(*std::move(body));
    else
      seen.fault = body.error().message;
  };
  if (seen.lane == Lane::beacon || is_one_of(opened->kind, std::type_identity<wire::Discovery>{}))
    take(std::type_identity<wire::Discovery>{});
  else if (!is_one_of(opened->kind, std::type_identity<wire::Passed>{}))  // whose bodies are clients' own affair
    take(std::type_identity<wire::OrderMessage>{});
  mark(seen);
  return true;
}

std::optional<Seen> Decoder::decode(const Capture& capture) {
  if (capture.channel == Channel::names) return std::nullopt;
  Seen seen;
  seen.at = capture.at;
  seen.lane = capture.channel == Channel::datagram ? Lane::beacon : lane_of_topic(capture.topic);
  const auto refused = [this] {
    ++foreign_;
    return std::nullopt;
  };
  if (seen.lane != Lane::tap) {
    if (!decode_frame(capture.payload, seen)) return refused();
    seen.number = ++seen_;
    return seen;
  }

  const auto opened = wire::open(capture.payload, cluster_);
  if (!opened && opened.error().kind != wire::RefusalKind::malformed) return refused();
  seen.number = ++seen_;
  seen.size = capture.payload.size();
  seen.frame = capture.payload;
  auto said = opened ? opened->body<wire::TapMessage>() : Result<wire::TapMessage>(fail(opened.error().message));
  seen.type = opened ? type_of(opened->kind) : "?";
  if (opened) {
    seen.from = opened->envelope.from;
    seen.incarnation = opened->envelope.incarnation;
    seen.kind = opened->kind;
  }
  if (!said) {
    seen.fault = said.error().message;
    return seen;
  }
  if (auto* tapped = std::get_if<wire::Tapped>(&*said)) {
    seen.lane = Lane::unicast;
    const Uid sender = seen.from;
    const Incarnation life = seen.incarnation;
    if (tapped->frame.empty() || !decode_frame(tapped->frame, seen)) seen.frame.clear();
    seen.to = tapped->to;
    seen.group = tapped->group;
    seen.kind = tapped->kind;
    seen.size = tapped->size;
    seen.from = sender;
    if (!seen.incarnation) seen.incarnation = life;
    seen.type = type_of(tapped->kind);
    seen.published = tapped->published;
  } else if (auto* client = std::get_if<wire::TappedClient>(&*said)) {
    seen.lane = Lane::client;
    seen.client = client->client;
    seen.incoming = client->incoming;
    seen.group = client->group;
    seen.kind = client->kind;
    seen.type = client->kind == 0 ? "?" : type_of(client->kind);
    seen.size = client->size;
    if (client->slot) seen.slots = Slots{client->slot, client->slot};
    seen.published = client->published;
    seen.body.emplace<wire::TappedClient>(*client);
  } else {
    std::visit(
        [&seen]<class Message>(Message& message) {
          seen.published = message.published;
          if constexpr (kIsIn<Message, Seen::Body>) seen.body.emplace<Message>(std::move(message));
          if constexpr (requires { message.client; }) seen.client = message.client;
        },
        *said);
  }
  return seen;
}

}  // namespace gavel::sniffer
