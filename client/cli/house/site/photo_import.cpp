#include "client/cli/house/site/photo_import.hpp"

#include <sched.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <deque>
#include <future>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <shared_mutex>

#include "client/cli/terminal/question.hpp"
#include "client/house/files/in_flight.hpp"
#include "client/house/office/import/photo_names.hpp"
#include "client/house/photo/storing.hpp"
#include "client/house/staff/imported_lots.hpp"
#include "client/remote/interrupts.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/threads/worker_pool.hpp"

namespace gavel::cli {
namespace {

namespace fs = std::filesystem;

std::size_t usable_cores() {
  cpu_set_t cores;
  return ::sched_getaffinity(0, sizeof cores, &cores) == 0 ? static_cast<std::size_t>(CPU_COUNT(&cores)) : 1;
}

/// The path that a browser has for the file if staff choose this folder.
std::string path_from(const fs::path& folder, const fs::path& file) {
  const fs::path name = fs::absolute(folder / ".").lexically_normal().parent_path().filename();
  return (name / file.lexically_relative(folder)).string();
}

struct FileTask {
  fs::path file;
  const sale::LotEntry* lot = nullptr;
  std::vector<std::uint32_t> folders = {};
};

struct FileResult {
  enum class Kind : std::uint8_t {
    stored,
    known,       ///< The lot has this photograph.
    in_terms,    ///< The lot has this file as the picture in its terms.
    unreadable,  ///< Only this file fails.
    fatal
  };
  Kind kind = Kind::fatal;
  Photo photo = {};
  std::vector<files::Receipt> receipts = {};
  ClusterError error = {};
  Photo as_found = {};  ///< The photograph, with the name and folders that its file has now.
};

/// Scales one file on each core while further threads upload, and hands out the results in order.
class PhotoQueue {
 public:
  PhotoQueue(Settings settings, std::vector<FileTask> tasks)
      : settings_(std::move(settings)), tasks_(std::move(tasks)) {
    queue_more();
  }
  ~PhotoQueue() { stopped_ = true; }
  PhotoQueue(const PhotoQueue&) = delete;
  PhotoQueue& operator=(const PhotoQueue&) = delete;

  FileResult next() {
    while (!interrupted() && results_.front().wait_for(100ms) != std::future_status::ready) continue;
    if (interrupted()) return {.error = {ErrorKind::interrupted, "the import was interrupted"}};
    FileResult result = results_.front().get();
    results_.pop_front();
    queue_more();
    return result;
  }

 private:
  /// Receipts expire, so the workers must not get far ahead of the commands that use them.
  static constexpr std::size_t kMostAhead = 256;
  /// Many lots may name the same file, such as a sponsor's logo. The queue keeps its latest scaled copies, by hash.
  static constexpr std::size_t kMaxRecentCopies = 32;
  using ScaledCopy = std::shared_ptr<const photo::Scaled>;

  void queue_more() {
    while (queued_ < tasks_.size() && results_.size() < kMostAhead) {
      std::packaged_task task(
          [this, index = queued_++](const std::stop_token& /*stop*/) { return work(tasks_[index]); });
      results_.push_back(task.get_future());
      pool_.give(std::move(task));
    }
  }

  FileResult work(const FileTask& task) {
    try {
      auto& files = clients_.at(WorkerPool::thread_index());
      if (!files) files = std::make_unique<FileClient>(settings_);
      return process(task, *files);
    } catch (const std::exception& error) {
      FileResult result;
      result.error.message = error.what();
      return result;
    }
  }

  Result<ScaledCopy> scale(const fs::path& file, const Bytes& hash) {
    std::packaged_task task([&](const std::stop_token& /*stop*/) { return scale_now(file, hash); });
    auto scaled = task.get_future();
    scalers_.give(std::move(task));
    return scaled.get();
  }

  Result<ScaledCopy> scale_now(const fs::path& file, const Bytes& hash) {
    std::unique_lock lock(recent_mutex_);
    if (const auto found = recent_.find(hash); found != recent_.end()) return found->second;
    lock.unlock();
    auto scaled = photo::scale(file, file.string(), {.cancelled = &stopped_});
    if (!scaled) return tl::unexpected(scaled.error());
    lock.lock();
    if (recent_.size() == kMaxRecentCopies) recent_.clear();
    return recent_[hash] = std::make_shared<const photo::Scaled>(*std::move(scaled));
  }

