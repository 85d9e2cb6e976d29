#include "node/gateway/house/file_requests.hpp"

#include <algorithm>
#include <numeric>
#include <set>
#include <utility>

#include "common/hosting/calls.hpp"
#include "common/wire/family.hpp"
#include "common/wire/file_messages.hpp"
#include "node/access/house/file_receipts.hpp"
#include "node/access/house/file_seals.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {
namespace {

using files::Problem;

/// Shorter than the time after which a client gives up on a gateway.
constexpr Duration kSayWorkingAfter = 200ms;
constexpr Duration kKeepFileResult = 5s;
constexpr Duration kFileRetryPause = 20ms;
constexpr std::size_t kHashesInPage = 8192;
/// The same for a draft, an unknown group and an unknown file, so that it reveals nothing.
constexpr const char* kNoSuchFile = "there is no such file";

Bytes file_response(wire::MessageRef<files::Response> response) { return wire::encode_as(response); }
Bytes file_refusal(Problem problem, std::string message) {
  return file_response(files::FileRefused{problem, std::move(message)});
}

}  // namespace

/// Decides about one request. The first of `wait`, `store` and `response` that is set applies.
class FileRequests::Decision {
 public:
  Bytes response;
  std::string wait;  ///< Why the client should retry in a moment.
  std::optional<files::Location> store;
  Bytes on_success;
  std::vector<files::Hash> file_lists;

  Decision(FileRequests& requests, Now now, const Client& client, const files::Setting& setting,
           host::NodeEffects& effects)
      : requests_(requests), now_(now), client_(client), setting_(setting), effects_(effects) {}

  void operator()(const files::PutPiece& put) { on_piece(put.piece); }
  void operator()(const files::RestoreFilePiece& put) { on_piece(put.piece); }
  void operator()(const files::FinishRestore& finish) { (*this)(files::FinishPut{finish.whole}); }
  void operator()(const files::FinishPut& finish) {
    on_whole(finish.whole);
    if (!store) return;
    // The lifetime starts before the write, so the file is never older than its receipt.
    const WallTime expires = now_.wall + files::kReceiptLifetime;
    on_success = file_response(files::Stored{access::sealed_receipt(setting_.secret, finish.whole.hash, expires)});
  }
  void operator()(const files::FinishRestoreBatch& finish) {
    const auto is_size = [](std::uint64_t size) { return size > 0 && size <= files::kMaxFileBytes; };
    if (finish.sizes.size() > files::kMaxBatchFiles || !std::ranges::all_of(finish.sizes, is_size) ||
        std::reduce(finish.sizes.begin(), finish.sizes.end()) != finish.whole.size)
      return refuse(Problem::invalid, "a batch must have at most 200 files, whose sizes add up to that of the upload");
    on_whole(finish.whole);
  }
  void operator()(const files::AskLostFiles& ask) {
    if (ask.hashes.size() > files::kMaxBatchFiles)
      return refuse(Problem::invalid, "a request may name at most 200 files");
    if (std::ranges::all_of(ask.hashes, [this](const files::Hash& hash) { return is_hash(hash); })) use_store(false);
  }
  void operator()(const files::AskPermit& ask) {
    if (may_read(ask.owner, ask.hash)) response = file_response(permit_for(ask.hash));
  }
  void operator()(const files::AskPermits& ask) {
    if (!is_file_count(ask.hashes.size())) return;
    files::Permits all;
    for (const files::Hash& hash : ask.hashes) {
      if (!may_read(ask.owner, hash)) return;
      all.permits.push_back(permit_for(hash));
    }
    response = file_response(all);
  }
  void operator()(const files::ReadFile& read) {
    if (is_valid(read.permit)) on_read(read.permit.hash, read.offset, read.former);
  }
  void operator()(const files::ReadFiles& read) {
    const auto is_usable = [this](const files::Permit& permit) { return is_valid(permit) && is_hash(permit.hash); };
    if (is_file_count(read.permits.size()) && std::ranges::all_of(read.permits, is_usable)) use_store(false);
  }
  void operator()(const files::ExportFile& read) { on_read(read.hash, read.offset, read.former); }
  void operator()(const files::ExportArchive& read) {
    // Only the ID of a sale becomes a file name.
    if (!requests_.placement_.directory()->state().sales.contains(read.sale))
      return refuse(Problem::unreachable, "this node knows no such sale");
    store.emplace();
  }
  void operator()(const files::ListFiles& list) {
    if (list.after.empty() || is_hash(list.after)) use_store(list.former);
  }
  void operator()(const files::RemoveFile& remove) {
    if (setting_.former)
      return refuse(Problem::invalid, "cannot remove files while they are moving; finish with gavel files move");
    if (keeps_for_archives(remove.hash)) return;
    if (is_hash(remove.hash)) use_store(false);
  }
  void operator()(const files::AskRemovable& ask) { (*this)(files::RemoveFile{ask.hash, ask.written}); }
  void operator()(const files::AskFileUsers& ask) {
    if (ask.hashes.size() > files::kListPage) return refuse(Problem::invalid, "a request may name at most 1000 files");
    const auto* machine = state_or_archive_of(ask.group);
    if (!machine) return;
    files::FileUsers found;
    for (const files::Hash& hash : ask.hashes) {
      if (!is_hash(hash)) return;
      found.users.push_back(machine->user_of_file(hash));
    }
    response = file_response(found);
  }
  void operator()(const files::PrepareStore& prepare) {
    if (auto problem = problem_with(prepare.location); !problem.empty())
      return refuse(Problem::invalid, std::move(problem));
    store = prepare.location;
  }
  void operator()(const files::CloseFormerStore& /*close*/) {
    if (!setting_.former) return refuse(Problem::unreachable, "this node knows of no move of the files");
    store = setting_.former;
  }
  void operator()(const files::CheckStore& check) { use_store(check.former); }
  void operator()(const files::AskFilesUsed& ask) {
    const auto* machine = state_of(ask.group, ask.slot);
    if (!machine) return;
    std::set<files::Hash> page;
    bool more = false;
    machine->for_each_file([&](const files::Hash& hash) {
      if (hash <= ask.after || (more && hash > *page.rbegin())) return;
      page.insert(hash);
      if (page.size() <= kHashesInPage) return;
      page.erase(std::prev(page.end()));
      more = true;
    });
    if (!machine->has_state()) return refuse(Problem::unreachable, "the group's database failed on this node");
    response = file_response(files::FilesUsed{{page.begin(), page.end()}, more});
  }
  void operator()(const files::AskFileOwners& ask) {
    if (!state_of(kDirectoryGroup, ask.slot)) return;
    const DirectoryState& state = requests_.placement_.directory()->state();
    files::FileOwners owners{{kDirectoryGroup}, {}};
    for (const auto& [id, one] : state.sales) (one.archived ? owners.archived : owners.groups).push_back(one.group);
    for (const auto& [name, one] : state.standing) owners.groups.push_back(one.group);
    response = file_response(owners);
  }

