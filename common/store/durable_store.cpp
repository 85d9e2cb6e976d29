#include "common/store/durable_store.hpp"

#include <sys/random.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <system_error>
#include <tuple>
#include <utility>

#include "common/base/check.hpp"
#include "common/store/archives.hpp"
#include "common/store/scrubber.hpp"

namespace gavel::store {
namespace {

namespace fs = std::filesystem;

Result<std::uint64_t> random_number() {
  std::uint64_t number = 0;
  while (number == 0) {
    if (::getrandom(&number, sizeof number, 0) != sizeof number)
      return fail("cannot get random numbers from the kernel");
  }
  return number;
}

Result<void> make_directory(const std::string& directory) {
  if (fs::is_directory(directory)) return {};
  std::error_code error;
  fs::create_directories(directory, error);
  if (error) return fail(directory + ": cannot be created: " + error.message());
  return sync_directory(fs::absolute(directory).parent_path().string());
}

std::uint64_t size_of(const Operation& operation) { return kRecordHeaderBytes + operation.bytes.size(); }

RecordHeader header_of(const Operation& op) {
  RecordHeader header;
  header.group = op.group;
  header.slot = op.slot;
  header.kind = op.kind;
  header.keep_tail = op.keep_tail;
  return header;
}

}  // namespace

DurableStore::DurableStore(std::string directory, DurableOptions options)
    : directory_(std::move(directory)), options_(options) {
  GAVEL_CHECK(options_.segment_bytes % kBlock == 0 && options_.segment_bytes >= 2 * kBlock,
              "store: a segment is whole blocks");
}

Result<Image> DurableStore::recover() {
  GAVEL_CHECK(!mark_, "store: a store is recovered once");
  auto image = load();
  if (!image && !failure_) (void)stop(image.error(), Condition::failed);
  return image;
}

Result<Image> DurableStore::load() {
  if (auto made = make_directory(directory_); !made) return tl::unexpected(made.error());
  auto segments = open_segments(directory_, options_.faults);
  if (!segments) return tl::unexpected(segments.error());
  auto mark = open_mark(segments->empty());
  if (!mark) return tl::unexpected(mark.error());
  auto recovery = recover_log(directory_, mark->mark(), std::move(*segments));
  if (!recovery) return tl::unexpected(stop(recovery.error(), Condition::damaged).error());
  log_ = std::move(recovery->log);
  index_ = std::move(recovery->index);
  notes_ = std::move(recovery->notes);
  mark_ = std::move(*mark);
  if (log_.head() == 0) {
    if (auto ready = idle(); !ready) return tl::unexpected(ready.error());  // the first round finds a segment
  } else {
    if (auto marked = mark_->write(log_.head(), log_.end, log_.round); !marked) return tl::unexpected(marked.error());
    if (auto synced = mark_->sync(); !synced) return tl::unexpected(synced.error());
  }
  return std::move(recovery->image);
}

/// The mark of the store, or a new one if there never was a store here.
Result<MarkFile> DurableStore::open_mark(bool without_segments) {
  constexpr auto kMeaning = "; this node may have lost votes or acknowledged entries";
  auto mark = MarkFile::open(directory_, options_.faults);
  if (!mark) return tl::unexpected(mark.error());
  if (*mark && (*mark)->is_damaged())
    return damaged((*mark)->path() + ": corrupt at offsets 0 and " + std::to_string(kBlock) + kMeaning);
  if (*mark) return std::move(**mark);
  if (!without_segments) return damaged(directory_ + ": the log's mark file is missing" + kMeaning);
  if (options_.must_exist) return damaged(directory_ + ": the log is missing" + kMeaning);
  const auto store = random_number();
  if (!store) return tl::unexpected(store.error());
  return MarkFile::create(directory_, *store, options_.faults);
}

Result<void> DurableStore::write(std::span<const Operation> operations) {
  if (failure_) return tl::unexpected(*failure_);
  GAVEL_CHECK(mark_, "store: a store is recovered before it is written to");
  GAVEL_CHECK(!round_, "store: a round ends before the next is written");
  if (scrubber_) corrupt_segment_ = scrubber_->corrupt_segment();
  for (const Operation& operation : operations) {
    if (operation.kind == Operation::Kind::purge)
      purge_requested_ = true;
    else
      written_.push_back(operation);
  }
  return {};
}

Result<void> DurableStore::sync() {
  if (failure_) return tl::unexpected(*failure_);
  if (written_.empty() && !purge_requested_) return {};
  auto done = write_round();
  if (!done && !failure_) return stop(done.error(), Condition::failed);
  return done;
}

std::optional<DirectWrite> DurableStore::begin_sync() {
  if (failure_ || written_.empty() || !one_write_will_do()) return {};
  const auto begun = begin_round();
  GAVEL_CHECK(begun, "store: a round that neither reads nor makes a file can be begun");
  return DirectWrite{head_file().direct_fd(), direct_.gather(round_->parts), round_offset()};
}

Result<void> DurableStore::end_sync() {
  GAVEL_CHECK(round_, "store: what ends was begun");
  auto done = end_round();
  if (!done && !failure_) return stop(done.error(), Condition::failed);
  return done;
}

/// Whether the next round neither reads, nor makes a file, nor is too large for a write past the cache.
bool DurableStore::one_write_will_do() const {
  const auto body = bytes_to_write();
  if (2 * kBlock + body > DirectBuffer::kBytes || carries(floor()) || retires()) return false;
  const bool room = head_has_room(body);
  if (!room && log_.spare.empty()) return false;
  const auto& segment = room ? log_.live.at(log_.head()) : log_.spare.front();
  return segment.file.direct_fd() >= 0 && (room || segment.capacity >= capacity_for(body));
}

bool DurableStore::retires() const {
  return std::any_of(written_.begin(), written_.end(),
                     [](const Operation& operation) { return operation.kind == Operation::Kind::retire; });
}

/// Makes archives of those that are to be retired; a group whose archive cannot be kept stays.
/// Fails if a later operation would replace that group's log, which is then the only copy of its data.
Result<void> DurableStore::retire_all() {
  std::vector<Operation> operations;
  operations.swap(written_);
  std::map<GroupId, Error> not_archived;
  for (auto& operation : operations) {
    if (const auto kept = not_archived.find(operation.group); kept != not_archived.end())
      return tl::unexpected(kept->second);
    if (operation.kind != Operation::Kind::retire) {
      written_.push_back(std::move(operation));
      continue;
    }
    const auto kept = write_archive(archive_directory(directory_), operation.name, *operation.bytes.joined());
    if (kept) {
      written_.push_back({Operation::Kind::remove, operation.group, {}, false, {}});
      continue;
    }
    not_archived.emplace(operation.group, kept.error());
    notes_.push_back("the log of " + operation.name +
                     " is kept because its archive cannot be written: " + kept.error().message);
  }
  return {};
}

std::uint64_t DurableStore::bytes_to_write() const {
  std::uint64_t bytes = 0;
  for (const auto& operation : written_) bytes += size_of(operation);
  return bytes;
}

/// That of the last durable state: what a round makes dead is needed until the round is durable.
std::uint64_t DurableStore::floor() const {
  return index_.oldest_segment().value_or(std::max<std::uint64_t>(log_.head(), 1));
}

Result<void> DurableStore::begin_round() {
  Round round;
  round.floor = floor();
  std::uint64_t body = bytes_to_write();
  auto carried = choose_carried(round.floor, body);
  if (!carried) return tl::unexpected(carried.error());
  round.carried = std::move(*carried);
  for (const auto& record : round.carried) body += kRecordHeaderBytes + record.bytes.size();

  const auto segment = make_room(body, round.floor);
  if (!segment) return tl::unexpected(segment.error());
  round.opens_segment = segment->has_value();
  frame_.begin({log_.head(), mark_->mark().store, log_.round + 1, round.floor, 0, 0}, *segment);
  for (const auto& operation : written_) {
    index_.require(operation);
    add(header_of(operation), operation.bytes);
  }
  for (const auto& record : round.carried) {
    if (index_.is_live(record.header, record.from)) add(record.header, record.bytes);
  }
  round.parts = frame_.finish();
  round_ = std::move(round);
  return {};
}

/// One write, one sync; of what was begun, if something was.
Result<void> DurableStore::write_round() {
  if (!round_) {
    if (auto retired = retires() ? retire_all() : Result<void>(); !retired) return retired;
    if (written_.empty() && !purge_requested_) return {};
    if (auto begun = begin_round(); !begun) return begun;
  }
  auto& file = log_.live.at(log_.head()).file;
  if (auto put = file.write(round_offset(), round_->parts); !put) return put;
  if (auto synced = file.sync(); !synced) return synced;
  return end_round();
}

/// The round is durable: the mark says so, and what it frees is free.
Result<void> DurableStore::end_round() {
  const Round round = *std::exchange(round_, std::nullopt);
  written_.clear();
  const auto bytes = round_up_to_block(kHeaderBytes + frame_.body_bytes());
  log_.end += bytes;
  written_bytes_ += bytes + (round.opens_segment ? kBlock : 0);
  ++log_.round;
  if (auto marked = mark_->write(log_.head(), log_.end, log_.round); !marked) return marked;
  if (scrubber_) scrubber_->advance({round.floor, log_.head(), log_.end});
  recycle(round.floor);
  if (spares_are_made()) collect_spares();
  if (std::exchange(purge_requested_, false)) begin_purge();
  if (auto advanced = advance_purge(); !advanced) return advanced;
  if (log_.spare.empty() && round.opens_segment && log_.live.begin()->first == floor())
    make_spares(1);  // the log still grows
  return {};
}

/// Whether something older than the head is to be carried to it: the log is over its bound, or a trifle makes it grow.
bool DurableStore::carries(std::uint64_t floor) const {
  if (floor >= log_.head()) return false;
  if (floor <= last_segment_to_leave()) return true;
  const bool outgrows = options_.ready_bytes != 0 && log_bytes() + options_.segment_bytes >= options_.ready_bytes;
  if (outgrows && index_.live_bytes(floor) <= options_.carry_bytes / 2) return true;
  return log_bytes() > std::max(options_.log_bytes, 3 * index_.live_bytes());
}

/// The next live records of the oldest segment. The round waits for them, so they take a few reads.
Result<std::vector<DurableStore::Carried>> DurableStore::choose_carried(std::uint64_t floor, std::uint64_t body) {
  constexpr int kMostReads = 4;
  std::vector<Carried> carried;
  if (!carries(floor)) return carried;
  const auto budget = std::max(options_.carry_bytes, 2 * body);
  const auto extents = index_.extents(floor);
  const auto lives = [](const Extent& extent) { return extent.size != 0; };
  std::uint64_t bytes = 0;
  auto first = extents.begin();
  for (int reads = 0; reads < kMostReads && bytes < budget && first != extents.end(); ++reads) {
    auto end = first;
    for (auto next = first; next != extents.end() && next->offset - first->offset < budget && bytes < budget; ++next) {
      bytes += next->size;
      if (lives(*next)) end = next + 1;
    }
    if (auto read = read_live(log_.live.at(floor), {first, end}, carried); !read) return tl::unexpected(read.error());
    first = std::find_if(end, extents.end(), lives);
  }
  return carried;
}

/// The first and the last of `extents` live.
Result<void> DurableStore::read_live(const Segment& segment, std::span<const Extent> extents,
                                     std::vector<Carried>& out) {
  const auto begin = extents.front().offset;
  const auto bytes = segment.file.read_once(begin, extents.back().offset + extents.back().size - begin);
  if (!bytes && !scrubber_) return tl::unexpected(bytes.error());
  const BytesView read = bytes ? BytesView(*bytes) : BytesView();
  for (const auto& extent : extents) {
    if (extent.size == 0) continue;
    auto record = parse_record(read.substr(std::min<std::size_t>(extent.offset - begin, read.size())));
    const bool intact = record && record->header.checksum == extent.checksum;
    if (!intact && scrubber_) {  // The record stays live until the node has written it again.
      scrubber_->report(segment.header.segment, segment.file.path(), extent.offset);
      continue;
    }
    if (!intact)
      return damaged(segment.file.path() + ": corrupt at offset " + std::to_string(extent.offset) +
                     ": records that are still needed cannot be read");
    record->header.carried = true;
    record->header.keep_tail = true;  // what a snapshot cleared then is gone; what is there now came later
    out.push_back({record->header, {segment.header.segment, extent.offset}, Rope(Bytes(record->bytes))});
  }
  return {};
}

bool DurableStore::head_has_room(std::uint64_t body) const {
  const auto head = log_.head();
  return head > last_segment_to_leave() &&
         log_.end + round_up_to_block(kHeaderBytes + body) <= log_.live.at(head).capacity;
}

/// Bytes of a segment that is to begin with a frame of `body` bytes.
std::uint64_t DurableStore::capacity_for(std::uint64_t body) const {
  return std::max(options_.segment_bytes, kBlock + round_up_to_block(kHeaderBytes + body));
}

/// Makes sure that the head can take a frame of `body` bytes. The header to write first, if that is a new segment.
Result<std::optional<SegmentHeader>> DurableStore::make_room(std::uint64_t body, std::uint64_t floor) {
  if (head_has_room(body)) return std::nullopt;
  const auto head = log_.head();
  auto segment = take_spare(capacity_for(body));
  if (!segment) return tl::unexpected(segment.error());
  segment->header = {head + 1, mark_->mark().store, head == 0 ? 0 : log_.end, log_.round + 1, floor};
  segment->is_blank = false;
  const auto header = segment->header;
  log_.live.emplace(head + 1, std::move(*segment));
  log_.end = kBlock;
  return header;
}

Result<Segment> DurableStore::take_spare(std::uint64_t capacity) {
  const auto fits = [&](const Segment& segment) { return segment.capacity >= capacity; };
  auto at = std::find_if(log_.spare.begin(), log_.spare.end(), fits);
  if (at == log_.spare.end()) {
    collect_spares();
    at = std::find_if(log_.spare.begin(), log_.spare.end(), fits);
  }
  if (at == log_.spare.end()) {
    const auto create = capacity > options_.segment_bytes ? reserve_segment : create_segment;
    return create(directory_, capacity, options_.faults);
  }
  auto segment = std::move(*at);
  log_.spare.erase(at);
  return segment;
}

/// Begins to make spare segments, in a thread of its own. If there is none to be had, or under test faults, they are
/// made when they are collected.
void DurableStore::make_spares(std::uint64_t count) {
  if (making_.valid() || count == 0) return;
  awaited_ = std::stop_source();
  constexpr auto kIfPossible = std::launch::async | std::launch::deferred;
  // With copies, for the store may be moved meanwhile.
  auto make = [count, directory = directory_, options = options_, awaited = awaited_.get_token()] {
    std::vector<Result<Segment>> made;
    while (made.size() < count && (made.empty() || (made.back() && !awaited.stop_requested())))
      made.push_back(create_segment(directory, options.segment_bytes, options.faults));
    return made;
  };
  making_ = std::async(options_.faults == nullptr ? kIfPossible : std::launch::deferred, std::move(make));
}

std::uint64_t DurableStore::spares_missing() const {
  constexpr std::uint64_t kPlenty = 16;
  const auto there = log_bytes() + spare_bytes();
  if (there >= options_.ready_bytes) return 0;
  std::error_code error;
  if (fs::space(directory_, error).available < kPlenty * options_.ready_bytes || error) return 0;
  return (options_.ready_bytes - there) / options_.segment_bytes;
}

bool DurableStore::spares_are_made() const {
  return making_.valid() && making_.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
}

/// Waits for the one that is being made, and takes those before it.
void DurableStore::collect_spares() {
  if (!making_.valid()) return;
  awaited_.request_stop();
  for (auto& spare : making_.get()) {
    if (spare)
      log_.spare.push_back(std::move(*spare));
    else  // no failure yet: perhaps there is room again when it is needed
      notes_.push_back("cannot create a spare log segment: " + spare.error().message);
  }
}

void DurableStore::add(const RecordHeader& record, const Rope& bytes) {
  std::uint64_t at = 0;
  const auto header = frame_.add(record, bytes, at);
  index_.put(header, {log_.head(), log_.end + at}, nullptr);
}

/// A durable frame names this floor: nothing rests on the segments before it any more.
void DurableStore::recycle(std::uint64_t floor) {
  const auto needed = log_.live.lower_bound(floor);
  for (auto at = log_.live.begin(); at != needed; ++at)
    (at->first <= purged_segment_ ? to_wipe_ : log_.spare).push_back(std::move(at->second));
  log_.live.erase(log_.live.begin(), needed);
}

/// A recycled segment keeps old records behind its last frame, so the spares are overwritten too.
void DurableStore::begin_purge() {
  purged_segment_ = log_.head();
  const auto used = std::stable_partition(log_.spare.begin(), log_.spare.end(),
                                          [](const Segment& segment) { return segment.is_blank; });
  std::move(used, log_.spare.end(), std::back_inserter(to_wipe_));
  log_.spare.erase(used, log_.spare.end());
  if (log_.spare.empty()) make_spares(1);
}

/// A thread overwrites one segment at a time, so that no round waits for it.
Result<void> DurableStore::advance_purge() {
  if (purged_segment_ == 0) return {};
  if (wiping_.valid()) {
    if (wiping_.wait_for(std::chrono::seconds(0)) == std::future_status::timeout) return {};
    auto wiped = wiping_.get();
    if (!wiped) return tl::unexpected(wiped.error());
    log_.spare.push_back(*std::move(wiped));
  }
  if (!to_wipe_.empty()) {
    const auto policy = options_.faults == nullptr ? std::launch::async | std::launch::deferred : std::launch::deferred;
    wiping_ = std::async(policy, wipe_segment, std::move(to_wipe_.back()));
    to_wipe_.pop_back();
  } else if (log_.live.begin()->first > purged_segment_) {
    purged_segment_ = 0;
  }
  return {};
}

/// An idle store writes a few empty rounds at a time, which carry the live records out of the purged segments.
Result<void> DurableStore::leave_purged_segments() {
  constexpr int kMostRounds = 4;
  for (int i = 0; i < kMostRounds && written_.empty() && has_upkeep(); ++i) {
    if (log_.live.begin()->first > purged_segment_) break;
    if (auto begun = begin_round(); !begun) return begun;
    if (auto written = write_round(); !written) return written;
  }
  return advance_purge();
}

Result<void> DurableStore::idle() {
  if (failure_) return tl::unexpected(*failure_);
  GAVEL_CHECK(mark_, "store: a store is recovered before it is idle");
  if (auto left = leave_corrupt_segments(); !left) return failure_ ? left : stop(left.error(), Condition::failed);
  if (auto left = leave_purged_segments(); !left) return failure_ ? left : stop(left.error(), Condition::failed);
  if (auto synced = mark_->sync(); !synced) return stop(synced.error(), Condition::failed);
  if (auto dropped = drop_surplus(); !dropped) return stop(dropped.error(), Condition::failed);
  if (log_.spare.empty()) make_spares(1);
  if (log_.spare.empty() || spares_are_made()) collect_spares();
  if (log_.head() != 0) make_spares(spares_missing());
  return {};
}

/// Only a later round moves the floor past the segments that a round has freed. An idle store writes empty rounds for
/// that, which also carry forward the intact records that are left there.
Result<void> DurableStore::leave_corrupt_segments() {
  constexpr int kMostRounds = 64;
  for (int i = 0; scrubber_ && written_.empty() && i < kMostRounds; ++i) {
    corrupt_segment_ = scrubber_->corrupt_segment();
    if (corrupt_segment_ == 0) break;
    const auto before = std::tuple(log_.head(), floor(), index_.live_bytes(floor()));
    if (auto begun = begin_round(); !begun) return begun;
    if (auto written = write_round(); !written) return written;
    if (before == std::tuple(log_.head(), floor(), index_.live_bytes(floor()))) break;
  }
  return {};
}

std::shared_ptr<const LogScrubber> DurableStore::start_scrubbing(std::chrono::microseconds interval) {
  GAVEL_CHECK(mark_ && !scrubber_, "store: scrubbing starts once, after recovery");
  const auto first = log_.live.empty() ? 0 : log_.live.begin()->first;
  scrubber_ = std::make_shared<LogScrubber>(directory_, LogScrubber::Range{first, log_.head(), log_.end}, interval);
  return scrubber_;
}

/// Files that are not of the common size, and more of them than the log may need again.
Result<void> DurableStore::drop_surplus() {
  std::uint64_t kept = 0;
  const auto stays = [&](const Segment& segment) {
    if (segment.capacity != options_.segment_bytes || kept >= std::max(options_.log_bytes, options_.ready_bytes))
      return false;
    kept += segment.capacity;
    return true;
  };
  const auto surplus = std::stable_partition(log_.spare.begin(), log_.spare.end(), stays);
  if (surplus == log_.spare.end()) return {};
  for (auto at = surplus; at != log_.spare.end(); ++at) {
    std::error_code error;
    fs::remove(at->file.path(), error);
    if (error) return fail(at->file.path() + ": cannot be removed: " + error.message());
  }
  log_.spare.erase(surplus, log_.spare.end());
  return sync_directory(directory_);
}

tl::unexpected<Error> DurableStore::damaged(std::string message) {
  (void)stop(Error{std::move(message)}, Condition::damaged);
  return tl::unexpected(*failure_);
}

Result<void> DurableStore::stop(Error error, Condition condition) {
  failure_ = std::move(error);
  condition_ = condition;
  return tl::unexpected(*failure_);
}

std::vector<std::string> DurableStore::take_notes() { return std::exchange(notes_, {}); }

std::uint64_t DurableStore::log_bytes() const {
  std::uint64_t bytes = 0;
  for (const auto& [number, segment] : log_.live) bytes += segment.capacity;
  return bytes;
}

std::uint64_t DurableStore::spare_bytes() const {
  std::uint64_t bytes = 0;
  for (const auto& segment : log_.spare) bytes += segment.capacity;
  return bytes;
}

Result<std::string> set_aside(const std::string& directory) {
  std::string target;
  for (int n = 1; target.empty() || fs::exists(target); ++n) target = directory + ".damaged-" + std::to_string(n);
  std::error_code error;
  fs::rename(directory, target, error);
  if (error) return fail(directory + ": cannot be moved to " + target + ": " + error.message());
  if (auto synced = sync_directory(fs::absolute(target).parent_path().string()); !synced)
    return tl::unexpected(synced.error());
  return target;
}

}  // namespace gavel::store
