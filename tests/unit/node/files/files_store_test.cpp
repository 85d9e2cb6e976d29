// The file store's rules and its directory backend, without a cluster.
#include <bit>
#include <catch2/catch.hpp>
#include <condition_variable>
#include <fstream>
#include <map>
#include <mutex>
#include <thread>

#include "node/house/files/default_store.hpp"
#include "node/house/files/s3_backend.hpp"
#include "node/house/files/store.hpp"
#include "node/house/files/uploads.hpp"
#include "node/services/file_setting.hpp"
#include "tests/unit/node/files/files_folder.hpp"

namespace gavel::files {
namespace {

using Catch::Matchers::Contains;

constexpr ClusterId kOwnCluster{0xc1};

/// Objects in memory, with a clock that the test sets.
class MemoryBackend : public Backend {
 public:
  WallTime now;
  std::function<void()> before_each = [] {};
  /// An injected bug: listings do not show the markers of removals.
  bool hides_markers = false;

  Result<void> create() override { return {}; }
  Result<void> write(const std::string& key, const Contents& contents) override {
    before_each();
    objects_[key] = {*contents.read(0, contents.size), now};
    return {};
  }
  Result<FilePiece> read(const std::string& key, std::uint64_t offset, std::size_t length) override {
    before_each();
    if (!objects_.contains(key)) return fail(ErrorCode::not_found, "no such object");
    return FilePiece{objects_[key].first.size(), objects_[key].first.substr(offset, length)};
  }
  Result<Listing> list(const std::string& prefix, const std::string& after, std::size_t /*limit*/) override {
    before_each();
    Listing listing{{}, false, now};
    for (const auto& [key, object] : objects_)
      if (key.starts_with(prefix) && key > after && !(hides_markers && key.starts_with("removing/")))
        listing.objects.push_back({key, object.first.size(), object.second});
    return listing;
  }
  Result<void> remove(const std::string& key) override {
    before_each();
    objects_.erase(key);
    return {};
  }

 private:
  std::map<std::string, std::pair<Bytes, WallTime>> objects_;
};

/// A store with one file that was uploaded long ago.
struct StoreWithOldFile {
  StoreWithOldFile() {
    store.prepare(kOwnCluster, false).value();
    store.put(file).value();
    backend.now = backend.now + kMinAgeToRemove;
  }
  bool has_file() { return store.read(file.sha256, 0).has_value(); }