 private:
  void refuse(Problem problem, std::string message) { response = file_refusal(problem, std::move(message)); }

  bool is_hash(const files::Hash& hash) {
    if (hash.size() != files::kHashBytes) refuse(Problem::invalid, "a file's hash must have 32 bytes");
    return hash.size() == files::kHashBytes;
  }

  bool is_file_count(std::size_t count) {
    if (count == 0 || count > files::kMaxFilesInRead) refuse(Problem::invalid, "a request must name 1 to 64 files");
    return response.empty();
  }

  bool is_valid(const files::Permit& permit) {
    if (!access::has_valid_seal(setting_, permit) || permit.expires < now_.wall)
      refuse(Problem::start_again, "the permit to read the file is invalid or has expired; ask for a new one");
    return response.empty();
  }

  /// Keeps a file that is part of an archive. While an archived sale is not stored, any file may be its photograph.
  bool keeps_for_archives(const files::Hash& hash) {
    const DirectoryState& state = requests_.placement_.directory()->state();
    bool keeps = std::ranges::any_of(state.sales, [&state](const auto& one) {
      const auto stored = state.archives.find(one.second.group);
      return one.second.archived && (stored == state.archives.end() || stored->second.pieces.empty());
    });
    for (const auto& [group, archive] : state.archives) {
      keeps = keeps || archive.file_list == hash || std::ranges::count(archive.pieces, hash) > 0;
      if (!archive.file_list.empty()) file_lists.push_back(archive.file_list);
    }
    if (keeps) response = file_response(files::Done{false});
    return keeps;
  }

  bool is_upload(const Bytes& id, std::uint64_t offset, std::uint64_t size) {
    if (id.size() != files::kUploadIdBytes)
      refuse(Problem::invalid, "an upload's ID must have 16 bytes");
    else if (size == 0 || size > files::kMaxFileBytes || offset > files::kMaxFileBytes - size)
      refuse(Problem::invalid, "a file must have between 1 byte and 64 MiB");
    return response.empty();
  }

  void on_piece(const files::Piece& piece) {
    if (is_upload(piece.upload, piece.offset, piece.bytes.size())) use_store_to_write();
  }
  void on_whole(const files::Whole& whole) {
    if (is_upload(whole.upload, 0, whole.size) && is_hash(whole.hash)) use_store_to_write();
  }
  void on_read(const files::Hash& hash, std::uint64_t offset, bool former) {
    if (offset >= files::kMaxFileBytes) return refuse(Problem::invalid, "the offset is beyond the end of any file");
    if (is_hash(hash)) use_store(former);
  }

