#include "tools/sniffer/rows/row.hpp"

#include "common/wire/sale/messages.hpp"
#include "common/wire/services/auction.hpp"
#include "common/wire/services/chat.hpp"

namespace gavel::sniffer {

bool is_routine(const RequestRow& row) {
  if (row.is_slow || row.is_group_event() || row.is_malformed() || row.kind == RequestRow::Kind::gap) return false;
  switch (row.type) {
    case auction::Join::kKind:
    case auction::Leave::kKind:
    case chat::Enter::kKind:
    case chat::Leave::kKind:
    case chat::Stay::kKind:
      return true;
    default:
      // A client that is not present enters the room, and sends its command again under a new number.
      return row.kind != RequestRow::Kind::command || row.refusal == chat::words_for(chat::Verdict::not_present);
  }
}

bool is_bid(const RequestRow& row) {
  return row.kind == RequestRow::Kind::command &&
         (row.type == auction::Bid::kKind || row.type == sale::Bid::kKind || row.type == 0);
}

std::vector<Uid> nodes_in(const RequestRow& row) {
  std::vector<Uid> nodes{row.via, row.term.uid, row.previous_leader};
  for (const MemberChange& change : row.changes) nodes.insert(nodes.end(), change.nodes.begin(), change.nodes.end());
  std::erase(nodes, Uid{});
  return nodes;
}

}  // namespace gavel::sniffer
