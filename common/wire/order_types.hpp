// The vocabulary of the ordering protocol as it stands on the wire and on disk (PROTOCOL.md §1): terms, batches by
// name, entries, configurations, views, votes.
#pragma once

#include <algorithm>
#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/time.hpp"
#include "common/wire/fields.hpp"

namespace gavel::wire {

/// A reign: compared as a pair, so two candidates never share one. The zero term is before every other.
struct Term {
  std::uint64_t round = 0;
  Uid uid;

  auto operator<=>(const Term&) const = default;
  explicit operator bool() const { return round != 0; }
  GAVEL_FIELDS(round, uid);
};

/// Names the bytes of one batch for ever: the stream (group, publisher, incarnation) and the number in it.
struct BatchRef {
  Uid publisher;
  Incarnation incarnation;
  BatchNumber number;

  auto operator<=>(const BatchRef&) const = default;
  GAVEL_FIELDS(publisher, incarnation, number);
};

/// A node in one of its lives.
struct Member {
  Uid uid;
  Incarnation incarnation;

  auto operator<=>(const Member&) const = default;
  GAVEL_FIELDS(uid, incarnation);
};

/// Who counts (voters) and who only receives (learners). Both are sorted, without repeats, and disjoint.
struct Config {
  std::vector<Uid> voters;
  std::vector<Uid> learners;

  bool operator==(const Config&) const = default;
  bool is_voter(Uid uid) const { return std::binary_search(voters.begin(), voters.end(), uid); }
  bool is_learner(Uid uid) const { return std::binary_search(learners.begin(), learners.end(), uid); }
  bool is_member(Uid uid) const { return is_voter(uid) || is_learner(uid); }
  GAVEL_FIELDS(voters, learners);
};

/// How a group orders (PROTOCOL.md §5): part of its genesis, and the same for as long as it lives.
enum class Policy : std::uint8_t {
  sequencer = 1,  ///< the leader fills every slot; a token elects it
  rotating = 2,   ///< the members fill slots in turn
  raft = 3        ///< the leader fills every slot and carries the payload; votes elect it
};
constexpr bool is_known(Policy policy) { return policy >= Policy::sequencer && policy <= Policy::raft; }
/// Their names, as people type and read them.
inline constexpr std::array<std::string_view, 3> kPolicyNames{"sequencer", "rotating", "raft"};
constexpr std::string_view words_for(Policy policy) { return kPolicyNames[static_cast<std::size_t>(policy) - 1]; }
constexpr std::optional<Policy> policy_named(std::string_view name) {
  for (std::size_t i = 0; i < kPolicyNames.size(); ++i)
    if (kPolicyNames[i] == name) return static_cast<Policy>(i + 1);
  return {};
}

/// A reign as the log records it: whose turn each slot after `slot` is. One owner in the rotation is a fixed sequencer.
struct View {
  Slot slot;
  Term term;
  std::vector<Member> rotation;

  /// Whose turn that slot is; null: it is not after the view, or the view names nobody.
  const Member* owner(Slot at) const {
    return rotation.empty() || at <= slot ? nullptr : &rotation[(at.since(slot) - 1) % rotation.size()];
  }
  bool operator==(const View&) const = default;
  GAVEL_FIELDS(slot, term, rotation);
};

enum class EntryKind : std::uint8_t { view = 1, batches = 2, config = 3, noop = 4 };
constexpr bool is_known(EntryKind kind) { return kind >= EntryKind::view && kind <= EntryKind::noop; }

/// What a slot holds, without the payloads of the batches it names.
struct Entry {
  Term term;
  EntryKind kind = EntryKind::noop;
  Uid owner;
  WallTime stamp;
  std::vector<BatchRef> batches;  ///< kind batches only
  std::optional<Config> config;   ///< kind config only
  std::vector<Member> rotation;   ///< kind view only
  Duration outage{};              ///< How long the group served no one before this entry (PROTOCOL.md §3.8).

  bool operator==(const Entry&) const = default;
  GAVEL_FIELDS(term, kind, owner, stamp, batches, config, rotation, outage);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 7 : 8; }
};

/// An entry with the payloads of its batches, in their order: as it is stored, fetched and recovered.
struct FullEntry {
  Entry entry;
  std::vector<SharedBytes> payloads;

  GAVEL_FIELDS(entry, payloads);
};

/// A member's word in an election: what its log ends with.
struct Vote {
  Uid voter;
  Term last_term;
  Slot last_slot;
  WallTime served{};  ///< when the voter last knew of a leader; 0 in a group of the first release

  bool operator==(const Vote&) const = default;
  GAVEL_FIELDS(voter, last_term, last_slot, served);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 3 : 4; }
};

/// How far a stream is held, or ordered.
struct StreamMark {
  Uid publisher;
  Incarnation incarnation;
  BatchNumber number;

  auto operator<=>(const StreamMark&) const = default;
  GAVEL_FIELDS(publisher, incarnation, number);
};

enum class Role : std::uint8_t { follower = 1, candidate = 2, recovering = 3, leader = 4 };
constexpr bool is_known(Role role) { return role >= Role::follower && role <= Role::leader; }

}  // namespace gavel::wire