  /// Without a store, only the first node can tell whether a restore has left one.
  bool has_store() {
    if (setting_.current) return true;
    if (!requests_.placement_.current())
      wait = "this node is still catching up with the cluster";
    else if (!requests_.default_store_.is_first_node())
      refuse(Problem::unreachable, "the first node has not set up the file store yet");
    else if (requests_.default_store_.is_pending())
      wait = "this node is setting up the file store";
    else
      refuse(Problem::not_found, "the cluster has no files yet");
    return false;
  }

  void use_store(bool former) {
    if (!has_store()) return;
    store = former ? setting_.former : setting_.current;
    if (!store) refuse(Problem::not_found, "no files are being moved");
  }

  void use_store_to_write() {
    // A node that is cut off might write to a store that the cluster has given up.
    if (!now_.sure || !requests_.placement_.settled(now_.at) || !requests_.placement_.current()) {
      wait = "this node has no contact with the metadata leader. Run: gavel health";
      return;
    }
    if (!setting_.current && requests_.default_store_.is_first_node()) {
      response = requests_.default_store_.take_failure();
      if (!response.empty()) return;
      requests_.default_store_.create(effects_);
    }
    use_store(false);
  }

  host::Placement::Reach reach_of(GroupId group) {
    if (requests_.placement_.reads_from_archive(now_.at, group)) return host::Placement::Reach::unknown;
    return requests_.placement_.reach(now_, group, effects_);
  }

  const host::ServiceMachine* state_of(GroupId group, Slot at_least) {
    using Reach = host::Placement::Reach;
    const auto reach = reach_of(group);
    const auto* hosted = reach == Reach::here ? requests_.replicas_.find(group) : nullptr;
    if (hosted && hosted->serves() && hosted->replica->commit() >= at_least) return &hosted->machine();
    if (reach == Reach::elsewhere)
      refuse(Problem::unreachable, "this node has no replica of the group");
    else if (reach == Reach::unknown)
      refuse(Problem::not_found, kNoSuchFile);
    else
      wait = "this node has not received the group's state yet";
    return nullptr;
  }

  /// As state_of(), but it also loads an archived sale.
  const host::ServiceMachine* state_or_archive_of(GroupId group) {
    if (requests_.archives_.archived_sale(group) == nullptr || reach_of(group) != host::Placement::Reach::unknown)
      return state_of(group, {});
    const auto [archive, failed] = requests_.archives_.find(now_.at, group, effects_);
    if (archive != nullptr) return archive->machine.get();
    if (failed)
      refuse(Problem::unreachable, "this node cannot read the archived sale");
    else
      wait = "this node is loading the archived sale";
    return nullptr;
  }

  bool may_read(const files::Owner& owner, const files::Hash& hash) {
    if (!is_hash(hash) || !has_store()) return false;
    const Guard::Staff staff = requests_.guard_.is_staff(now_, client_, effects_);
    if (requests_.guard_.is_draft(owner.group) && !staff.yes) {
      wait = staff.doubt;
      refuse(Problem::not_found, kNoSuchFile);
      return false;
    }
    if (const Photo* cover = requests_.archives_.cover_of(owner.group); cover && cover->has_file(hash)) return true;
    const auto* machine = state_or_archive_of(owner.group);
    if (!machine) return false;
    if (machine->shows_file(owner.key, hash, staff.yes)) return true;
    refuse(Problem::not_found, kNoSuchFile);
    return false;
  }

  files::Permit permit_for(const files::Hash& hash) const {
    return access::sealed_permit(setting_.secret, hash, now_.wall + files::kPermitLifetime);
  }

  FileRequests& requests_;
  Now now_;
  const Client& client_;
  const files::Setting& setting_;
  host::NodeEffects& effects_;
};

bool FileRequests::is_request(const wire::Call& call) {
  return call.group == kDirectoryGroup && call.kind == wire::CallKind::local &&
         wire::claims_to_be<files::Request>(call.body);
}

const files::Setting* FileRequests::setting() const {
  const auto* directory = placement_.directory();
  const bool ready =
      directory && directory->cluster() && replicas_.find(kDirectoryGroup)->replica->level() >= files::kFilesSince;
  return ready ? &directory->state().file_store : nullptr;
}

bool FileRequests::is_setting_up() const {
  const auto* known = setting();
  return known != nullptr && !known->current && default_store_.is_pending() &&
         (placement_.directory()->nodes().empty() || default_store_.is_first_node());
}