  /// On a slow link, the uploads delay each other until they time out. After that, they run one at a time.
  ClusterResult<Photo> upload(FileClient& files, const photo::Scaled& scaled, const std::string& name,
                              std::vector<files::Receipt>& receipts) {
    if (const std::shared_lock together(link_mutex_); !is_link_slow_) {
      auto stored = photo::store(files, scaled, name, receipts);
      if (stored || stored.error().kind != ErrorKind::unavailable) return stored;
      is_link_slow_ = true;
      receipts.clear();
    }
    const std::lock_guard alone(link_mutex_);
    if (stopped_) return fail(ErrorKind::interrupted, "the import was interrupted");
    if (outage_) return fail(*outage_);
    auto stored = photo::store(files, scaled, name, receipts);
    if (!stored) outage_ = stored.error();
    return stored;
  }

  FileResult process(const FileTask& task, FileClient& files) {
    using Kind = FileResult::Kind;
    const std::string name = task.file.string();
    const auto unreadable = [](const Error& error) {
      return FileResult{.kind = Kind::unreadable, .error = {ErrorKind::rejected, error.message}};
    };
    const auto hash = photo::hash_of_original(task.file, name);
    if (!hash) return unreadable(hash.error());
    if (*hash == task.lot->terms.picture_hash) return {Kind::in_terms};
    if (const auto known = std::ranges::find(task.lot->photos, photo_id(*hash), &Photo::hash);
        known != task.lot->photos.end()) {
      FileResult result{.kind = Kind::known, .photo = *known, .as_found = *known};
      result.as_found.name = photo::label_for(name);
      result.as_found.folders = task.folders;
      return result;
    }
    const auto scaled = scale(task.file, *hash);
    if (!scaled) return unreadable(scaled.error());
    FileResult result{Kind::stored};
    auto stored = upload(files, **scaled, name, result.receipts);
    if (!stored) return {.error = stored.error()};
    result.photo = *std::move(stored);
    result.photo.folders = task.folders;
    result.as_found = result.photo;
    return result;
  }

  const Settings settings_;
  const std::vector<FileTask> tasks_;
  std::deque<std::future<FileResult>> results_;
  std::size_t queued_ = 0;
  std::atomic<bool> stopped_ = false;
  std::shared_mutex link_mutex_;
  std::atomic<bool> is_link_slow_ = false;
  std::optional<ClusterError> outage_;  ///< Why an upload failed alone. Guarded by `link_mutex_`.
  std::mutex recent_mutex_;
  std::map<Bytes, ScaledCopy> recent_;
  WorkerPool scalers_{usable_cores()};  ///< Outlives `pool_`, whose tasks wait for it.
  std::vector<std::unique_ptr<FileClient>> clients_{std::max(usable_cores(), kFilesInFlight)};
  WorkerPool pool_{clients_.size()};
};

/// At a terminal, one line that is rewritten. Elsewhere, a line every ten seconds, so that a log shows progress too.
class PhotoProgress {
 public:
  explicit PhotoProgress(std::size_t all) : all_(all) {}
  ~PhotoProgress() { clear(); }
  PhotoProgress(const PhotoProgress&) = delete;
  PhotoProgress& operator=(const PhotoProgress&) = delete;

  void show(std::size_t done) {
    const std::string line = "photographs: " + std::to_string(done) + " of " + std::to_string(all_);
    if (::isatty(STDERR_FILENO) != 0) {
      std::cerr << '\r' << line << std::flush;
      width_ = line.size();
    } else if (const auto now = std::chrono::steady_clock::now(); now >= logged_ + 10s) {
      std::cerr << line << '\n';
      logged_ = now;
    }
  }
  void warn(const std::string& message) {
    clear();
    std::cerr << "gavel: " << harmless(message) << '\n';
  }

 private:
  void clear() {
    if (width_ != 0) std::cerr << '\r' << std::string(std::exchange(width_, 0), ' ') << '\r';
  }

  std::size_t all_;
  std::size_t width_ = 0;
  std::chrono::steady_clock::time_point logged_ = std::chrono::steady_clock::now();
};

class PhotoImport {
 public:
  PhotoImport(const Settings& settings, OpenedSale& opened, std::vector<FileTask> tasks, std::string reason)
      : opened_(opened), reason_(std::move(reason)), progress_(tasks.size()), queue_(settings, std::move(tasks)) {
    progress_.show(0);
  }

