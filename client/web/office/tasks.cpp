#include "client/web/office/tasks.hpp"

#include <algorithm>

#include "client/web/api/log_in.hpp"
#include "client/web/http/headers.hpp"
#include "client/web/photos/store_access.hpp"
#include "client/web/photos/workers.hpp"
#include "client/web/reader.hpp"

namespace gavel::web {
namespace {

constexpr std::size_t kTaskThreads = 2;
/// This bounds the bodies in memory, and the queue of the workers.
constexpr long kMostTasks = 16;
constexpr Duration kLongestTask = std::chrono::minutes(30);
constexpr std::size_t kWeightOfTask = 10;
/// Base64 makes a spreadsheet a third larger.
constexpr std::size_t kMaxSpreadsheetBody = std::size_t{32} << 20U;
/// An object finds its keys one by one.
constexpr std::ptrdiff_t kMostKeys = 20'000;

struct PendingTask {
  const OfficeTask& task;
  Seat seat;
  Fields named;
  std::string site;
  wire::Visitor visitor;
  std::string body = {};
  Response response = {};
};

Response response_for(const TaskFailure& failure) {
  using enum cli::ErrorKind;
  switch (failure.kind) {
    case misused:
      return refusal(400, "malformed", failure.what());
    case not_allowed:
      return refusal(403, "forbidden", failure.what());
    case not_found:
      return refusal(404, "not_found", failure.what());
    case rejected:
      return refusal(409, "refused", failure.what());
    case unknown:
      return refusal(504, "unknown", failure.what());
    case internal:
      return refusal(500, "refused", failure.what());
    default:
      return refusal(503, "unavailable", failure.what());
  }
}

Result<Bytes> from_base64(const std::string& text) {
  Bytes bytes(text.size(), '\0');
  std::size_t size = 0;
  if (sodium_base642bin(reinterpret_cast<unsigned char*>(bytes.data()), bytes.size(), text.data(), text.size(), "\r\n",
                        &size, nullptr, sodium_base64_VARIANT_ORIGINAL) != 0)
    return fail("invalid file: expected the file's contents in base64");
  bytes.resize(size);
  return bytes;
}

Result<void> read_body(const PendingTask& pending, TaskCall& call) {
  if (std::ranges::count_if(pending.body, [](char c) { return c == '[' || c == ':'; }) > kMostKeys)
    return fail("request body too complex: it may contain at most " + std::to_string(kMostKeys) + " arrays and keys");
  Json json = pending.body.empty() ? Json::object() : Json::parse(pending.body, nullptr, false);
  if (!json.is_object()) return fail("invalid body: expected a JSON object in UTF-8");
  if (const auto file = json.find("file"); file != json.end() && file->is_string()) {
    call.file = must(from_base64(file->get_ref<const std::string&>()));
    *file = "";
  }
  wire::Writer writer(call.request);
  return write_as(pending.task.request, json, writer);
}

/// Runs on a worker thread.
Response run_task(const PendingTask& pending, const cli::Settings& settings) {
  try {
    thread_local cli::Cluster cluster = must(cli::Cluster::at(settings));
    cluster.connection().act_for(pending.visitor);
    TaskCall call{cluster,
                  file_client(settings, pending.visitor),
                  pending.named,
                  pending.site,
                  {pending.visitor.credential.account, {pending.visitor.credential.log_in}}};
    must(read_body(pending, call));
    return pending.task.run(call);
  } catch (const TaskFailure& failure) {
    return response_for(failure);
  } catch (const std::exception& error) {
    return refusal(500, "refused", std::string("the web server could not complete the request: ") + error.what());
  }
}

class TaskRunner {
 public:
  TaskRunner(Loop& loop, Link& link, cli::Settings settings)
      : link_(link), settings_(std::move(settings)), workers_(loop, kTaskThreads) {}

  /// Checks the role first, so that only staff can make the server read a large body or occupy a worker.
  void begin(const OfficeTask& task, const Fields& named, const Visit& visit) {
    find_session(
        link_, visit->request, or_refuse(visit, [this, &task, named, visit](const customers::SessionNow& me) {
          if (me.profile.role == shop::AccountRole::house || (me.profile.clerk && task.role == TaskRole::clerk))
            return receive(task, named, visit);
          visit->answer(refusal(403, "forbidden",
                                task.role == TaskRole::clerk ? "this request needs an admin or clerk account"
                                                             : "this request needs an admin account"));
        }));
  }

 private:
  void receive(const OfficeTask& task, const Fields& named, const Visit& visit) {
    const Request& request = visit->request;
    if (!link_.has_level(3)) return visit->answer(needs_upgrade("the back office"));
    if (seats_.use_count() > kMostTasks)
      return visit->answer(
          refusal(429, "busy", "the back office has too many requests in progress; retry in a moment"));
    const auto pending = std::make_shared<PendingTask>(
        PendingTask{task, seats_, named, request.origin() + request.base, visitor_of(request)});
    const auto run = [this, pending, visit] {
      visit->allow(kLongestTask);
      workers_.run([this, pending] { pending->response = run_task(*pending, settings_); },
                   [pending, visit] { visit->answer(pending->response); });
    };
    if (!request.streams) {
      pending->body = request.body;
      return run();
    }
    if (media_type(request.header("content-type")) != kJson)
      return visit->answer(refusal(415, "malformed", "this request must have Content-Type: application/json"));
    visit->receive(
        kMaxSpreadsheetBody, refusal(413, "too_large", "the file is too large: the limit is 24 MB"),
        [pending](std::string_view piece) { pending->body += piece; }, run);
  }

  Link& link_;
  const cli::Settings settings_;
  Seat seats_ = std::make_shared<int>();
  Workers workers_;
};

}  // namespace

const OfficeTasks& office_tasks() {
  static const OfficeTasks kAll = [] {
    OfficeTasks tasks;
    for (const auto add : {add_draft_tasks, add_sale_tasks, add_party_tasks, add_ledger_tasks, add_cluster_tasks,
                           add_import_tasks, add_export_tasks})
      add(tasks);
    return tasks;
  }();
  return kAll;
}

void add_office_routes(Routes& routes, Loop& loop, Link& link, const cli::Settings& settings) {
  const auto runner = std::make_shared<TaskRunner>(loop, link, settings);
  for (const OfficeTask& task : office_tasks())
    routes.push_back({task.method, std::string(task.path),
                      [runner, &task](const Fields& named, const Visit& visit) { runner->begin(task, named, visit); },
                      kWeightOfTask, std::ranges::count(task.request.parts, "file", &Shape::field) > 0});
}

}  // namespace gavel::web