  MemoryBackend backend;
  Store store{backend, {"/photos"}};
  const Contents file = Contents::of("a photograph");
  const WallTime written = backend.now;
};

TEST_CASE_METHOD(StoreWithOldFile, "a store protects PDFs, and the files from before a take-over") {
  store.prepare(kOwnCluster, true).value();
  CHECK_FALSE(store.protects(file.sha256).value());
  store.prepare(ClusterId{0xc2}, true).value();
  CHECK(store.protects(file.sha256).value());
  backend.now = backend.now + 1s;
  for (const BytesView text : {"%PDF-1.7", "new"}) {
    store.put(Contents::of(text)).value();
    CHECK(store.protects(Contents::of(text).sha256).value() == (text != "new"));
  }
}

/// Runs two jobs. Bit N of `schedule` says which of them makes the Nth request to the backend.
void interleave(MemoryBackend& backend, unsigned schedule, const std::array<std::function<void()>, 2>& jobs) {
  static thread_local unsigned self = 0;
  std::mutex mutex;
  std::condition_variable changed;
  std::array<bool, 2> paused{};
  std::array<bool, 2> ended{};
  backend.before_each = [&] {
    std::unique_lock lock(mutex);
    paused[self] = true;
    changed.notify_all();
    changed.wait(lock, [&] { return ended[1 - self] || (paused[1 - self] && (schedule & 1U) == self); });
    paused[self] = false;
    schedule >>= 1U;
  };
  const auto run = [&](unsigned job) {
    self = job;
    jobs[job]();
    const std::lock_guard lock(mutex);
    ended[job] = true;
    changed.notify_all();
  };
  std::thread other(run, 1);
  run(0);
  other.join();
  backend.before_each = [] {};
}

struct RaceOutcomes {
  int kept = 0;
  int lost = 0;
  int repeated = 0;
};

/// Races an upload against the removal of the same file. Each makes at most four requests.
RaceOutcomes race_upload_and_removal(bool hides_markers) {
  RaceOutcomes outcomes;
  for (unsigned schedule = 0; schedule < 256; ++schedule) {
    if (std::popcount(schedule) != 4) continue;
    StoreWithOldFile old;
    old.backend.hides_markers = hides_markers;
    bool acknowledged = false;
    interleave(old.backend, schedule,
               {[&] { acknowledged = old.store.put(old.file).value(); },
                [&] { old.store.remove(old.file.sha256, old.written).value(); }});
    ++(!acknowledged ? outcomes.repeated : old.has_file() ? outcomes.kept : outcomes.lost);
  }
  return outcomes;
}

std::string problem_with_address(const std::string& address) {
  return problem_with({address, address.starts_with('/') ? "" : "eu-central-1"});
}

}  // namespace

TEST_CASE("an acknowledged upload survives a concurrent removal, in every order of their requests") {
  const RaceOutcomes outcomes = race_upload_and_removal(false);
  CHECK(outcomes.lost == 0);
  CHECK(outcomes.kept > 0);
  CHECK(outcomes.repeated > 0);
}

TEST_CASE("the same race loses a file if uploads cannot see the markers of removals") {
  CHECK(race_upload_and_removal(true).lost > 0);
}

TEST_CASE("a move copies every acknowledged upload, in every order of their requests") {
  int refused = 0;
  for (unsigned schedule = 0; schedule < 128; ++schedule) {
    StoreWithOldFile old;
    bool acknowledged = false;
    std::size_t listed = 0;
    interleave(old.backend, schedule,
               {[&] { acknowledged = old.store.put(Contents::of("another one")).value_or(false); },
                [&] { listed = old.store.close() ? old.store.list({})->entries.size() : 0; }});
    CHECK(listed >= (acknowledged ? 2U : 1U));
    refused += acknowledged ? 0 : 1;
  }
  CHECK((refused > 0 && refused < 128));
}

TEST_CASE("a file is removed only if it is old and was not written since it was listed") {
  StoreWithOldFile old;
  const Hash& hash = old.file.sha256;
  REQUIRE(old.store.put(old.file).value());
  const WallTime rewritten = old.backend.now;
  CHECK_FALSE(old.store.remove(hash, rewritten).value());
  old.backend.now = old.backend.now + kMinAgeToRemove;
  CHECK_FALSE(old.store.remove(hash, old.written).value());
  CHECK(old.has_file());
  CHECK(old.store.remove(hash, rewritten).value());
  CHECK_FALSE(old.has_file());
}

TEST_CASE("the marker of a node that died blocks uploads of that file only for a while") {
  StoreWithOldFile old;
  REQUIRE(old.backend.write("removing/" + to_hex(old.file.sha256) + "-1", Contents::of("removing")));
  CHECK_FALSE(old.store.put(old.file).value());
  CHECK(old.store.put(Contents::of("another one")).value());
  old.backend.now = old.backend.now + kMarkerLifetime;
  CHECK(old.store.put(old.file).value());
  CHECK(old.backend.list("removing/", "", 9)->objects.empty());
}

TEST_CASE("a second cluster gets a store only by taking it over, and the first then stops using it") {
  StoreWithOldFile old;
  Store other(old.backend, {"/photos"});
  CHECK_THAT(other.prepare({0xc2}, false).error().message, Contains("another cluster"));
  CHECK(old.store.check());
  REQUIRE(other.prepare({0xc2}, true));
  CHECK(other.read(old.file.sha256, 0)->bytes == "a photograph");
  CHECK(old.store.check().error().code == ErrorCode::not_found);
  CHECK_FALSE(old.store.put(old.file));
}

TEST_CASE("a directory lists its files in pages, ordered by hash, and skips what is not a stored file") {
  const TemporaryFolder folder;
  const auto backend = directory_backend(folder.path + "/deep/photos");
  Store store(*backend, {folder.path + "/deep/photos"});
  REQUIRE(store.prepare(kOwnCluster, false));
  std::vector<Hash> expected;
  for (std::size_t i = 0; i < kListPage + 50; ++i) {
    expected.push_back(Contents::of(std::to_string(i)).sha256);
    const std::filesystem::path path = folder.path + "/deep/photos/" + key_of(expected.back());
    std::filesystem::create_directories(path.parent_path());
    std::ofstream(path) << i;
  }
  std::ofstream(folder.path + "/deep/photos/files/notes.txt") << "mine";
  std::sort(expected.begin(), expected.end());

  std::vector<Hash> listed;
  for (const bool more : {true, false}) {
    const FileList page = store.list(listed.empty() ? Hash() : listed.back()).value();
    CHECK(page.more == more);
    for (const Entry& entry : page.entries) listed.push_back(entry.hash);
  }
  CHECK(listed == expected);
}

TEST_CASE("a write that fails leaves nothing behind in the directory") {
  const TemporaryFolder folder;
  const auto backend = directory_backend(folder.data());
  Contents broken = Contents::of("a photograph");
  broken.read = [](std::uint64_t /*offset*/, std::size_t /*length*/) -> Result<Bytes> { return fail("disk error"); };
  CHECK_FALSE(backend->write(key_of(broken.sha256), broken));
  CHECK(backend->list("", "", 9)->objects.empty());
}

TEST_CASE("no file of a batch gets its name before all of them are written") {
  const TemporaryFolder folder;
  const auto backend = directory_backend(folder.data());
  const Contents first = Contents::of("an invoice");
  Contents last = Contents::of("a photograph");
  last.read = [&](std::uint64_t /*offset*/, std::size_t /*length*/) -> Result<Bytes> {
    CHECK(backend->list("files/", "", 9)->objects.empty());
    return fail("disk error");
  };
  CHECK_FALSE(
      backend->write_all(std::array{NewObject{key_of(first.sha256), first}, NewObject{key_of(last.sha256), last}}));
  CHECK(backend->list("", "", 9)->objects.empty());
}

TEST_CASE_METHOD(StoreWithOldFile, "a batch is not acknowledged while one of its files is being removed") {
  const std::array batch{Contents::of("an invoice"), file};
  CHECK(store.put_all(batch).value());
  REQUIRE(backend.write("removing/" + to_hex(file.sha256) + "-1", Contents::of("removing")));
  CHECK_FALSE(store.put_all(batch).value());
}

TEST_CASE_METHOD(StoreWithOldFile, "a store finds a file that is missing, cut short or changed in any piece") {
  const Bytes whole(2 * kReadPieceBytes + 7, 'a');
  const Hash hash = Contents::of(whole).sha256;
  CHECK_FALSE(store.is_intact(hash).value());
  for (const Bytes& stored : {Bytes(), whole.substr(1), 'b' + whole.substr(1), whole.substr(1) + 'b', whole}) {
    REQUIRE(backend.write(key_of(hash), Contents::of(stored)));
    CHECK(store.is_intact(hash).value() == (stored == whole));
  }
}

TEST_CASE("a write that would fill the disk is refused, so that the log keeps its space") {
  const TemporaryFolder folder;
  CHECK_THAT(check_free_space(folder.path, std::filesystem::space(folder.path).capacity).error().message,
             Contains("kept for bids"));
}

TEST_CASE("the default store is beside the data, separate for each cluster, and adopts restored files") {
  const TemporaryFolder folder;
  CHECK(default_store_path(folder.data() + "/") == folder.path + "/node-files");
  CHECK(set_up_default_store(folder.data(), kOwnCluster, false).value() == std::nullopt);
  CHECK_FALSE(std::filesystem::exists(folder.path + "/node-files"));

  REQUIRE(import_file(folder.data(), "a photograph"));
  const Location restored = set_up_default_store(folder.data(), kOwnCluster, false).value().value_or(Location{});
  const Location later = set_up_default_store(folder.data(), {0xc2}, true).value().value_or(Location{});
  CHECK(Store(*directory_backend(restored.address), restored).list({})->entries.size() == 1);
  CHECK(Store(*directory_backend(later.address), later).list({})->entries.empty());
}

TEST_CASE("an upload's pieces may come in any order and twice, but must add up to its hash") {
  const TemporaryFolder folder;
  Uploads uploads(folder.data());
  const Hash hash = Contents::of("abcdef").sha256;
  for (const Piece& piece : {Piece{"1", 3, "def"}, Piece{"1", 0, "abc"}, Piece{"1", 3, "def"}, Piece{"2", 3, "def"}})
    REQUIRE(uploads.write({}, piece));
  CHECK(std::filesystem::is_empty(folder.data()));
  CHECK(uploads.finish({"1", 6, hash})->read(0, 6).value() == "abcdef");
  CHECK(uploads.finish({"2", 6, hash}).error().code == ErrorCode::corrupt);
  CHECK(uploads.finish({"1", 6, hash}).error().code == ErrorCode::corrupt);
}

TEST_CASE("a node keeps a limited number of uploads, and drops those that were abandoned") {
  const TemporaryFolder folder;
  Uploads uploads(folder.data());
  for (std::size_t i = 0; i < Uploads::kMaxOpen; ++i) REQUIRE(uploads.write({}, {std::to_string(i), 0, "a"}));
  CHECK(uploads.write({}, {"one more", 0, "a"}).error().code == ErrorCode::too_large);
  CHECK(uploads.write(TimePoint{} + Uploads::kIdleLimit + 1s, {"one more", 0, "a"}));
  CHECK_FALSE(uploads.has("0"));
}

TEST_CASE("a location is an absolute directory or the URL of a bucket, and never contains credentials") {
  for (const char* good : {"/srv/my photos", "https://s3.example.com/photos", "http://[::1]:9000/b/gavel/2027"})
    CHECK(problem_with_address(good).empty());
  for (const char* bad :
       {"", "/", "photos", "/srv/../etc", "/srv//a", "/a\nb", "s3://photos", "ftp://example.com/b",
        "https://example.com", "https:///b", "https://example.com/b?x=1", "https://example.com/b/../c"})
    CHECK_FALSE(problem_with_address(bad).empty());
  CHECK_THAT(problem_with_address("https://key:se/cret@example.com/b"), Contains("credentials") && !Contains("cret@"));
}

TEST_CASE("S3 credentials are read in the formats of AWS and of systemd, and no error repeats them") {
  const TemporaryFolder folder;
  const std::string file = folder.path + "/credentials";
  for (const char* text : {"[default]\r\naws_access_key_id = id\r\naws_secret_access_key = a/b=\r\n",
                           "AWS_ACCESS_KEY_ID=id\nAWS_SECRET_ACCESS_KEY=\"a/b=\""}) {
    std::ofstream(file) << text;
    CHECK(read_s3_credentials(file)->access_key == "id");
    CHECK(read_s3_credentials(file)->secret_key == "a/b=");
  }
  std::ofstream(file) << "AWS_SECRET_ACCESS_KEY=hidden";
  CHECK_THAT(read_s3_credentials(file).error().message, Contains("AWS_ACCESS_KEY_ID") && !Contains("hidden"));
}

TEST_CASE("the store's setting changes only from its current revision, one move at a time") {
  const Location first{"/first", "", "1"};
  const Location second{"/second", "", "2"};
  const Bytes secret(kSecretBytes, 's');
  Setting setting;
  const auto accepts = [&setting](const directory::SetFileStore& command) {
    const auto reply = change(setting, command);
    const auto* now = std::get_if<directory::FileStoreNow>(&reply);
    CHECK((is_valid(setting) && (!now || now->setting.secret.empty())));
    return now != nullptr;
  };
  CHECK_FALSE(accepts({0, first}));
  CHECK(accepts({0, first, {}, secret}));
  CHECK_FALSE(accepts({0, second, {}, secret}));
  CHECK_FALSE(accepts({1, first, second}));
  CHECK(accepts({1, second, first}));
  CHECK_FALSE(accepts({2, first, second}));
  CHECK(accepts({2, second}));
  CHECK(setting == Setting{3, second, {}, secret});
}

}  // namespace gavel::files