  /// Takes the results of the lot's files, which are the next ones, and saves the lot.
  void add(const sale::LotEntry& lot, const std::string& id, const LotFiles& wanted) {
    using Kind = FileResult::Kind;
    std::vector<files::Receipt> receipts;
    Photos named = wanted.append ? lot.photos : Photos();
    Photos found;
    bool keeps_picture = !wanted.replace_picture || lot.terms.picture.empty();
    for (const fs::path& file : wanted.files) {
      FileResult result = queue_.next();
      if (result.kind == Kind::fatal) stop(result.error);
      keeps_picture = keeps_picture || result.kind == Kind::in_terms || result.kind == Kind::unreadable;
      if (result.kind == Kind::unreadable)
        reject(result.error.message, 1);
      else if (result.kind == Kind::in_terms)
        ++counts_.unchanged;
      else if (has_room(lot, named, result.photo))
        take(result, named, receipts);
      else
        reject(
            file.string() + ": lot " + lot.terms.number + " has reached its limit of " + plural(limit_, "photograph"),
            1);
      found.push_back(std::move(result.as_found));
      progress_.show(++done_);
    }
    office::PhotoMerge merge = office::merged_photos(lot, named);
    if (!save(lot, id, merge, receipts)) return;
    for (const Photo& file : found)
      if (std::ranges::contains(merge.photos, file.hash, &Photo::hash) &&
          changed_photos(merge.photos, {file}, true, kLevel).value_or(merge.photos) != merge.photos)
        moves_.push_back({.lot = lot.terms.number, .photos = {file}, .append = true, .lot_id = id});
    if (!keeps_picture)
      went_through(staff::remove_picture(opened_.sale, lot.terms.number, lot.terms.picture, reason_), 1);
    if (!merge.unclear.empty()) unclear_.push_back({&lot, id, std::move(named), std::move(merge)});
  }

  /// Lets the user decide about the files that have only the name of a photograph. Until then, the lot has both.
  void settle_names(Context& context, bool replaces) {
    using Pair = office::PhotoReplacement;
    std::size_t choices = 0;
    for (UnclearLot& one : unclear_) {
      for (const Pair& pair : one.merge.unclear) {
        if (!one.is_new(pair)) continue;
        const bool is_single = std::ranges::count(one.merge.unclear, pair.later, &Pair::later) == 1 &&
                               std::ranges::count(one.merge.unclear, pair.earlier, &Pair::earlier) == 1;
        const auto earlier = std::ranges::find(one.merge.photos, pair.earlier.hash, &Photo::hash);
        progress_.warn("lot " + one.lot->terms.number + ": photograph " +
                       std::to_string(earlier - one.merge.photos.begin() + 1) + " is also named " + earlier->name +
                       (is_single ? "" : ", as are others. To remove one, use gavel lot photos"));
        if (is_single) one.chosen.push_back(pair);
      }
      choices += one.chosen.size();
    }
    if (choices == 0) return;
    const std::string those = plural(choices, "earlier photograph");
    if (!replaces && !(needs_confirmation(context) && agrees(context, "replace " + those + " of the same name?")))
      return progress_.warn(
          "kept " + those +
          ". To remove one, use gavel lot photos. To replace by name in a later import, add --replace-photos");
    for (const UnclearLot& one : unclear_) {
      sale::LotEntry saved = *one.lot;
      saved.photos = one.merge.photos;
      if (save(saved, one.id, office::merged_photos(saved, one.named, one.chosen), {}))
        counts_.added -= one.chosen.size();
    }
  }

  /// Tells the sale of known files at other paths. This comes last, because saving a lot can restore its folders.
  void report_moves() {
    for (const sale::SetPhotos& move : moves_) went_through(opened_.sale.call(move), 1);
  }

  const PhotoCounts& counts() const { return counts_; }

 private:
  struct UnclearLot {
    const sale::LotEntry* lot = nullptr;  ///< As it was before the import.
    std::string id;
    Photos named;
    office::PhotoMerge merge;
    std::vector<office::PhotoReplacement> chosen = {};

    bool is_new(const office::PhotoReplacement& pair) const {
      return !std::ranges::contains(lot->photos, pair.later.hash, &Photo::hash);
    }
  };

  /// New copies of an original take the place of its outdated ones.
  static void place(Photos& named, const Photo& photo) {
    const auto outdated = std::ranges::find(named, photo.hash, [](const Photo& one) { return photo_id(one.hash); });
    if (outdated == named.end())
      named.push_back(photo);
    else
      *outdated = photo;
  }

  bool has_room(const sale::LotEntry& lot, Photos named, const Photo& photo) const {
    if (lot.photos.size() + named.size() < limit_ || std::ranges::count(lot.photos, photo) > 0) return true;
    place(named, photo);
    return office::merged_photos(lot, named).photos.size() <= limit_;
  }

  void take(const FileResult& result, Photos& named, std::vector<files::Receipt>& receipts) {
    const bool is_repeated = std::ranges::count(named, result.photo.hash, &Photo::hash) > 0;
    if (is_repeated || result.kind == FileResult::Kind::known) ++counts_.unchanged;
    if (is_repeated) return;
    place(named, result.photo);
    receipts.insert(receipts.end(), result.receipts.begin(), result.receipts.end());
  }