void FileRequests::take(Now now, BytesView routing_id, const Client& client, wire::Call& call,
                        host::NodeEffects& effects) {
  const auto retry = [&](std::string why) {
    gathered_.add(routing_id, declined(call, wire::AnswerStatus::busy, std::move(why), kFileRetryPause));
  };
  const wire::Decoded<files::Request> request(call.body);
  if (!request)
    return gathered_.add(routing_id, declined(call, wire::AnswerStatus::malformed, request.error().message));
  if (!gathered_.has_room()) return retry("too many requests are queued on this node");
  if (!setting()) return retry("this node is still catching up with the cluster");

  const Digest digest = digest_of(call.body);
  std::size_t of_client = 0;
  for (auto& [id, task] : tasks_) {
    if (task.client != client.id) continue;
    ++of_client;
    if (task.request != digest) continue;
    task.routing_id = routing_id;
    task.call = call.id;
    task.since = now.at;
    if (task.result) on_result(now, {id, *std::move(task.result)});
    return;
  }

  Decision decision(*this, now, client, *setting(), effects);
  std::visit(decision, *request);
  if (!decision.wait.empty()) return retry(std::move(decision.wait));
  if (!decision.store) return respond(routing_id, call.id, std::move(decision.response));
  if (tasks_.size() >= kMaxTasks || of_client >= kMaxTasksOfClient)
    return retry("too many file requests are queued on this node");
  tasks_[++last_task_] = {client.id, digest, now.at, Bytes(routing_id), call.id, std::move(decision.on_success)};
  // One entry stands for all the files that a client removes.
  if (guard_.actor())
    tasks_[last_task_].log_entry =
        staff_log_.entry_for(now, *guard_.actor(), requests::log_entry_for(call.body), client.id, 0, effects);
  effects.file_tasks.push_back({last_task_, host::FileTask::Kind::request, placement_.directory()->cluster(),
                                std::move(call.body), *std::move(decision.store)});
  effects.file_tasks.back().former = setting()->former;
  effects.file_tasks.back().file_lists = std::move(decision.file_lists);
  if (request.get_if<files::FinishPut>()) add_peers(effects.file_tasks.back());
}

void FileRequests::add_peers(host::FileTask& task) const {
  // An older node leaves no sign that it reads the directory.
  if (task.store.is_s3() || !has(replicas_.find(kDirectoryGroup)->replica->level(), Feature::shared_stores)) return;
  for (const auto& [uid, node] : placement_.directory()->nodes()) {
    if (uid == setup_.self.uid)
      task.endpoint = node.endpoints.client;
    else if (node.life != directory::Life::lost)
      task.peers[uid] = node.endpoints.client;
  }
}

void FileRequests::on_result(Now now, host::FileResult result) {
  if (result.id == DefaultStore::kTask) return default_store_.on_result(std::move(result.response));
  const auto found = tasks_.find(result.id);
  if (found == tasks_.end()) return;
  Task& task = found->second;
  if (auto entry = std::exchange(task.log_entry, std::nullopt);
      entry && wire::claimed_kind(result.response) == files::Done::kKind)
    staff_log_.record(*std::move(entry));
  if (!task.call) {
    task.result = std::move(result.response);
    task.since = now.at;
    return;
  }
  const bool replace = !task.on_success.empty() && wire::claimed_kind(result.response) == files::Done::kKind;
  respond(task.routing_id, *task.call, std::move(replace ? task.on_success : result.response));
  tasks_.erase(found);
}

void FileRequests::respond(BytesView routing_id, std::uint64_t call, Bytes body) {
  wire::Answer answer;
  answer.id = call;
  answer.body = std::move(body);
  gathered_.add(routing_id, std::move(answer));
}

std::optional<wire::Answer> FileRequests::check_receipts(Now now, const wire::Call& call) {
  const auto receipts = access::receipts_in(wire::claimed_kind(call.body).value_or(0), call.body);
  const auto is_valid = [this](const auto& one) { return setting() && access::has_valid_seal(*setting(), one); };
  if (std::ranges::all_of(receipts, is_valid)) return {};
  if (!placement_.caught_up(now.at))
    return declined(call, wire::AnswerStatus::busy, "this node has not received the cluster settings yet",
                    kFileRetryPause);
  return with_code(
      "upload_expired"_code,
      declined(call, wire::AnswerStatus::forbidden,
               "the request names a file that was not uploaded to this cluster's file store; upload it again"));
}

void FileRequests::run(Now now, host::NodeEffects& effects) {
  std::erase_if(tasks_,
                [&](const auto& one) { return one.second.result && now.at > one.second.since + kKeepFileResult; });
  for (auto& [id, task] : tasks_) {
    if (!task.call || now.at < task.since + kSayWorkingAfter) continue;
    respond(task.routing_id, *task.call, file_response(files::Working{}));
    task.call.reset();
  }
  if (default_store_.has_work())
    if (const auto* known = setting()) default_store_.run(now, *known, effects);
}

}  // namespace gavel::gateway
