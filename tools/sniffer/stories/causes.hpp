// What caused what in an election or a recovery. The sniffer gets the messages of one node in the order in which they
// were sent, those of different nodes in any order: the token's way home may be heard after the view that it brought
// about. What a message says tells its cause, so that the steps can stand in the order of cause and effect. Pure.
#pragma once

#include <cstdint>
#include <vector>

#include "common/wire/order_types.hpp"
#include "tools/sniffer/stories/stories.hpp"

namespace gavel::sniffer {

/// A step, and what tells its place among the others.
struct Told {
  enum class Kind : std::uint8_t {
    last_beat,
    silent,
    hand_over,
    token,
    rejected,
    question,
    answer,
    ask_vote,
    vote,
    view,
    ack
  };
  Step step;
  Kind kind = Kind::silent;
  wire::Term term;            ///< of tokens, questions, votes, views and acks
  std::uint32_t hops = 0;     ///< of tokens: 1 for the candidate's own
  bool direct = false;        ///< of tokens: to one voter and straight back
  bool by_request = false;    ///< of tokens and requests for a vote: after a hand-over
  std::uint64_t id = 0;       ///< of tokens: of this hop
  std::uint64_t rank = 0;     ///< of questions and answers: the first, second, ... between these two
  bool decides = false;       ///< of votes: among those that made the majority
  std::vector<Uid> promised;  ///< of tokens: whose promises it carries
};

/// Each step after its causes, and not at an earlier time; otherwise as they were seen.
std::vector<Told> in_order_of_cause(const std::vector<Told>& told);

}  // namespace gavel::sniffer
