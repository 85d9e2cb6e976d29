// Each change of a move is recorded in the ledger before its target is contacted. A target receives one lot at a time:
//
//   the lot's picture -> TakeLot -> its photographs -> record the reply in the source
//
// A reply that does not fit ends the job, which then starts again from its first step.
#include "node/house/sale/move_jobs.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/digest.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/consigned.hpp"
#include "node/directory/directory_state.hpp"
#include "node/house/sale/consignments.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

class MoveJobs final : public outbox::Source {
  using View = outbox::View;
  using Jobs = outbox::Jobs;
  using Move = handover::LotMove;
  using Message = wire::MessageRef<handover::Command>;

 public:
  explicit MoveJobs(const SaleService& sale) : Source({.interval = 250ms, .lists_new = true}), sale_(sale) {}

  bool list(const View& view, Jobs& due) override {
    seen_ = moves().changes;
    if (!knows_its_moves(book())) {
      const directory::Sale* own = listed(view, book().terms().sale);
      due.push_back({"recover", view.is_open(ServiceKind::ledger)
                                    ? read_ledger(own ? own->group : GroupId{}, {})
                                    : to_self(handover::RecoverMoves{epoch_of(book()), {}, true})});
      return true;
    }
    if (!moves().epoch.empty() && read_at_ && view.time >= *read_at_ && view.is_open(ServiceKind::ledger))
      due.push_back({"recover", read_ledger({}, {})});
    if (idle_at_ == seen_) return true;
    const bool moving = list_departures(view, due);
    if (const bool reminding = list_reminders(view, due); !moving && !reminding) idle_at_ = seen_;
    return true;
  }

  void list_new(const View& view, Jobs& due) override {
    if (seen_ != moves().changes) list(view, due);
  }

 private:
  /// What the steps of one job share.
  struct Delivery {
    std::string job = {};
    Move move = {};
    LotIndex lot = 0;
    GroupId group = {};  ///< Not set for the shop.
  };

  const SaleBook& book() const { return sale_.book(); }
  const Moves& moves() const { return book().record().moves; }

  static const directory::Sale* listed(const View& view, const std::string& id) {
    if (view.directory == nullptr) return nullptr;
    const auto found = view.directory->sales.find(id);
    return found == view.directory->sales.end() ? nullptr : &found->second;
  }

  static outbox::Command to_self(Message command) { return {ServiceKind::sale, wire::encode_as(command)}; }

  /// Only a final decision reaches `then`.
  static outbox::Command to_peer(GroupId group, Message command,
                                 std::function<void(const handover::MoveReply&, Jobs&)> then) {
    auto decode = [then = std::move(then)](const View& /*view*/, BytesView bytes, Jobs& next) {
      const wire::Decoded<handover::Reply> reply(bytes);
      if (const auto* decided = reply.get_if<handover::MoveReply>()) then(*decided, next);
    };
    return {group ? ServiceKind::sale : ServiceKind::products, wire::encode_as(command), std::move(decode), group};
  }

  static outbox::Command report(const Move& move, const handover::MoveReply& reply, bool undelivered = false) {
    return to_self(handover::TargetReplied{move.key, move.version, reply.refusal, reply.item, undelivered});
  }

  static handover::GiveUpLot recall_of(const Move& move) { return {move.key, move.sale + '/' + move.lot, move.item}; }

