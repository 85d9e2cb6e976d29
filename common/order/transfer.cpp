#include "common/order/transfer.hpp"

#include <algorithm>

#include "common/base/digest.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/limits.hpp"

namespace gavel::order {
namespace {

constexpr Duration kServedFor = 10s;  // a snapshot under transfer is kept so long after the last piece

Digest digest_of_both(Digest record, Digest file) {
  return digest_of(record, BytesView(reinterpret_cast<const char*>(&file.value), sizeof file.value));
}

}  // namespace

bool Transfer::prepare() {
  if (core_.log.blank() || core_.diverged) return false;
  if (auto* const file = core_.applier.file()) return prepare_copy(*file);
  const auto& bytes = core_.log.snapshot();
  if (bytes.empty()) return false;
  if (!serving_ || serving_->bytes.pieces() != bytes.pieces())
    serving_ = {core_.log.base(), digest_of_rope(bytes), bytes, nullptr, 0, core_.now.at};
  return true;
}

bool Transfer::prepare_copy(StateFile& file) {
  if (!core_.commit) return false;  // slot 0 has no further pieces: it asks for whatever is newest
  if (!serving_ || serving_->slot.next() < core_.log.first()) {
    auto copy = file.copy();
    if (!copy) return false;
    serving_ = {core_.commit, {}, wire::encode_shared(core_.snapshot()), std::move(copy), 0, core_.now.at};
    core_.copied_at = serving_->slot;
  }
  serving_->used = core_.now.at;
  const auto extent = serving_->copy->extent();
  if (serving_->copy->failed()) stop_serving();
  if (!extent) return false;
  serving_->file = extent->size;
  serving_->digest = digest_of_both(digest_of_rope(serving_->bytes), extent->digest);
  return true;
}

void Transfer::offer(Uid to, bool recovery) {
  if (!prepare()) return;
  serving_->offered = true;
  send_piece(to, 0, recovery);
}

void Transfer::on_fetch(Uid from, const wire::SnapshotFetch& fetch) {
  if (fetch.term != core_.promised || core_.log.blank() || core_.diverged) return;
  if (!fetch.slot) {
    // Who asks for the newest state may have no use for a copy that others were offered before.
    const bool old = serving_ && serving_->offered && serving_->slot < core_.commit;
    if (core_.applier.file() == nullptr)
      core_.make_snapshot();
    else if (old)
      stop_serving();
    return offer(from, fetch.recovery);
  }
  if (!serving_ || serving_->slot != fetch.slot) return offer(from, fetch.recovery);
  send_piece(from, fetch.offset, fetch.recovery);
}

void Transfer::send_piece(Uid to, std::uint64_t offset, bool recovery) {
  const auto& bytes = serving_->bytes;
  const auto size = bytes.size() + serving_->file;
  if (offset > size) return;
  serving_->used = core_.now.at;
  const Pacer::Flow flow{to, Pacer::Data::snapshot};
  const auto limit = core_.pacer.allow(flow, core_.promised, offset, core_.now.at);
  if (limit == 0) return;
  wire::SnapshotChunk chunk;
  chunk.term = core_.promised;
  chunk.slot = serving_->slot;
  chunk.size = size;
  chunk.offset = offset;
  chunk.digest = serving_->digest;
  const auto length = std::min({wire::kSnapshotChunkBytes, core_.options.bytes_per_entry, limit});
  chunk.bytes =
      share(offset < bytes.size() || serving_->file == 0 ? bytes.slice(offset, length)
                                                         : serving_->copy->read(offset - bytes.size(), length));
  core_.pacer.sent(flow, chunk.bytes->size());
  chunk.recovery = recovery;
  chunk.file = serving_->file;
  core_.send(to, std::move(chunk));
}

std::optional<Transfer::Whole> Transfer::on_chunk(Uid from, const wire::SnapshotChunk& chunk) {
  if (!chunk.bytes || chunk.file > chunk.size || chunk.size - chunk.file > kMaxSnapshotBytes) return std::nullopt;
  const bool same = arriving_ && arriving_->from == from && arriving_->term == chunk.term &&
                    arriving_->slot == chunk.slot && arriving_->digest == chunk.digest &&
                    arriving_->size == chunk.size && arriving_->file == chunk.file;
  if (!same) {
    const bool newer = arriving_ && arriving_->from == from && chunk.slot > arriving_->slot;
    if (chunk.offset != 0 || (receiving() && !newer)) return std::nullopt;  // one transfer at a time
    arriving_ =
        Arriving{from, chunk.term, chunk.slot, chunk.size, chunk.digest, chunk.recovery, chunk.file, core_.now.at};
    fetches_.reset();
  }
  if (chunk.offset != arriving_->got) return std::nullopt;  // a duplicate
  if (chunk.bytes->empty() && arriving_->got < arriving_->size) return std::nullopt;
  if (!take(chunk)) {
    arriving_.reset();
    ask_.clear();
    return std::nullopt;
  }
  arriving_->progress = core_.now.at;
  fetches_.answered(core_.now.at);
  const auto upto = chunk.offset + chunk.bytes->size();
  if (upto < arriving_->size) {
    arriving_->got = upto;
    ask_next();
    return std::nullopt;
  }
  const auto digest = digest_of_arrived();
  if (!digest) {
    ask_.set(core_.now.at + core_.options.fetch_interval);
    return std::nullopt;
  }
  abandoned_ = 0;
  auto arrived = *std::exchange(arriving_, std::nullopt);
  ask_.clear();
  if (*digest != chunk.digest || !arrived.snapshot) return std::nullopt;
  return Whole{std::move(*arrived.snapshot), Rope(std::move(arrived.bytes))};
}

bool Transfer::take(const wire::SnapshotChunk& chunk) {
  auto& arriving = *arriving_;
  const auto upto = chunk.offset + chunk.bytes->size();
  if (chunk.offset >= arriving.record() && arriving.file > 0) {
    if (upto > arriving.size) return false;
    if (upto - arriving.record() > arriving.in_file)
      core_.applier.file()->receive(chunk.offset - arriving.record(), *chunk.bytes);
    arriving.in_file = upto - arriving.record();
    return true;
  }
  if (upto > arriving.record()) return false;
  arriving.bytes += *chunk.bytes;
  if (upto < arriving.record()) return true;
  auto snapshot = wire::decode<wire::SnapshotRecord>(arriving.bytes);
  if (!snapshot || snapshot->slot != arriving.slot) return false;
  if (!core_.applier.become(snapshot->service)) {
    core_.refuse_snapshot({"it is from a state machine of kind " + std::to_string(snapshot->service) +
                           ", but this program's is of kind " + std::to_string(core_.applier.machine().kind())});
    return false;
  }
  arriving.snapshot = std::move(*snapshot);
  return (core_.applier.file() != nullptr) == (arriving.file > 0);
}

std::optional<Digest> Transfer::digest_of_arrived() const {
  const auto record = digest_of(arriving_->bytes);
  if (arriving_->file == 0) return record;
  const auto file = core_.applier.file()->received();
  if (!file) return std::nullopt;
  return digest_of_both(record, *file);
}

void Transfer::ask_next() {
  ask_.set(fetches_.sent(core_.now.at));
  core_.send(arriving_->from,
             wire::SnapshotFetch{arriving_->term, arriving_->slot, arriving_->got, arriving_->recovery});
}

bool Transfer::receiving(Uid from) const {
  if (!arriving_ || arriving_->from != from || arriving_->term != core_.promised) return false;
  const auto gap = core_.now.at - arriving_->progress;
  const auto* sender = core_.peers.find(from);
  if (sender != nullptr && sender->lost_at >= arriving_->progress) return gap < 2 * core_.options.suspicion;
  // Starting again would cost the time spent so far, so it is worth waiting that much longer for a live sender.
  const bool live = core_.peers.hears(from, core_.now.at - 6 * core_.options.suspicion);
  const auto spent = live ? arriving_->progress - arriving_->began : 0us;
  return gap < doubled(6 * core_.options.suspicion, abandoned_, 1) + std::min(spent, kServedFor);
}

void Transfer::on_time() {
  if (arriving_ && !receiving(arriving_->from)) {
    ++abandoned_;
    arriving_.reset();
    ask_.clear();
  }
  if (ask_.due(core_.now.at)) ask_next();
  if (serving_ && core_.now.at - serving_->used > kServedFor) stop_serving();
}

void Transfer::stop_serving() {
  serving_.reset();
  core_.copied_at.reset();
}

}  // namespace gavel::order