  /// Returns whether the lot has these photographs now.
  bool save(const sale::LotEntry& lot, const std::string& id, const office::PhotoMerge& merge,
            const std::vector<files::Receipt>& receipts) {
    const Photos& photos = merge.photos;
    std::size_t added = 0;
    std::size_t renewed = 0;
    for (const Photo& photo : photos) {
      if (std::ranges::count(lot.photos, photo.hash, &Photo::hash) > 0) continue;
      ++added;
      if (std::ranges::any_of(lot.photos, [&](const Photo& one) { return is_same_original(one.hash, photo.hash); }))
        ++renewed;
    }
    const bool removes = photos.size() - added < lot.photos.size();
    const auto changes = photo_changes(lot.photos, photos, receipts);
    const auto saved = save_lot_photos(opened_.sale, lot.terms.number, changes, removes ? reason_ : "", id);
    if (!went_through(saved, added)) return false;
    counts_.added += added - std::min<std::size_t>(added, merge.replaced);
    counts_.replaced += merge.replaced;
    counts_.renewed += renewed;
    return true;
  }

  /// A refusal concerns one lot, and counts as that many failed files. Any other error stops the import.
  bool went_through(const ClusterResult<sale::Done>& done, std::size_t files) {
    if (done) return true;
    if (done.error().kind != ErrorKind::rejected) stop(done.error());
    reject(done.error().message, std::max<std::size_t>(files, 1));
    return false;
  }

  void reject(const std::string& message, std::size_t files) {
    progress_.warn(message);
    counts_.failed += files;
  }

  [[noreturn]] void stop(const ClusterError& error) {
    const std::string summary = counts_.summary() + " so far. Run the command again to continue";
    if (error.kind == ErrorKind::interrupted) {
      progress_.warn(summary);
      fail_with(error);
    }
    try {
      fail_with(error);
    } catch (const Failure& failure) {
      fail_with(failure.code, failure.message + "\n" + summary, failure.refusal);
    }
  }

  OpenedSale& opened_;
  std::string reason_;
  std::size_t limit_ = kMaxPhotos;
  PhotoCounts counts_;
  std::vector<UnclearLot> unclear_;
  std::vector<sale::SetPhotos> moves_;
  std::size_t done_ = 0;
  PhotoProgress progress_;
  PhotoQueue queue_;
};

}  // namespace

std::string PhotoCounts::summary() const {
  return "photographs: " + std::to_string(added) + " added" +
         (renewed == 0 ? "" : " (" + std::to_string(renewed) + " in place of outdated copies)") + ", " +
         (replaced == 0 ? "" : std::to_string(replaced) + " replaced, ") + std::to_string(unchanged) + " unchanged" +
         (failed == 0 ? "" : ", " + std::to_string(failed) + " failed");
}

void PhotoCounts::require_success() const {
  if (failed > 0)
    fail_with(Exit::rejected, "could not import " + plural(failed, "photograph") +
                                  ". Fix the errors above and run the command again; it skips what is already there");
}

PhotoCounts import_photos(Context& context, OpenedSale& opened, const std::vector<LotFiles>& wanted,
                          const std::string& reason, bool replaces) {
  if (wanted.empty()) return {};
  sale::Catalogue catalogue = wanted.size() > 1 ? need(opened.sale.catalogue_with_ids())
                                                : need(opened.sale.call(sale::AskCatalogue{wanted[0].lot, true}));
  catalogue.ids.resize(catalogue.lots.size());
  std::map<std::string, std::size_t> positions;
  for (std::size_t at = 0; at < catalogue.lots.size(); ++at)
    positions[sale::lot_key(catalogue.lots[at].terms.number)] = at;
  std::vector<FileTask> tasks;
  const bool stores_folders = has(need(context.cluster().level()), Feature::photo_folders);
  for (const LotFiles& one : wanted)
    for (const fs::path& file : one.files) {
      tasks.push_back({file, &catalogue.lots[positions.at(sale::lot_key(one.lot))]});
      if (stores_folders && one.folder) tasks.back().folders = office::folders_of(path_from(*one.folder, file));
    }
  PhotoImport import(context.cluster().settings(), opened, std::move(tasks), reason);
  for (const LotFiles& one : wanted) {
    const std::size_t at = positions.at(sale::lot_key(one.lot));
    import.add(catalogue.lots[at], catalogue.ids[at], one);
  }
  import.settle_names(context, replaces);
  import.report_moves();
  return import.counts();
}

}  // namespace gavel::cli