  /// Returns false if every move is finished and recorded.
  bool list_departures(const View& view, Jobs& due) const {
    bool unfinished = false;
    std::vector<Move> unrecorded;
    std::set<std::string> busy_targets;
    for (const auto& [move, recorded, was_planned, detached] : moves().departures) {
      if (recorded == move.version && !awaits_target(move.state)) continue;
      unfinished = true;
      const directory::Sale* target = listed(view, move.to.sale);
      const bool is_open = move.to.sale.empty() || (target != nullptr && !target->archived);
      if (recorded == 0 && awaits_target(move.state) && !is_open) {
        // This node may not have heard of a new sale yet, so only an archived one is a refusal.
        if (target != nullptr && busy_targets.insert(move.to.sale).second)
          due.push_back({"refuse " + move.key, report(move, {"sale " + move.to.sale + " is archived"}, true)});
      } else if (recorded != move.version) {
        if (unrecorded.size() < handover::kRecordsPerMessage) unrecorded.push_back(move);
      } else if (move.state == handover::MoveState::recalling && !is_open) {
        due.push_back({"keep " + job_of(move),
                       report(move, {"sale " + move.to.sale + " is archived or lost, so it cannot return the lot"})});
      } else if ((is_open || target != nullptr) && busy_targets.insert(move.to.sale).second) {
        contact(move, target ? target->group : GroupId{}, due);
      }
    }
    if (!unrecorded.empty()) due.push_back(record(std::move(unrecorded)));
    return unfinished;
  }

  static std::string job_of(const Move& move) { return move.key + ' ' + std::to_string(move.version); }

  outbox::Job record(std::vector<Move> batch) const {
    Bytes body = wire::encode_as<consigned::Command>(consigned::RecordMoves{book().terms().sale, moves().epoch, batch});
    std::string key = "record " + std::to_string(digest_of(body).value);
    auto then = [key, batch = std::move(batch)](const View& /*view*/, BytesView reply, Jobs& next) {
      if (wire::claimed_kind(reply) == ledger::Done::kKind)
        next.push_back({key, to_self(handover::MovesRecorded{batch})});
    };
    return {std::move(key), outbox::Command{ServiceKind::ledger, std::move(body), std::move(then)}};
  }

  void contact(const Move& move, GroupId group, Jobs& due) const {
    // A restored target has a new group.
    const std::string job = job_of(move) + ' ' + std::to_string(group.value);
    if (move.state == handover::MoveState::recalling)
      due.push_back({job, to_peer(group, recall_of(move), [job, move](const handover::MoveReply& reply, Jobs& next) {
                       next.push_back({job, report(move, reply)});
                     })});
    else if (const auto index = book().find(move.lot))
      due.push_back({job, send_picture({job, move, *index, group}, 0)});
  }

  /// If the picture does not arrive, the target refuses the lot.
  outbox::Command send_picture(const Delivery& delivery, std::uint32_t offset) const {
    // A late reply can continue a finished delivery after staff have deleted lots. An empty command ends it.
    if (book().find(delivery.move.lot) != delivery.lot) return to_self(handover::MovesRecorded{});
    const Bytes& hash = book().lot(delivery.lot).terms().picture_hash;
    const BytesView picture = book().pictures().find(hash);
    if (!delivery.group || offset >= picture.size()) return send_lot(delivery);
    const PutPicture piece{hash, static_cast<std::uint32_t>(picture.size()), offset,
                           Bytes(picture.substr(offset, kPicturePiece))};
    auto then = [this, delivery, offset](const View& /*view*/, BytesView /*reply*/, Jobs& next) {
      next.push_back({delivery.job, send_picture(delivery, offset + std::uint32_t{kPicturePiece})});
    };
    return {ServiceKind::sale, wire::encode_as<Command>(piece), std::move(then), delivery.group};
  }

  outbox::Command send_lot(const Delivery& delivery) const {
    LotTerms terms = book().lot(delivery.lot).terms();
    terms.picture_files.reset();  // The other sale's files may have the same names.
    Move move = delivery.move;
    handover::Consignment consignment = std::exchange(move.consignment, {}).value_or(consignment_of(book(), terms));
    consignment.move = move.key;
    consignment.version = move.version;
    const auto photos = static_cast<std::uint32_t>(book().galleries().of(delivery.lot).size());
    return to_peer(delivery.group, handover::TakeLot{std::move(move), terms, std::move(consignment), photos},
                   [this, delivery](const handover::MoveReply& reply, Jobs& next) {
                     next.push_back({delivery.job, send_photos(delivery, reply, 0)});
                   });
  }

