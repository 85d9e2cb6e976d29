#include "tools/sniffer/message/words.hpp"

#include <algorithm>

#include "client/print/output.hpp"
#include "client/print/rows.hpp"
#include "common/requests/row.hpp"
#include "common/wire/describe.hpp"
#include "common/wire/passed_messages.hpp"
#include "tools/sniffer/message/contents.hpp"

namespace gavel::sniffer {
namespace {

std::string count(std::size_t number, const std::string& one, const std::string& many) {
  return std::to_string(number) + " " + (number == 1 ? one : many);
}
std::string counted_entries(std::size_t number) { return count(number, "entry", "entries"); }
std::string counted_bytes(std::size_t number) { return count(number, "byte", "bytes"); }
std::string shown_slot(Slot slot) { return std::to_string(slot.value); }

std::size_t count_batches(const std::vector<wire::Entry>& entries) {
  std::size_t sum = 0;
  for (const auto& entry : entries) sum += entry.batches.size();
  return sum;
}

std::string told(const wire::Batch& m, const Names& names) {
  const auto requests = requests_of(m);
  if (requests.empty()) return counted_bytes(m.payload ? m.payload->size() : 0);
  return each_of(requests, "; ", [&names](const wire::Request& request) { return words_for(request, names); });
}

std::string told(const wire::Order& m, const Names& names) {
  const std::string commit = "commit " + shown_slot(m.commit);
  if (m.entries.empty()) return commit;
  const bool plain = std::all_of(m.entries.begin(), m.entries.end(),
                                 [](const wire::Entry& e) { return e.kind == wire::EntryKind::batches; });
  if (plain && m.entries.size() > 1)
    return counted_entries(m.entries.size()) + ", " + count(count_batches(m.entries), "batch", "batches") + ", " +
           commit;
  return each_of(m.entries, ", ", [&names](const wire::Entry& e) { return shown_entry(e, names); }) + ", " + commit;
}

std::string told(const wire::Ack& m, const Names& /*names*/) {
  std::string said = "durable " + shown_slot(m.durable) + " applied " + shown_slot(m.applied);
  if (m.digest) said += " digest " + wire::shown(m.digest) + " at " + shown_slot(m.digest_slot);
  return said;
}

std::string told(const wire::Beat& m, const Names& names) {
  std::string said = wire::shown(m.role);
  if (m.role != wire::Role::leader)
    said += m.following ? " of " + shown_term(m.following, names) : std::string(" without a leader");
  said += ", last " + shown_slot(m.last) + " commit " + shown_slot(m.commit);
  if (m.ack) said += " acked " + shown_slot(m.ack->durable);
  said += ", load " + std::to_string(m.load);
  said += ", receives from " + (m.hears.empty() ? std::string("no peer")
                                                : each_of(m.hears, " ", [&names](Uid uid) { return names.node(uid); }));
  if (m.heard_promise > m.promised) said += ", saw term " + shown_term(m.heard_promise, names);
  if (m.rest > Duration{}) said += ", idle";
  if (m.draining) said += ", draining";
  if (!m.eligible) said += ", not eligible";
  return said;
}

std::string told(const wire::Missing& m, const Names& names) {
  return "requests missing batch " + names.node(m.publisher) + ":" + std::to_string(m.from.value) +
         (m.to == m.from ? "" : ".." + std::to_string(m.to.value));
}
std::string told(const wire::Repair& m, const Names& names) {
  if (m.batches.empty()) return "no batch";
  return "resends " + each_of(m.batches, " ", [&names](const wire::Batch& b) { return shown_batch(b.ref, names); });
}

std::string told(const wire::Token& m, const Names& names) {
  std::string said = "for " + names.node(m.term.uid) + ", votes ";
  if (m.votes.empty()) said += "none";
  for (std::size_t i = 0; i < m.votes.size(); ++i) {
    const auto& vote = m.votes[i];
    said += (i == 0 ? "" : "→") + names.node(vote.voter);
  }
  said += " of ring " + [&] {
    std::string ring;
    for (const Uid uid : m.ring) ring += (ring.empty() ? "" : " ") + names.node(uid);
    return ring;
  }();
  if (m.hand_over) said += ", hand-over";
  if (m.direct) said += ", direct";
  return said + ", hop " + std::to_string(m.hops);
}
std::string told(const wire::Rouse& /*m*/, const Names& /*names*/) { return "requests heartbeats from idle peers"; }
std::string told(const wire::ReadIndex& m, const Names& /*names*/) {
  return "requests the last index for read round " + std::to_string(m.round);
}
std::string told(const wire::ReadIndexReply& m, const Names& /*names*/) {
  const std::string index = m.last ? "last index " + shown_slot(m.last) : std::string("no entry of this term");
  return index + " for read round " + std::to_string(m.round);
}
std::string told(const wire::TokenAck& /*m*/, const Names& /*names*/) { return "token received"; }
std::string told(const wire::Rejected& m, const Names& names) {
  return "already in term " + shown_term(m.promised, names);
}
std::string told(const wire::HandOver& m, const Names& /*names*/) {
  return m.appointed ? "transfers leadership on an operator's request" : "transfers leadership";
}
std::string told(const wire::AskVote& m, const Names& names) {
  return (m.trial ? "requests a pre-vote for " : "requests a vote for ") + names.node(m.term.uid) + ", last index " +
         shown_slot(m.own.last_slot) + (m.hand_over ? ", leadership transfer" : "");
}
std::string told(const wire::Voted& m, const Names& names) {
  const std::string answer = m.granted ? "granted" : "refused, in term " + shown_term(m.promised, names);
  return answer + (m.trial ? " (pre-vote)" : "");
}
std::string told(const wire::Fetch& m, const Names& /*names*/) {
  const std::string what = m.from ? "entries from " + shown_slot(m.from) : std::string("the snapshot");
  return "fetches " + what + (m.recovery ? ", recovery" : "");
}
std::string told(const wire::Entries& m, const Names& names) {
  const auto said = counted_entries(m.entries.size()) + " after " + shown_slot(m.previous) + ", commit " +
                    shown_slot(m.commit) + (m.recovery ? ", recovery" : "");
  if (m.entries.size() != 1) return said;
  const auto requests = requests_of(m.entries.front());
  if (requests.empty()) return said;
  return said + ": " +
         each_of(requests, "; ", [&names](const wire::Request& request) { return words_for(request, names); });
}
std::string told(const wire::SnapshotChunk& m, const Names& /*names*/) {
  return counted_bytes(m.bytes ? m.bytes->size() : 0) + " from " + std::to_string(m.offset) + " of " +
         std::to_string(m.size) + (m.recovery ? ", recovery" : "");
}
std::string told(const wire::SnapshotFetch& m, const Names& /*names*/) {
  return "fetches a snapshot from byte " + std::to_string(m.offset) + (m.recovery ? ", recovery" : "");
}

std::string told(const wire::Beacon& m, const Names& /*names*/) {
  return m.name + " at " + m.client + (m.member ? ", member" : ", not yet a member") + ", " +
         count(m.clients, "client", "clients");
}
std::string told(const wire::Probe& /*m*/, const Names& /*names*/) { return "searches for nodes"; }
std::string told(const wire::AskTime& /*m*/, const Names& /*names*/) { return "requests the time"; }
std::string told(const wire::TellTime& m, const Names& /*names*/) {
  const std::string machine = "system clock " + cli::iso(m.machine);
  return m.house == WallTime{} ? "cluster time unknown, " + machine
                               : "cluster time " + cli::iso(m.house) + ", " + machine;
}

std::string told(const wire::Returning& m, const Names& /*names*/) {
  return "restarted with " + count(m.groups.size(), "group", "groups") + ", checks whether its data is stale";
}
std::string told(const wire::Remembered& m, const Names& /*names*/) {
  std::string said = "has records of " + count(m.groups.size(), "group", "groups");
  if (m.another) said += ", saw another incarnation of that node";
  return m.running ? said + ", saw another process with that node's ID" : said;
}

std::string told(const wire::TappedClient& m, const Names& /*names*/) {
  std::string said;
  const auto add = [&said](const std::string& more) { said += (said.empty() ? "" : ", ") + more; };
  if (m.status) add(shown_outcome(m) + (m.slot ? " at index " + shown_slot(m.slot) : std::string()));
  if (!m.status && !m.refusal.empty()) add(m.refusal);
  if (m.request == wire::kHealthCheck)
    add("health check");
  else if (const auto name = requests::row_of(m.request).name; !name.empty())
    add(std::string(name));
  else if (const Schema* event = schema_of_kind(m.request); event && m.kind == wire::Pushed::kKind)
    add(std::string(event->name()));
  if (m.id != 0) add("request " + std::to_string(m.id));
  if (m.session || m.number) add("session " + std::to_string(m.session.value) + " #" + std::to_string(m.number.value));
  return said;
}
std::string told(const wire::TapMark& m, const Names& /*names*/) { return std::to_string(m.published) + " published"; }
std::string told(const wire::TappedLabel& m, const Names& /*names*/) { return m.label; }
std::string told(const wire::TappedMembers& m, const Names& /*names*/) {
  return each_of(m.members, " ", [](const wire::ListedMember& member) { return member.name; });
}

template <class... T>
std::string told_any(const std::variant<T...>& any, const Names& names) {
  return std::visit([&names](const auto& message) { return told(message, names); }, any);
}

}  // namespace

std::string words_for(const Seen& seen, const Names& names) {
  if (!seen.fault.empty()) return "not understood: " + cli::harmless(seen.fault);
  if (seen.kind == wire::PassedCalls::kKind && !seen.frame.empty())
    return "forwards: " + each_of(messages_in(seen), "; ", [&names](const Bytes& message) {
             return message.empty() ? "open a session" : words_for_message(message, names);
           });
  if (seen.kind == wire::PassedAnswers::kKind && !seen.frame.empty())
    return "returns " + count(values_at(seen.frame, "answers.id").size(), "response", "responses");
  if (std::holds_alternative<std::monostate>(seen.body)) return "body not captured";
  return cli::harmless(std::visit(
      [&names]<class Body>(const Body& body) -> std::string {
        if constexpr (std::is_same_v<Body, std::monostate>)
          return {};
        else if constexpr (requires { std::variant_size<Body>::value; })
          return told_any(body, names);
        else
          return told(body, names);
      },
      seen.body));
}

}  // namespace gavel::sniffer