  outbox::Command send_photos(const Delivery& delivery, const handover::MoveReply& taken, std::uint32_t offset) const {
    const Photos& all = book().galleries().of(delivery.lot);
    if (!taken.refusal.empty() || offset >= all.size()) return report(delivery.move, taken);
    const auto end = static_cast<std::uint32_t>(std::min(all.size(), offset + kMaxPhotosInCommand));
    return to_peer(delivery.group,
                   handover::TakePhotos{delivery.move.key, offset, {all.begin() + offset, all.begin() + end}},
                   [this, delivery, taken, end](const handover::MoveReply& /*reply*/, Jobs& next) {
                     next.push_back({delivery.job, send_photos(delivery, taken, end)});
                   });
  }

  // After a restore.

  /// This sale may have confirmed a recall just before its restore, so it reads again until no recall is undecided.
  outbox::Command read_ledger(GroupId own, const std::string& after, bool undecided = false) {
    const std::string epoch = epoch_of(book());
    auto then = [this, own, epoch, undecided](const View& /*view*/, BytesView bytes, Jobs& next) {
      const wire::Decoded<handover::Answer> answer(bytes);
      const auto* page = answer.get_if<handover::LotMoves>();
      if (page == nullptr) return;
      outbox::Command apply = to_self(handover::RecoverMoves{epoch, page->moves, page->moves.empty()});
      const bool again = undecided || std::ranges::count(page->moves, handover::MoveState::recalling, &Move::state) > 0;
      const std::string last = page->moves.empty() ? "" : page->moves.back().key;
      apply.then = [this, own, last, again](const View& now, BytesView /*reply*/, Jobs& more) {
        if (last.empty())
          read_at_ = again ? std::optional(now.time + 2s) : std::nullopt;
        else
          more.push_back({"recover", read_ledger(own, last, again)});
      };
      next.push_back({"recover", std::move(apply)});
    };
    return {ServiceKind::ledger,
            wire::encode_as<consigned::Command>(consigned::ReadMoves{book().terms().sale, epoch, after, own}),
            std::move(then)};
  }

  /// A backup copies one group after another, so this sale may know of a move that neither the restored ledger nor the
  /// other side knows. It therefore repeats which lots it has received or got back. Returns false once that is done.
  bool list_reminders(const View& view, Jobs& due) {
    if (book().record().restores.empty()) return false;
    std::size_t pending = 0;
    const auto remind = [&](const std::string& peer, const Move& move, Message command) {
      const directory::Sale* other = listed(view, peer);
      if (!peer.empty() && (other == nullptr || other->archived)) return;
      if (++pending > handover::kMovesPerMessage) return;
      const GroupId group = other ? other->group : GroupId{};
      due.push_back(
          {"remind " + move.key + ' ' + std::to_string(group.value),
           to_peer(group, command, [this, key = move.key](const handover::MoveReply& /*reply*/, Jobs& /*next*/) {
             reminded_.insert(key);
           })});
    };
    for (const Arrival& one : moves().arrivals)
      if (one.refusal.empty() && !reminded_.contains(one.move.key))
        remind(one.move.sale, one.move, handover::RecoverMoves{{}, {one.move}});
    for (const Departure& one : moves().departures)
      if (one.move.state == handover::MoveState::recalled && !reminded_.contains(one.move.key))
        remind(one.move.to.sale, one.move, recall_of(one.move));
    return pending > 0;
  }

  const SaleService& sale_;
  std::uint64_t seen_ = 0;                        ///< Moves::changes at the last listing.
  std::optional<std::uint64_t> idle_at_;          ///< The same, at the last listing that found nothing to do.
  std::optional<WallTime> read_at_ = WallTime{};  ///< When a restored sale reads the ledger next.
  std::set<std::string> reminded_;
};

}  // namespace

std::unique_ptr<outbox::Source> move_jobs(const SaleService& sale) { return std::make_unique<MoveJobs>(sale); }

}  // namespace gavel::sale
